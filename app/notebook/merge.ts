/**
 * A three-way merge of notebooks, cell by cell, for edits from two people, two tabs or an unsaved draft. A change on
 * only one side is taken. If both sides changed a cell's text, the other text becomes an extra, marked cell, so that
 * nothing is lost.
 */
import type { Cell, Notebook, Output } from "./notebook";
import { unused } from "./notebook";
import { isObject } from "./json";
import type { JsonObject } from "./json";

/**
 * A cell of the common ancestor. Its `outputs`, if known, show whether a side has run the cell since: the identical
 * array means that it has not.
 */
export interface Ancestor {
  readonly id: string;
  readonly kind: Cell["kind"];
  readonly source: string;
  readonly outputs?: readonly Output[];
}

export interface Merged {
  readonly notebook: Notebook;
  /** Ids of the cells that hold the other side's text of a cell that both changed. */
  readonly conflicts: readonly string[];
  /** True when the result differs from `theirs` in what is saved, so that it must be saved. */
  readonly differsFromTheirs: boolean;
}

function sameText(left: Ancestor, right: Ancestor): boolean {
  return left.source === right.source && left.kind === right.kind;
}

function withMark(metadata: JsonObject, of: string): JsonObject {
  const distlab = isObject(metadata["distlab"]) ? metadata["distlab"] : {};
  return { ...metadata, distlab: { ...distlab, otherVersionOf: of } };
}

/** The id of the cell whose other version this is, or null. */
export function otherVersionOf(cell: Cell): string | null {
  const distlab = cell.metadata["distlab"];
  const of = isObject(distlab) ? distlab["otherVersionOf"] : undefined;
  return typeof of === "string" ? of : null;
}

/** Removes the conflict mark from a cell whose text was chosen. */
export function withoutMark(cell: Cell): Cell {
  const distlab = cell.metadata["distlab"];
  if (!isObject(distlab)) return cell;
  const { otherVersionOf: _, ...rest } = distlab;
  const { distlab: __, ...metadata } = cell.metadata;
  return { ...cell, metadata: Object.keys(rest).length > 0 ? { ...metadata, distlab: rest } : metadata };
}

/** Stores the rejected side of a conflict in the cell's metadata, so that it can be reopened. */
export function withRejected(cell: Cell, rejected: string): Cell {
  const distlab = isObject(cell.metadata["distlab"]) ? cell.metadata["distlab"] : {};
  return { ...cell, metadata: { ...cell.metadata, distlab: { ...distlab, rejected } } };
}

export function rejectedOf(cell: Cell): string | null {
  const distlab = cell.metadata["distlab"];
  const text = isObject(distlab) ? distlab["rejected"] : undefined;
  return typeof text === "string" && text !== cell.source ? text : null;
}

/** The notebook with the rejected text of a cell below it again, to be compared and chosen. */
export function reopenRejected(notebook: Notebook, id: string): Notebook {
  const at = notebook.cells.findIndex((cell) => cell.id === id);
  const cell = notebook.cells[at];
  const source = cell === undefined ? null : rejectedOf(cell);
  if (cell === undefined || source === null) return notebook;
  const otherId = unused(`${id}-other`, new Set(notebook.cells.map((one) => one.id)));
  const other = { ...cell, id: otherId, source, outputs: [], executionCount: null, metadata: withMark({}, id) };
  return { ...notebook, cells: notebook.cells.toSpliced(at + 1, 0, other) };
}

/** One cell that both sides still have: the merged one, and the other text if both changed it differently. */
function mergeCell(base: Ancestor | undefined, mine: Cell, theirs: Cell): { cell: Cell; other: Cell | null } {
  const iChanged = base === undefined || !sameText(base, mine);
  const theyChanged = base === undefined || !sameText(base, theirs);
  if (!iChanged || sameText(mine, theirs)) {
    // With equal texts, take the outputs of the side that ran the cell; `mine` if both did.
    const iRan = base?.outputs !== undefined && mine.outputs !== base.outputs;
    return { cell: sameText(mine, theirs) && iRan ? mine : theirs, other: null };
  }
  if (!theyChanged) return { cell: mine, other: null };
  return { cell: mine, other: theirs };
}

/** The index in `into` for a cell of `order`: after its nearest predecessor that `into` contains. */
function placeAfter(into: readonly string[], order: readonly string[], id: string): number {
  for (let at = order.indexOf(id) - 1; at >= 0; at -= 1) {
    const found = into.indexOf(order[at]!);
    if (found >= 0) return found + 1;
  }
  return 0;
}

function shared(ids: readonly string[], other: readonly string[]): string {
  return ids.filter((id) => other.includes(id)).join("\n");
}

function byId<X extends { readonly id: string }>(cells: readonly X[]): Map<string, X> {
  return new Map(cells.map((cell) => [cell.id, cell]));
}

/** The ids that survive, in order: the order of the side that changed it (mine if both), the other's cells put in. */
function mergeOrder(base: readonly Ancestor[], mine: Notebook, theirs: Notebook): string[] {
  const baseIds = base.map((cell) => cell.id);
  const mineIds = mine.cells.map((cell) => cell.id);
  const theirIds = theirs.cells.map((cell) => cell.id);
  const iMoved = shared(mineIds, baseIds) !== shared(baseIds, mineIds);
  const [first, second] = iMoved ? [mineIds, theirIds] : [theirIds, mineIds];
  const order = [...first];
  for (const id of second) {
    if (!order.includes(id)) order.splice(placeAfter(order, second, id), 0, id);
  }
  return order;
}

/** Whether a cell that one side deleted stays: only when the other side changed its text. */
function survives(base: Ancestor | undefined, kept: Cell): boolean {
  return base === undefined || !sameText(base, kept);
}

/** @param complete gives the chosen version of a cell what it should keep of the other one */
export function merge(
  base: readonly Ancestor[],
  mine: Notebook,
  theirs: Notebook,
  complete?: (other: Cell, chosen: Cell, base: Ancestor | undefined) => Cell,
): Merged {
  const [bases, mines, others] = [byId(base), byId(mine.cells), byId(theirs.cells)];
  const taken = new Set([...mines.keys(), ...others.keys()]);
  const cells: Cell[] = [];
  const conflicts: string[] = [];
  for (const id of mergeOrder(base, mine, theirs)) {
    const [my, their] = [mines.get(id), others.get(id)];
    if (my !== undefined && their !== undefined) {
      const { cell, other } = mergeCell(bases.get(id), my, their);
      cells.push(complete?.(cell === my ? their : my, cell, bases.get(id)) ?? cell);
      if (other === null) continue;
      const otherId = unused(`${id}-other`, taken);
      taken.add(otherId);
      conflicts.push(otherId);
      cells.push({ ...other, id: otherId, metadata: withMark(other.metadata, id) });
      continue;
    }
    const only = my ?? their;
    if (only !== undefined && survives(bases.get(id), only)) cells.push(only);
  }
  const notebook = { ...theirs, cells };
  return { notebook, conflicts, differsFromTheirs: !sameCells(cells, theirs.cells) };
}

function sameCells(left: readonly Cell[], right: readonly Cell[]): boolean {
  return left.length === right.length && left.every((cell, at) => cell === right[at]);
}
