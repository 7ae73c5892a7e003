/**
 * Stores drafts (unsaved text) in localStorage, one entry per tab and file, so that tabs do not overwrite each other's.
 * Each tab holds a Web Lock while it is open. A draft whose lock is free is orphaned, and the next tab that opens the
 * file adopts it.
 */

import { noteWaiting } from "./former-address";
import { ownKey } from "./own-key";

const prefix = ownKey("draft:");

/** Removes a draft. After the last one, also clears the cookie that announces drafts (former-address.ts). */
function forget(key: string): void {
  localStorage.removeItem(key);
  if (!Object.keys(localStorage).some((other) => other.startsWith(prefix))) noteWaiting(null);
}
const lockName = (tab: string): string => `distlab:tab:${tab}`;
/** Web Locks and `crypto.randomUUID` are unavailable outside a secure context. */
const locks: LockManager | undefined = globalThis.navigator?.locks;

const newName = (): string =>
  [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, "0")).join("");

const tab = newName();
void locks?.request(lockName(tab), () => new Promise(() => {}));

async function livingTabs(): Promise<ReadonlySet<string>> {
  const { held = [] } = (await locks?.query()) ?? {};
  return new Set(held.map((lock) => lock.name ?? ""));
}

/** The drafts of all tabs, open or closed. */
export const allDrafts = (): readonly { readonly path: string; readonly stored: string | null }[] =>
  Object.keys(localStorage)
    .filter((key) => key.startsWith(prefix))
    .map((key) => ({ path: key.slice(key.indexOf(":", prefix.length) + 1), stored: localStorage.getItem(key) }));

/** An orphaned draft. It stays stored until `taken` is called, once it is saved or has become this tab's draft. */
export interface Left<Draft> {
  readonly draft: Draft;
  taken(): void;
}

export class DraftStore<Draft> {
  readonly #key: string;
  readonly #awaited = new Map<string, AbortController>();

  /**
   * @param path the file that the text belongs to
   * @param read makes a draft of what was stored; null when it is damaged
   */
  constructor(
    readonly path: string,
    readonly read: (text: string | null) => Draft | null,
  ) {
    this.#key = `${prefix}${tab}:${path}`;
  }

  /** Stores the draft. Returns false if storage is full. */
  write(draft: Draft): boolean {
    try {
      localStorage.setItem(this.#key, JSON.stringify(draft));
      noteWaiting(this.path);
      return true;
    } catch {
      return false;
    }
  }

  clear(): void {
    forget(this.#key);
  }

  /**
   * This file's orphaned drafts.
   * @param later called when another tab with a draft closes, since that may orphan it
   */
  async left(later: () => void): Promise<readonly Left<Draft>[]> {
    const living = await livingTabs();
    const found: Left<Draft>[] = [];
    for (const key of Object.keys(localStorage).toSorted()) {
      if (key === this.#key || !key.startsWith(prefix) || !key.endsWith(`:${this.path}`)) continue;
      const owner = key.slice(prefix.length, -this.path.length - 1);
      if (living.has(lockName(owner))) {
        void this.#await(owner, later);
        continue;
      }
      const draft = this.read(localStorage.getItem(key));
      if (draft === null) forget(key);
      else found.push({ draft, taken: () => forget(key) });
    }
    return found;
  }

  /** Waits for another tab's lock to be released. After a reload, the previous page may still hold its lock. */
  async #await(owner: string, later: () => void): Promise<void> {
    if (this.#awaited.has(owner)) return;
    const stop = new AbortController();
    this.#awaited.set(owner, stop);
    try {
      await locks?.request(lockName(owner), { signal: stop.signal }, () => {});
    } catch {
      // This tab has closed the file first.
      return;
    }
    this.#awaited.delete(owner);
    later();
  }

  /** Call this on closing the file. An unsaved draft is orphaned, for the next tab that opens it. */
  release(): void {
    for (const stop of this.#awaited.values()) stop.abort();
    this.#awaited.clear();
    const left = localStorage.getItem(this.#key);
    if (left === null) return;
    localStorage.setItem(`${prefix}left-${newName()}:${this.path}`, left);
    localStorage.removeItem(this.#key);
  }
}
