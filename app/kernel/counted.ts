/** Instruments cells that may define protocol handlers with line counters, idle until a reader asks which lines ran. */
import { withCounters } from "../../lib/lines/counters";
import { CellMap } from "./positions";
import type { CompiledCell } from "./prepared";
import type { TypeScript } from "./tslab";

/** Only cells that match are instrumented. */
const mentionsRules = /\bon(?:Message|Timer)\b|\b_?out\s*[.,:)]|\wWith\(\s*\{|\(state\b/;

/** @param text the cell as it was written */
export function withIdleCounters(typescript: TypeScript, text: string, cell: CompiledCell): CompiledCell {
  if (cell.output === undefined || !mentionsRules.test(text)) return cell;
  const map = new CellMap(cell.emitted);
  const compiled = { code: cell.output, source: map.source.bind(map) };
  const { file, code } = withCounters(typescript, { name: "a cell", text }, "__code", compiled);
  return file.sites.length === 0 ? cell : { ...cell, output: code, written: file };
}
