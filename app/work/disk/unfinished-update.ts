// Moves the learner's changed files aside so that `distlab update` can merge, and restores them, even after a crash.
// Answers are renamed, not copied, so each exists exactly once and no free disk space is needed. A journal is written
// first. A command that finds the journal of a dead process completes or rolls back the update.
import { existsSync } from "node:fs";
import { readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { backUpContent, makeFolder, readIfPresent, toUnixLineEndings, writeAtomically } from "./files";
import { Checkout } from "../../course/git";

const updateFolder = ".distlab/update";
const journalPath = `${updateFolder}/journal.json`;

export interface Journal {
  /** The id of the updating process. */
  readonly pid: number;
  /** The commits before and after the update. */
  readonly from: string;
  readonly to: string;
  /** The paths of the files that are moved aside, with forward slashes. */
  readonly moved: readonly string[];
  /** Other files that the learner has changed or made: they stay where they are. */
  readonly changed: readonly string[];
}

/** The outcome of restoring a file that was moved aside. */
export interface Returned {
  readonly path: string;
  /** The path of the file's backup; null if the file was restored. */
  readonly kept: string | null;
}

const asidePathOf = (course: string, path: string): string => join(course, updateFolder, "files", ...path.split("/"));

/** Writes the journal, then moves the files aside. */
export async function moveAway(course: string, journal: Journal): Promise<void> {
  await makeFolder(join(course, updateFolder));
  await writeAtomically(join(course, journalPath), `${JSON.stringify(journal, null, 2)}\n`);
  for (const path of journal.moved) {
    const asidePath = asidePathOf(course, path);
    await makeFolder(dirname(asidePath));
    await rename(join(course, path), asidePath);
  }
}

/** A journal older than this is stale even if its process id is in use, since ids are reused. */
const maxUpdateMs = 10 * 60_000;

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

/**
 * Ends an update: restores the moved files, and rolls back an unfinished git merge. Does nothing if there is no
 * journal, or another process is still updating.
 * @returns null if there was nothing to do
 */
export async function endUpdate(course: string): Promise<readonly Returned[] | null> {
  const text = await readIfPresent(join(course, journalPath));
  if (text === null) return null;
  const journal = JSON.parse(text.toString("utf8")) as Journal;
  const age = Date.now() - (await stat(join(course, journalPath))).mtimeMs;
  if (journal.pid !== process.pid && age < maxUpdateMs && isRunning(journal.pid)) return null;
  const git = new Checkout(course);
  await clearIndexLock(git);
  const isMerged = (await git.run("rev-parse", "HEAD")) === journal.to;
  const outcomes: Returned[] = [];
  // Restore the answers before the rollback, since renaming works even on a full disk.
  for (const path of journal.moved) {
    const outcome = await restoreFile(path, journal, isMerged, git);
    if (outcome !== null) outcomes.push(outcome);
  }
  if (!isMerged) await rollBackMerge(journal, git);
  await rm(join(course, updateFolder), { recursive: true, force: true, maxRetries: 5 });
  return outcomes;
}

/** Recovers from an interrupted update and prints the outcome. Never rejects, so the user's command still runs. */
export async function repair(course: string): Promise<void> {
  try {
    const outcomes = await endUpdate(course);
    if (outcomes === null) return;
    console.error("distlab: an update had been cut off; your answers are in their places again.");
    for (const { path, kept: backupPath } of outcomes)
      if (backupPath !== null) console.error(`  what was in ${path} is in ${backupPath}`);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    console.error(`distlab: an update had been cut off and cannot be ended yet: ${reason}`);
    console.error(`  Your answers are in ${join(course, updateFolder, "files")}; the next command tries again.`);
  }
}

/** Waits up to five seconds for a running git to release index.lock, then removes the lock as stale. */
async function clearIndexLock(git: Checkout): Promise<void> {
  const lock = resolve(git.folder, await git.run("rev-parse", "--git-path", "index.lock"));
  for (let polls = 0; existsSync(lock) && polls < 50; polls += 1) await delay(100);
  await rm(lock, { force: true });
}

async function restoreFile(path: string, journal: Journal, isMerged: boolean, git: Checkout): Promise<Returned | null> {
  const asidePath = asidePathOf(git.folder, path);
  const originalPath = join(git.folder, path);
  if (!existsSync(asidePath)) return null;
  // Only answers are restored: chapter edits are in the learner's copy, and a changed package-lock.json is obsolete.
  if (isMerged && !path.startsWith("exercises/")) return null;
  const versions = await Promise.all([journal.from, journal.to].map((commit) => git.fileAt(commit, path)));
  const current = await readIfPresent(originalPath);
  const isRemovedFromCourse = isMerged && versions[1] === null;
  if (isRemovedFromCourse || (current !== null && !isCourseVersion(current, versions))) {
    return { path, kept: await backUpContent(git.folder, path, await readFile(asidePath), new Date()) };
  }
  await makeFolder(dirname(originalPath));
  await rename(asidePath, originalPath);
  return { path, kept: null };
}

/** Whether a file is one of the course's versions, or as much of it as git had written when it was killed. */
function isCourseVersion(file: Buffer, versions: readonly (Buffer | null)[]): boolean {
  const text = toUnixLineEndings(file);
  return versions.some(
    (version) => version !== null && toUnixLineEndings(version).subarray(0, text.length).equals(text),
  );
}

/** Rolls back the files that an interrupted git merge wrote. */
async function rollBackMerge({ from, to, moved, changed }: Journal, git: Checkout): Promise<void> {
  if ((await git.run("rev-parse", "HEAD")) !== from) return;
  await git.run("reset", "--quiet");
  const learnerPaths = new Set([...moved, ...changed]);
  const diffPaths = async (filter: string): Promise<string[]> => {
    const output = await git.run("diff", "--name-only", "--no-renames", "-z", `--diff-filter=${filter}`, from, to);
    return output.split("\0").filter((path) => path !== "" && !learnerPaths.has(path));
  };
  for (const path of await diffPaths("A")) await rm(join(git.folder, path), { force: true });
  const pathsToRestore = await diffPaths("MDT");
  if (pathsToRestore.length === 0) return;
  const pathspecFile = join(git.folder, updateFolder, "paths");
  await writeFile(pathspecFile, pathsToRestore.join("\0"));
  await git.run("checkout", "HEAD", "--pathspec-from-file", pathspecFile, "--pathspec-file-nul");
}
