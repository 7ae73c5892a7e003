/**
 * For `npm run author`: lists an exercise's files, copies its title and points into the chapter, and tests its checks
 * against known right and wrong answers.
 */
import { join } from "node:path";
import { grading } from "distlab";
import { complaintLines, complaintLinesIn, stepSourcePath } from "../../course/lab-step-code";
import { isTeachersChapter } from "../../course/notebook-ids";
import { examine, problemsAmong } from "../mutants/examine";
import { typeCheckMutants } from "../mutants/type-check";
import { checksPaths } from "../../course/references";
import { multilineText } from "../../notebook/canonical";
import { mainPathOf } from "../../notebook/going-deeper-sections";
import { exerciseOf } from "../../notebook/exercise";
import { courseMetadataOf, isObject } from "../../notebook/json";
import type { Notebook } from "../../notebook/nbformat";
import { readNotebook } from "../../notebook/notebook";
import { listFilesBelow } from "../../work/disk/files";
import { firstTitleOf } from "./templates";
import { inFile, type Findings, type Workspace } from "./chapter-files";

export const exercisesOf = ({ root, id }: Workspace): readonly string[] =>
  grading.exerciseIds(root).filter((exercise) => exercise.startsWith(`${id}/`));

/** The files that an author writes for an exercise, with those that its checks import. */
export async function filesOf(workspace: Workspace, exercise: string): Promise<readonly string[]> {
  const { root, id } = workspace;
  const required = [`test/exercises/${exercise}.ts`, `solutions/${exercise}.ts`];
  const missing = required.find((path) => !workspace.has(path));
  if (missing !== undefined)
    throw new Error(`${missing} is missing. docs/writing-exercises.md says what to write there.`);
  const solutions = await listFilesBelow(root, `solutions/${id}`);
  const paths = new Set([
    ...required,
    ...checksPaths(root, exercise),
    ...solutions.filter((path) => path.startsWith(`solutions/${exercise}.`)),
    ...(await listFilesBelow(root, `test/variants/${exercise}`)),
    `test/mutants/${exercise}.md`,
  ]);
  return [...paths].filter(workspace.has);
}

/**
 * Copies the stub from `test/exercises/` to `exercises/`.
 * @throws Error if the file there holds an answer: it is not the current stub, the last copied one or the committed one
 */
export async function copyStub(workspace: Workspace, exercise: string): Promise<void> {
  const path = `exercises/${exercise}.ts`;
  const lastPath = workspace.statePath(`${exercise.split("/")[1]}.stub`);
  const stub = workspace.read(`test/${path}`)!;
  const current = workspace.read(path);
  if (![null, stub, workspace.read(lastPath), workspace.committed(`test/${path}`)].includes(current)) {
    throw new Error(
      `${path} differs from its stub, and the chapter would show its result to every reader. ` +
        `Run npx distlab reset ${exercise}, which keeps a backup. The stub is test/${path}.`,
    );
  }
  if (await workspace.write(path, stub)) workspace.say(`Wrote ${path}`);
  await workspace.write(lastPath, stub);
}

const headingPattern = /(?<=^#+ )(.*) · \d+(?= points$)/m;

/**
 * Reconciles an exercise's title in its stub with that in the chapter's heading. If only the heading has changed, it is
 * written to the stub. If only the stub has, its title is returned for the heading.
 * @param titles `last` is the title on which both last agreed
 * @throws Error if both have changed and differ
 */
async function settleTitle(
  workspace: Workspace,
  exercise: string,
  { stub, heading, last }: Readonly<Record<"stub" | "heading" | "last", string>>,
): Promise<string> {
  const path = `test/exercises/${exercise}.ts`;
  if (stub === "")
    throw new Error(`${path} has no title. Open it with a /** comment */ whose first line is the title.`);
  if (heading === stub || heading === last) return stub;
  const text = workspace.read(path)!;
  const linePattern = /(?<=^\/\*\*\n \* )(.*?)\.?(?=\n)/;
  if (stub !== last || linePattern.exec(text)?.[1] !== stub || heading.includes("*/"))
    throw new Error(
      `${path}: the title is "${stub}", but the chapter's heading is "${heading}". Write the same in both.`,
    );
  await workspace.write(
    path,
    text.replace(linePattern, () => (/[?!]$/.test(heading) ? heading : `${heading}.`)),
  );
  workspace.say(`Changed the title in ${path} from "${stub}" to "${heading}"`);
  return heading;
}

/** Writes each exercise's title and points into the header, and into the heading above its cell. */
export async function withExercises(workspace: Workspace, notebook: Notebook): Promise<Notebook> {
  const header = courseMetadataOf(notebook);
  const model = readNotebook(notebook).cells;
  const checked = model.map(exerciseOf);
  const main = mainPathOf(model).flatMap((cell) => exerciseOf(cell) ?? []);
  // Whether a cell is the task text of the check cell below it. In a lab, only the cell `task-NAME` is: other text
  // cells above a check introduce a stage.
  const isTask = (index: number): boolean =>
    model[index]?.kind === "markdown" &&
    (!("lab" in header) || model[index].id === `task-${checked[index + 1]?.split("/")[1]}`);
  const oldEntries = [header["exercises"]].flat().filter(isObject);
  const listed = oldEntries.map(({ id }) => String(id));
  const entries = await Promise.all(
    exercisesOf(workspace).map(async (id) => {
      const exercise = inFile(`test/exercises/${id}.checks.ts`, () => grading.loadExercise(workspace.root, id));
      const task = isTask(checked.indexOf(id) - 1) ? model[checked.indexOf(id) - 1] : undefined;
      const title = await settleTitle(workspace, id, {
        stub: exercise.title,
        heading: headingPattern.exec(task?.source ?? "")?.[1] ?? exercise.title,
        last: String(oldEntries[listed.indexOf(id)]?.["title"] ?? firstTitleOf(id)),
      });
      return { id, title, points: grading.pointsOf(exercise) };
    }),
  );
  if (entries.length === 0 && header["exercises"] === undefined) return notebook;
  // Keep the header's order unless its main exercises differ from those of the cells, because `distlab update` cannot
  // merge the order of a list that both sides have changed.
  const order = listed.filter((id) => main.includes(id)).join() === main.join() ? [...listed, ...checked] : checked;
  const exercises = entries.toSorted((left, right) => order.indexOf(left.id) - order.indexOf(right.id));
  const cells = notebook.cells.map((cell, index) => {
    const entry = entries.find(({ id }) => id === checked[index + 1]);
    if (entry === undefined || !isTask(index)) return cell;
    return {
      ...cell,
      source: multilineText(cell.source).replace(headingPattern, () => `${entry.title} · ${entry.points}`),
    };
  });
  return { ...notebook, cells, metadata: { ...notebook.metadata, distlab: { ...header, exercises } } };
}

const scriptsAmong = (paths: readonly string[]): readonly string[] => paths.filter((path) => path.endsWith(".ts"));

export function formatFiles(workspace: Workspace, paths: readonly string[]): void {
  const [problem] =
    paths.length === 0 ? [] : workspace.problemsOf("node_modules/oxfmt/bin/oxfmt", ...scriptsAmong(paths));
  if (problem !== undefined) throw new Error(problem);
}

/**
 * For a repair (an exercise that lists numbered complaints about a given program), reports if the complaints in its
 * checks differ from those listed in `stepSourcePath`. The code of each complaint and learners' opened hints are stored
 * by number, so a renumbering must not pass unnoticed.
 */
export function shiftedComplaints(workspace: Pick<Workspace, "root" | "read">, exercise: string): Findings {
  const complaints = grading.stepsOf(grading.loadExercise(workspace.root, exercise).stages);
  const path = stepSourcePath(exercise);
  const source = complaints[0]?.group ? workspace.read(path) : null;
  const listed = complaintLinesIn(source ?? "");
  const lines = complaintLines(complaints);
  if (source === null || listed.join() === lines.join()) return { problems: [], warnings: [] };
  if (listed.length === 0)
    return { problems: [], warnings: [`${path} does not list its complaints. Add these lines:\n${lines.join("\n")}`] };
  const at = [...lines, ""].findIndex((line, index) => line !== listed[index]);
  const problem =
    `${path} has "${listed[at] ?? ""}" where the checks have "${lines[at] ?? ""}". ` +
    "If a complaint has a new number, renumber the code in that file. Learners' opened hints are stored by number too, " +
    `so those who have begun this repair will find other hints open. Then list the complaints there as:\n${lines.join("\n")}`;
  return { problems: [problem], warnings: [] };
}

/** What the compiler and the linter say about an exercise's files, and which known answers get the wrong score. */
export async function examineExercise(workspace: Workspace, exercise: string): Promise<Findings> {
  const { root } = workspace;
  const shifted = shiftedComplaints(workspace, exercise);
  if (shifted.problems.length > 0) return shifted;
  const scripts = scriptsAmong(await filesOf(workspace, exercise));
  const configPath = workspace.statePath("tsconfig.json");
  const files = scripts.map((path) => join(root, path));
  const compilerOptions = { noUnusedLocals: false, noUnusedParameters: false };
  await workspace.write(
    configPath,
    JSON.stringify({ extends: join(root, "tsconfig.json"), compilerOptions, include: [], files }),
  );
  const { stubResult, solutionResults, mutantResults, readErrors, otherProblems } = await examine(root, exercise);
  const misjudged = [stubResult, ...solutionResults, ...mutantResults.filter(({ result }) => result.passed)];
  const remedy = `Correct test/exercises/${exercise}.checks.ts, or that answer. The wrong ones are in test/mutants/${exercise}.md.`;
  const lint = (): readonly string[] =>
    workspace.problemsOf("node_modules/oxlint/bin/oxlint", "--deny-warnings", "--format=unix", ...scripts);
  const ofStyle = isTeachersChapter(exercise) ? [] : [...lint(), ...otherProblems];
  return {
    problems: [
      ...workspace.problemsOf("node_modules/typescript-native/bin/tsc", "--noEmit", "-p", configPath),
      ...problemsAmong(misjudged).map((problem) => `${problem}\n${remedy}`),
    ],
    warnings: [
      ...shifted.warnings,
      ...[...readErrors, ...problemsAmong(mutantResults.filter(({ result }) => !result.passed))].map(
        (problem) => `test/mutants/${exercise}.md: ${problem}`,
      ),
      ...((await typeCheckMutants(root, [exercise])).get(exercise) ?? []),
      ...ofStyle,
    ],
  };
}
