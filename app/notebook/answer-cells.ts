/**
 * Extracts the source of an exercise's answer from a notebook's cells, for grading. Cells may use each other, redeclare
 * names and contain unrelated code, so only the last declaration of each required name is taken, with its dependencies.
 */
import { statementsOf } from "./dependencies/parse-cell";

/** A cell with code. */
export interface AnswerCell {
  readonly source: string;
  /** Whether the cell is marked as the answer. Its declarations take priority over those of other cells. */
  readonly isAnswer: boolean;
}

interface CellStatement {
  readonly text: string;
  /** The declared names. Empty for a statement with top-level `await`, which an answer file cannot have. */
  readonly declares: readonly string[];
  /** The variables that the statement mutates (`seen.add(1)`, `count += 1`). Empty if it declares a name. */
  readonly changes: readonly string[];
  readonly usedNames: readonly string[];
  /** Whether the statement is in a cell that is marked as the answer. */
  readonly isAnswer: boolean;
  /** Whether the statement is an import or a type, and so harmless if unused. */
  readonly isImportOrType: boolean;
}

/**
 * Joins the statements that an answer needs into the text of one file.
 * @param requiredNames the names that the exercise requires. If empty, all names that the answer's cells declare
 * @returns the file's text, or the answer's cells unchanged if they declare no required name
 */
export function extractAnswerSource(cells: readonly AnswerCell[], requiredNames: readonly string[]): string {
  const statements = cells.flatMap(splitCell);
  const lastDeclarations = new Map<string, CellStatement>();
  for (const isAnswer of [false, true]) {
    for (const statement of statements)
      if (statement.isAnswer === isAnswer) for (const name of statement.declares) lastDeclarations.set(name, statement);
  }
  const answerSources = cells.filter(({ isAnswer }) => isAnswer).map(({ source }) => source);
  const answerNames = statements.flatMap(({ isAnswer, declares }) => (isAnswer ? declares : []));
  const rootNames =
    requiredNames.length === 0
      ? answerNames
      : requiredNames.filter((name) => lastDeclarations.get(name)?.isAnswer === true);
  if (rootNames.length === 0) return answerSources.join("\n\n");
  const included = new Set<CellStatement>();
  const include = (name: string): void => {
    const statement = lastDeclarations.get(name);
    if (statement === undefined || included.has(statement)) return;
    const mutations = statements.filter(({ changes }) =>
      changes.some((changed) => statement.declares.includes(changed)),
    );
    for (const item of [statement, ...mutations]) included.add(item);
    for (const item of [statement, ...mutations]) for (const usedName of item.usedNames) include(usedName);
  };
  for (const name of rootNames) include(name);
  const isSelfContained = statements.every((statement) =>
    included.has(statement) ? statement.isAnswer : !statement.isAnswer || statement.isImportOrType,
  );
  if (isSelfContained) return answerSources.join("\n\n");
  return statements.flatMap((statement) => (included.has(statement) ? [statement.text] : [])).join("\n");
}

function splitCell({ source, isAnswer }: AnswerCell): readonly CellStatement[] {
  const statements = statementsOf(source).toSorted((a, b) => a.from - b.from);
  return statements.map(
    ({ from, to, declares, immediateUses, deferredUses, hasTopLevelAwait }, index): CellStatement => {
      // Include the comments above the statement.
      const text = source.slice(statements[index - 1]?.to ?? 0, to);
      const names = hasTopLevelAwait ? [] : [...declares.keys()];
      const changedNames = [...immediateUses]
        .filter(([, use]) => use.isReassigned || use.mutationDepth !== 0)
        .map(([name]) => name);
      return {
        text,
        declares: names,
        changes: hasTopLevelAwait || names.length > 0 ? [] : changedNames,
        usedNames: [...immediateUses.keys(), ...deferredUses.keys()],
        isAnswer,
        isImportOrType: /^(?:export\s+)?(?:import|type|interface)\b/.test(source.slice(from, to)),
      };
    },
  );
}
