/** Tells a screen reader how a cell's run has ended, or what a control has changed. */
import type { Output } from "../../../notebook/notebook";
import { announce } from "../../announcer";
import { indexOf } from "../../model/cell-operations";
import { resultSentence } from "../../model/result-sentence";
import { formatRunDuration } from "../../model/run-duration";
import type { FinishedRun } from "../running/runner";
import type { ChapterDocument } from "./document";
import type { HiddenCells } from "./hidden-cells";

interface ChapterCells {
  readonly document: ChapterDocument;
  readonly hiddenCells: HiddenCells;
}

/** A cell's outputs. None while a prediction hides them, because speaking them would give the answer away. */
function visibleOutputsOf({ document, hiddenCells }: ChapterCells, id: string): readonly Output[] {
  return hiddenCells.hiddenBy.peek().has(id) ? [] : (document.cell(id)?.outputs ?? []);
}

/** Speaks the first error, or else the first result, of the cells that a control has run again. */
export async function announceRedraw(chapter: ChapterCells, ids: readonly string[]): Promise<void> {
  const outputs = ids.flatMap((id) => visibleOutputsOf(chapter, id));
  const error = outputs.find((output) => output.kind === "error");
  if (error !== undefined) return announce(`${error.name}: ${error.message}`, "assertive");
  const result = await resultSentence(outputs);
  if (result !== null) announce(result);
}

/** Speaks a sentence such as "Cell 3 ran in 41 ms: …" or "Cell 3 failed: …". */
export async function announceRun(chapter: ChapterCells, id: string, run: FinishedRun["run"]): Promise<void> {
  const { outputs = [] } = chapter.document.cell(id) ?? {};
  // Use the same number as the accessible names of the cell and its editor.
  const name = `Cell ${indexOf(chapter.document.notebook.peek(), id) + 1}`;
  if (run.outcome === "ok") {
    const result = await resultSentence(visibleOutputsOf(chapter, id));
    return announce(`${name} ran in ${formatRunDuration(run.milliseconds)}${result === null ? "." : `: ${result}`}`);
  }
  const error = outputs.find((output) => output.kind === "error");
  const failure =
    error === undefined || run.outcome === "aborted" ? "was stopped" : `failed: ${error.name}: ${error.message}`;
  announce(`${name} ${run.outcome === "lost" ? "crashed" : failure}.`, "assertive");
}
