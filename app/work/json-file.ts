/**
 * `WorkRecord` changes a JSON record in one of the reader's files, entry by entry. If writing fails, a callback is
 * notified and the changed entries stay in memory, so that the reader can go on working.
 */
import { entryOf } from "../course/records/fields";
import { parseJsonFields, type JsonFields } from "./json-fields";
import { backUpRecord, keepLastGoodCopy, parseRecord, readRecord } from "./read-record";
import type { ParsedRecord, RecordFile } from "./read-record";
import { errorCode, type Store, type StoredFile } from "./store";

/** Called when a record could not be saved, with its path and the system's error code. */
export type SaveErrorHandler = (path: string, code: string) => void;

/** Another process has written the record since this one read it. */
class OutdatedRead extends Error {}

/** Each entry of `ifEqual` where `left` and `right` have the same one, and otherwise that of `left`. */
function chooseEntries(left: object, right: object, ifEqual: JsonFields): JsonFields {
  const entries = Object.keys({ ...ifEqual, ...left }).map((key): [string, unknown] => {
    const [own, other] = [left, right].map((fields) => entryOf(fields as JsonFields, key));
    return [key, own === other || JSON.stringify(own) === JSON.stringify(other) ? entryOf(ifEqual, key) : own];
  });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

export class WorkRecord<Value extends object> {
  /** After a failed write: what the file held then, and what should have replaced it. */
  private unsaved: { readonly stored: JsonFields; readonly next: JsonFields } | null = null;

  /** @param beforeWrite runs under the store's lock. If it fails, so does the write */
  constructor(
    private readonly store: Store,
    private readonly file: RecordFile<Value>,
    private readonly onSaveError: SaveErrorHandler,
    private readonly beforeWrite?: () => Promise<void>,
  ) {}

  async read(): Promise<Value> {
    return this.withUnsaved(await readRecord(this.store, this.file)).value;
  }

  /** Adds the unsaved entries to `stored`. An entry that another process has changed since then is newer, and wins. */
  private withUnsaved(stored: ParsedRecord<Value>): ParsedRecord<Value> {
    if (this.unsaved === null) return stored;
    return parseRecord(this.file, chooseEntries(stored.fields, this.unsaved.stored, this.unsaved.next));
  }

  /**
   * An atomic read-modify-write. `update` returns the value to store (`next`), and a `result` for the caller. It is
   * called again if another process has written meanwhile. A damaged file is backed up first.
   */
  change<Result>(update: (old: Value) => { readonly next: Value; readonly result: Result }): Promise<Result> {
    return this.store.withLock(async () => {
      for (;;) {
        const before = await this.store.read(this.file.path);
        const stored = await readRecord(this.store, this.file);
        const old = this.withUnsaved(stored);
        const { next: value, result } = update(old.value);
        // An entry that `update` has left alone keeps its damaged parts, which the learner may still repair.
        const next = chooseEntries(value, old.value, old.fields);
        try {
          await this.replace(before, next, stored.damages.length);
          this.unsaved = null;
        } catch (error) {
          if (error instanceof OutdatedRead) continue;
          const code = errorCode(error);
          if (code === null) throw error;
          this.unsaved = { stored: stored.fields, next };
          this.onSaveError(this.file.path, code);
        }
        return result;
      }
    });
  }

  /**
   * @param damageCount the number of damaged values in `before`
   * @throws OutdatedRead if the record is no longer `before`
   */
  private async replace(before: StoredFile | null, next: JsonFields, damageCount: number): Promise<void> {
    const { store, file } = this;
    await this.beforeWrite?.();
    const isUnreadable = before !== null && parseJsonFields(before.text) === null;
    if (isUnreadable || damageCount > parseRecord(file, next).damages.length) await backUpRecord(store, file.path);
    const text = `${JSON.stringify(next, null, 2)}\n`;
    await store.write(file.path, text, undefined, async () => {
      if ((await store.read(file.path))?.version !== before?.version) throw new OutdatedRead();
    });
    await keepLastGoodCopy(store, file, text);
  }
}
