/**
 * A JSON object in one of the reader's files: progress, predictions or points. If writing fails, a callback is notified
 * and the value stays in memory, so that the reader can go on working.
 */
import { isFields, type Fields } from "./fields";
import { errorCode, type Store } from "./store";

/** Called when a record could not be saved, with its path and the system's error code. */
export type Unsaved = (path: string, code: string) => void;

export class WorkRecord {
  private unwritten: Fields | null = null;

  constructor(
    private readonly store: Store,
    private readonly path: string,
    private readonly unsaved: Unsaved,
  ) {}

  async read(): Promise<Fields> {
    return this.unwritten ?? fieldsIn((await this.store.read(this.path))?.text) ?? {};
  }

  /** An atomic read-modify-write. A damaged file is backed up first. */
  change<Result>(update: (old: Fields) => { readonly next: object; readonly result: Result }): Promise<Result> {
    return this.store.inTurn(async () => {
      const text = (await this.store.read(this.path))?.text;
      const current = this.unwritten ?? fieldsIn(text);
      const { next, result } = update(current ?? {});
      try {
        if (text !== undefined && fieldsIn(text) === null) {
          await this.store.copy(this.path, `${this.path}.unreadable-${Date.now()}`);
        }
        await this.store.write(this.path, `${JSON.stringify(next, null, 2)}\n`);
        this.unwritten = null;
      } catch (error) {
        const code = errorCode(error);
        if (code === null) throw error;
        this.unwritten = next as Fields;
        this.unsaved(this.path, code);
      }
      return result;
    });
  }
}

/** Parses a JSON object. Returns null for anything else, such as a damaged file. */
export function fieldsIn(text: string | undefined): Fields | null {
  try {
    const value: unknown = JSON.parse(text ?? "");
    return isFields(value) ? value : null;
  } catch {
    return null;
  }
}
