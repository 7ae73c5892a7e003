/**
 * The work file: an export of a reader's work in a browser, with the same paths as in a learner's folder. A static
 * site's page writes and reads it, and `distlab import` reads it.
 */
import { isJsonFields } from "./json-fields";
import { backupsIn, keptAnswersPath } from "./migrations/kept-answers";

export interface WorkFile {
  /** The format's version. Later releases must still read it. */
  readonly distlabWork: 1;
  /**
   * The files by path, such as "exercises/05-two-generals/find-disagreement.ts". `at` is the modification time (ISO
   * 8601).
   */
  readonly files: { readonly [path: string]: { readonly text: string; readonly at: string } };
}

/** The entry that holds what a site keeps in localStorage, such as the progress on "One evening". */
export const localStatePath = ".distlab/browser.json";

/** Accepts only paths inside the learner's folders, which prevents path traversal. */
const isSafePath = (path: string): boolean =>
  /^(?:exercises|notebooks|\.distlab)\/[^\\:]+$/.test(path) &&
  !path.split("/").some((segment) => segment === ".." || segment === "");

/** @throws Error that says what is wrong with the text */
export function parseWorkFile(text: string): WorkFile {
  let value: unknown = null;
  try {
    value = JSON.parse(text);
  } catch {
    // Invalid JSON leaves `value` null, which the next check rejects.
  }
  if (!isJsonFields(value) || value["distlabWork"] === undefined) throw new Error("this is not a file of saved work");
  if (value["distlabWork"] !== 1) throw new Error("a newer version of the course has saved this file; use that one");
  const files = isJsonFields(value["files"]) ? value["files"] : {};
  for (const [path, file] of Object.entries(files)) {
    const isValidFile =
      isJsonFields(file) && typeof file["text"] === "string" && !Number.isNaN(Date.parse(String(file["at"])));
    if (!isSafePath(path) || !isValidFile)
      throw new Error(`this file of saved work is damaged at ${JSON.stringify(path)}`);
  }
  const { [keptAnswersPath]: keptAnswers, ...others } = files as WorkFile["files"];
  return { distlabWork: 1, files: { ...Object.fromEntries(backupsIn(keptAnswers?.text)), ...others } };
}
