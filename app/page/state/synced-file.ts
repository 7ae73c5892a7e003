/**
 * Autosaves a file a second after the last change, with a draft in the browser until the save succeeds. A save that
 * conflicts with another tab, an editor or a git pull is merged and retried. A failed save is reported and retried.
 * None of these cases loses typed text.
 */
import { batch, computed, signal, type ReadonlySignal, type Signal } from "@preact/signals";
import { reasonOf } from "../model/errors";
import { DraftStore, type Left } from "./drafts";
import { ownKey } from "./own-key";

/** How files of one kind are read, written and merged. `Stored` is a file as the server has it, with its version. */
export interface FileKind<Content, Stored, Draft> {
  readonly contentOf: (stored: Stored) => Content;
  /** Loads the file if it has changed since `known`; otherwise returns null. */
  readonly loadNewer: (known: Stored) => Promise<Stored | null>;
  /** Saves only if the file is still `base`. Otherwise returns the current file, with `isSaved` false. */
  readonly save: (content: Content, base: Stored) => Promise<{ readonly isSaved: boolean; readonly stored: Stored }>;
  /** A three-way merge. Returns their content itself if mine adds nothing, and null if the reader must choose. */
  readonly merge: (base: Stored, mine: Content, theirs: Stored) => Content | null;
  readonly draftOf: (base: Stored, content: Content) => Draft;
  readonly readDraft: (text: string | null) => Draft | null;
}

export type SaveState<Stored = unknown> =
  | { readonly kind: "saved" | "unsaved" | "saving" }
  | { readonly kind: "failed"; readonly reason: string }
  /** The file was changed elsewhere, and cannot be merged with what is unsaved here. */
  | { readonly kind: "newer"; readonly theirs: Stored };

const waitMs = 1000;
const waitAtMostMs = 8000;
const retryAtMostMs = 20_000;
const draftEveryMs = 150;
/** After this many conflicts in a row, back off for a second. */
const attemptsMax = 5;
const noRoom = "this browser has no space left for unsaved text";

export class SyncedFile<Content, Stored, Draft> {
  /** The stored version that the content is based on; null until the file is loaded. */
  readonly stored = signal<Stored | null>(null);
  readonly #theirs = signal<Stored | null>(null);
  readonly #isSaving = signal(false);
  readonly #failure = signal<{ readonly reason: string; readonly retryMs: number } | null>(null);
  readonly #isChanged = computed(() => {
    const stored = this.stored.value;
    return stored !== null && this.content.value !== this.kind.contentOf(stored);
  });
  readonly state: ReadonlySignal<SaveState<Stored>> = computed(() => {
    if (this.#theirs.value !== null) return { kind: "newer", theirs: this.#theirs.value };
    if (this.#failure.value !== null) return { kind: "failed", reason: this.#failure.value.reason };
    if (this.#isSaving.value) return { kind: "saving" };
    return { kind: this.#isChanged.value ? "unsaved" : "saved" };
  });
  readonly #drafts: DraftStore<Draft>;
  #channel: BroadcastChannel | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #draftTimer: ReturnType<typeof setTimeout> | undefined;
  /** The time of the oldest unsent change. */
  #changedAt: number | null = null;
  #work: Promise<unknown> = Promise.resolve();
  #stop: (() => void) | null = null;

  /** @param content what the reader sees and changes */
  constructor(
    readonly path: string,
    readonly content: Signal<Content>,
    readonly kind: FileKind<Content, Stored, Draft>,
  ) {
    this.#drafts = new DraftStore(path, kind.readDraft);
  }

  /** Begins to follow changes, here and elsewhere. Call it before the file is loaded, so that no save is missed. */
  watch(): void {
    const pull = (): void => void this.pull();
    const keep = (): void => void this.keepDraft();
    const onHide = (): void => {
      if (document.visibilityState !== "hidden") return pull();
      keep();
      void this.save();
    };
    const unsubscribe = this.content.subscribe(() => {
      if (this.#isChanged.peek()) this.#noteChange();
    });
    this.#channel = new BroadcastChannel(ownKey(this.path));
    this.#channel.addEventListener("message", pull);
    document.addEventListener("visibilitychange", onHide);
    window.addEventListener("pagehide", keep);
    window.addEventListener("focus", pull);
    this.#stop = () => {
      unsubscribe();
      this.#channel?.close();
      this.#channel = null;
      document.removeEventListener("visibilitychange", onHide);
      window.removeEventListener("pagehide", keep);
      window.removeEventListener("focus", pull);
    };
  }

  /** One request about the file at a time: a slow reply must not arrive after a newer one. */
  inTurn(request: () => Promise<void>): Promise<void> {
    const done = this.#work.then(request);
    this.#work = done.catch(() => undefined);
    return done;
  }

  /** Makes `stored` the new base. If `content` differs from it, a save is scheduled. */
  accept(stored: Stored, content: Content = this.kind.contentOf(stored)): void {
    const wasChanged = this.#isChanged.peek();
    batch(() => {
      this.stored.value = stored;
      this.content.value = content;
      this.#theirs.value = null;
      this.#failure.value = null;
    });
    if (wasChanged) this.keepDraft();
    if (this.#isChanged.peek()) this.#noteChange();
  }

  /** Merges a version that was saved elsewhere. */
  mergeWith(theirs: Stored): void {
    const merged = this.kind.merge(this.stored.peek()!, this.content.peek(), theirs);
    if (merged === null) this.#theirs.value = theirs;
    else this.accept(theirs, merged);
  }

  /** Fetches and merges changes that another tab or program has saved. */
  pull(): Promise<void> {
    return this.inTurn(async () => {
      const known = this.stored.peek();
      // Ignore errors: the next save will report them.
      const theirs = known === null ? null : await this.kind.loadNewer(known).catch(() => null);
      if (theirs !== null) this.mergeWith(theirs);
    });
  }

  #noteChange(): void {
    this.#changedAt ??= performance.now();
    this.#draftTimer ??= setTimeout(() => this.keepDraft(), draftEveryMs);
    this.#saveIn(Math.min(waitMs, this.#changedAt + waitAtMostMs - performance.now()));
  }

  #saveIn(milliseconds: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.save(), Math.max(0, milliseconds));
  }

  /** Saves pending changes. Resolves when the save has succeeded or failed. */
  save(): Promise<void> {
    return this.inTurn(async () => {
      try {
        for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
          // oxlint-disable-next-line no-await-in-loop -- each attempt builds on the answer to the one before
          if (await this.#send()) break;
        }
        this.#failure.value = null;
      } catch (error) {
        const retryMs = Math.min(retryAtMostMs, 2 * (this.#failure.peek()?.retryMs ?? 0) || waitMs);
        this.keepDraft();
        this.#failure.value = { reason: reasonOf(error), retryMs };
        this.#saveIn(retryMs);
      } finally {
        this.#isSaving.value = false;
      }
    });
  }

  /** @returns false when the file was newer */
  async #send(): Promise<boolean> {
    clearTimeout(this.#timer);
    this.#changedAt = null;
    if (!this.#isChanged.peek() || this.#theirs.peek() !== null) return true;
    this.#isSaving.value = true;
    const { isSaved, stored } = await this.kind.save(this.content.peek(), this.stored.peek()!);
    if (isSaved) {
      this.stored.value = stored;
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has none: it is this origin's
      this.#channel?.postMessage("saved");
      this.keepDraft();
      // The reader may have gone back meanwhile to what the file had before.
      if (this.#isChanged.peek()) this.#noteChange();
    } else this.mergeWith(stored);
    return isSaved;
  }

  /** Writes the draft, or clears it if nothing is unsaved. Returns false if storage is full. */
  keepDraft(): boolean {
    clearTimeout(this.#draftTimer);
    this.#draftTimer = undefined;
    if (!this.#isChanged.peek()) this.#drafts.clear();
    else if (!this.#drafts.write(this.kind.draftOf(this.stored.peek()!, this.content.peek()))) {
      this.#failure.value = { retryMs: 0, ...this.#failure.peek(), reason: noRoom };
      return false;
    }
    return true;
  }

  /**
   * The drafts of closed tabs.
   * @param later called when another tab with a draft closes
   */
  leftDrafts(later: () => void): Promise<readonly Left<Draft>[]> {
    return this.#drafts.left(later);
  }

  /** Saves what is left and stops watching. */
  async close(): Promise<void> {
    this.keepDraft();
    await this.save();
    this.#stop?.();
    clearTimeout(this.#timer);
    this.keepDraft();
    this.#drafts.release();
  }
}
