/**
 * An open exercise file: loading, editing, autosave, reset and undo. If another tab or editor has also changed the
 * file, the reader chooses between the two texts, and the other is backed up.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../client/course";
import { Missing } from "../../work/store";
import { RequestError } from "../client/request-error";
import { readDraft, type Draft } from "../model/answer-draft";
import { reasonOf } from "../model/errors";
import { ownKey } from "./own-key";
import { SyncedFile, type SaveState } from "./synced-file";

/** Exercise files from the hydration data, by id. Each is used once. */
export const knownFiles = new Map<string, course.ExerciseFile>();

/** The legacy draft key, which all tabs shared. */
const formerKey = (id: string): string => ownKey(`exercise:${id}`);

export class OpenExercise {
  readonly state: ReadonlySignal<SaveState<course.ExerciseFile>>;
  readonly text = signal("");
  /** The file as the server has it; null while it loads, and where there is no such exercise. */
  readonly file: ReadonlySignal<course.ExerciseFile | null>;
  /** The text before a reset, for undo. */
  readonly beforeReset = signal<string | null>(null);
  /** Why the file could not be loaded or reset, or an earlier version not read or stored. */
  readonly trouble = signal<string | null>(null);
  readonly #synced: SyncedFile<string, course.ExerciseFile, Draft>;
  /** Whether an orphaned draft could not be adopted yet. */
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

  /** Loads the file if it was not in the hydration data. */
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

  /** Adopts the drafts of closed tabs. */
  async #bringBack(): Promise<void> {
    this.#othersWait = false;
    for (const { draft, taken } of await this.#synced.leftDrafts(() => void this.#bringBack())) {
      // oxlint-disable-next-line no-await-in-loop -- each text is compared with what the one before has made
      if (await this.#takeOver(draft)) taken();
      else this.#othersWait = true;
    }
  }

  /** @returns false if the text could not be stored elsewhere, so that the draft must stay */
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

  /** Saves pending changes. Resolves when the save has succeeded or failed. */
  save(): Promise<void> {
    return this.#synced.save();
  }

  /** Reloads the file if it was changed elsewhere. Unsaved text here then causes a conflict. */
  async pull(): Promise<void> {
    await (this.file.peek() === null ? this.#synced.inTurn(() => this.#load()) : this.#synced.pull());
    if (this.file.peek() !== null) await (this.#restoredDrafts ??= this.#restoreDrafts());
  }

  /** Backs up a text as an earlier version. Returns false on failure. */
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

  /**
   * Stores the editor's text as an earlier version, and again if the reader types meanwhile. False when that failed.
   */
  async #backUp(): Promise<boolean> {
    const text = this.text.peek();
    return (await this.#keepAside(text)) && (this.text.peek() === text || this.#backUp());
  }

  /** Resolves a conflict in favour of the editor's text or the file's. The other text is backed up. */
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

  /** Restores an earlier version, after backing up the current text. */
  async goBackTo(text: string): Promise<boolean> {
    if (!(await this.#backUp())) return false;
    this.edit(text);
    await this.save();
    return true;
  }

  /** Resets the file to the stub. The old text is backed up, and `takeBack` restores it. */
  async reset(): Promise<void> {
    await this.save();
    await this.#synced.inTurn(() => this.#reset());
  }

  async #reset(): Promise<void> {
    const before = this.text.peek();
    if (before !== this.file.peek()?.content && !(await this.#keepAside(before))) return;
    try {
      const stub = await course.resetExercise(this.id);
      // Include text typed meanwhile. A second reset must not overwrite the first one's undo text.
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
