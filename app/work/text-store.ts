/** The base class of the browser and in-memory stores of the reader's files. A file's version is a hash of its text. */
import { fingerprintOf } from "../notebook/fingerprint";
import type { Store, StoredFile } from "./store";

/** A file's text and its modification time (`at`, ISO 8601). */
export type TextFile = Pick<StoredFile, "text" | "at">;

export abstract class TextStore implements Store {
  /** Files that a migration has made in memory. They are read and listed like the stored ones, which come first. */
  migratedFiles: ReadonlyMap<string, TextFile> = new Map();

  /** Resolves when the last operation queued by `withLock` has ended. */
  private queueTail: Promise<unknown> = Promise.resolve();

  protected abstract get(path: string): Promise<TextFile | undefined>;
  /** Writes files by their paths atomically: all of them, or none. */
  abstract writeAll(files: ReadonlyMap<string, TextFile>): Promise<void>;
  /** The paths of all stored files. */
  protected abstract paths(): Promise<readonly string[]>;
  abstract remove(path: string): Promise<void>;

  async read(path: string): Promise<StoredFile | null> {
    const file = (await this.get(path)) ?? this.migratedFiles.get(path);
    return file === undefined ? null : { text: file.text, at: file.at, version: this.versionOf(file.text) };
  }

  /** `verify` runs first, and can prevent the write by throwing. */
  async write(path: string, text: string, at = new Date().toISOString(), verify = async () => {}): Promise<void> {
    await verify();
    await this.writeAll(new Map([[path, { text, at }]]));
  }

  async copy(from: string, to: string): Promise<void> {
    const file = await this.get(from);
    if (file !== undefined) await this.writeAll(new Map([[to, file]]));
  }

  async list(folder: string): Promise<readonly string[]> {
    const paths = new Set([...(await this.paths()), ...this.migratedFiles.keys()]);
    return [...paths].filter((path) => path.startsWith(folder === "" ? "" : `${folder}/`)).toSorted();
  }

  async namesIn(folder: string): Promise<readonly string[]> {
    return [...new Set((await this.list(folder)).map((path) => path.slice(folder.length + 1).split("/")[0]!))];
  }

  withLock<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.queueTail.then(change);
    this.queueTail = result.catch(() => undefined);
    return result;
  }

  versionOf(text: string): string {
    return fingerprintOf(text);
  }
}

/** An in-memory store, for a browser without storage or for exported work that is being imported. */
export class MemoryStore extends TextStore {
  private readonly files: Map<string, TextFile>;

  constructor(files: { readonly [path: string]: TextFile } = {}) {
    super();
    this.files = new Map(Object.entries(files));
  }

  protected get = async (path: string): Promise<TextFile | undefined> => this.files.get(path);
  writeAll = async (files: ReadonlyMap<string, TextFile>): Promise<void> => {
    for (const [path, file] of files) this.files.set(path, file);
  };
  protected paths = async (): Promise<readonly string[]> => [...this.files.keys()];
  remove = async (path: string): Promise<void> => void this.files.delete(path);
}
