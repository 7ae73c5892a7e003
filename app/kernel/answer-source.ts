/** Finds the source of an exercise's answer among a notebook's cells, for `grading.notebookPoints`. */
import { existsSync, readFileSync } from "node:fs";
import { fileOfCells, type AnswerCell } from "../notebook/answer-cells";
import { parseNotebook } from "../notebook/nbformat";
import { statementsOf } from "../notebook/needs/cell";

/** @param inputs the code of the cells that have run, oldest first, including those that did not compile */
export function answerSource(id: string, exports: readonly string[], inputs: readonly string[]): string {
  const saved = savedCells(id);
  return fileOfCells(saved.some(({ isAnswer }) => isAnswer) ? saved : executedCells(exports, inputs), exports);
}

/** nbgrader runs a saved notebook in its own folder. These are the cells and tags that `distlab grade` reads. */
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

/** While a learner works, the file is out of date, and a kernel gets no tags: the newest declaration is the answer. */
function executedCells(exports: readonly string[], inputs: readonly string[]): readonly AnswerCell[] {
  const declaresAnswer = (source: string): boolean =>
    statementsOf(source).some(({ declares }) => exports.some((name) => declares.has(name)));
  const newest = inputs.findLast(declaresAnswer);
  // A cell that ran twice, or an earlier version of the answer, must not set up a variable twice.
  return inputs
    .filter((source, at) => inputs.lastIndexOf(source) === at && (source === newest || !declaresAnswer(source)))
    .map((source) => ({ source, isAnswer: source === newest }));
}
