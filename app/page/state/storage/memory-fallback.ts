/**
 * An in-memory fallback for Web Storage, which throws in an iframe with an opaque origin. It lasts until the page is
 * closed.
 */

type StorageItems = { [key: string]: string };

/** The `Storage` methods that the page uses. Items are the object's own properties. */
const storageMethods = {
  getItem(this: StorageItems, key: string): string | null {
    return Object.hasOwn(this, key) ? this[key]! : null;
  },
  setItem(this: StorageItems, key: string, value: string): void {
    this[key] = value;
  },
  removeItem(this: StorageItems, key: string): void {
    delete this[key];
  },
};

function isStorageBlocked(): boolean {
  try {
    return globalThis.localStorage === null;
  } catch {
    return true;
  }
}

/** Call this before anything uses storage. */
export function installStorageFallback(): void {
  if (!isStorageBlocked()) return;
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(globalThis, name, { value: Object.create(storageMethods) as StorageItems });
  }
  Object.defineProperty(document, "cookie", { value: "", writable: true });
  Object.defineProperty(navigator, "locks", { value: undefined });
}
