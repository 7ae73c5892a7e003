/**
 * Reads .distlab/done.json, which lists the tasks (main exercises and predictions) with which the learner has completed
 * each chapter, so that a chapter stays done when a later release adds tasks.
 */
import { earnedTasks, type EarnedTasks } from "../course/records/earned-tasks";
import { currentFormat, isCurrent, tasksEarnedEarlier } from "./migrations/earned-tasks";
import { readRecord } from "./read-record";
import { doneFile } from "./record-files";
import type { Store } from "./store";

/**
 * The tasks in the stored record, and those that its migration adds. Writes nothing.
 * @param alsoAnswered predictions that the caller knows to be answered
 */
export async function readEarnedTasks(store: Store, alsoAnswered: readonly string[] = []): Promise<EarnedTasks> {
  const { fields, value, state } = await readRecord(store, doneFile);
  return earnedTasks.merge(
    value,
    await tasksEarnedEarlier(store, state === "read" ? fields : null, alsoAnswered),
    true,
  );
}

/**
 * Stores the migrated record. Call it under the store's lock, before other work is written. An unreadable record is
 * left as it is: its owner may repair it, and only it knows what was completed earlier.
 */
export async function markWork(store: Store): Promise<void> {
  const { fields, state } = await readRecord(store, doneFile);
  if (state === "unreadable" || isCurrent(fields)) return;
  const migrated = { ...fields, format: currentFormat, ...(await readEarnedTasks(store)) };
  await store.write(doneFile.path, `${JSON.stringify(migrated, null, 2)}\n`);
}
