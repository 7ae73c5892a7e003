/** The command `npm run mutants`. */
import { existsSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { parseArgs } from "node:util";
import { grading } from "distlab";
import pLimit from "p-limit";
import { examine, isKilled } from "./mutants/examine";
import type { Examined, Judged } from "./mutants/examine";
import { follow } from "./mutants/follow";
import { typeFaults } from "./mutants/types";

const help = `Usage: npm run mutants -- [options] [chapter or exercise …]

Tests the checks of the exercises: every wrong answer must be caught by the check that it names, every right one must
pass, and the stub must score nothing. First, it updates the learner's file in exercises/ (unless it was edited), and
the title and points in the chapter's metadata.

  npm run mutants                              all exercises, a few minutes
  npm run mutants -- 05-two-generals           a chapter's
  npm run mutants -- 14-raft-election/request-vote

  --show     for each wrong answer: its mistake, and what a learner who makes it reads: the first check that fails,
             its message and its hint
  --only     "labs" for those that have stages, or "exercises" for all others
  --json     print the totals only, as JSON

Exit codes: 0 no problems · 1 problems found · 2 wrong usage`;

const options = {
  show: { type: "boolean", default: false },
  only: { type: "string" },
  // Accepted for existing scripts. The changed exercises are examined with all the others.
  changed: { type: "boolean", default: false },
  json: { type: "boolean", default: false },
  help: { type: "boolean", short: "h", default: false },
} as const;

/** @returns the exit code */
export async function main(args: readonly string[], root: string): Promise<number> {
  let typed;
  try {
    typed = parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    console.error(`${(error as Error).message}\n\n${help}`);
    return 2;
  }
  const { values, positionals } = typed;
  if (values.help) {
    console.log(help);
    return 0;
  }
  const all = grading.exerciseIds(root);
  const unknown = positionals.find((word) => !all.some((id) => id.startsWith(word)));
  if (unknown !== undefined) {
    const { stub, checks } = grading.exerciseFiles(root, unknown);
    if (existsSync(stub)) console.error(`This exercise has no checks yet. Write them into ${relative(root, checks)}`);
    else console.error(`No exercise's id begins with "${unknown}". The exercises are: ${all.join(", ")}`);
    return 2;
  }
  if (values.only !== undefined && !["labs", "exercises"].includes(values.only)) {
    console.error(`--only is "${values.only}"; it must be "labs" or "exercises"`);
    return 2;
  }
  const groupOf = (id: string): string => (grading.loadExercise(root, id).stages ? "labs" : "exercises");
  const ids = all
    .filter((id) => positionals.length === 0 || positionals.some((word) => id.startsWith(word)))
    .filter((id) => values.only === undefined || values.only === groupOf(id));
  if (ids.length === 0 && values.only !== undefined) {
    console.error(`--only ${values.only} leaves nothing of "${positionals.join(" ")}" to test; leave --only out`);
    return 2;
  }
  const examined = await examineAll(root, ids, values);
  const total = totals(examined);
  if (values.json) console.log(JSON.stringify(total));
  else console.log(`${total.killed} of ${total.total} wrong answers caught, ${total.falseAlarms} false alarms`);
  return report(examined) > 0 ? 1 : 0;
}

async function examineAll(
  root: string,
  ids: readonly string[],
  { json, show }: { readonly json: boolean; readonly show: boolean },
): Promise<Examined[]> {
  for (const id of ids) {
    for (const news of await follow(root, id)) if (!json) console.log(news);
  }
  const uncompiled = await typeFaults(root, ids);
  return twoLanes.map(ids, async (id) => {
    const judged = await examine(root, id, show);
    const one = { ...judged, missing: [...judged.missing, ...(uncompiled.get(id) ?? [])] };
    if (!json) console.log(show ? shown(one) : told(one));
    return one;
  });
}

/** Two exercises at a time. */
const twoLanes = pLimit(2);

const answers = ({ stub, wrong, right }: Examined): readonly Judged[] => [stub, ...wrong, ...right];

function faultsOf(examined: Examined): readonly string[] {
  const judged = answers(examined).flatMap(({ where, fault }) => (fault === undefined ? [] : [`${where} ${fault}`]));
  return [...examined.unread, ...examined.missing, ...judged];
}

function told(examined: Examined): string {
  const { id, wrong, right } = examined;
  const lines = faultsOf(examined).map((fault) => `✗ ${fault}`);
  return [...lines, `${id}: ${wrong.length} wrong answers, ${right.length} right ones`].join("\n");
}

/** Formats the feedback that a learner would get for each mistake. */
function shown(examined: Examined): string {
  const parts = examined.wrong.map(({ mutant, result }) => {
    const first = result.checks.find(({ passed }) => !passed);
    const said = first === undefined ? "  passes all checks" : indented(grading.explainCheck(first));
    return `${mutant!.name}: ${mutant!.mistake}\n${said}`;
  });
  return [`── ${examined.id}`, ...parts, told(examined), ""].join("\n\n");
}

const indented = (text: string): string =>
  text
    .split("\n")
    .filter((line) => line.trim() !== "")
    .map((line) => `  ${line}`)
    .join("\n");

function totals(examined: readonly Examined[]) {
  const wrong = examined.flatMap((one) => one.wrong);
  const unread = examined.flatMap((one) => one.unread);
  const right = examined.flatMap((one) => one.right).map(({ fault }) => fault);
  const falseAlarms = right.filter((fault) => fault !== undefined).length;
  return {
    killed: wrong.filter(isKilled).length,
    total: wrong.length + unread.length,
    falseAlarms,
  };
}

/** Writes a test report in which each correctly judged answer is a pass. @returns the number of faults */
function report(examined: readonly Examined[]): number {
  const numFailedTests = examined.flatMap(faultsOf).length;
  const judged = examined.flatMap(answers).map(({ fault }) => fault);
  const numPassedTests = judged.filter((fault) => fault === undefined).length;
  const path = process.env["DISTLAB_TEST_REPORT"];
  if (path) writeFileSync(path, JSON.stringify({ numPassedTests, numFailedTests, testResults: [] }));
  return numFailedTests;
}
