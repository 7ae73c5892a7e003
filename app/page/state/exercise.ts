/**
 * An exercise's file, open in a chapter: loaded, edited, saved by itself, reset and taken back. It may also be open in
 * another tab or editor. Where both were changed the reader sees both texts and chooses; the other one is kept aside.
 */
import { signal } from "@preact/signals";
import * as course from "../client/course";
import { reasonOf } from "../model/errors";
import { DraftStore } from "./drafts";
import { ownKey } from "./own-key";
import { isObject } from "../../notebook/json";

export type ExerciseState =
  | { readonly kind: "loading" }
  | { readonly kind: "saved" }
  | { readonly kind: "unsaved" }
  | { readonly kind: "saving" }
  | { readonly kind: "failed"; readonly reason: string }
  /** The file was changed elsewhere while there was unsaved text here. */
  | { readonly kind: "newer"; readonly theirs: course.ExerciseFile }
  /** There is no such exercise (yet): nothing can be edited. */
  | { readonly kind: "missing"; readonly reason: string };

/** Unsaved text, and the version of the file that it is a change of. */
interface Draft {
  readonly text: string;
  readonly base: string;
}

/** Files that came with the page, by exercise: each is taken once. */
export const knownFiles = new Map<string, course.ExerciseFile>();

const saveAfterMs = 900;
const retryAfterMs = 3000;
/** Where earlier versions of the page kept unsaved text: one entry for all tabs. */
const formerKey = (id: string): string => ownKey(`exercise:${id}`);

function readDraft(text: string | null): Draft | null {
  try {
    const value: unknown = JSON.parse(text ?? "null");
    if (!isObject(value)) return null;
    const { text: written, base } = value;
    return typeof written === "string" && typeof base === "string" ? { text: written, base } : null;
  } catch {
    return null;
  }
}

export class OpenExercise {
  readonly state = signal<ExerciseState>({ kind: "loading" });
  readonly text = signal("");
  /** The file as the server has it. */
  readonly file = signal<course.ExerciseFile | null>(null);
  /** What was there before a reset, to be taken back. */
  readonly beforeReset = signal<string | null>(null);
  /** Why an earlier version could not be read or kept. */
  readonly trouble = signal<string | null>(null);
  readonly #drafts: DraftStore<Draft>;
  readonly #channel: BroadcastChannel;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** Whether another tab's text still waits for a place of its own. */
  #othersWait = false;
  #work: Promise<void> = Promise.resolve();

  constructor(readonly id: string) {
    const path = `exercises/${id}.ts`;
    this.#drafts = new DraftStore(path, readDraft);
    this.#channel = new BroadcastChannel(ownKey(path));
    this.#channel.addEventListener("message", () => void this.pull());
    const known = knownFiles.get(id);
    if (known !== undefined) this.#accept(known);
    knownFiles.delete(id);
  }

  async open(): Promise<void> {
    if (this.file.peek() !== null) await this.pull();
    else {
      try {
        this.#accept(await course.loadExercise(this.id));
      } catch (error) {
        this.state.value = { kind: "missing", reason: reasonOf(error) };
        return;
      }
    }
    const former = readDraft(localStorage.getItem(formerKey(this.id)));
    if (former === null || (await this.#takeOver(former))) localStorage.removeItem(formerKey(this.id));
    await this.#bringBack();
  }

  /** Brings in unsaved text that tabs which are gone have left. */
  async #bringBack(): Promise<void> {
    for (const { draft, taken } of await this.#drafts.left(() => void this.#bringBack())) {
      // oxlint-disable-next-line no-await-in-loop -- each text is compared with what the one before has made
      if (await this.#takeOver(draft)) taken();
      else this.#othersWait = true;
    }
  }

  /** @returns false when the text has no other place yet */
  async #takeOver({ text, base }: Draft): Promise<boolean> {
    await this.save();
    const theirs = this.file.peek();
    if (theirs === null) return false;
    if (text === theirs.content || text === this.text.peek()) return true;
    if (this.state.peek().kind !== "saved") return this.#keepAside(text);
    this.text.value = text;
    if (base === theirs.version) return this.#noteChange();
    this.state.value = { kind: "newer", theirs };
    return this.#keep();
  }

  #accept(file: course.ExerciseFile): void {
    this.file.value = file;
    this.text.value = file.content;
    this.state.value = { kind: "saved" };
  }

  edit(text: string): void {
    this.text.value = text;
    if (this.state.peek().kind === "newer") this.#keep();
    else this.#noteChange();
  }

  /** Keeps the text in this browser. False when there is no room. */
  #keep(): boolean {
    if (this.#drafts.write({ text: this.text.peek(), base: this.file.peek()?.version ?? "" })) return true;
    this.state.value = { kind: "failed", reason: "this browser has no space left for unsaved text" };
    return false;
  }

  #noteChange(): boolean {
    if (this.state.peek().kind !== "saving") this.state.value = { kind: "unsaved" };
    this.#saveIn(saveAfterMs);
    return this.#keep();
  }

  #saveIn(milliseconds: number): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.save(), milliseconds);
  }

  /** Saves what is not saved yet; resolves when the file holds the text, or when it is known why not. */
  save(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    return this.#inTurn(() => this.#save());
  }

  /** One request about the file at a time: a slow reply must not arrive after a newer one. */
  #inTurn(request: () => Promise<void>): Promise<void> {
    this.#work = this.#work.then(request);
    return this.#work;
  }

  async #save(): Promise<void> {
    const sent = this.text.peek();
    const file = this.file.peek();
    if (file === null || this.state.peek().kind === "newer") return;
    if (sent === file.content) return this.#noteSaved();
    this.state.value = { kind: "saving" };
    try {
      const result = await course.saveExercise(this.id, sent, file.version);
      if (result.kind === "newer") return this.#compareWith(result.file);
      this.file.value = result.file;
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has none: it is this origin's
      this.#channel.postMessage("saved");
      if (this.text.peek() === sent) this.#noteSaved();
      else this.#noteChange();
      if (!this.#othersWait) return;
      this.#othersWait = false;
      void this.#bringBack();
    } catch (error) {
      this.state.value = { kind: "failed", reason: reasonOf(error) };
      this.#saveIn(retryAfterMs);
    }
  }

  #noteSaved(): void {
    this.#drafts.clear();
    this.state.value = { kind: "saved" };
  }

  /** The file has another text than the one that ours is a change of. */
  #compareWith(theirs: course.ExerciseFile): void {
    if (theirs.content === this.text.peek()) {
      this.#accept(theirs);
      this.#drafts.clear();
    } else this.state.value = { kind: "newer", theirs };
  }

  /** Takes the file as it is now if it was changed elsewhere; where there is unsaved text here, it stands beside it. */
  pull(): Promise<void> {
    return this.#inTurn(() => this.#pull());
  }

  async #pull(): Promise<void> {
    const settled = (): boolean => ["saved", "newer"].includes(this.state.peek().kind);
    if (!settled()) return;
    const file = await course.loadExercise(this.id).catch(() => null);
    if (file === null || !settled() || file.version === this.file.peek()?.version) return;
    if (this.state.peek().kind === "saved") this.#accept(file);
    else this.#compareWith(file);
  }

  /** Puts a text that is to be replaced where the reader finds it again. False when that failed. */
  async #keepAside(text: string): Promise<boolean> {
    try {
      const { length } = await course.keepText(this.id, text);
      const file = this.file.peek();
      if (file !== null) this.file.value = { ...file, keptCount: length };
      this.trouble.value = null;
      return true;
    } catch (error) {
      this.trouble.value = `The other version could not be kept, so both stay: ${reasonOf(error)}.`;
      return false;
    }
  }

  /** Ends a conflict: with the text here (the file is overwritten), or with the file's. The other one is kept aside. */
  async resolve(choice: "mine" | "theirs"): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "newer") return;
    const { theirs } = state;
    if (!(await this.#keepAside(choice === "mine" ? theirs.content : this.text.peek()))) return;
    if (this.state.peek() !== state) return;
    const mine = this.text.peek();
    this.#accept({ ...theirs, keptCount: this.file.peek()?.keptCount ?? theirs.keptCount });
    if (choice === "theirs") return this.#drafts.clear();
    this.edit(mine);
    await this.save();
  }

  /** Goes on from an earlier version; the present text takes its place there. */
  async goBackTo(text: string): Promise<boolean> {
    if (!(await this.#keepAside(this.text.peek()))) return false;
    this.edit(text);
    await this.save();
    return true;
  }

  /** Back to the stub. The server keeps the old text aside, and `takeBack` brings it back at once. */
  async reset(): Promise<void> {
    await this.save();
    await this.#inTurn(() => this.#reset());
  }

  async #reset(): Promise<void> {
    const before = this.text.peek();
    if (before !== this.file.peek()?.content && !(await this.#keepAside(before))) return;
    try {
      const stub = await course.resetExercise(this.id);
      // With what was typed meanwhile. A second reset leaves what the first has replaced.
      const replaced = this.text.peek();
      if (replaced !== stub.content || this.beforeReset.peek() === null) this.beforeReset.value = replaced;
      this.#accept(stub);
      this.#drafts.clear();
    } catch (error) {
      this.state.value = { kind: "failed", reason: reasonOf(error) };
    }
  }

  takeBack(): void {
    const before = this.beforeReset.peek();
    if (before === null) return;
    this.beforeReset.value = null;
    this.edit(before);
    void this.save();
  }

  async close(): Promise<void> {
    if (["unsaved", "saving"].includes(this.state.peek().kind)) await this.save();
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#channel.close();
    this.#drafts.release();
  }
}
