/**
 * An exercise's file, open in a chapter: loaded, edited, saved by itself, reset and taken back. It may also be open in
 * another tab or editor. Where both were changed the reader sees both texts and chooses; the other one is kept aside.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../client/course";
import { Missing } from "../../work/store";
import { RequestError } from "../client/request-error";
import { readDraft, type Draft } from "../model/answer-draft";
import { reasonOf } from "../model/errors";
import { ownKey } from "./own-key";
import { SyncedFile, type SaveState } from "./synced-file";

/** Files that came with the page, by exercise: each is taken once. */
export const knownFiles = new Map<string, course.ExerciseFile>();

/** Where earlier versions of the page kept unsaved text: one entry for all tabs. */
const formerKey = (id: string): string => ownKey(`exercise:${id}`);

export class OpenExercise {
  readonly state: ReadonlySignal<SaveState<course.ExerciseFile>>;
  readonly text = signal("");
  /** The file as the server has it; null while it loads, and where there is no such exercise. */
  readonly file: ReadonlySignal<course.ExerciseFile | null>;
  /** What was there before a reset, to be taken back. */
  readonly beforeReset = signal<string | null>(null);
  /** Why the file could not be loaded or reset, or an earlier version not read or stored. */
  readonly trouble = signal<string | null>(null);
  readonly #synced: SyncedFile<string, course.ExerciseFile, Draft>;
  /** Whether another tab's text still waits for a place of its own. */
  #othersWait = false;
  #restoredDrafts: Promise<void> | undefined;

  constructor(readonly id: string) {
    this.#synced = new SyncedFile(`exercises/${id}.ts`, this.text, {
      contentOf: ({ content }: course.ExerciseFile) => content,
      loadNewer: async ({ version }) => {
        const file = await course.loadExercise(id);
        return file.version === version ? null : file;
      },
      save: async (text, { version }) => {
        const { kind, file } = await course.saveExercise(id, text, version);
        if (kind === "newer") return { isSaved: false, stored: file };
        if (this.#othersWait) void this.#bringBack();
        return { isSaved: true, stored: { ...file, content: text } };
      },
      merge: (base, mine, { content }) => (mine === base.content || mine === content ? content : null),
      draftOf: ({ version }, text) => ({ text, base: version }),
      readDraft,
    });
    this.state = this.#synced.state;
    this.file = this.#synced.stored;
    const known = knownFiles.get(id);
    if (known !== undefined) this.#synced.accept(known);
    knownFiles.delete(id);
  }

  async open(): Promise<void> {
    this.#synced.watch();
    await this.pull();
  }

  /** Loads a file that did not come with the page. */
  async #load(): Promise<void> {
    if (this.file.peek() !== null) return;
    try {
      this.#synced.accept(await course.loadExercise(this.id));
      this.trouble.value = null;
    } catch (error) {
      // A cell may check an exercise that has no file.
      const isMissing = error instanceof Missing || (error instanceof RequestError && error.status === 404);
      this.trouble.value = isMissing ? null : reasonOf(error);
    }
  }

  async #restoreDrafts(): Promise<void> {
    const former = readDraft(localStorage.getItem(formerKey(this.id)));
    if (former === null || (await this.#takeOver(former))) localStorage.removeItem(formerKey(this.id));
    await this.#bringBack();
  }

  /** Brings in unsaved text that tabs which are gone have left. */
  async #bringBack(): Promise<void> {
    this.#othersWait = false;
    for (const { draft, taken } of await this.#synced.leftDrafts(() => void this.#bringBack())) {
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
    // The draft keeps its base until the reader has chosen, also through another reload.
    this.#synced.accept({ ...theirs, version: base }, text);
    if (base !== theirs.version) this.#synced.mergeWith(theirs);
    return this.#synced.keepDraft();
  }

  edit(text: string): void {
    this.text.value = text;
    this.#synced.keepDraft();
  }

  /** Saves what is not saved yet; resolves when the file holds the text, or when it is known why not. */
  save(): Promise<void> {
    return this.#synced.save();
  }

  /** Takes the file as it is now if it was changed elsewhere; where there is unsaved text here, it stands beside it. */
  async pull(): Promise<void> {
    await (this.file.peek() === null ? this.#synced.inTurn(() => this.#load()) : this.#synced.pull());
    if (this.file.peek() !== null) await (this.#restoredDrafts ??= this.#restoreDrafts());
  }

  /** Puts a text that is to be replaced where the reader finds it again. False when that failed. */
  async #keepAside(text: string): Promise<boolean> {
    try {
      const { length } = await course.keepText(this.id, text);
      const file = this.file.peek();
      if (file !== null) this.#synced.stored.value = { ...file, keptCount: length };
      this.trouble.value = null;
      return true;
    } catch (error) {
      this.trouble.value = `The other version could not be kept, so both stay: ${reasonOf(error)}.`;
      return false;
    }
  }

  /** Stores the editor's text as an earlier version, and again if the reader types meanwhile. False when that failed. */
  async #backUp(): Promise<boolean> {
    const text = this.text.peek();
    return (await this.#keepAside(text)) && (this.text.peek() === text || this.#backUp());
  }

  /** Ends a conflict: with the text here (the file is overwritten), or with the file's. The other one is kept aside. */
  async resolve(choice: "mine" | "theirs"): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "newer") return;
    const { theirs } = state;
    if (!(await (choice === "mine" ? this.#keepAside(theirs.content) : this.#backUp()))) return;
    const now = this.state.peek();
    if (now.kind !== "newer" || now.theirs.version !== theirs.version) return;
    const file = { ...theirs, keptCount: this.file.peek()?.keptCount ?? theirs.keptCount };
    this.#synced.accept(file, choice === "mine" ? this.text.peek() : file.content);
    await this.save();
  }

  /** Goes on from an earlier version; the present text takes its place there. */
  async goBackTo(text: string): Promise<boolean> {
    if (!(await this.#backUp())) return false;
    this.edit(text);
    await this.save();
    return true;
  }

  /** Back to the stub. The server keeps the old text aside, and `takeBack` brings it back at once. */
  async reset(): Promise<void> {
    await this.save();
    await this.#synced.inTurn(() => this.#reset());
  }

  async #reset(): Promise<void> {
    const before = this.text.peek();
    if (before !== this.file.peek()?.content && !(await this.#keepAside(before))) return;
    try {
      const stub = await course.resetExercise(this.id);
      // With what was typed meanwhile. A second reset leaves what the first has replaced.
      const replaced = this.text.peek();
      if (replaced !== stub.content || this.beforeReset.peek() === null) this.beforeReset.value = replaced;
      this.#synced.accept(stub);
      this.trouble.value = null;
      if (replaced !== before) await this.#keepAside(replaced);
    } catch (error) {
      this.trouble.value = `The file was not reset: ${reasonOf(error)}.`;
    }
  }

  takeBack(): void {
    const before = this.beforeReset.peek();
    if (before === null) return;
    this.beforeReset.value = null;
    this.edit(before);
    void this.save();
  }

  close(): Promise<void> {
    return this.#synced.close();
  }
}
