/**
 * The reader's progress in a chapter: the cells that were run, and the reading position. The course server stores it.
 * The position is also stored in the browser, so that it works with a Jupyter server.
 */
import * as course from "../client/course";
import { chapterOf, noteBegun } from "./course";
import { keepPlace, placeIn, type Place } from "./place";

const sendAfterMs = 1500;

export class Progress {
  #ran = new Set<string>();
  #cell: string | null = null;
  #changed = false;
  #timer: ReturnType<typeof setTimeout> | null = null;

  constructor(
    readonly chapter: string,
    readonly isCourse: boolean,
  ) {}

  /** Marks the chapter as opened. */
  begin(): void {
    this.#changed = true;
    this.#schedule();
  }

  /** The reading position stored in this browser, or else the one on the server. */
  place(): Place | null {
    return placeIn(this.chapter, chapterOf(this.chapter)?.progress?.cell ?? null);
  }

  noteRun(cell: string): void {
    this.#ran.add(cell);
    this.#changed = true;
    this.#schedule();
  }

  /** Records the reading position: the top cell, and its offset below the toolbar. */
  notePlace(cell: string, below: number): void {
    keepPlace(this.chapter, { cell, below });
    if (this.#cell === cell) return;
    this.#cell = cell;
    this.#changed = true;
    this.#schedule();
  }

  #schedule(): void {
    if (!this.isCourse) return;
    this.#timer ??= setTimeout(() => void this.send(), sendAfterMs);
  }

  /** Sends pending progress at once. Resolves even if the request fails. */
  async send(): Promise<void> {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (!this.#changed || !this.isCourse) return;
    const ran = [...this.#ran];
    this.#ran = new Set();
    this.#changed = false;
    const change = { ...(this.#cell === null ? {} : { cell: this.#cell }), ...(ran.length > 0 ? { ran } : {}) };
    try {
      noteBegun(this.chapter, await course.changeProgress(this.chapter, change));
    } catch {
      // Retry with the next update: progress is not worth an error message.
      for (const cell of ran) this.#ran.add(cell);
      this.#changed = true;
    }
  }
}
