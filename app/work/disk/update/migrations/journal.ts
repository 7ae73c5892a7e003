/**
 * Repairs an interrupted update of format versions 2 to 5. These moved the learner's files to `.distlab/update/files/`,
 * and then let `git merge` write the others, which it may have done in part.
 */
import { join } from "node:path";
import { Checkout } from "../../../../course/git";
import { backUpContent, readIfPresent, toUnixLineEndings } from "../../files";
import { replaceFile } from "../../safe-overwrite";

export interface OlderJournal {
  readonly pid: number;
  /** The commits before and after the update. */
  readonly from: string;
  readonly to: string;
  /** The paths of the files that were moved aside. */
  readonly moved: readonly string[];
}

/**
 * Brings the moved files back, and takes back an unfinished merge. What the learner has written since then stays.
 * @param asideFolder the folder with the moved files
 */
export async function repairOlderUpdate(
  course: string,
  asideFolder: string,
  { from, to, moved }: OlderJournal,
  say: (line: string) => void,
): Promise<void> {
  const git = new Checkout(course);
  const isMerged = await git.contains("HEAD", to);
  const isRolledBack = !isMerged && (await git.run("rev-parse", "HEAD")) === from;
  const incoming = isRolledBack ? (await git.changedEntries(from, to)).map(({ path }) => path) : [];
  for (const path of new Set([...moved, ...incoming])) {
    const aside = await readIfPresent(join(asideFolder, path));
    // After the merge, a chapter's edits are in the learner's copy, and a changed package-lock.json is obsolete.
    if (aside === null ? !isRolledBack : isMerged && !path.startsWith("exercises/")) continue;
    const before = await git.fileAt(from, path);
    const after = await git.fileAt(to, path);
    const isUnedited = (current: Buffer): boolean => [before, after].some((version) => isStartOf(version, current));
    const outcome = await replaceFile(course, path, { content: aside ?? before, isUnedited });
    if (outcome === "kept" && aside !== null)
      say(
        `  ${path} has changed since; what it had before is in ${await backUpContent(course, path, aside, new Date())}`,
      );
  }
  // Git may also have written the index, without moving the branch.
  const staged = (await git.run("diff-index", "--cached", "--name-only", "-z", "HEAD", "--")).split("\0");
  if (incoming.some((path) => staged.includes(path))) await git.run("reset", "--quiet");
}

/** Whether a file is this version, or as much of it as git had written when it was killed. */
function isStartOf(version: Buffer | null, file: Buffer): boolean {
  const text = toUnixLineEndings(file);
  return version !== null && toUnixLineEndings(version).subarray(0, text.length).equals(text);
}
