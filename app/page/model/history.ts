/** Undo and redo of cell operations: a bounded list of snapshots of the notebook's cells. */
import type { Shape } from "./operations";

export interface History {
  readonly past: readonly Shape[];
  readonly future: readonly Shape[];
}

export const emptyHistory: History = { past: [], future: [] };
const maxUndoSteps = 100;

/** Records the cells from before an operation, and clears the redo stack. */
export function remember(history: History, before: Shape): History {
  return { past: [...history.past, before].slice(-maxUndoSteps), future: [] };
}

export function undo(history: History, current: Shape): { history: History; shape: Shape } | null {
  const snapshot = history.past.at(-1);
  if (snapshot === undefined) return null;
  return { shape: snapshot, history: { past: history.past.slice(0, -1), future: [...history.future, current] } };
}

export function redo(history: History, current: Shape): { history: History; shape: Shape } | null {
  const snapshot = history.future.at(-1);
  if (snapshot === undefined) return null;
  return { shape: snapshot, history: { past: [...history.past, current], future: history.future.slice(0, -1) } };
}
