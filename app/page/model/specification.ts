/**
 * Finds a lab's specification in the text of its chapter. Each stage is specified by a "Stage N" section or by a row of
 * a table (see docs/writing-exercises.md).
 */
import { exerciseOf } from "../../notebook/exercise";
import type { Cell } from "../../notebook/notebook";

/** The text cells between the previous exercise and the cell that checks this one. */
export function specificationCells(cells: readonly Cell[], cellId: string): readonly Cell[] {
  const cellsBefore = cells.slice(
    0,
    Math.max(
      0,
      cells.findIndex(({ id }) => id === cellId),
    ),
  );
  return cellsBefore
    .slice(cellsBefore.findLastIndex((cell) => exerciseOf(cell) !== null) + 1)
    .filter(({ kind }) => kind === "markdown");
}

function findStageSection(text: string, stage: number): string | undefined {
  // Blank out code blocks, so that a `#` comment in one is not taken for a heading.
  const masked = text.replaceAll(/^```[^]*?^```/gm, (code) => " ".repeat(code.length));
  const heading = new RegExp(`^(#+) +Stage ${stage}\\b.*`, "im").exec(masked);
  if (heading === null) return undefined;
  const start = heading.index + heading[0].length;
  const length = masked.slice(start).search(new RegExp(`^#{1,${heading[1]!.length}} `, "m"));
  return text.slice(start, length < 0 ? undefined : start + length).trim();
}

function formatStageRow(text: string, stage: number): string | undefined {
  const table = [...text.matchAll(/^\| *(?:stage|level) *\|.*(?:\n\|.*)+/gim)].at(-1)?.[0] ?? "";
  const [head = [], ...rows] = table.split("\n").map((row) =>
    row
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
  const row = rows.find(([first = ""]) => Number.parseInt(first, 10) === stage);
  const columnTitle = (column: number): string =>
    (head[column + 1] ?? "").replace(/^./, (letter) => letter.toUpperCase());
  return row
    ?.slice(1)
    .map((cell, column) => `**${columnTitle(column)}:** ${cell}`)
    .join("  \n");
}

/** A stage's specification as Markdown: its section, or else its table row followed by the exercise's task. */
export function stageSpecification(cells: readonly Pick<Cell, "source">[], stage: number, task: string): string {
  const text = cells.map(({ source }) => source).join("\n\n");
  return findStageSection(text, stage) ?? `${formatStageRow(text, stage) ?? ""}\n\n${task}`.trim();
}
