/**
 * Finds the cells to hide until the reader has made a prediction: the rest of the section after the question, which
 * would spoil the result.
 */
import { exerciseOf } from "../../notebook/exercise";
import type { Cell } from "../../notebook/notebook";
import { questionOf, type Question } from "../../notebook/prediction";

const beginsSection = (cell: Cell): boolean => cell.kind === "markdown" && /^\s*#{1,3}\s/.test(cell.source);

/** Whether a text ends with a question that the result of the next cell answers. */
const asksInPassing = (cell: Cell, next: Cell | undefined): boolean =>
  cell.kind === "markdown" &&
  cell.source.trimEnd().endsWith("?") &&
  next !== undefined &&
  next.outputs.length > 0 &&
  questionOf(next) === null &&
  exerciseOf(next) === null;

/**
 * Maps each hidden cell's id to the id of the question that hides it. A heading or exercise ends the hidden range.
 * @param isOpen whether a question is still unanswered
 * @param pauses whether a text that ends with a question also hides what follows, as in presentation mode
 */
export function heldBack(
  cells: readonly Cell[],
  isOpen: (question: Question) => boolean,
  pauses: (text: Cell) => boolean = () => false,
): ReadonlyMap<string, string> {
  const held = new Map<string, string>();
  let holder: string | null = null;
  for (const [at, cell] of cells.entries()) {
    if (beginsSection(cell) || exerciseOf(cell) !== null) holder = null;
    if (holder !== null) {
      held.set(cell.id, holder);
      continue;
    }
    const question = questionOf(cell);
    if (question === null ? asksInPassing(cell, cells[at + 1]) && pauses(cell) : isOpen(question)) holder = cell.id;
  }
  return held;
}
