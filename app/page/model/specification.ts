/** Finds a lab's specification in the text of its chapter. docs/writing-exercises.md describes the two forms. */
import { exerciseOf } from "../../notebook/exercise";
import type { Cell } from "../../notebook/notebook";

/** The text cells between the previous exercise and the cell that checks this one. */
export function specificationCells(cells: readonly Cell[], cellId: string): readonly Cell[] {
  const before = cells.slice(
    0,
    Math.max(
      0,
      cells.findIndex(({ id }) => id === cellId),
    ),
  );
  return before
    .slice(before.findLastIndex((cell) => exerciseOf(cell) !== null) + 1)
    .filter(({ kind }) => kind === "markdown");
}

function sectionOf(text: string, stage: number): string | undefined {
  // A comment in a code block is no heading.
  const masked = text.replaceAll(/^```[^]*?^```/gm, (code) => " ".repeat(code.length));
  const heading = new RegExp(`^(#+) +Stage ${stage}\\b.*`, "im").exec(masked);
  if (heading === null) return undefined;
  const start = heading.index + heading[0].length;
  const length = masked.slice(start).search(new RegExp(`^#{1,${heading[1]!.length}} `, "m"));
  return text.slice(start, length < 0 ? undefined : start + length).trim();
}

function tableRowOf(text: string, stage: number): string | undefined {
  const table = [...text.matchAll(/^\| *(?:stage|level) *\|.*(?:\n\|.*)+/gim)].at(-1)?.[0] ?? "";
  const [head = [], ...rows] = table.split("\n").map((row) =>
    row
      .split(/(?<!\\)\|/)
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
  const row = rows.find(([first = ""]) => Number.parseInt(first, 10) === stage);
  const titleOf = (at: number): string => (head[at + 1] ?? "").replace(/^./, (letter) => letter.toUpperCase());
  return row
    ?.slice(1)
    .map((cell, at) => `**${titleOf(at)}:** ${cell}`)
    .join("  \n");
}

/** As Markdown. A table's row is short, so the exercise's task follows it. */
export function stageSpecification(cells: readonly Pick<Cell, "source">[], stage: number, task: string): string {
  const text = cells.map(({ source }) => source).join("\n\n");
  return sectionOf(text, stage) ?? `${tableRowOf(text, stage) ?? ""}\n\n${task}`.trim();
}
