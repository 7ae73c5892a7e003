/** The tests that depend on one chapter, each with the part of the chapter that it reads and the remedy for a failure. */
import { relative } from "node:path";
import { galleryId, isNumberedChapter, isTeachersChapter } from "../../course/notebook-ids";
import { emptyKernelValues, planOf } from "../../notebook/dependencies/analysis";
import { exerciseOf } from "../../notebook/exercise";
import type { Cell, Notebook } from "../../notebook/notebook";
import { summaryCellsOf } from "../../notebook/summary-section";
import { withoutStack, type Workspace } from "./chapter-files";

export interface TestRun {
  /** What to do about a failure, by the test file's path. */
  readonly remedies: Readonly<Record<string, string>>;
  /** Selects cases by their names. Default: all cases. */
  readonly pattern?: string;
}

interface RelatedTests extends TestRun {
  readonly title: string;
  /** The chapter's own file of expected results. A chapter without it does not have these tests. */
  readonly expectations?: string;
  /** A failure is only a warning, since it harms no learner. */
  readonly isStyle?: true;
  /** The part of the chapter that the tests read. They run again when it changes. */
  inputsOf(notebook: Notebook): unknown;
}

const sourcesOf = (cells: readonly Cell[]): unknown => cells.map(({ id, source }) => [id, source]);
const codeIn = ({ cells }: Notebook): readonly Cell[] =>
  cells.filter((cell) => cell.kind === "code" && exerciseOf(cell) === null);
const codeOf = (notebook: Notebook): unknown => sourcesOf(codeIn(notebook));

/**
 * The inputs of the widening tests, which rerun a chapter's checks with one more fault: the Summary section, the code
 * cells that contain `assumes`, and the cells that these need. All cells, if the chapter has no summary.
 */
function declaredChecksOf(notebook: Notebook): unknown {
  const code = codeIn(notebook);
  const summary = summaryCellsOf(notebook.cells);
  const checks = code.filter((cell) => summary.includes(cell) || cell.source.includes("assumes")).map(({ id }) => id);
  const needed = planOf(code, emptyKernelValues, checks).cells;
  return sourcesOf(
    notebook.cells.filter((cell) => summary.length === 0 || summary.includes(cell) || needed.includes(cell.id)),
  );
}

/** One remedy for a test whose cases are divided between a file in the gate and one in the audit. */
const inBothTiers = (test: string, remedy: string): TestRun["remedies"] => ({
  [`${test}.gate.test.ts`]: remedy,
  [`${test}.audit.test.ts`]: remedy,
});

const linksFromElsewhere: RelatedTests = {
  title: "the plans and the tour that lead into the chapters",
  isStyle: true,
  inputsOf: ({ cells, metadata }) => [metadata, sourcesOf(cells), cells.map((cell) => cell.metadata)],
  remedies: {
    "test/programs/page/plans.gate.test.ts":
      "Correct the plan in docs/instructor.md, and its notes in app/page/model/lesson-plans.ts. The weeks come from app/course/plan/twelve-weeks.json. To recompute their table and the README's hours, run: npx vitest run page/plans -u",
    "test/programs/course/evening-tour.gate.test.ts": "Correct the stop's place in app/course/tour-passages.ts.",
    "test/repository/docs-other-texts.gate.test.ts":
      "Write the section's present heading into docs/other-texts.md, with a † if it is folded.",
  },
};

const search: RelatedTests = {
  title: "what the search finds",
  isStyle: true,
  inputsOf: linksFromElsewhere.inputsOf,
  remedies: {
    "test/programs/course/short-answers.gate.test.ts":
      "Reword the question under asked in the header, so that no other page answers it better.",
    "test/programs/page/search.gate.test.ts":
      "Keep the term that readers search for, and give an exercise's heading the title of its stub.",
  },
};

const gallery: RelatedTests = {
  title: "the failures and their rescues",
  inputsOf: ({ cells }) => cells,
  remedies: {
    "test/notebooks/content/famous-failures.gate.test.ts":
      "Correct the failure's cells, or test/notebooks/content/failure-oracles.ts.",
  },
};

export function relatedTestsOf({ id, has }: Workspace): readonly RelatedTests[] {
  const edits = `test/notebooks/edits/${id}.ts`;
  const story = `test/notebooks/narration/chapters/${id}.ts`;
  const ofCode = { pattern: id, inputsOf: codeOf };
  const all: readonly RelatedTests[] = [
    ...(isNumberedChapter(id) ? [linksFromElsewhere] : []),
    search,
    ...(id === galleryId ? [gallery] : []),
    {
      ...ofCode,
      title: "the edits that the text invites",
      expectations: edits,
      remedies: inBothTiers(
        "test/notebooks/runs/invited-edits",
        `Make ${edits} say what the text now invites and promises.`,
      ),
    },
    {
      ...ofCode,
      title: "the narrated run",
      expectations: story,
      remedies: {
        ...inBothTiers(
          "test/notebooks/narration/reader",
          `Correct the narrator (see docs/narration.md), or its edits in ${story}.`,
        ),
        ...inBothTiers("test/notebooks/narration/true-sentences", `Correct the narrator, or its claims in ${story}.`),
      },
    },
    {
      title: "the declared checks, each with one fault more",
      pattern: id,
      inputsOf: declaredChecksOf,
      expectations: `test/notebooks/widening/records/${id}.txt`,
      remedies: inBothTiers(
        "test/notebooks/widening/widening",
        `If the new result is right, record it: npm run widen -- ${id} --update`,
      ),
    },
  ];
  // A teacher's chapter gets only the tests for which it has a file of expected results.
  return all.filter(({ expectations }) => (expectations === undefined ? !isTeachersChapter(id) : has(expectations)));
}

export const testsOfExercise = (id: string): TestRun => ({
  pattern: `${id}(?![\\w-])`,
  remedies: {
    "test/grading/answers/exercises.gate.test.ts": `Correct test/exercises/${id}.checks.ts or test/mutants/${id}.md.`,
  },
});

interface VitestReport {
  readonly numPassedTests?: number;
  readonly testResults?: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly failureMessages: readonly string[] }[];
  }[];
}

/** Runs tests. @returns each failure with its remedy */
export async function testProblems(
  workspace: Workspace,
  { remedies, pattern = "." }: TestRun,
): Promise<readonly string[]> {
  const reportPath = workspace.statePath("report.json");
  await workspace.write(reportPath, "{}");
  const options = ["-t", pattern, "--reporter=json", `--outputFile=${reportPath}`];
  const printed = workspace.problemsOf("node_modules/vitest/vitest.mjs", "run", ...Object.keys(remedies), ...options);
  const { testResults = [], numPassedTests = 0 } = JSON.parse(workspace.read(reportPath)!) as VitestReport;
  const failures = testResults.flatMap(({ name, message, assertionResults }) => {
    const path = relative(workspace.root, name).replaceAll("\\", "/");
    const ofCases = assertionResults.flatMap(({ fullName, failureMessages }) =>
      failureMessages.map((text) => `${fullName}\n${text}`),
    );
    return [message, ...ofCases]
      .filter(Boolean)
      .map((text) => `${path}: ${withoutStack(text).replace("AssertionError: ", "")}\n${remedies[path]}`);
  });
  if (failures.length > 0) return failures;
  if (printed.length > 0 || numPassedTests > 0) return printed;
  return [`${Object.keys(remedies).join(", ")}: no case ran. Add one whose name matches ${pattern}.`];
}
