/** Converts a notebook's cells to the input of the dependency analysis. */
import type { CellCode } from "../../notebook/dependencies/analysis";
import { type Cell, type Notebook, type Output } from "../../notebook/notebook";
import { controlsIn } from "./control";
import { isObject } from "../../notebook/json";

/** Ids of the cells that a cell's metadata says it needs. */
function declaredDependenciesOf(cell: Cell): readonly string[] {
  const distlab = cell.metadata["distlab"];
  const needs = isObject(distlab) ? distlab["needs"] : undefined;
  return Array.isArray(needs) ? needs.filter((id) => typeof id === "string") : [];
}

/** The values of a cell's controls that differ from their defaults, as JSON. Empty if none do. */
export function controlValuesOf(outputs: readonly Output[]): string {
  const values = controlsIn(outputs).map(({ initial, value }) => (value === initial ? null : value));
  return values.every((value) => value === null) ? "" : JSON.stringify(values);
}

/** Each code cell, with its declared dependencies (`needs`) and its sliders' and choices' values (`given`). */
export const codeCellsOf = ({ cells }: Notebook): readonly CellCode[] =>
  cells
    .filter(({ kind }) => kind === "code")
    .map((cell) => ({
      id: cell.id,
      source: cell.source,
      needs: declaredDependenciesOf(cell),
      given: controlValuesOf(cell.outputs),
    }));
