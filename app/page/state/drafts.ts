/**
 * Where unsaved text waits: this browser's local storage, one entry for each tab and file, because two tabs with one
 * file must not overwrite each other's. A tab holds a lock for as long as it lives; an entry whose lock nobody holds was
 * left behind by a tab that is gone, and the next one with this file takes it over.
 */

import { noteWaiting } from "./former-address";
import { ownKey } from "./own-key";

const prefix = ownKey("draft:");

/** Removes a draft, and the word that text waits here when it was the last. */
function forget(key: string): void {
  localStorage.removeItem(key);
  if (!Object.keys(localStorage).some((other) => other.startsWith(prefix))) noteWaiting(null);
}
const lockName = (tab: string): string => `distlab:tab:${tab}`;
/** Pages that come from another machine without encryption have neither `crypto.randomUUID` nor locks. */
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

/** Text that a tab left behind. It stays in the store until it is `taken`: saved, or written as this tab's own draft. */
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

  /** False when the browser has no room. */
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
   * Drafts of this file that tabs which are gone have left.
   * @param later is called when a tab that still lives has gone, since it may leave something then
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

  /** A tab's lock is free when the tab is gone. The page that was reloaded just now may be on its way still. */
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

  /** The file is closed in this tab; what could not be saved stays for the next one that opens it. */
  release(): void {
    for (const stop of this.#awaited.values()) stop.abort();
    this.#awaited.clear();
    const left = localStorage.getItem(this.#key);
    if (left === null) return;
    localStorage.setItem(`${prefix}left-${newName()}:${this.path}`, left);
    localStorage.removeItem(this.#key);
  }
}
