/**
 * A chapter's unsaved text, stored in the browser until the server has saved it, so that a crashed server or tab loses
 * nothing. Outputs are left out, which makes a draft small enough to write on every keystroke.
 */
import type { AncestorCell } from "../../notebook/merge";
import type { Cell, Notebook } from "../../notebook/notebook";
import { isObject } from "../../notebook/json";
import type { JsonObject } from "../../notebook/json";

export interface Draft {
  /** The cells' texts at the last save: the merge base of `cells`. */
  readonly base: readonly AncestorCell[];
  readonly cells: readonly (AncestorCell & { readonly metadata: JsonObject })[];
}

export function draftOf(base: readonly AncestorCell[], notebook: Notebook): Draft {
  return {
    base: base.map(({ id, kind, source }) => ({ id, kind, source })),
    cells: notebook.cells.map(({ id, kind, source, metadata }) => ({ id, kind, source, metadata })),
  };
}

/** The notebook that the draft describes. A cell keeps its outputs from `saved` unless its kind has changed. */
export function applyDraft(draft: Draft, saved: Notebook): Notebook {
  const savedCells = new Map(saved.cells.map((cell) => [cell.id, cell]));
  return {
    ...saved,
    cells: draft.cells.map((cell): Cell => {
      const savedCell = savedCells.get(cell.id);
      const noOutputs = { outputs: [], executionCount: null };
      return savedCell !== undefined && savedCell.kind === cell.kind
        ? { ...savedCell, ...cell }
        : { ...noOutputs, ...cell };
    }),
  };
}

function serializeSources(cells: readonly AncestorCell[]): string {
  return JSON.stringify(cells.map(({ id, kind, source }) => [id, kind, source]));
}

/** True when the draft holds nothing that the saved notebook lacks. */
export function isDraftRedundant(draft: Draft, saved: Notebook): boolean {
  const draftSources = serializeSources(draft.cells);
  return draftSources === serializeSources(draft.base) || draftSources === serializeSources(saved.cells);
}

function isDraftCell(value: unknown): value is AncestorCell {
  return isObject(value) && typeof value["id"] === "string" && typeof value["source"] === "string";
}

/** Parses a stored draft. Returns null if it is missing or invalid. */
export function readDraft(text: string | null): Draft | null {
  if (text === null) return null;
  try {
    const value: unknown = JSON.parse(text);
    if (!isObject(value)) return null;
    const { base, cells } = value as { base?: unknown; cells?: unknown };
    if (!Array.isArray(base) || !Array.isArray(cells)) return null;
    if (![...base, ...cells].every((cell) => isDraftCell(cell))) return null;
    return value as unknown as Draft;
  } catch {
    return null;
  }
}
