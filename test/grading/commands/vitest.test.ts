/** `npx vitest exercises/…` judges a learner's answers as `distlab check` does. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, realpathSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import type { JsonTestResults } from "vitest/node";
import { readMutants } from "../../../app/course/mutants/read";
import { writeHandout } from "../../../app/classroom/portable/handout";
import { answersAt } from "../../../app/tools/vitest/answers";
import { attemptsPath } from "../../../app/work/record-paths";
import { readPublication } from "../../../app/course/read-publication";
import { heightOf } from "../../../lib/course/grading/feedback/fit-to-terminal";
import { half, handedIn, id, right, root, write } from "../class/submissions/class";

const vitest = "node_modules/vitest/vitest.mjs";
const fileOf = (exercise: string): string => `exercises/${exercise}.ts`;
const environment = (home: string) => ({ ...process.env, NO_COLOR: "1", DISTLAB_HOME: home, DISTLAB_TEST_REPORT: "" });
const run = (home: string, args: readonly string[], cwd = root) =>
  spawnSync(process.execPath, args, { cwd, env: environment(home), encoding: "utf8", maxBuffer: 2 ** 28 });

/** Runs Vitest, and returns a function that gives an exercise's tests. */
function tested(home: string, paths: readonly string[], cwd = root) {
  const { stdout } = run(home, [join(root, vitest), "run", ...paths, "--reporter=json"], cwd);
  const { testResults } = JSON.parse(stdout) as JsonTestResults;
  return (exercise: string) => testResults.find(({ name }) => name.endsWith(fileOf(exercise)))!.assertionResults;
}

function pointsIn(home: string): Readonly<Record<string, number>> {
  const records: Record<string, { best: number }> = JSON.parse(readFileSync(join(home, attemptsPath), "utf8"));
  return Object.fromEntries(Object.entries(records).map(([exercise, { best }]) => [exercise, best]));
}

const solutionOf = (exercise: string): string => readFileSync(grading.exerciseFiles(root, exercise).solution, "utf8");
const mistakeOf = (exercise: string): string => readMutants(root, exercise).mutants[0]!.source;

/** @returns the results of `distlab check` */
function expectAgreement(answers: Readonly<Record<string, string>>): readonly grading.ExerciseResult[] {
  const files = Object.fromEntries(Object.entries(answers).map(([exercise, text]) => [fileOf(exercise), text]));
  const ofVitest = handedIn(files);
  const ofCheck = handedIn(files);
  const testsOf = tested(ofVitest, Object.keys(files));
  const { stdout } = run(ofCheck, ["app/bin/distlab.mjs", "check", ...Object.keys(answers), "--json"]);
  const results: grading.ExerciseResult[] = JSON.parse(stdout).exercises;
  expect(results).toHaveLength(Object.keys(answers).length);
  for (const result of results) {
    const expected = result.checks.map(({ name, passed, message }) => ({
      title: name,
      status: passed ? "passed" : "failed",
      failureMessages: passed ? [] : [expect.stringContaining(message)],
    }));
    expect.soft(testsOf(result.id), result.id).toMatchObject(expected);
  }
  expect(pointsIn(ofVitest)).toEqual(pointsIn(ofCheck));
  return results;
}

test("they agree on a solution, a wrong answer, a syntax error and an endless loop", () => {
  const results = expectAgreement({
    "13-paxos/learner": solutionOf("13-paxos/learner"),
    [id]: half,
    "13-paxos/acceptor": "export function (",
    "13-paxos/proposer": `${solutionOf("13-paxos/proposer")}\nwhile (true) {}`,
  });
  expect(results.map(({ passed }) => passed)).toEqual([true, false, false, false]);
  expect(results[2]!.checks[0]!.message).toContain("acceptor.ts, line 1 is not TypeScript");
  expect(results[3]!.checks[0]!.message).toContain("was stopped");
});

test.for([
  { what: "solution", answerTo: solutionOf, passes: true },
  { what: "first wrong answer", answerTo: mistakeOf, passes: false },
])("they agree on the $what of each kind of exercise without stages", { tags: "release" }, ({ answerTo, passes }) => {
  const ids = [
    "01-why-distribute/scalability-knee",
    "01-why-distribute/two-servers",
    "02-eight-fallacies/pay-the-staff",
    "05-two-generals/idempotent-receiver",
    "12-leader-election/split-brain",
  ];
  const results = expectAgreement(Object.fromEntries(ids.map((one) => [one, answerTo(one)])));
  expect(results.filter(({ passed }) => passed !== passes).map((result) => result.id)).toEqual([]);
});

test.for([
  ["story", "app/bin/test.mjs", "What your code does to its users"],
  ["type error", vitest, "TypeScript finds a mistake"],
] as const)(
  "the %s is printed once, and stays on a screen of 40 rows",
  { tags: "release" },
  ([what, program, title]) => {
    const acceptor = "13-paxos/acceptor";
    const answer =
      what === "story" ? mistakeOf(acceptor) : solutionOf(acceptor).replaceAll(".promised =", ".promise =");
    const command = `"${process.execPath}" ${program} ${fileOf(acceptor)} 2>&1`;
    const env = environment(handedIn({ [fileOf(acceptor)]: answer }));
    const { stdout } = spawnSync(command, { shell: true, cwd: root, env, encoding: "utf8" });
    const [, ...afterTitle] = stdout.split(title);
    expect(afterTitle, stdout).toHaveLength(1);
    expect(heightOf(afterTitle)).toBeLessThanOrEqual(38);
    expect(stdout).not.toContain("Failed Tests");
  },
);

test("a stub fails if its file is named, and is otherwise a to-do", () => {
  const testsOf = tested(handedIn({}), ["exercises/13-paxos", fileOf("13-paxos/learner")]);
  expect(new Set(testsOf("13-paxos/learner").map(({ status }) => status))).toEqual(new Set(["failed"]));
  expect(new Set(testsOf("13-paxos/acceptor").map(({ status }) => status))).toEqual(new Set(["todo"]));
});

test("a run in a chapter's folder leaves nothing there", () => {
  const folder = join(root, "exercises/13-paxos");
  expect(tested(handedIn({}), ["lear", "--config=../../vitest.config.ts"], folder)("13-paxos/learner")[0]!.status).toBe(
    "todo",
  );
  expect(readdirSync(folder).filter((name) => !name.endsWith(".ts"))).toEqual([]);
});

test("a list of the tests judges nothing", () => {
  const home = handedIn({ [fileOf(id)]: right });
  expect(run(home, [vitest, "list", fileOf(id), "--no-static-parse"]).stdout).toContain(
    grading.loadExercise(root, id).checks[0]!.name,
  );
  expect(readdirSync(home)).toEqual(["exercises"]);
});

test.each(["exercises", "paxos", "13-paxos", "test/exercises/13-paxos", "."])(
  "the filter %s names no answer",
  (filter) => {
    expect(answersAt(filter, root)).toEqual([]);
  },
);

test("watch mode judges the learner's copy again when it is saved", { tags: "release" }, async () => {
  const home = handedIn({ [fileOf(id)]: half });
  const child = spawn(process.execPath, [vitest, "watch", fileOf(id)], { cwd: root, env: environment(home) });
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  try {
    await expect.poll(() => output, { timeout: 120_000 }).toContain("for file changes");
    write(home, { [fileOf(id)]: Buffer.from(right) });
    await expect.poll(() => output, { timeout: 120_000 }).toContain("11 of 11 points");
  } finally {
    if (child.kill()) await once(child, "exit");
  }
});

test(
  "in a handout, npm test judges an answer, beside a learner's test that imports it",
  { tags: "release" },
  async () => {
    const handout = realpathSync(handedIn({}));
    await writeHandout(root, handout, readPublication(root));
    // Without its build script, a course uses the build that it has.
    for (const path of ["app/bin/build.mjs", "lib"]) rmSync(join(handout, path), { recursive: true });
    for (const path of ["node_modules", "lib", "app/dist"])
      symlinkSync(join(root, path), join(handout, path), "junction");
    write(handout, {
      [fileOf(id)]: `${right}\nexport const mine = 7;`,
      "test/mine.test.ts": `import { expect, test } from "vitest"; import { mine } from "../exercises/${id}";
      test("mine", () => expect(mine).toBe(7));`,
    });
    const { stdout, stderr } = run("", ["app/bin/test.mjs", fileOf(id), "mine"], handout);
    expect(stdout + stderr).toMatch(/Test Files +2 passed \(2\)/);
    expect(pointsIn(handout)).toEqual({ [id]: 11 });
  },
);
