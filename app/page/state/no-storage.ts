/**
 * An in-memory fallback for Web Storage, which throws in an iframe with an opaque origin. It lasts until the page is
 * closed.
 */

type Items = { [key: string]: string };

/** The `Storage` methods that the page uses. Items are the object's own properties. */
const methods = {
  getItem(this: Items, key: string): string | null {
    return Object.hasOwn(this, key) ? this[key]! : null;
  },
  setItem(this: Items, key: string, value: string): void {
    this[key] = value;
  },
  removeItem(this: Items, key: string): void {
    delete this[key];
  },
};

function isRefused(): boolean {
  try {
    return globalThis.localStorage === null;
  } catch {
    return true;
  }
}

/** To be called before anything asks for storage. */
export function replaceRefusedStorage(): void {
  if (!isRefused()) return;
  for (const name of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(globalThis, name, { value: Object.create(methods) as Items });
  }
  Object.defineProperty(document, "cookie", { value: "", writable: true });
  Object.defineProperty(navigator, "locks", { value: undefined });
}
