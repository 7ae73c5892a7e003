/**
 * Naming rules for notebooks. Chapters are numbered: "05-two-generals". The gallery of famous failures, "On call" and
 * the short answers (brief notebooks on one question, such as "q-torn-write") belong to the course too, but are not
 * chapters: they have no exercises, and do not count towards progress.
 */
export const galleryId = "famous-failures";
export const onCallId = "on-call";

/** Whether a notebook's id is that of a numbered chapter. */
export const isNumberedChapter = (id: string): boolean => /^\d\d-/.test(id);

/** A teacher's own chapters have numbers from this one on, so that no update brings a chapter with the same number. */
export const firstOwnNumber = 50;

/** Whether a chapter's number is one of those for teachers. */
export const isTeachersChapter = (id: string): boolean =>
  isNumberedChapter(id) && Number(id.slice(0, 2)) >= firstOwnNumber;

/** Whether an id has the form of a short answer's. A notebook that the reader created may match too. */
export const isShortAnswer = (id: string): boolean => id.startsWith("q-");

/** Whether a notebook is one of the course's chapters. `own` marks a notebook that the reader has created. */
export const isChapter = ({ id, own }: { readonly id: string; readonly own: boolean }): boolean =>
  !own && id !== galleryId && id !== onCallId && !isShortAnswer(id);

/** The source of a regular expression for the ids of notebooks that have their own HTML page. */
export const pageIdPatternSource = `(?:\\d\\d|q)-[a-z0-9-]+|${galleryId}|${onCallId}`;

const pageIdPattern = new RegExp(`^(?:${pageIdPatternSource})$`);

/** Whether a notebook has its own HTML page. Other notebooks, such as the reader's, are shown by index.html. */
export const hasPage = (id: string): boolean => pageIdPattern.test(id);

/** The name of a failure's page without ".html". Also its URL fragment where there are no separate pages. */
export const failurePageName = (id: string): string => `failure-${id}`;

/** The inverse of `failurePageName`; null for any other name. */
export const parseFailurePageName = (name: string): string | null => /^#?failure-([a-z0-9-]+)$/.exec(name)?.[1] ?? null;

/** The fallback title of a notebook or an exercise: "14-raft-election" → "Raft election". */
export function titleFromId(id: string): string {
  const words = id.replace(/^\d+-/, "").replaceAll("-", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}
