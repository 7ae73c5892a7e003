/** Runs an update under a journal, so that the next command finishes it if it is cut off. */
import { join } from "node:path";
import { removeTemporaryFiles } from "./files";
import type { Say } from "./update/apply";
import { fetchIntoClone, updateClone } from "./update/clone";
import { fetchHandout, updateHandout } from "./update/handout";
import { readJournal, removeJournal, updateFolder, UpdateError, writeJournal, type Journal } from "./update/journal";
import { repairOlderUpdate } from "./update/older-journal";

/**
 * Updates the course.
 * @param repository the teacher's repository; null for a clone, which knows its own
 * @returns the number of changed files
 * @throws UpdateError
 */
export async function updateCourse(course: string, repository: string | null, say: Say): Promise<number> {
  const earlier = await readJournal(course);
  if (earlier === "running")
    throw new UpdateError("another update of this course is running", "Wait until it has ended.");
  if (earlier !== null) await finishInterrupted(course, say);
  await removeJournal(course);
  await writeJournal(course, {});
  let journal: Omit<Journal, "pid">;
  try {
    if (repository !== null) await fetchHandout(course, repository);
    journal = repository === null ? { branch: await fetchIntoClone(course) } : { repository };
  } catch (error) {
    await removeJournal(course);
    throw error;
  }
  return finish(course, journal, say);
}

/** Changes the files, which needs no network. If it fails, the journal stays. */
async function finish(course: string, { branch, repository }: Omit<Journal, "pid">, say: Say): Promise<number> {
  let changed = 0;
  try {
    await writeJournal(course, {
      ...(branch !== undefined && { branch }),
      ...(repository !== undefined && { repository }),
    });
    if (branch !== undefined) changed = await updateClone(course, branch, say);
    if (repository !== undefined) changed = await updateHandout(course, repository, say);
  } catch (error) {
    throw unfinished(error);
  }
  await removeJournal(course);
  return changed;
}

function unfinished(error: unknown): UpdateError {
  const remedy = error instanceof UpdateError ? `${error.remedy}\n` : "";
  const message = error instanceof Error ? error.message : String(error);
  return new UpdateError(`the update is not finished: ${message}`, `${remedy}The next distlab command tries again.`);
}

async function finishInterrupted(course: string, say: Say): Promise<void> {
  const journal = await readJournal(course);
  if (journal === null || journal === "running") return;
  if ("moved" in journal) {
    const asideFolder = join(course, updateFolder, "files");
    await repairOlderUpdate(course, asideFolder, journal, say).catch((error: Error) => {
      throw unfinished(new UpdateError(error.message, `The files that it moved aside are in ${asideFolder}.`));
    });
    say("distlab: an update had been cut off; your answers are in their places again.");
  } else if (journal.branch !== undefined || journal.repository !== undefined) {
    say("distlab: finishing an update that was cut off …");
    for (const folder of ["lib", "app", "test", "docs", "notebooks", "exercises", "solutions"])
      await removeTemporaryFiles(join(course, folder), 4);
    await removeTemporaryFiles(course, 0);
    await finish(course, journal, say);
  }
  await removeJournal(course);
}

/** Finishes an interrupted update, if there is one. Never rejects, so the user's command still runs. */
export async function repair(course: string): Promise<void> {
  await finishInterrupted(course, console.error).catch((failure: unknown) => {
    const { message, remedy } = failure instanceof UpdateError ? failure : unfinished(failure);
    console.error(`distlab: ${message}\n${remedy}`);
  });
}
