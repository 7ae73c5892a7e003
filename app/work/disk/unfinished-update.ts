// Moves files out of git's way for `distlab update`, and restores them, even after a crash. Answers are renamed, not
// copied, so each exists exactly once and no free disk space is needed. A journal is written first. A command that
// finds the journal of a dead process completes or rolls back the update.
import { existsSync } from "node:fs";
import { readFile, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { keepAside, makeFolder, readIfPresent, unixLines, writeAtomically } from "./files";
import { Checkout } from "../../course/git";

const folder = ".distlab/update";
const journalPath = `${folder}/journal.json`;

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

const savedPath = (course: string, path: string): string => join(course, folder, "files", ...path.split("/"));

/** Writes the journal, then moves the files aside. */
export async function moveAway(course: string, journal: Journal): Promise<void> {
  await makeFolder(join(course, folder));
  await writeAtomically(join(course, journalPath), `${JSON.stringify(journal, null, 2)}\n`);
  for (const path of journal.moved) {
    const saved = savedPath(course, path);
    await makeFolder(dirname(saved));
    await rename(join(course, path), saved);
  }
}

/** An older journal is stale even if its process id is in use, since ids are reused. */
const updateMsMax = 10 * 60_000;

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
  if (journal.pid !== process.pid && age < updateMsMax && isRunning(journal.pid)) return null;
  const git = new Checkout(course);
  await awaitLock(git);
  const isDone = (await git.text("rev-parse", "HEAD")) === journal.to;
  const returned: Returned[] = [];
  // First the answers: that needs no room on the disk.
  for (const path of journal.moved) {
    const one = await putBack(path, journal, isDone, git);
    if (one !== null) returned.push(one);
  }
  if (!isDone) await undo(journal, git);
  await rm(join(course, folder), { recursive: true, force: true, maxRetries: 5 });
  return returned;
}

/** Recovers from an interrupted update and prints the outcome. Never rejects, so the user's command still runs. */
export async function repair(course: string): Promise<void> {
  try {
    const returned = await endUpdate(course);
    if (returned === null) return;
    console.error("distlab: an update had been cut off; your answers are in their places again.");
    for (const { path, kept } of returned) if (kept !== null) console.error(`  what was in ${path} is in ${kept}`);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    console.error(`distlab: an update had been cut off and cannot be ended yet: ${why}`);
    console.error(`  Your answers are in ${join(course, folder, "files")}; the next command tries again.`);
  }
}

/** Waits up to five seconds for a running git to release index.lock, then removes the lock as stale. */
async function awaitLock(git: Checkout): Promise<void> {
  const lock = resolve(git.folder, await git.text("rev-parse", "--git-path", "index.lock"));
  for (let waited = 0; existsSync(lock) && waited < 50; waited += 1) await delay(100);
  await rm(lock, { force: true });
}

async function putBack(path: string, journal: Journal, isDone: boolean, git: Checkout): Promise<Returned | null> {
  const saved = savedPath(git.folder, path);
  const place = join(git.folder, path);
  if (!existsSync(saved)) return null;
  // Only answers are restored: chapter edits are in the learner's copy, and a changed package-lock.json is obsolete.
  if (isDone && !path.startsWith("exercises/")) return null;
  const versions = await Promise.all([journal.from, journal.to].map((commit) => git.fileAt(commit, path)));
  const present = await readIfPresent(place);
  const isGone = isDone && versions[1] === null;
  if (isGone || (present !== null && !isCourses(present, versions))) {
    return { path, kept: await keepAside(git.folder, path, await readFile(saved), new Date()) };
  }
  await makeFolder(dirname(place));
  await rename(saved, place);
  return { path, kept: null };
}

/** Whether a file is one of the course's versions, or as much of it as git had written when it was killed. */
function isCourses(file: Buffer, versions: readonly (Buffer | null)[]): boolean {
  const text = unixLines(file);
  return versions.some((version) => version !== null && unixLines(version).subarray(0, text.length).equals(text));
}

/** Rolls back the files that an interrupted git merge wrote. */
async function undo({ from, to, moved, changed }: Journal, git: Checkout): Promise<void> {
  if ((await git.text("rev-parse", "HEAD")) !== from) return;
  await git.text("reset", "--quiet");
  const own = new Set([...moved, ...changed]);
  const paths = async (filter: string): Promise<string[]> => {
    const listed = await git.text("diff", "--name-only", "--no-renames", "-z", `--diff-filter=${filter}`, from, to);
    return listed.split("\0").filter((path) => path !== "" && !own.has(path));
  };
  for (const path of await paths("A")) await rm(join(git.folder, path), { force: true });
  const older = await paths("MDT");
  if (older.length === 0) return;
  const list = join(git.folder, folder, "paths");
  await writeFile(list, older.join("\0"));
  await git.text("checkout", "HEAD", "--pathspec-from-file", list, "--pathspec-file-nul");
}
