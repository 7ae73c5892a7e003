/** Finds predictions whose result changes when the reader has moved a slider or a choice further up. */
import { statementsOf } from "../../../app/notebook/dependencies/parse-cell";
import type { Cell, Notebook } from "../../../app/notebook/notebook";
import { questionOf } from "../../../app/notebook/prediction";
import { findHiddenCells } from "../../../app/page/model/hidden-until-predicted";

/**
 * Follows the controls of the first cell through declarations, assignments and changes to objects. Unlike the page, it
 * does not assume that a function changes what it is given: that would connect nearly every cell with every other.
 * @returns for each cell, the names it uses that were computed from these controls
 */
function taintedUses(cells: readonly Cell[]): ReadonlyMap<string, readonly string[]> {
  const tainted = new Set<string>();
  const found = new Map<string, readonly string[]>();
  for (const [index, { id, kind, source }] of cells.entries()) {
    for (const { immediateUses, deferredUses, declares, from, to } of kind === "code" ? statementsOf(source) : []) {
      const isTainted = (name: string): boolean =>
        tainted.has(name) || (index === 0 && /^(?:slider|choice)$/.test(name));
      const used = [...immediateUses.keys(), ...deferredUses.keys()].filter(isTainted);
      for (const name of declares.keys()) tainted.delete(name);
      if (used.length === 0) continue;
      const isChanged = (name: string): boolean =>
        new RegExp(String.raw`\b${name}(?:\.\w+|\[.*?\])*(?:\.(?:push|set|add|delete|splice)\(| [-+*]?= )`).test(
          source.slice(from, to),
        );
      const written = [...immediateUses]
        .filter(([name, use]) => use.isReassigned || (use.mutationDepth > 0 && isChanged(name)))
        .map(([name]) => name);
      for (const name of [...declares.keys(), ...written]) tainted.add(name);
      if (!found.has(id)) found.set(id, used);
    }
    // Functions come first among a cell's statements, but they can use what the cell declares after them.
    for (const { deferredUses, declares } of kind === "code" ? statementsOf(source) : [])
      if ([...deferredUses.keys()].some((name) => tainted.has(name)))
        for (const name of declares.keys()) tainted.add(name);
  }
  return found;
}

/** A prediction's result is all that the page holds back until it is answered. */
export function predictionsAfterSliders({ cells }: Notebook): readonly string[] {
  return cells.flatMap(({ id: control, kind, source }, index) => {
    if (kind !== "code" || !/\b(?:slider|choice)\b/.test(source)) return [];
    const uses = taintedUses(cells.slice(index));
    return cells.slice(index + 1).flatMap((cell) => {
      const question = questionOf(cell);
      if (question === null) return [];
      return [cell.id, ...findHiddenCells(cells, ({ id }) => id === question.id).keys()]
        .filter((result) => uses.has(result))
        .map((result) => `${cell.id}: ${result} uses ${uses.get(result)!.join(", ")}, set by a control in ${control}`);
    });
  });
}
