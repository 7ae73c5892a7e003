/**
 * The cells that are hidden until a prediction is made. Keyboard navigation skips them, but jumping to one from a link
 * or an error reveals it, so the selected cell is never hidden.
 */
import { computed, effect, type ReadonlySignal } from "@preact/signals";
import { questionOf } from "../../notebook/prediction";
import { announce } from "../announcer";
import { heldBack } from "../model/outcomes";
import type { ChapterDocument, Mode } from "./document";
import { isOpen, passOver, pauses } from "./predictions";

export class HeldBackCells {
  /** The hidden cells as JSON, so that `hiddenBy` does not change on every keystroke. */
  readonly #hiddenJson = computed(() =>
    JSON.stringify(this.isCourse ? [...heldBack(this.document.notebook.value.cells, isOpen, pauses)] : []),
  );
  /** Maps each hidden cell's id to the id of the cell whose question hides it. */
  readonly holders: ReadonlySignal<ReadonlyMap<string, string>> = computed(
    () => new Map(JSON.parse(this.#hiddenJson.value) as [string, string][]),
  );

  constructor(
    readonly document: ChapterDocument,
    readonly isCourse: boolean,
  ) {}

  /** Reveals the cells that this cell's question hides. */
  letGo(askingId: string): void {
    const cell = this.document.cell(askingId);
    passOver((cell === undefined ? null : questionOf(cell))?.id ?? askingId);
  }

  /** Skips all questions that hide a cell. */
  reveal(id: string): void {
    for (let askingId = this.holders.peek().get(id); askingId !== undefined; askingId = this.holders.peek().get(id)) {
      this.letGo(askingId);
    }
  }

  /** Reveals whichever cell is selected. Returns a function that unsubscribes. */
  followSelection(): () => void {
    return effect(() => {
      const id = this.document.selected.value;
      if (id !== null && this.holders.value.has(id)) this.reveal(id);
    });
  }

  /** Selects the next visible cell above or below. Returns false at either end of the chapter. */
  walk(step: -1 | 1, mode: Mode = "command"): boolean {
    const { cells, selected } = this.document;
    const selectedIndex = cells.findIndex(({ id }) => id === selected.peek());
    const cellsAhead =
      step === 1 ? cells.slice(selectedIndex + 1) : cells.slice(0, Math.max(0, selectedIndex)).toReversed();
    const next = cellsAhead.find(({ id }) => !this.holders.peek().has(id));
    if (next !== cellsAhead[0]) announce("A result is held back here until you have predicted it.");
    if (next !== undefined) this.document.enter(next, mode, step === 1 ? "start" : "end");
    return cellsAhead.length > 0;
  }
}
