/**
 * An open exercise file: loading, editing, autosave, reset and undo. If another tab or editor has also changed the
 * file, the reader chooses between the two texts, and the other is backed up.
 */
import { signal, type ReadonlySignal } from "@preact/signals";
import * as course from "../../client/course";
import { fingerprintOf } from "../../../notebook/fingerprint";
import { NotFoundError } from "../../../work/store";
import { RequestError } from "../../client/request-error";
import { readDraft, type Draft } from "../../model/answer-draft";
import { reasonOf } from "../../model/error-lines";
import { adoptSharedDraft } from "../migrations/shared-draft";
import { tellOtherTabs } from "../saving/other-tabs";
import { SyncedFile, type SaveState } from "../saving/synced-file";

/** Exercise files from the hydration data, by id. Each is used once. */
export const preloadedExerciseFiles = new Map<string, course.ExerciseFile>();

export class OpenExercise {
  /** Whether the text is saved. The kind "newer" is a conflict with a change made elsewhere. */
  readonly state: ReadonlySignal<SaveState<course.ExerciseFile>>;
  /** The editor's text, including unsaved changes. */
  readonly text = signal("");
  /** The file as the server has it; null while it loads, and where there is no such exercise. */
  readonly file: ReadonlySignal<course.ExerciseFile | null>;
  /** The text before a reset, for undo. */
  readonly textBeforeReset = signal<string | null>(null);
  /** Whether a button has replaced a text of the reader's, who is then told where it is. False again once they type. */
  readonly hasKeptText = signal(false);
  /** Why the file could not be loaded or reset, or an earlier version not read or stored. */
  readonly errorMessage = signal<string | null>(null);
  readonly #syncedFile: SyncedFile<string, course.ExerciseFile, Draft>;
  /** Whether a closed tab's draft (its unsaved text) could not be restored or backed up yet. */
  #hasPendingOrphans = false;
  /** Resolves when the drafts of earlier visits have been restored, which happens once. */
  #restoredDrafts: Promise<void> | undefined;

  constructor(readonly id: string) {
    this.#syncedFile = new SyncedFile(`exercises/${id}.ts`, this.text, {
      contentOf: ({ content }: course.ExerciseFile) => content,
      loadNewer: async ({ version }) => {
        const file = await course.loadExercise(id);
        return file.version === version ? null : file;
      },
      save: async (text, { version }) => {
        const { kind, file } = await course.saveExercise(id, text, version);
        if (kind === "newer") return { isSaved: false, stored: file };
        if (this.#hasPendingOrphans) void this.#adoptOrphanedDrafts();
        return { isSaved: true, stored: { ...file, content: text } };
      },
      merge(base, mine, { content }, sent) {
        // `sent` has the fingerprints of this tab's unconfirmed saves. If the file is one of them, it is no conflict.
        if (sent.includes(fingerprintOf(content))) return mine;
        return mine === base.content || mine === content ? content : null;
      },
      fingerprintsOf: (_base, text) => [fingerprintOf(text)],
      draftOf: ({ version }, text, sent) => ({ text, base: version, sent }),
      readDraft,
    });
    this.state = this.#syncedFile.state;
    this.file = this.#syncedFile.stored;
    const preloadedFile = preloadedExerciseFiles.get(id);
    if (preloadedFile !== undefined) this.#syncedFile.setBase(preloadedFile);
    preloadedExerciseFiles.delete(id);
  }

  async open(): Promise<void> {
    this.#syncedFile.watch();
    await this.pull();
  }

  /** Loads the file if it was not in the hydration data. */
  async #load(): Promise<void> {
    if (this.file.peek() !== null) return;
    try {
      this.#syncedFile.setBase(await course.loadExercise(this.id));
      this.errorMessage.value = null;
    } catch (error) {
      // A cell may check an exercise that has no file.
      const isMissing = error instanceof NotFoundError || (error instanceof RequestError && error.status === 404);
      this.errorMessage.value = isMissing ? null : reasonOf(error);
    }
  }

  async #restoreDrafts(): Promise<void> {
    await adoptSharedDraft(this.id, (draft) => this.#adoptDraft(draft));
    await this.#adoptOrphanedDrafts();
  }

  /** Adopts the drafts of closed tabs. */
  async #adoptOrphanedDrafts(): Promise<void> {
    this.#hasPendingOrphans = false;
    for (const { draft, remove } of await this.#syncedFile.findOrphanedDrafts(() => void this.#adoptOrphanedDrafts())) {
      if (await this.#adoptDraft(draft)) remove();
      else this.#hasPendingOrphans = true;
    }
  }

  /**
   * Adopts a draft as the editor's text, or backs it up if the editor has unsaved text.
   * @returns false if the text could not be stored elsewhere, so that the draft must stay
   */
  async #adoptDraft({ text, base: draftBase, sent = [] }: Draft): Promise<boolean> {
    await this.save();
    const theirs = this.file.peek();
    if (theirs === null) return false;
    if (text === theirs.content || text === this.text.peek()) return true;
    if (this.state.peek().kind !== "saved") return this.#backUpText(text);
    // If the file holds a text that the draft's tab sent, that save succeeded, so the draft builds on the file.
    const base = sent.includes(fingerprintOf(theirs.content)) ? theirs.version : draftBase;
    // The draft keeps its base version until the reader resolves the conflict, even across another reload.
    this.#syncedFile.setBase({ ...theirs, version: base }, text);
    if (base !== theirs.version) this.#syncedFile.mergeWith(theirs);
    return this.#syncedFile.storeDraft();
  }

  edit(text: string): void {
    if (text !== this.text.peek()) this.hasKeptText.value = false;
    this.text.value = text;
    this.#syncedFile.storeDraft();
  }

  /** Saves pending changes. Resolves when the save has succeeded or failed. */
  save(): Promise<void> {
    return this.#syncedFile.save();
  }

  /** Reloads the file if it was changed elsewhere. Unsaved text here then causes a conflict. */
  async pull(): Promise<void> {
    await (this.file.peek() === null ? this.#syncedFile.enqueue(() => this.#load()) : this.#syncedFile.pull());
    if (this.file.peek() !== null) await (this.#restoredDrafts ??= this.#restoreDrafts());
  }

  /** Backs up a text as an earlier version, and updates their number, `keptCount`. Returns false on failure. */
  async #backUpText(text: string): Promise<boolean> {
    try {
      const { length } = await course.backUpAnswer(this.id, text);
      const file = this.file.peek();
      if (file !== null) this.#syncedFile.stored.value = { ...file, keptCount: length };
      this.errorMessage.value = null;
      return true;
    } catch (error) {
      this.errorMessage.value = `The other version could not be kept, so both stay: ${reasonOf(error)}.`;
      return false;
    }
  }

  /**
   * Stores the editor's text as an earlier version, and again if the reader types meanwhile. False when that failed.
   */
  async #backUpEditorText(): Promise<boolean> {
    const text = this.text.peek();
    // The stub is not the reader's text, and *Reset* brings it back.
    if (this.#showsStub) return true;
    return (await this.#backUpText(text)) && (this.text.peek() === text || this.#backUpEditorText());
  }

  /** Resolves a conflict in favour of the editor's text or the file's. The other text is backed up. */
  async resolveConflict(choice: "mine" | "theirs"): Promise<void> {
    const state = this.state.peek();
    if (state.kind !== "newer") return;
    const { theirs } = state;
    if (!(await (choice === "mine" ? this.#backUpText(theirs.content) : this.#backUpEditorText()))) return;
    const currentState = this.state.peek();
    if (currentState.kind !== "newer" || currentState.theirs.version !== theirs.version) return;
    const file = { ...theirs, keptCount: this.file.peek()?.keptCount ?? theirs.keptCount };
    this.#syncedFile.setBase(file, choice === "mine" ? this.text.peek() : file.content);
    await this.save();
  }

  /**
   * Replaces the editor's text, after keeping it as an earlier version. Every button that replaces an answer calls this.
   * @returns false, with nothing replaced, if the text could not be kept
   */
  async replaceText(text: string): Promise<boolean> {
    if (!(await this.#backUpEditorText())) return false;
    const wasStub = this.#showsStub;
    this.edit(text);
    this.hasKeptText.value = !wasStub;
    await this.save();
    return true;
  }

  get #showsStub(): boolean {
    const file = this.file.peek();
    return file?.pristine === true && file.content === this.text.peek();
  }

  /** Resets the file to the stub. The old text is backed up, and `undoReset` restores it. */
  async reset(): Promise<void> {
    await this.save();
    await this.#syncedFile.enqueue(() => this.#reset());
  }

  async #reset(): Promise<void> {
    const previousText = this.text.peek();
    if (previousText !== this.file.peek()?.content && !(await this.#backUpText(previousText))) return;
    try {
      const stub = await course.resetExercise(this.id);
      // Include text typed meanwhile. A second reset must not overwrite the first one's undo text.
      const replacedText = this.text.peek();
      if (replacedText !== stub.content || this.textBeforeReset.peek() === null)
        this.textBeforeReset.value = replacedText;
      this.#syncedFile.setBase(stub);
      tellOtherTabs(this.#syncedFile.path);
      this.hasKeptText.value = true;
      this.errorMessage.value = null;
      if (replacedText !== previousText) await this.#backUpText(replacedText);
    } catch (error) {
      this.errorMessage.value = `The file was not reset: ${reasonOf(error)}.`;
    }
  }

  async undoReset(): Promise<void> {
    const previousText = this.textBeforeReset.peek();
    if (previousText !== null && (await this.replaceText(previousText))) this.textBeforeReset.value = null;
  }

  close(): Promise<void> {
    return this.#syncedFile.close();
  }
}
