/** The warning about a notebook that cannot be read, for the command line and the page. */
import { conflictAdvice, conflictText } from "../notebook/nbformat";

export interface Readability {
  /** The error message if the notebook cannot be read, or else null. */
  readonly fault: string | null;
  /** The line of git's first conflict marker, if that is the fault. */
  readonly conflictLine?: number;
}

const resetCommand = (path: string): string => `npx distlab reset ${path}`;

/** @param kind the course's chapter, the learner's copy of one, or a notebook that the learner created ("own") */
export function unreadableNotebookWarning(
  path: string,
  { fault, conflictLine }: Readability,
  kind: "chapter" | "copy" | "own",
): string {
  const observation = `${path} cannot be read. ${conflictLine === undefined ? fault : conflictText(conflictLine)}`;
  if (kind === "own") return conflictLine === undefined ? observation : `${observation} ${conflictAdvice(path)}`;
  const consequence =
    kind === "chapter"
      ? "The chapter's main path and predictions are unknown, so all its exercises count as main."
      : "The page cannot open the chapter, and the predictions written in this copy do not count.";
  return `${observation} ${consequence} To restore it, with a backup: ${resetCommand(path)}`;
}

/** One warning for all missing chapters, if there are any. */
export function missingChapterWarnings(ids: readonly string[]): string[] {
  if (ids.length === 0) return [];
  const path = `notebooks/${ids[0]}.ipynb`;
  if (ids.length === 1)
    return [`${path} is missing, so the chapter is left out of the main path. To restore it: ${resetCommand(path)}`];
  const others = ids.slice(1).map((id) => id.split("-")[0]);
  return [
    `${path} is missing, like ${others.length === 1 ? "chapter" : "the chapters"} ${others.join(", ")}, so they are left out of the main path. To restore one: ${resetCommand(path)}`,
  ];
}
