/**
 * Extracts an answer's source from a notebook's cells. An answer may use other cells, names may be redeclared, and
 * experiments lie in between. So it takes the last declaration of each required name, with its dependencies.
 */
import { statementsOf } from "./needs/cell";

/** A cell with code. */
export interface AnswerCell {
  readonly source: string;
  /** Whether the cell is marked as the answer. Its declarations take priority over those of other cells. */
  readonly isAnswer: boolean;
}

interface Part {
  readonly text: string;
  /** The declared names. Empty for a statement with top-level `await`, which an answer file cannot have. */
  readonly declares: readonly string[];
  /** The variables that it mutates, if it declares nothing: `seen.add(1)`, `count += 1`, in a loop too. */
  readonly changes: readonly string[];
  readonly needs: readonly string[];
  readonly isAnswer: boolean;
  /** Whether it is an import or a type, and so harmless if unused. */
  readonly isIdle: boolean;
}

/**
 * @param wanted the names that the exercise asks for. Where there are none, all that the answer's cells declare
 * @returns the text; the answer's cells as they are, where none of them declares such a name
 */
export function fileOfCells(cells: readonly AnswerCell[], wanted: readonly string[]): string {
  const parts = cells.flatMap(partsOf);
  const last = new Map<string, Part>();
  for (const isAnswer of [false, true]) {
    for (const part of parts) if (part.isAnswer === isAnswer) for (const name of part.declares) last.set(name, part);
  }
  const answers = cells.filter(({ isAnswer }) => isAnswer).map(({ source }) => source);
  const ofAnswer = parts.flatMap(({ isAnswer, declares }) => (isAnswer ? declares : []));
  const found = wanted.length === 0 ? ofAnswer : wanted.filter((name) => last.get(name)?.isAnswer === true);
  if (found.length === 0) return answers.join("\n\n");
  const taken = new Set<Part>();
  const take = (name: string): void => {
    const part = last.get(name);
    if (part === undefined || taken.has(part)) return;
    const setUp = parts.filter(({ changes }) => changes.some((changed) => part.declares.includes(changed)));
    for (const one of [part, ...setUp]) taken.add(one);
    for (const one of [part, ...setUp]) for (const needed of one.needs) take(needed);
  };
  for (const name of found) take(name);
  const isWhole = parts.every((part) => (taken.has(part) ? part.isAnswer : !part.isAnswer || part.isIdle));
  if (isWhole) return answers.join("\n\n");
  return parts.flatMap((part) => (taken.has(part) ? [part.text] : [])).join("\n");
}

function partsOf({ source, isAnswer }: AnswerCell): readonly Part[] {
  const statements = statementsOf(source).toSorted((one, other) => one.from - other.from);
  return statements.map(({ from, to, declares, now, later, waits }, index): Part => {
    // Include the comments above the statement.
    const text = source.slice(statements[index - 1]?.to ?? 0, to);
    const names = waits ? [] : [...declares.keys()];
    const changed = [...now].filter(([, use]) => use.assigned || use.changed !== 0).map(([name]) => name);
    return {
      text,
      declares: names,
      changes: waits || names.length > 0 ? [] : changed,
      needs: [...now.keys(), ...later.keys()],
      isAnswer,
      isIdle: /^(?:export\s+)?(?:import|type|interface)\b/.test(source.slice(from, to)),
    };
  });
}
