/**
 * While the reader moves a control, what depends on it runs again and again: one round at a time, and at most one
 * waits, which then has the newest value.
 */
import { change } from "../model/operations";
import { controlAt, withValue, type Control } from "../model/control";
import type { ChapterDocument } from "./document";

/** After this time, a run with an outdated value is restarted with the new one, in case it never ends. */
const patienceMs = 2000;

export interface Redrawing {
  /** Runs what depends on the controls of these cells; settles when that has ended. */
  readonly run: (ids: readonly string[]) => Promise<void>;
  /** Called when no control has moved since the last run began. */
  readonly rest: () => void;
  /** Ends the cell that runs if it depends on the controls of these cells. False if it does not. */
  readonly end: (ids: readonly string[]) => boolean;
}

export class Redraw {
  /** Cells whose controls have other values than their last run had. */
  readonly #moved = new Set<string>();
  #since: number | null = null;
  #patience: ReturnType<typeof setTimeout> | null = null;

  constructor(
    readonly document: ChapterDocument,
    readonly redrawing: Redrawing,
  ) {}

  /** Handles a change of the control in a cell's output `at`. `isHeld` is true while the reader is still dragging. */
  move(id: string, at: number, value: Control["value"], isHeld: boolean): void {
    const before = this.document.cell(id)?.outputs ?? [];
    const outputs = withValue(before, at, value);
    if (outputs !== before) {
      this.#moved.add(id);
      this.document.change((notebook) => change(notebook, id, { outputs }));
    }
    if (isHeld && controlAt(outputs, at)?.onRelease === true) return;
    if (this.#moved.size > 0) void this.#work();
  }

  async #work(): Promise<void> {
    if (this.#since !== null) return this.#hurry(this.#since);
    try {
      while (this.#moved.size > 0) {
        const ids = [...this.#moved];
        this.#moved.clear();
        this.#since = performance.now();
        // eslint-disable-next-line no-await-in-loop -- one round at a time is the point
        await this.redrawing.run(ids).finally(() => {
          if (this.#patience !== null) clearTimeout(this.#patience);
          this.#patience = null;
        });
      }
    } finally {
      this.#since = null;
      this.redrawing.rest();
    }
  }

  #hurry(since: number): void {
    this.#patience ??= setTimeout(
      () => {
        this.#patience = null;
        this.#since = performance.now();
        // An unrelated cell is running. Check again later, when a dependent one may have started.
        if (!this.redrawing.end([...this.#moved])) this.#hurry(this.#since);
      },
      since + patienceMs - performance.now(),
    );
  }
}
