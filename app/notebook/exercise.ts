/** Which exercise a code cell belongs to: its metadata says so, or it checks one. */
import { checkMimeType } from "../../lib/grade/feedback/shown-result";
import type { Cell } from "./notebook";
import { isObject } from "./json";

/** `check("05-two-generals/idempotent-receiver")`, with either quote; a second argument checks what a cell holds. */
const call = /(?<![\w.])check\(\s*(["'`])(\d\d-[a-z0-9-]+\/[a-z0-9-]+)\1\s*(,)?/;

export function exerciseOf(cell: Cell): string | null {
  if (cell.kind !== "code") return null;
  const distlab = cell.metadata["distlab"];
  const named = isObject(distlab) ? distlab["exercise"] : undefined;
  if (typeof named === "string") return named;
  const match = call.exec(cell.source.replace(/^\s*\/\/.*$/gm, ""));
  if (match === null || match[3] !== undefined) return null;
  return match[2]!;
}

const onlyChecks = /^(?:import \{ check \} from ["']distlab["'];?\s*)?await check\([^()]*\);?$/;

/**
 * The label of a folded cell that only checks the answer below it. Null for a cell that does more or has failed, since
 * its output is shown nowhere else.
 */
export function checkLine(cell: Cell): string | null {
  if (!onlyChecks.test(cell.source.trim()) || cell.outputs.some((output) => output.kind === "error")) return null;
  const said = cell.outputs.flatMap((output) => ("data" in output ? [output.data[checkMimeType]] : [])).find(isObject);
  const points =
    said === undefined || said["isQuick"] === true
      ? ""
      : ` · ${String(said["score"])} of ${String(said["maxScore"])} points`;
  return `Checks the answer below${points}`;
}
