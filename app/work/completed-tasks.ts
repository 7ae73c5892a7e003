/**
 * Reads .distlab/done.json, which lists the tasks (main exercises and predictions) with which the learner has completed
 * each chapter, so that a chapter stays done when a later release adds tasks.
 */
import type { TaskIds } from "../course/api-types";
import { isJsonFields, type JsonFields } from "./json-fields";
import { currentFormat, isCurrent, tasksEarnedEarlier } from "./migrations/earned-tasks";
import { readRecord } from "./read-record";
import { doneFile } from "./record-files";
import type { Store } from "./store";

/** By chapter, each set of main tasks that the learner has completed. */
export type EarnedTasks = { readonly [chapter: string]: readonly TaskIds[] | undefined };

const isTaskIds = (value: unknown): value is TaskIds =>
  isJsonFields(value) && Array.isArray(value["exercises"]) && Array.isArray(value["predictions"]);

/** Unites records, and drops their invalid entries. */
function uniteEarnedTasks(...records: readonly JsonFields[]): EarnedTasks {
  const chapters = [...new Set(records.flatMap((record) => Object.keys(record)))].map((chapter) => {
    const sets = records.flatMap((record) => record[chapter]).filter(isTaskIds);
    return [chapter, [...new Map(sets.map((set) => [JSON.stringify(set), set])).values()]] as const;
  });
  return Object.fromEntries(chapters.filter(([, sets]) => sets.length > 0));
}

/** The record to store. `records` must include what `readEarnedTasks` finds, since that is not judged again. */
export const doneRecordOf = (...records: readonly JsonFields[]): JsonFields => ({
  format: currentFormat,
  ...uniteEarnedTasks(...records),
});

/**
 * The tasks in the stored record, and those that its migration adds. Writes nothing.
 * @param alsoAnswered predictions that the caller knows to be answered
 */
export async function readEarnedTasks(store: Store, alsoAnswered: readonly string[] = []): Promise<EarnedTasks> {
  const { value, state } = await readRecord(store, doneFile);
  return uniteEarnedTasks(value, await tasksEarnedEarlier(store, state === "read" ? value : null, alsoAnswered));
}

/**
 * Stores the migrated record. Call it under the store's lock, before other work is written. An unreadable record is
 * left as it is: its owner may repair it, and only it knows what was completed earlier.
 */
export async function markWork(store: Store): Promise<void> {
  const { value, state } = await readRecord(store, doneFile);
  if (state === "unreadable" || isCurrent(value)) return;
  await store.write(doneFile.path, `${JSON.stringify(doneRecordOf(await readEarnedTasks(store)), null, 2)}\n`);
}
