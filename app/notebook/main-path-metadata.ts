/** For a chapter's author: the metadata that is computed from its cells, and what is wrong with its main path. */
import { checkMimeType } from "../../lib/grade/result";
import { multilineText } from "./canonical";
import { deeperSectionsOf, mainPathOf } from "./going-deeper-sections";
import { emptyKernelValues, planOf, snapshots, type CellCode } from "./dependencies/analysis";
import { exerciseOf } from "./exercise";
import { courseMetadataOf, isObject, type Json, type JsonObject } from "./json";
import { minutesByCell, minutesOf } from "./minutes";
import type { Cell, Notebook } from "./nbformat";

const idOf = (cell: Cell): string => multilineText(cell["id"]);
const sourceOf = (cell: Cell): string => multilineText(cell.source);
const isCode = (cell: Cell): boolean => cell.cell_type === "code";
const exerciseIn = (cell: Cell): string | null =>
  isCode(cell) ? exerciseOf({ kind: "code", source: sourceOf(cell), metadata: cell.metadata }) : null;
const isExercise = (cell: Cell): boolean => exerciseIn(cell) !== null;
const isPrediction = (cell: Cell): boolean => "prediction" in courseMetadataOf(cell);

const codeOf = (cells: readonly Cell[]): readonly CellCode[] =>
  cells.filter(isCode).map((cell) => ({
    id: idOf(cell),
    source: sourceOf(cell),
    needs: [courseMetadataOf(cell)["needs"] ?? []].flat().map(String),
  }));

/** The name that a statement imports from the library, if it imports one under its own name. */
const libraryNameOf = (statement: string | null): string | undefined =>
  /^import (?:type )?\{ (\w+) \} from ["']distlab["']/.exec(statement ?? "")?.[1];

/** Sets fields of the course's metadata, and removes those that are undefined. */
function withFields(metadata: JsonObject, fields: Readonly<Record<string, Json | undefined>>): JsonObject {
  const entries = Object.entries({ ...courseMetadataOf({ metadata }), ...fields });
  const distlab = Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as JsonObject;
  const { distlab: _, ...rest } = metadata;
  return Object.keys(distlab).length > 0 ? { ...rest, distlab } : rest;
}

/**
 * For each code cell, the library's names that it uses but that a reader in Jupyter may not have imported: an exercise
 * or a prediction may be the first cell after a restart, and any deeper section may be skipped.
 */
function missingImportsOf(cells: readonly Cell[]): ReadonlyMap<Cell, readonly string[]> {
  const inputsById = snapshots(codeOf(cells));
  const onMainPath = new Set<string>();
  const importedIn = new Map(
    deeperSectionsOf(cells).flatMap((section) => {
      const names = new Set<string>();
      return section.cells.map((cell) => [cell, names] as const);
    }),
  );
  return new Map(
    cells.filter(isCode).map((cell) => {
      const { inputs, names } = inputsById.get(idOf(cell))!;
      const imported = importedIn.get(cell) ?? onMainPath;
      const used = new Set(
        [...inputs.values(), ...names.values()].flatMap(({ importStatement }) => libraryNameOf(importStatement) ?? []),
      );
      const mayRunFirst = isExercise(cell) || isPrediction(cell);
      const missing = [...used].filter((name) => mayRunFirst || !(onMainPath.has(name) || imported.has(name)));
      const clauses = sourceOf(cell).match(/^import\b[^;]*?\bfrom "distlab"/gm) ?? [];
      for (const name of [...missing, ...clauses.flatMap((clause) => clause.split(/\W+/))]) imported.add(name);
      return [cell, missing.toSorted()];
    }),
  );
}

/** A check without points is stored as one line with its tag: a stub's failures would look like a broken course. */
function withNeutralCheck(outputs: readonly Json[]): readonly Json[] {
  const tagOf = (output: Json): Json | undefined =>
    isObject(output) && isObject(output["data"]) ? output["data"][checkMimeType] : undefined;
  const tag = outputs.map(tagOf).find(isObject);
  if (tag?.["score"] !== 0) return outputs;
  const data = { [checkMimeType]: tag, "text/plain": "No answer has been checked yet." };
  return [...outputs.filter((output) => !tagOf(output)), { output_type: "display_data", metadata: {}, data }];
}

const openingLinePattern = /^\d+(?= minutes · )/m;

/**
 * Writes what follows from a chapter's cells: its `title`, its `minutes` (also in the opening), the `minutes` of each
 * deeper section, the `exercise` that a cell checks with its neutral output, and the `imports` that it gets in Jupyter.
 * A notebook without the opening's line is no chapter.
 */
export function withComputedFields(notebook: Notebook): Notebook {
  const { cells } = notebook;
  const opening = cells[0] === undefined ? "" : sourceOf(cells[0]);
  if (!openingLinePattern.test(opening)) return notebook;
  const minutes = Math.max(5, minutesOf(cells));
  const minutesIn = minutesByCell(cells);
  const imports = missingImportsOf(cells);
  const deeperMinutes = new Map(deeperSectionsOf(cells).map((section) => [section.cells[0], minutesIn(section.cells)]));
  const computed = cells.map((cell, index) => ({
    ...cell,
    ...(isExercise(cell) && Array.isArray(cell["outputs"]) && { outputs: withNeutralCheck(cell["outputs"]) }),
    source: index === 0 ? opening.replace(openingLinePattern, String(minutes)) : cell.source,
    metadata: withFields(cell.metadata, {
      minutes: Math.ceil(deeperMinutes.get(cell) ?? 0) || undefined,
      exercise: exerciseIn(cell) ?? undefined,
      imports: imports.get(cell)?.length ? imports.get(cell) : undefined,
    }),
  }));
  const title = /^# (.+)/.exec(opening)?.[1] ?? courseMetadataOf(notebook)["title"];
  return { ...notebook, metadata: withFields(notebook.metadata, { title, minutes }), cells: computed };
}

/** Marks that fold nothing, or more than their section. */
function markProblems(cells: readonly Cell[]): string[] {
  const sections = deeperSectionsOf(cells);
  const idle = cells.filter(
    (cell) => "deeper" in courseMetadataOf(cell) && !sections.some((one) => one.cells[0] === cell),
  );
  return [
    ...idle.map(
      (cell) => `${idOf(cell)} is marked deeper, but does not begin with ## or ###, or is in a deeper section`,
    ),
    ...sections.flatMap(({ level, title, question, cells: own }) => [
      ...(question.endsWith("?") ? [] : [`"${title}" has no question: ${JSON.stringify(question)}`]),
      ...(/^(?:Summary|Exercises)$/.test(title) ? [`"${title}" belongs to the main path`] : []),
      ...own
        .filter((cell) => !isCode(cell) && new RegExp(`\n#{1,${level}} `).test(sourceOf(cell)))
        .map((cell) => `${idOf(cell)} has a heading that ends "${title}"; begin a new cell there`),
    ]),
  ];
}

/** Cells that need a deeper cell: those on the main path, and exercises, which must need no cell at all. */
function dependencyProblems(cells: readonly Cell[]): string[] {
  const code = codeOf(cells);
  const inputsById = snapshots(code);
  const mainIds = new Set(mainPathOf(cells).map(idOf));
  return cells.filter(isCode).flatMap((cell) => {
    const id = idOf(cell);
    if (!mainIds.has(id) && !isExercise(cell)) return [];
    const { inputs, names } = inputsById.get(id)!;
    return [...new Map([...names, ...inputs])].flatMap(([name, { cell: changedIn, declaredIn, importStatement }]) => {
      if (libraryNameOf(importStatement) !== undefined) return [];
      if (isExercise(cell)) return [`the exercise's cell ${id} needs ${name} from ${changedIn}`];
      const deeperId = [declaredIn ?? changedIn, changedIn].find((one) => !mainIds.has(one));
      if (deeperId === undefined) return [];
      const verb = deeperId === (declaredIn ?? changedIn) ? "declares" : "may change";
      return [`${id} needs ${name}, which the deeper cell ${deeperId} ${verb}`];
    });
  });
}

/** What keeps a reader from following the main path alone. */
export function mainPathProblems({ cells }: Notebook): readonly string[] {
  const hasLostExercises = cells.some(isExercise) && !mainPathOf(cells).some(isExercise);
  return [
    ...markProblems(cells),
    ...dependencyProblems(cells),
    ...(hasLostExercises ? ["no exercise is on the main path"] : []),
  ];
}

/** The other deeper sections whose cells a deeper section needs. Its text should name them. */
function neededSections(cells: readonly Cell[], own: readonly Cell[]): readonly string[] {
  const needed = planOf(codeOf(cells), emptyKernelValues, own.filter(isCode).map(idOf)).cells;
  return deeperSectionsOf(cells)
    .filter((other) => other.cells[0] !== own[0] && other.cells.some((cell) => needed.includes(idOf(cell))))
    .map(({ title }) => title);
}

/** A table of a chapter's sections, with their minutes, predictions and exercises, and the total of the main path. */
export function describeSections({ cells }: Notebook): string {
  const minutesIn = minutesByCell(cells);
  const mainPath = mainPathOf(cells);
  const deeperSections = deeperSectionsOf(cells);
  const starts = cells.flatMap((cell, index) => (!isCode(cell) && /^#{1,3} /m.test(sourceOf(cell)) ? [index] : []));
  const lines = starts.map((start, index) => {
    const own = cells.slice(start, starts[index + 1]);
    const first = own[0]!;
    const predictions = own.filter(isPrediction).length;
    const deeperCells = deeperSections.find((section) => section.cells[0] === first)?.cells ?? [];
    return [
      mainPath.includes(first) ? "main  " : "deeper",
      minutesIn(own).toFixed(1).padStart(5),
      `${/^#{1,3} .*/m.exec(sourceOf(first))![0]} [${idOf(first)}]`,
      ...(/^#{1,3} /.test(sourceOf(first)) ? [] : ["(begins inside its cell)"]),
      ...(predictions > 0 ? [`predictions: ${predictions}`] : []),
      ...neededSections(cells, deeperCells).map((title) => `needs "${title}"`),
    ].join("  ");
  });
  const main = minutesIn(mainPath);
  const all = minutesIn(cells);
  return [...lines, `main path: ${main.toFixed(1)} minutes; deeper: ${(all - main).toFixed(1)}`].join("\n");
}
