/**
 * `finishChapter` does the work of `npm run author`: it merges a chapter's edits, runs its cells, updates the lesson
 * plans and the contents page, and runs the rules and tests that concern the chapter. A teacher's chapter is
 * held only to what would break for a learner: not to the course's plans, tour, search or house style.
 */
import { isDeepStrictEqual } from "node:util";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { contentsOf, contentsPath, isGeneratedContents } from "../../course/contents-page";
import { CourseReader, type ChapterInfo } from "../../course/read-contents";
import { copiesFolder } from "../../course/folders";
import { isTeachersChapter } from "../../course/notebook-ids";
import { multilineText } from "../../notebook/canonical";
import { importsOf } from "../../notebook/imports";
import { withComputedFields } from "../../notebook/computed-fields";
import { formatNotebook, parseNotebook, type Notebook } from "../../notebook/nbformat";
import { readNotebook } from "../../notebook/notebook";
import { tagsOf } from "../../notebook/run";
import type { ChapterCopies } from "../../work/disk/chapter-copies";
import { readDraft, saveDraft } from "./merge-edits";
import { copyStub, examineExercise, exercisesOf, filesOf, formatFiles, withExercises } from "./exercises";
import { PassedSteps } from "./step-cache";
import { generatedSpansOf, withSpans } from "./update-lesson-plans";
import { relatedTestsOf, testProblems, testsOfExercise } from "./related-tests";
import { sentencesWithRemovedNumbers } from "./stale-numbers";
import { faultsOnStockTslab } from "./stock-tslab";
import type { Findings, Workspace } from "./chapter-files";

/** Checks a notebook and its exercises. The implementation is `findingsOnDisk` in test/notebooks/content/rules.ts. */
export type Rules = (root: string, id: string) => Promise<Findings>;

export interface FinishOptions {
  /** Leaves out the slow steps. */
  readonly quick?: true;
  /** Repeats the steps whose inputs have not changed. */
  readonly all?: true;
  /** Whether to take the edits that were made in the page. */
  readonly page?: boolean;
  /** Waits while the author corrects the `doubts`: sentences with a number that this run's outputs no longer show. */
  readonly waitForCorrections?: (doubts: readonly string[]) => Promise<void>;
}

/** A test that runs only if its `inputs` have changed since it last passed. See `PassedSteps.isDue`. */
interface SlowStep {
  readonly title: string;
  readonly inputs: unknown;
  /** Whether the inputs are those of the last git commit. A step that has never run here then counts as passed. */
  readonly isCommitted: boolean;
  run(): Promise<Findings>;
}

/** Whether a cell loads any module but the library, calls `fetch`, or has a shell command (`!ls`). */
const mayReadFiles = (code: string): boolean =>
  importsOf(code).some(({ module }) => module !== "distlab") || /\bfetch\(|^!/m.test(code);

/** Runs a copy of the chapter, so that a cell that fails leaves the notebook as it was. */
async function withNewOutputs(
  workspace: Workspace,
  notebook: Notebook,
  passed: PassedSteps,
  files: readonly string[],
): Promise<Notebook> {
  const programs = ["app/dist/.built", ...files].map((path) => workspace.read(path));
  const inputsOf = ({ cells }: Notebook): unknown => [
    programs,
    formatNotebook({ ...notebook, metadata: {}, cells: cells.filter((cell) => cell.cell_type === "code") }),
  ];
  // The changes of a file that a cell reads are not among the inputs, so such a chapter always runs.
  const reachesOutside = readNotebook(notebook).cells.some(
    ({ kind, source }) => kind === "code" && mayReadFiles(source),
  );
  if (!reachesOutside && !(await passed.isDue("run", inputsOf(notebook)))) return notebook;
  workspace.say("Running the cells");
  // In this folder, cells have the same working directory as in notebooks/.
  const path = `${copiesFolder}/.${workspace.id}.ipynb`;
  await workspace.write(path, formatNotebook(notebook));
  const [problem] = workspace.problemsOf("app/bin/distlab.mjs", "run", "--write", path);
  const result = workspace.read(path)!;
  await rm(join(workspace.root, path));
  const edited = workspace.has(workspace.textPath) ? workspace.textPath : workspace.notebookPath;
  if (problem !== undefined) throw new Error(problem.replaceAll(path, edited).replace(/^✗ /, ""));
  const executed = withComputedFields(parseNotebook(result));
  await passed.record("run", inputsOf(executed));
  return executed;
}

/** The course's chapters, without the notebooks that a reader has created. */
async function chaptersOf({ root }: Workspace): Promise<readonly ChapterInfo[]> {
  const chapters = await new CourseReader({ course: root, learner: root }, "overview").chapters();
  return chapters.filter(({ own }) => !own);
}

async function updatePlans(workspace: Workspace, before: readonly ChapterInfo[]): Promise<void> {
  const after = await chaptersOf(workspace);
  // A notebook that cannot be read (`fault`) has an empty entry, from which no plan can be computed.
  if ([...before, ...after].some(({ fault }) => fault !== null)) return;
  const earlier = generatedSpansOf(before);
  for (const [path, spans] of Object.entries(generatedSpansOf(after))) {
    if (!workspace.has(path) || isDeepStrictEqual(spans, earlier[path])) continue;
    const { text, missing } = withSpans(workspace.read(path)!, spans);
    for (const name of missing) workspace.say(`${path} has no span <!-- generated: ${name} --> to update.`);
    const backup = await workspace.replace(path, text);
    if (backup !== null) workspace.say(`Wrote ${path}. The earlier text is in ${backup}`);
  }
}

async function updateContents(workspace: Workspace): Promise<void> {
  const old = workspace.read(contentsPath);
  if (old !== null && !isGeneratedContents(old)) return;
  const backup = await workspace.replace(contentsPath, contentsOf(workspace.root));
  if (backup !== null) workspace.say(`Wrote ${contentsPath}. The earlier text is in ${backup}`);
}

function stockTslabStep(notebook: Notebook, committed: Notebook | undefined): SlowStep {
  const [cells = [], before] = [notebook, committed].map((one) =>
    one?.cells
      .filter((cell) => cell.cell_type === "code" && !tagsOf(cell).includes("raises-exception"))
      .map((cell) => ({ id: String(cell["id"]), source: multilineText(cell.source) })),
  );
  const remedy = "Write that cell in a way that stock tslab can compile.";
  return {
    title: "that Jupyter's tslab compiles the cells",
    inputs: cells,
    isCommitted: isDeepStrictEqual(cells, before),
    run: async () => ({ problems: faultsOnStockTslab(cells).map((fault) => `${fault}\n${remedy}`), warnings: [] }),
  };
}

async function slowStepsOf(
  workspace: Workspace,
  notebook: Notebook,
  committed: Notebook | undefined,
): Promise<readonly SlowStep[]> {
  const { areCommitted } = workspace;
  const exerciseSteps = exercisesOf(workspace).map(async (id): Promise<SlowStep> => {
    const files = await filesOf(workspace, id);
    return {
      title: `the known answers of ${id}`,
      inputs: files.map((path) => workspace.read(path)),
      isCommitted: areCommitted([...files, `test/variants/${id}`, `test/mutants/${id}.md`]),
      async run() {
        const found = await examineExercise(workspace, id);
        // The tests below check house style, and would repeat what has been found.
        if (isTeachersChapter(id) || found.problems.length + found.warnings.length > 0) return found;
        return { problems: [], warnings: await testProblems(workspace, testsOfExercise(id)) };
      },
    };
  });
  const testSteps = relatedTestsOf(workspace).map((tests): SlowStep => {
    const [now, before] = [notebook, committed].map((one) => one && JSON.stringify(tests.inputsOf(readNotebook(one))));
    const files = tests.expectations === undefined ? [] : [tests.expectations];
    return {
      title: tests.title,
      inputs: [now, files.map((path) => workspace.read(path))],
      isCommitted: now === before && areCommitted(files),
      async run() {
        const failures = await testProblems(workspace, tests);
        return tests.isStyle ? { problems: [], warnings: failures } : { problems: failures, warnings: [] };
      },
    };
  });
  const tslabSteps = isTeachersChapter(workspace.id) ? [] : [stockTslabStep(notebook, committed)];
  return [...(await Promise.all(exerciseSteps)), ...tslabSteps, ...testSteps];
}

/** Runs the steps that are due. With `onlyLists`, it runs none, and returns their titles in `leftOut`. */
async function runDueSteps(
  workspace: Workspace,
  steps: readonly SlowStep[],
  passed: PassedSteps,
  onlyLists: boolean,
): Promise<Omit<Outcome, "doubts">> {
  const problems: string[] = [];
  const warnings: string[] = [];
  const leftOut: string[] = [];
  for (const { title, inputs, isCommitted, run } of steps) {
    if (!(await passed.isDue(title, inputs, isCommitted))) continue;
    if (onlyLists) {
      leftOut.push(title);
      continue;
    }
    workspace.say(`Testing ${title}`);
    const found = await run();
    // A warning may be a failed test, so its step stays due too.
    if (found.problems.length + found.warnings.length === 0) await passed.record(title, inputs);
    problems.push(...found.problems);
    warnings.push(...found.warnings);
  }
  return { problems, warnings, leftOut };
}

/** Notes the files' texts. Returns a function that reports each file that somebody has saved since. */
function watchForSaves(workspace: Workspace, paths: readonly string[]): () => readonly string[] {
  const texts = new Map(paths.map((path) => [path, workspace.read(path)]));
  return () => {
    const saved = [...texts.keys()].filter((path) => workspace.read(path) !== texts.get(path));
    if (workspace.hasTextEdits()) saved.push(workspace.textPath);
    return saved.map((path) => `${path} was saved while this command ran. Run the command again.`);
  };
}

/** Parses an earlier version of the notebook. Undefined if it is missing or invalid. */
function parseEarlier(text: string | null): Notebook | undefined {
  try {
    return parseNotebook(text ?? "");
  } catch {
    return undefined;
  }
}

export interface Outcome extends Findings {
  /** Sentences that may be out of date. Only the author can tell. */
  readonly doubts: readonly string[];
  /** The titles of the slow steps that are due but did not run. */
  readonly leftOut: readonly string[];
}

/** @throws Error if the chapter cannot be read, run or written */
export async function finishChapter(
  workspace: Workspace,
  copies: ChapterCopies,
  rules: Rules,
  options: FinishOptions,
): Promise<Outcome> {
  const passed = new PassedSteps(workspace, options.all === true);
  const draft = await readDraft(workspace, copies, options.page);
  const exercises = exercisesOf(workspace);
  const files = (await Promise.all(exercises.map((id) => filesOf(workspace, id)))).flat();
  formatFiles(workspace, files);
  const prepared = withComputedFields(await withExercises(workspace, draft.notebook));
  for (const id of exercises) await copyStub(workspace, id);
  const notebook = await withNewOutputs(
    workspace,
    prepared,
    passed,
    // The cells run the stubs and their checks, which are both in this folder.
    files.filter((path) => path.startsWith("test/exercises/")),
  );
  const chaptersBefore = await chaptersOf(workspace);
  await saveDraft(workspace, copies, { ...draft, notebook });
  const reportSaves = watchForSaves(workspace, [workspace.notebookPath, ...files]);
  const isPrivate = isTeachersChapter(workspace.id);
  if (!isPrivate) await updatePlans(workspace, chaptersBefore);
  await updateContents(workspace);

  const [committed, beforeThisRun] = [workspace.committed(workspace.notebookPath), draft.read.notebook].map(
    parseEarlier,
  );
  const doubtsSince = (old: Notebook | undefined): readonly string[] =>
    old ? sentencesWithRemovedNumbers(old, notebook) : [];
  const newDoubts = doubtsSince(beforeThisRun);
  if (newDoubts.length > 0 && options.waitForCorrections !== undefined) {
    await options.waitForCorrections(newDoubts);
    return finishChapter(workspace, copies, rules, options);
  }
  const doubts = new Set([...doubtsSince(committed), ...newDoubts]);
  const ruleFindings = await rules(workspace.root, workspace.id);
  // Written and read again, so that it has the same form as `committed`, with which it is compared.
  const steps = await slowStepsOf(workspace, parseNotebook(formatNotebook(notebook)), committed);
  const skipsSlowSteps = options.quick === true || ruleFindings.problems.length > 0;
  const slow = await runDueSteps(workspace, steps, passed, skipsSlowSteps);
  return {
    problems: [...ruleFindings.problems, ...slow.problems, ...reportSaves()],
    warnings: [...(isPrivate ? [] : ruleFindings.warnings), ...slow.warnings],
    doubts: [...doubts],
    leftOut: slow.leftOut,
  };
}
