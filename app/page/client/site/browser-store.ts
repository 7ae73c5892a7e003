/**
 * Stores the reader's files in IndexedDB, under the same paths as on disk. The database is named after the course's id,
 * so it does not depend on the site's path or version.
 */
import { MemoryStore, TextStore, type TextFile } from "../../../work/text-store";
import { reportingStall } from "./stalled-storage";

const storeName = "files";

const waitForOpen = (request: IDBOpenDBRequest): Promise<IDBDatabase> =>
  new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(request.error ?? new Error("the browser's storage failed")));
  });

/** The error for an aborted transaction, with the matching file system error code. */
function toStorageError(error: DOMException | null): Error {
  const isFull = error === null || error.name === "QuotaExceededError";
  const reason = isFull
    ? "this browser has no space left; delete files that you do not need, or data of other websites"
    : `the browser's storage failed (${error.message || error.name})`;
  return Object.assign(new Error(reason), { code: isFull ? "ENOSPC" : "EIO" });
}

class BrowserStore extends TextStore {
  constructor(private readonly database: IDBDatabase) {
    super();
  }

  /** Resolves when the transaction commits. Until then the browser may abort it, for example for lack of space. */
  private transact<Value>(
    mode: IDBTransactionMode,
    makeRequest: (files: IDBObjectStore) => IDBRequest<Value>,
  ): Promise<Value> {
    const committed = new Promise<Value>((resolve, reject) => {
      const transaction = this.database.transaction(storeName, mode);
      const request = makeRequest(transaction.objectStore(storeName));
      transaction.addEventListener("complete", () => resolve(request.result));
      transaction.addEventListener("abort", () => reject(toStorageError(transaction.error)));
      // Otherwise the transaction stays open until this page has handled its results. WebKit freezes a page that is
      // left, for the Back button, and every later page would wait behind it.
      transaction.commit();
    });
    return reportingStall(committed);
  }

  protected get(path: string): Promise<TextFile | undefined> {
    return this.transact("readonly", (files) => files.get(path) as IDBRequest<TextFile | undefined>);
  }

  async writeAll(newFiles: ReadonlyMap<string, TextFile>): Promise<void> {
    if (newFiles.size === 0) return;
    await this.transact("readwrite", (files) => [...newFiles].map(([path, file]) => files.put(file, path)).at(-1)!);
  }

  protected async paths(): Promise<readonly string[]> {
    return (await this.transact("readonly", (files) => files.getAllKeys())).map(String);
  }

  async remove(path: string): Promise<void> {
    await this.transact("readwrite", (files) => files.delete(path));
  }

  /** Serializes changes across all tabs. Web Locks are available only in a secure context. */
  override withLock<Result>(change: () => Promise<Result>): Promise<Result> {
    const locks = navigator.locks as LockManager | undefined;
    return super.withLock(async () =>
      locks === undefined ? change() : await reportingStall(locks.request("distlab:changes", change)),
    );
  }
}

/**
 * @param id the course's id
 * @returns an in-memory store, which lasts until the tab closes, if IndexedDB is unavailable
 */
export async function openStore(id: string): Promise<TextStore> {
  try {
    const openRequest = indexedDB.open(`distlab:${id}`, 1);
    openRequest.addEventListener("upgradeneeded", () => openRequest.result.createObjectStore(storeName));
    const database = await reportingStall(waitForOpen(openRequest));
    // A newer version of the page in another tab wants to upgrade the database.
    database.addEventListener("versionchange", () => database.close());
    return new BrowserStore(database);
  } catch {
    // A private window, or an iframe with an opaque origin.
    return new MemoryStore();
  }
}

export const isPersistentStore = (store: TextStore): boolean => store instanceof BrowserStore;
