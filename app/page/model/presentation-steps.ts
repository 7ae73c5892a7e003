/** The steps in which a chapter is presented: its sections, each with the cells that belong to it. */
import type { Cell, Notebook } from "../../notebook/notebook";
import { outline } from "../../notebook/outline";
import { foldLabelOf } from "../../notebook/prediction";

export interface PresentationStep {
  readonly title: string;
  /** The section's slug in the URL; empty for the chapter's beginning. */
  readonly slug: string;
  /** The ids of the section's cells. */
  readonly cells: readonly string[];
}

export function presentationStepsOf(notebook: Notebook): readonly PresentationStep[] {
  const headings = new Map(
    outline(notebook).flatMap((heading) => (heading.level < 3 ? [[heading.cellId, heading]] : [])),
  );
  const steps: { title: string; slug: string; cells: string[] }[] = [];
  for (const { id } of notebook.cells) {
    const heading = headings.get(id);
    if (heading !== undefined || steps.length === 0) {
      steps.push({ title: heading?.text ?? "", slug: heading?.level === 2 ? heading.slug : "", cells: [] });
    }
    steps.at(-1)!.cells.push(id);
  }
  return steps;
}

/** Whether a room should read a cell's code: it has nothing else to show, it is a repair, or the text introduces it. */
export function isIntroducedCode({ id, source, outputs }: Cell, cells: readonly Cell[]): boolean {
  if (outputs.length === 0 || source.includes("// ←")) return true;
  const above = cells.slice(
    0,
    cells.findIndex((cell) => cell.id === id),
  );
  const text = above.findLast((cell) => foldLabelOf(cell) === null || cell.outputs.length > 0);
  if (text?.kind !== "markdown") return false;
  const functions = [
    ...source.matchAll(/^(?:(?:async )?function\*? (\w+)|const (\w+)[^=\n]*= (?:async )?(?:\(|function))/gm),
  ];
  return (
    /:\s*$|\bHere (?:is|are)\b|\bcode\b/.test(text.source) ||
    functions.some(([, declared, assigned]) => new RegExp(`\`${declared ?? assigned}\\b`).test(text.source))
  );
}
