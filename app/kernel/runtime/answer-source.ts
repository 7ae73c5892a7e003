/** Finds the source of an exercise's answer among a notebook's cells, for `grading.notebookPoints`. */
import { existsSync, readFileSync } from "node:fs";
import { extractAnswerSource, type AnswerCell } from "../../notebook/answer-cells";
import { parseNotebook } from "../../notebook/nbformat";
import { statementsOf } from "../../notebook/dependencies/parse-cell";

/**
 * @param id the exercise's id
 * @param exports the names that the answer must declare
 * @param inputs the code of the cells that have run, oldest first, including those that did not compile
 */
export function answerSource(id: string, exports: readonly string[], inputs: readonly string[]): string {
  const cellsOnDisk = savedCells(id);
  return extractAnswerSource(
    cellsOnDisk.some(({ isAnswer }) => isAnswer) ? cellsOnDisk : executedCells(exports, inputs),
    exports,
  );
}

/** Under nbgrader, the code cells of the chapter's saved file, in which a tag marks the answer. Otherwise empty. */
function savedCells(id: string): readonly AnswerCell[] {
  const path = `${id.split("/")[0]}.ipynb`;
  if (process.env["NBGRADER_EXECUTION"] === undefined || !existsSync(path)) return [];
  return parseNotebook(readFileSync(path, "utf8"))
    .cells.filter((cell) => cell.cell_type === "code")
    .map(({ source, metadata: { tags } }) => ({
      source: String(source),
      isAnswer: Array.isArray(tags) && tags.includes(id),
    }));
}

/**
 * The cells that have run. In a live session the saved file may be stale, and a kernel receives no cell tags, so the
 * newest cell that declares one of `exports` counts as the answer.
 */
function executedCells(exports: readonly string[], inputs: readonly string[]): readonly AnswerCell[] {
  const declaresAnswer = (source: string): boolean =>
    statementsOf(source).some(({ declares }) => exports.some((name) => declares.has(name)));
  const newestAnswer = inputs.findLast(declaresAnswer);
  // A cell that ran twice, or an earlier version of the answer, must not set up a variable twice.
  return inputs
    .filter(
      (source, index) => inputs.lastIndexOf(source) === index && (source === newestAnswer || !declaresAnswer(source)),
    )
    .map((source) => ({ source, isAnswer: source === newestAnswer }));
}
