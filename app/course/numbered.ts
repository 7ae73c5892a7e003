/**
 * Naming rules for notebooks. Chapters are numbered: "05-two-generals". The gallery of famous failures and the short
 * answers ("q-torn-write") belong to the course, too, but are no chapters: they have no exercises, and do not count
 * towards progress.
 */
export const galleryId = "famous-failures";

/** Whether a notebook's id is that of a numbered chapter. */
export const isNumbered = (id: string): boolean => /^\d\d-/.test(id);

/** A notebook of the reader's own may have such an id, too. */
export const isShortAnswer = (id: string): boolean => id.startsWith("q-");

/** Ids of notebooks that have a page of their own, for a regular expression. */
export const idWithPage = `(?:\\d\\d|q)-[a-z0-9-]+|${galleryId}`;

const hasPagePattern = new RegExp(`^(?:${idWithPage})$`);

/** Whether a notebook has a page of its own: a reader's can have any name, and is shown by the first page. */
export const hasPage = (id: string): boolean => hasPagePattern.test(id);

/** The name of a failure's page without ".html". Also its URL fragment where there are no separate pages. */
export const failureName = (id: string): string => `failure-${id}`;

/** The inverse of `failureName`; null for any other name. */
export const failureIn = (name: string): string | null => /^#?failure-([a-z0-9-]+)$/.exec(name)?.[1] ?? null;
