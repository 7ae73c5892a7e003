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
  /** The hidden cells as JSON, so that `holders` does not change on every keystroke. */
  readonly #text = computed(() =>
    JSON.stringify(this.isCourse ? [...heldBack(this.document.notebook.value.cells, isOpen, pauses)] : []),
  );
  /** Each cell that is held back, with the cell whose question holds it. */
  readonly holders: ReadonlySignal<ReadonlyMap<string, string>> = computed(
    () => new Map(JSON.parse(this.#text.value) as [string, string][]),
  );

  constructor(
    readonly document: ChapterDocument,
    readonly isCourse: boolean,
  ) {}

  /** Reveals the cells that this cell's question hides. */
  letGo(holder: string): void {
    const cell = this.document.cell(holder);
    passOver((cell === undefined ? null : questionOf(cell))?.id ?? holder);
  }

  /** Skips all questions that hide a cell. */
  reveal(id: string): void {
    for (let holder = this.holders.peek().get(id); holder !== undefined; holder = this.holders.peek().get(id)) {
      this.letGo(holder);
    }
  }

  /** Reveals whichever cell is selected. Returns a function that unsubscribes. */
  followSelection(): () => void {
    return effect(() => {
      const id = this.document.selected.value;
      if (id !== null && this.holders.value.has(id)) this.reveal(id);
    });
  }

  /** Selects the next cell above or below that is shown. False at the chapter's end. */
  walk(step: -1 | 1, mode: Mode = "command"): boolean {
    const { cells, selected } = this.document;
    const at = cells.findIndex(({ id }) => id === selected.peek());
    const ahead = step === 1 ? cells.slice(at + 1) : cells.slice(0, Math.max(0, at)).toReversed();
    const next = ahead.find(({ id }) => !this.holders.peek().has(id));
    if (next !== ahead[0]) announce("A result is held back here until you have predicted it.");
    if (next !== undefined) this.document.enter(next, mode, step === 1 ? "start" : "end");
    return ahead.length > 0;
  }
}
