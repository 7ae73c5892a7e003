/** `npm run mutants`: tests the exercises' checks against known wrong answers (mutants) and known right ones. */
import { existsSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { parseArgs } from "node:util";
import { grading } from "distlab";
import pLimit from "p-limit";
import { examine, isKilled, problemsAmong } from "./examine";
import type { Examination, JudgedAnswer } from "./examine";
import { updateDerivedFiles } from "./derived-files";
import { printHarm } from "./preview-feedback";
import { typeCheckMutants } from "./type-check";

const help = `Usage: npm run mutants -- [options] [chapter or exercise …]

Tests the checks of the exercises: every wrong answer must be caught by the check that it names, every right one must
pass, and the stub must score nothing. First, it updates the learner's file in exercises/ (unless it was edited), and
the title and points in the chapter's metadata.

  npm run mutants                              all exercises, a few minutes
  npm run mutants -- 05-two-generals           a chapter's
  npm run mutants -- 14-raft-election/request-vote

  --show     for each wrong answer: its mistake, and what a learner who makes it reads: the first check that fails,
             its message and its hint
  --harm     test nothing, but print each wrong answer's harm and first numbered hint; with --show, its whole report
  --only     "labs" for those that have stages, or "exercises" for all others
  --except   test all exercises but those that are named
  --json     print the totals only, as JSON

Exit codes: 0 no problems · 1 problems found · 2 wrong usage`;

const options = {
  show: { type: "boolean", default: false },
  harm: { type: "boolean", default: false },
  only: { type: "string" },
  except: { type: "boolean", default: false },
  json: { type: "boolean", default: false },
  help: { type: "boolean", short: "h", default: false },
} as const;

/** @returns the exit code */
export async function main(args: readonly string[], root: string): Promise<number> {
  let parsedArgs;
  try {
    parsedArgs = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${help}`);
    return 2;
  }
  const { values, positionals } = parsedArgs;
  if (values.help) {
    console.log(help);
    return 0;
  }
  const allIds = grading.exerciseIds(root);
  const unknownPrefix = positionals.find((prefix) => !allIds.some((id) => id.startsWith(prefix)));
  if (unknownPrefix !== undefined) {
    const { stub, checks } = grading.exerciseFiles(root, unknownPrefix);
    if (existsSync(stub)) console.error(`This exercise has no checks yet. Write them into ${relative(root, checks)}`);
    else console.error(`No exercise's id begins with "${unknownPrefix}". The exercises are: ${allIds.join(", ")}`);
    return 2;
  }
  if (values.only !== undefined && !["labs", "exercises"].includes(values.only)) {
    console.error(`--only is "${values.only}"; it must be "labs" or "exercises"`);
    return 2;
  }
  const namedIds = allIds.filter(
    (id) => positionals.length === 0 || positionals.some((prefix) => id.startsWith(prefix)) !== values.except,
  );
  const ids: string[] = [];
  for (const id of namedIds) {
    try {
      const group = grading.loadExercise(root, id).stages ? "labs" : "exercises";
      if ((values.only ?? group) === group) ids.push(id);
    } catch (error) {
      console.error(`✗ test/exercises/${id}.checks.ts: ${(error as Error).message}`);
      return 1;
    }
  }
  if (ids.length === 0 && values.only !== undefined) {
    console.error(`--only ${values.only} leaves nothing of "${positionals.join(" ")}" to test; leave --only out`);
    return 2;
  }
  if (values.harm) {
    for (const id of ids) await printHarm(root, id, values.show);
    return 0;
  }
  const examinations = await examineAll(root, ids, values);
  const total = totalsOf(examinations);
  if (values.json) console.log(JSON.stringify(total));
  else console.log(`${total.killed} of ${total.total} wrong answers caught, ${total.falseAlarms} false alarms`);
  return writeTestReport(examinations) > 0 ? 1 : 0;
}

/** Runs each exercise's checks on its starter code, its mutants and its solutions. */
async function examineAll(
  root: string,
  ids: readonly string[],
  { json, show }: { readonly json: boolean; readonly show: boolean },
): Promise<Examination[]> {
  for (const id of ids) {
    for (const message of await updateDerivedFiles(root, id)) if (!json) console.log(message);
  }
  const typeErrors = await typeCheckMutants(root, ids);
  return concurrencyLimit.map(ids, async (id) => {
    const checkResults = await examine(root, id, show);
    const otherProblems = [...checkResults.otherProblems, ...(typeErrors.get(id) ?? [])];
    const examination: Examination = { ...checkResults, otherProblems };
    if (!json) console.log(show ? formatFeedback(examination) : formatSummary(examination));
    return examination;
  });
}

const concurrencyLimit = pLimit(2);

const answersOf = ({ stubResult, mutantResults, solutionResults }: Examination): readonly JudgedAnswer[] => [
  stubResult,
  ...mutantResults,
  ...solutionResults,
];

function problemsOf(examination: Examination): readonly string[] {
  return [...examination.readErrors, ...examination.otherProblems, ...problemsAmong(answersOf(examination))];
}

function formatSummary(examination: Examination): string {
  const { id, mutantResults, solutionResults } = examination;
  const lines = problemsOf(examination).map((problem) => `✗ ${problem}`);
  return [...lines, `${id}: ${mutantResults.length} wrong answers, ${solutionResults.length} right ones`].join("\n");
}

/** Formats the feedback that a learner would get for each mistake. */
function formatFeedback(examination: Examination): string {
  const parts = examination.mutantResults.map(({ mutant, result }) => {
    const firstFailure = result.checks.find(({ passed }) => !passed);
    const feedback = firstFailure === undefined ? "  passes all checks" : indent(grading.explainCheck(firstFailure));
    return `${mutant!.name}: ${mutant!.mistake}\n${feedback}`;
  });
  return [`── ${examination.id}`, ...parts, formatSummary(examination), ""].join("\n\n");
}

const indent = (text: string): string =>
  text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => `  ${line}`)
    .join("\n");

/** Counts the mutants that were caught (`killed`), all mutants, and the right answers that failed (`falseAlarms`). */
function totalsOf(examinations: readonly Examination[]) {
  const wrong = examinations.flatMap((examination) => examination.mutantResults);
  const readErrors = examinations.flatMap((examination) => examination.readErrors);
  const rightAnswerProblems = examinations
    .flatMap((examination) => examination.solutionResults)
    .map(({ problem }) => problem);
  const falseAlarms = rightAnswerProblems.filter((problem) => problem !== undefined).length;
  return {
    killed: wrong.filter(isKilled).length,
    total: wrong.length + readErrors.length,
    falseAlarms,
  };
}

/** Writes a test report in which each correctly judged answer is a pass. @returns the number of problems */
function writeTestReport(examinations: readonly Examination[]): number {
  const numFailedTests = examinations.flatMap(problemsOf).length;
  const answerProblems = examinations.flatMap(answersOf).map(({ problem }) => problem);
  const numPassedTests = answerProblems.filter((problem) => problem === undefined).length;
  const path = process.env["DISTLAB_TEST_REPORT"];
  if (path) writeFileSync(path, JSON.stringify({ numPassedTests, numFailedTests, testResults: [] }));
  return numFailedTests;
}
