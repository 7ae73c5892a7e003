/**
 * The storage interface for the reader's files: on disk (disk/disk-store.ts) or in a browser (page/client/site). Both
 * use the same paths, such as "exercises/05-two-generals/find-disagreement.ts", so the same code works with both.
 */
export interface StoredFile {
  readonly text: string;
  /** The modification time (ISO 8601). */
  readonly at: string;
  /** A hash of the content. */
  readonly version: string;
  /** Set if the file is not UTF-8: its text was converted, or it has zero bytes and is no text. */
  readonly encoding?: "converted" | "unreadable";
}

export interface Store {
  /** Gets a message for the learner about a record that cannot be read. It may get the same one several times. */
  readonly warn?: ((message: string) => void) | undefined;
  /** Whether other programs, such as an editor or git, can change the files, and thus damage them. */
  readonly isOnDisk?: boolean;
  read(path: string): Promise<StoredFile | null>;
  /**
   * Replaces a file atomically, and resolves when the new text is stored.
   * @param at the modification time; default: now
   * @param verify runs just before the replacement; if it throws, the old text stays
   */
  write(path: string, text: string, at?: string, verify?: () => Promise<void>): Promise<void>;
  /** Copies a file byte for byte, whatever its encoding. */
  copy(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** The paths of all files below a folder, sorted. */
  list(folder: string): Promise<readonly string[]>;
  /** The names of the files and folders directly in a folder, sorted. */
  namesIn(folder: string): Promise<readonly string[]>;
  /**
   * Serializes read-modify-write operations. Not reentrant: a nested call deadlocks. `change` must download nothing,
   * not even by `import()`, since no tab can save meanwhile.
   */
  withLock<Result>(change: () => Promise<Result>): Promise<Result>;
  /** The version that a file with this text would have. */
  versionOf(text: string): string;
}

/** Thrown when a requested exercise, file or solution does not exist. */
export class NotFoundError extends Error {
  override readonly name = "Missing";
}

/** The `code` of a file system or browser storage error, such as "ENOSPC"; null for any other thrown value. */
export function errorCode(error: unknown): string | null {
  if (!(error instanceof Error) || !("code" in error)) return null;
  return typeof error.code === "string" ? error.code : null;
}
