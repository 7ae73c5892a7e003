/** Undo and redo of cell operations: a bounded list of snapshots of the notebook's cells. */
import type { CellsSnapshot } from "./operations";

export interface UndoHistory {
  readonly past: readonly CellsSnapshot[];
  readonly future: readonly CellsSnapshot[];
}

export const emptyHistory: UndoHistory = { past: [], future: [] };
const maxUndoSteps = 100;

/** Records the cells from before an operation, and clears the redo stack. */
export function pushSnapshot(history: UndoHistory, before: CellsSnapshot): UndoHistory {
  return { past: [...history.past, before].slice(-maxUndoSteps), future: [] };
}

export function undo(
  history: UndoHistory,
  current: CellsSnapshot,
): { history: UndoHistory; snapshot: CellsSnapshot } | null {
  const snapshot = history.past.at(-1);
  if (snapshot === undefined) return null;
  return { snapshot, history: { past: history.past.slice(0, -1), future: [...history.future, current] } };
}

export function redo(
  history: UndoHistory,
  current: CellsSnapshot,
): { history: UndoHistory; snapshot: CellsSnapshot } | null {
  const snapshot = history.future.at(-1);
  if (snapshot === undefined) return null;
  return { snapshot, history: { past: [...history.past, current], future: history.future.slice(0, -1) } };
}
