/**
 * The origin of each result: the fingerprints of the code and the inputs that produced it. It is stored in the cell's
 * metadata, so it goes wherever the result goes: to another tab or browser, through a merge, and into a saved file.
 * A result that is still the course's own stores none, since the course's text gives it.
 */
import type { RunFingerprints } from "../../../notebook/dependencies/analysis";
import { fingerprintOf } from "../../../notebook/fingerprint";
import { isObject } from "../../../notebook/json";
import { originField, type Cell, type Notebook, type Output } from "../../../notebook/notebook";
import { controlsIn } from "../../model/control";

export interface Origin extends RunFingerprints {
  /** The `resultKeyOf` the result that this describes. Jupyter replaces a result, and leaves the metadata. */
  readonly result: string;
  /** True for a guess about a result that came without an origin. The origin that a run has recorded replaces it. */
  readonly isAssumed?: boolean;
}

function plainTextOf(output: Output): string {
  if (output.kind === "stream") return output.text;
  const text = output.kind === "error" ? output.message : output.data["text/plain"];
  return typeof text === "string" ? text : "";
}

/** The text of a cell's outputs, without its controls, which the reader moves after the run. */
export const resultTextOf = ({ outputs }: Cell): string =>
  outputs.map((output) => (controlsIn([output]).length > 0 ? "" : plainTextOf(output))).join("");

/** Leaves out the execution count, which a tab that has only listened to a run does not know. */
export const resultKeyOf = (cell: Cell): string => fingerprintOf(resultTextOf(cell));

export const hasResult = (cell: Cell): boolean => cell.executionCount !== null || cell.outputs.length > 0;

export const haveSameResult = (cell: Cell, other: Cell): boolean =>
  cell.executionCount === other.executionCount && resultTextOf(cell) === resultTextOf(other);

/** The origin in a cell's metadata; undefined if there is none, or if it describes another result. */
export function storedOriginOf(cell: Cell): Origin | undefined {
  const origin = cell.metadata[originField];
  const isValid = isObject(origin) && isObject(origin["inputs"]) && origin["result"] === resultKeyOf(cell);
  return isValid ? (origin as unknown as Origin) : undefined;
}

/**
 * Stores origins, by cell id, with the results that they describe. The course's own have no `result`, and are skipped.
 * Returns the same notebook if it has them all.
 */
export function withOrigins(notebook: Notebook, origins: ReadonlyMap<string, RunFingerprints | Origin>): Notebook {
  const cells = notebook.cells.map((cell) => {
    const origin = origins.get(cell.id);
    if (origin === undefined || !("result" in origin) || origin.result !== resultKeyOf(cell)) return cell;
    const stored = storedOriginOf(cell);
    const isStored =
      stored?.fingerprint === origin.fingerprint &&
      stored.isAssumed === origin.isAssumed &&
      stored.code === origin.code;
    return isStored || !hasResult(cell)
      ? cell
      : { ...cell, metadata: { ...cell.metadata, [originField]: { ...origin } } };
  });
  return cells.every((cell, index) => cell === notebook.cells[index]) ? notebook : { ...notebook, cells };
}
