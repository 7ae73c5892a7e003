/** Autosaves a chapter's notebook. Concurrent versions are merged cell by cell. */
import type { ReadonlySignal } from "@preact/signals";
import * as contents from "../client/contents";
import { withMovesOf } from "../model/control";
import { applyDraft, draftOf, isSpent, readDraft, type Draft } from "../model/draft";
import { merge } from "../../notebook/merge";
import { takeNews } from "../../notebook/news";
import type { Notebook } from "../../notebook/notebook";
import type { ChapterDocument } from "./document";
import { SyncedFile, type SaveState } from "./synced-file";

export class Saver {
  readonly state: ReadonlySignal<SaveState>;
  /** The file's date when it was loaded. */
  openedAs = "";
  readonly #file: SyncedFile<Notebook, contents.Stored, Draft>;

  constructor(
    readonly path: string,
    readonly document: ChapterDocument,
    /** Notifies the reader of a merge or a restored draft. */
    readonly tell: (sentence: string) => void,
  ) {
    this.#file = new SyncedFile(path, document.notebook, {
      contentOf: ({ notebook }: contents.Stored) => notebook,
      loadNewer: async ({ version }) =>
        contents.sameVersion(await contents.currentVersion(path), version) ? null : contents.load(path),
      save: async (notebook, base) => {
        const result = await contents.save(path, notebook, base.version);
        if (result.kind === "newer") return { isSaved: false, stored: result.stored };
        return { isSaved: true, stored: { ...base, notebook, version: result.version } };
      },
      merge: (base, mine, theirs) => this.#merged(base.notebook, mine, theirs.notebook),
      draftOf: (base, notebook) => draftOf(base.notebook.cells, notebook),
      readDraft,
    });
    this.state = this.#file.state;
  }

  /** Loads the chapter, and brings back unsaved text of an earlier visit. */
  async open(): Promise<void> {
    this.#file.watch();
    await this.#file.inTurn(async () => {
      const stored = await contents.load(this.path);
      this.#file.accept(stored, this.#toldNews(stored.notebook));
      this.openedAs = stored.version.lastModified;
      await this.#bringBack("first");
    });
  }

  /** Whether the notebook is this version of the file, without unsaved changes. */
  isAs(hash: string): boolean {
    const stored = this.#file.stored.peek();
    return stored?.version.hash === hash && stored.notebook === this.document.notebook.peek();
  }

  /**
   * Merges in the drafts of closed tabs.
   * @param place in a conflict, "first" prefers the draft's cell, and "beside" shows it below the current one
   */
  async #bringBack(place: "first" | "beside"): Promise<void> {
    for (const { draft, taken } of await this.#file.leftDrafts(() => void this.#bringBack("beside"))) {
      const now = this.document.notebook.peek();
      if (!isSpent(draft, now)) {
        const found = applyDraft(draft, now);
        const [mine, theirs] = place === "first" ? [found, now] : [now, found];
        this.document.notebook.value = merge(draft.base, mine, theirs).notebook;
        const from = place === "first" ? "your last visit" : "another tab";
        this.tell(`Unsaved text from ${from} has been restored.`);
        // Remove the orphaned draft only once this tab has stored its own.
        if (!this.#file.keepDraft()) continue;
      }
      taken();
    }
  }

  /** Shows the update notice stored in a notebook, and returns the notebook without it. */
  #toldNews(from: Notebook): Notebook {
    const { notebook, news } = takeNews(from);
    if (news !== null) this.tell(news);
    return notebook;
  }

  #merged(base: Notebook, mine: Notebook, theirs: Notebook): Notebook {
    const { notebook, conflicts, differsFromTheirs } = merge(base.cells, mine, theirs, withMovesOf);
    const merged = this.#toldNews(differsFromTheirs ? notebook : theirs);
    if (conflicts.length > 0) {
      this.tell(
        "This chapter was also changed in another place. Where a cell was changed in both, you see both versions.",
      );
    }
    return merged;
  }

  /** Saves at once if there is something to save. */
  saveNow(): Promise<void> {
    return this.#file.save();
  }

  close(): Promise<void> {
    return this.#file.close();
  }
}
