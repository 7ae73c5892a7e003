/** The journal says that an update is under way: to a second update, and to the command after an interrupted one. */
import { rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { makeFolder, readIfPresent, writeAtomically } from "../files";
import type { OlderJournal } from "./migrations/journal";
import type { FetchedSource } from "./source";

/** Holds the journal and an update's temporary files. */
export const updateFolder = ".distlab/update";
const journalPath = `${updateFolder}/journal.json`;

/** Until the newest course has been fetched, a journal has neither `branch` nor `repository`. */
export interface Journal {
  /** The id of the updating process. */
  readonly pid: number;
  /** In a clone, the branch that is updated. */
  readonly branch?: string;
  /** What was fetched for that branch. Default: the branch's upstream. */
  readonly source?: FetchedSource;
  /** In another copy of a handout, the teacher's repository. */
  readonly repository?: string;
}

export async function writeJournal(course: string, journal: Omit<Journal, "pid">): Promise<void> {
  await makeFolder(join(course, updateFolder));
  await writeAtomically(join(course, journalPath), `${JSON.stringify({ ...journal, pid: process.pid }, null, 2)}\n`);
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

/** The journal of an interrupted update; null if there is none, and "running" if another process is still updating. */
export async function readJournal(course: string): Promise<Journal | OlderJournal | "running" | null> {
  const text = await readIfPresent(join(course, journalPath));
  if (text === null) return null;
  const journal = JSON.parse(text.toString("utf8")) as Journal | OlderJournal;
  const age = Date.now() - (await stat(join(course, journalPath))).mtimeMs;
  return journal.pid !== process.pid && age < maxUpdateMs && isRunning(journal.pid) ? "running" : journal;
}

/** Removes the journal first: with only some of the temporary files, it would describe another update. */
export async function removeJournal(course: string): Promise<void> {
  await rm(join(course, journalPath), { force: true });
  await rm(join(course, updateFolder), { recursive: true, force: true, maxRetries: 5 });
}
