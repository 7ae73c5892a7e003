/** Undo and redo of cell operations: a bounded list of snapshots of the notebook's cells. */
import type { Notebook } from "../../notebook/notebook";
import { restore, type CellsSnapshot } from "./cell-operations";

export interface UndoHistory {
  readonly past: readonly CellsSnapshot[];
  readonly future: readonly CellsSnapshot[];
}

export const emptyHistory: UndoHistory = { past: [], future: [] };
const maxUndoSteps = 100;

/** Records the cells from before and after an operation, and clears the redo stack. */
export function pushSnapshot(history: UndoHistory, snapshot: CellsSnapshot): UndoHistory {
  return { past: [...history.past, snapshot].slice(-maxUndoSteps), future: [] };
}

export function undo(history: UndoHistory, current: Notebook): { history: UndoHistory; notebook: Notebook } | null {
  const snapshot = history.past.at(-1);
  if (snapshot === undefined) return null;
  const notebook = restore(current, snapshot);
  return {
    notebook,
    history: { past: history.past.slice(0, -1), future: [...history.future, [current.cells, notebook.cells]] },
  };
}

export function redo(history: UndoHistory, current: Notebook): { history: UndoHistory; notebook: Notebook } | null {
  const snapshot = history.future.at(-1);
  if (snapshot === undefined) return null;
  const notebook = restore(current, snapshot);
  return {
    notebook,
    history: { past: [...history.past, [current.cells, notebook.cells]], future: history.future.slice(0, -1) },
  };
}
