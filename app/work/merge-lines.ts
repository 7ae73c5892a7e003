/** Merges a cell that both the reader and the course have changed, line by line. */
import { diff3Merge } from "node-diff3";
import { namesDeclaredIn, namesNeededBy } from "../notebook/conflict-dependents";
import type { Cell } from "../notebook/notebook";

/**
 * The merged text. Null if both changed the same lines, if both added a declaration of one name, or if one side removed
 * a name that the other's lines use.
 */
export function mergeCellLines(base: string, mine: Cell, theirs: Cell): string | null {
  if (mine.kind !== theirs.kind) return null;
  const lines = mergeLines(base.split("\n"), mine.source.split("\n"), theirs.source.split("\n"));
  if (lines === null) return null;
  const merged = { ...mine, source: lines.join("\n") };
  const sides = [mine, theirs];
  if (repeatsDeclaration(merged, sides) || losesDeclaration(merged, sides)) return null;
  return merged.source;
}

/** A three-way merge. Null if there is a conflict. */
function mergeLines(base: string[], mine: string[], theirs: string[]): string[] | null {
  const merged: string[][] = [];
  for (const { ok, conflict } of diff3Merge<string>(mine, base, theirs)) {
    const lines = ok ?? mergeNeighbours(conflict.o, conflict.a, conflict.b);
    if (lines === null) return null;
    merged.push(lines);
  }
  return merged.flat();
}

/** Changes to neighbouring lines are a conflict for diff3. They merge here, if each line has stayed in its place. */
function mergeNeighbours(base: string[], mine: string[], theirs: string[]): string[] | null {
  if (!isEditedInPlace(base, mine) || !isEditedInPlace(base, theirs)) return null;
  const merged: string[] = [];
  for (const [index, baseLine] of base.entries()) {
    const myLine = mine[index]!;
    const theirLine = theirs[index]!;
    if (myLine === baseLine) merged.push(theirLine);
    else if (theirLine === baseLine || theirLine === myLine) merged.push(myLine);
    else return null;
  }
  return merged;
}

/** Whether no line was added, removed or moved. */
function isEditedInPlace(base: string[], edited: string[]): boolean {
  if (edited.length !== base.length) return false;
  return edited.every((line, index) => line === base[index] || !base.includes(line));
}

/** A name that one side already declares twice, such as an overloaded function's, does not count. */
function repeatsDeclaration(merged: Cell, sides: readonly Cell[]): boolean {
  const repeatedBefore = sides.flatMap(namesDeclaredTwice);
  return namesDeclaredTwice(merged).some((name) => !repeatedBefore.includes(name));
}

function namesDeclaredTwice(cell: Cell): readonly string[] {
  const names = namesDeclaredIn(cell);
  return names.filter((name, index) => names.indexOf(name) < index);
}

/** Whether the merged cell lacks a name that one side declared itself, and that neither took from another cell. */
function losesDeclaration(merged: Cell, sides: readonly Cell[]): boolean {
  const declared = sides.flatMap((cell) => namesDeclaredIn(cell));
  const fromOtherCells = sides.flatMap((cell) => namesNeededBy(cell));
  return namesNeededBy(merged).some((name) => declared.includes(name) && !fromOtherCells.includes(name));
}
