/** Runs an update under a journal, so that the next command finishes it if it is cut off. */
import { join } from "node:path";
import { messageOf } from "../../../lib/base/text/error-message";
import { Checkout } from "../../course/git";
import { removeTemporaryFiles } from "./files";
import type { Say, UpdateResult } from "./update/apply";
import { fetchIntoClone, updateClone } from "./update/update-clone";
import { compareWithSource, reportDifferences, type Difference } from "./update/remaining-differences";
import { fetchHandout, teachersFolder, updateHandout } from "./update/handout";
import { UpdateError } from "./update/error";
import { readJournal, removeJournal, updateFolder, writeJournal, type Journal } from "./update/journal";
import { repairOlderUpdate } from "./update/migrations/journal";
import type { Source } from "./update/source";

type ComparedUpdate = UpdateResult & { readonly differences: readonly Difference[] };

/**
 * Fetches and applies an update, after finishing an interrupted one.
 * @param source a string is the teacher's repository, for a handout that is no clone of it. Otherwise the course is a
 * clone, and null lets `findSource` choose its source
 * @throws UpdateError
 */
export async function updateCourse(course: string, source: string | Source | null, say: Say): Promise<ComparedUpdate> {
  const earlier = await readJournal(course);
  if (earlier === "running")
    throw new UpdateError("another update of this course is running", "Wait until it has ended.");
  if (earlier !== null) await finishInterrupted(course, say);
  await removeJournal(course);
  await writeJournal(course, {});
  let journal: Omit<Journal, "pid">;
  try {
    if (typeof source === "string") await fetchHandout(course, source);
    journal = typeof source === "string" ? { repository: source } : await fetchIntoClone(course, source);
  } catch (error) {
    await removeJournal(course);
    throw error;
  }
  return finish(course, journal, say);
}

/** Changes the files, which needs no network. If it fails, the journal stays. */
async function finish(course: string, journal: Omit<Journal, "pid">, say: Say): Promise<ComparedUpdate> {
  const { branch, source, repository } = journal;
  try {
    await writeJournal(course, journal);
    const result = await (branch === undefined
      ? updateHandout(course, repository!, say)
      : updateClone(course, branch, source, say));
    const git = new Checkout(branch === undefined ? teachersFolder(course) : course);
    const differences = await compareWithSource(course, git, source?.ref ?? (branch ? "@{upstream}" : "HEAD"));
    await removeJournal(course);
    return { ...result, differences };
  } catch (error) {
    throw unfinished(error);
  }
}

function unfinished(error: unknown): UpdateError {
  const remedy = error instanceof UpdateError ? `${error.remedy}\n` : "";
  const message = messageOf(error);
  return new UpdateError(`the update is not finished: ${message}`, `${remedy}The next distlab command tries again.`);
}

async function finishInterrupted(course: string, say: Say): Promise<void> {
  const journal = await readJournal(course);
  if (journal === null || journal === "running") return;
  // Only the journal of an earlier release has `moved`: see update/migrations/journal.ts.
  if ("moved" in journal) {
    const asideFolder = join(course, updateFolder, "files");
    await repairOlderUpdate(course, asideFolder, journal, say).catch((error: Error) => {
      throw unfinished(new UpdateError(error.message, `The files that it moved aside are in ${asideFolder}.`));
    });
    say("distlab: an update was interrupted; your answers have been restored.");
  } else if (journal.branch !== undefined || journal.repository !== undefined) {
    say("distlab: finishing an update that was cut off …");
    for (const folder of ["lib", "app", "test", "docs", "notebooks", "exercises", "solutions"])
      await removeTemporaryFiles(join(course, folder), 4);
    await removeTemporaryFiles(course, 0);
    await reportDifferences(course, (await finish(course, journal, say)).differences, say);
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
