/** `openRecord` opens one of a learner's records for reading and changing. record-files.ts lists them. */
import { emptyRecord, type AttemptRecord, type AttemptRecords } from "./attempt-record";
import { markWork } from "./completed-tasks";
import { WorkRecord, type SaveErrorHandler } from "./json-file";
import type { RecordFile } from "./read-record";
import type { Store } from "./store";

/** Each write first brings done.json up to date, so that new work is judged only by today's tasks. */
export const openRecord = <Value extends object>(
  store: Store,
  file: RecordFile<Value>,
  onSaveError: SaveErrorHandler,
): WorkRecord<Value> => new WorkRecord(store, file, onSaveError, () => markWork(store));

/** Changes the entry of the exercise `id`. */
export function changeAttempt(
  attempts: WorkRecord<AttemptRecords>,
  id: string,
  change: (old: AttemptRecord) => Partial<AttemptRecord>,
): Promise<void> {
  return attempts.change((entries) => {
    const old = entries[id] ?? emptyRecord;
    return { next: { ...entries, [id]: { ...old, ...change(old) } }, result: undefined };
  });
}
