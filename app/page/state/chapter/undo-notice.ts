/**
 * The text of the undo notice after a shortcut deletes or changes a cell. A single key can do that, and not every
 * reader knows the undo key.
 */
import type { Command } from "../../keys";
import type { Cell } from "../../../notebook/notebook";

const maxQuoteLength = 40;

/** The quoted start of a cell, to identify it: “const leader = …”. */
function quoteFirstLine({ source }: Cell): string {
  const line = source.trim().split("\n", 1)[0]!;
  return `“${line.length > maxQuoteLength ? `${line.slice(0, maxQuoteLength).replace(/\s+\S*$/, "")} …` : line}”`;
}

const noticesByCommand: { readonly [Name in Command]?: (cell: string) => string } = {
  delete: (cell) => `The cell ${cell} was deleted.`,
  cut: (cell) => `The cell ${cell} was cut. V pastes it.`,
  "clear-output": (cell) => `The output of ${cell} was cleared.`,
  "to-text": (cell) => `The cell ${cell} is text now.`,
  "to-code": (cell) => `The cell ${cell} is code now.`,
  "merge-below": (cell) => `The cell ${cell} was joined with the next one.`,
};

/**
 * The notice for a destructive command; null for other commands and empty cells.
 * @param cell the cell before the command
 */
export function undoNoticeFor(command: Command, cell: Cell): string | null {
  const isEmpty = cell.source.trim() === "" && cell.outputs.length === 0;
  return isEmpty ? null : (noticesByCommand[command]?.(quoteFirstLine(cell)) ?? null);
}
