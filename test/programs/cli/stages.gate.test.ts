/** An exercise with stages in the terminal: the first runs and the others, hints, going on from a solution, and grading. */
import { mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { examine } from "../../../app/tools/mutants/examine";
import { gradescopeFiles } from "../../../app/classroom/portable/gradescope";
import { addTally, checks, forgetful, id, solution, wasteful } from "../../grading/answers/tally";
import { schemaFaults } from "../../grading/class/formats/schemas";
import { commandLine } from "./fakes";

const repository = fileURLToPath(new URL("../../..", import.meta.url));

function learner(terminal = false) {
  const { root, type, start } = commandLine({ chapters: {}, terminal });
  for (const name of ["lib", "app"]) rmSync(join(root, name), { recursive: true, force: true });
  for (const name of ["lib", "app", "node_modules"]) symlinkSync(join(repository, name), join(root, name), "junction");
  addTally(root);
  const write = (text: string, path = `exercises/${id}.ts`) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const check = (...flags: string[]) => type("check", id, "--no-types", ...flags);
  return { root, type, start, write, read, check, best: () => JSON.parse(read(".distlab/exercises.json"))[id].best };
}

test("a screen gets the explanation of a failure only once", async () => {
  const { write, check } = learner(true);
  write(forgetful);
  // The next check tries this failing run first.
  await check();
  write(`${forgetful}// edited\n`);
  const { out, error } = await check();
  expect([error, out].map((text) => text.includes("Your code printed in this run"))).toEqual([true, false]);
  expect(out).toContain("The failure is the one above.");
});

test("a failure that the first runs miss fails the check, and is tried first at the next one", async () => {
  const { type, write, check, best } = learner();
  write(forgetful);
  expect(await check("--stage", "2", "--no-thorough")).toMatchObject({
    exitCode: 1,
    out: expect.stringMatching(/No failure in the first runs[^✓]*This is not a pass/),
  });
  expect(best()).toBe(0);
  const { out, error, exitCode } = await check();
  expect([exitCode, error]).toEqual([1, expect.stringMatching(/✗ the sum survives any crash[^]*The remaining runs/)]);
  expect(out).toContain("Stage 3: Cost · not checked yet");
  expect(out).toMatch(/Your code printed in this run:\n.*Add · ann → A\n +> the sum becomes 1/);
  expect(out).toContain(`distlab check ${id} --stage 2 --replay 50`);
  expect(best()).toBe(2);
  const again = JSON.parse((await check("--json", "--no-thorough")).out);
  expect(schemaFaults("check", again)).toEqual([]);
  expect(again.exercises[0].checks[1]).toMatchObject({ passed: false, seed: 50 });
  expect((await type("hint", id)).out).toBe("Stage 2: Crash\nHint 1 of 2: Save.\n");
  expect([(await check("--replay", "2:50")).exitCode, (await check("--stage", "2", "--replay", "49")).out]).toEqual([
    1,
    expect.stringContaining("The run of seed 49:"),
  ]);
  expect(await check("--replay", "4:1")).toMatchObject({ exitCode: 2, error: expect.stringContaining("has 3 checks") });
});

/** A learner whose tally has these checks. */
function learnerWith(checksText: string) {
  const tools = learner();
  tools.write(checksText, `test/exercises/${id}.checks.ts`);
  return tools;
}

test("a rare failure is remembered, and a pass records its points", async () => {
  const { write, check, best } = learner();
  write(forgetful);
  expect((await check()).out).toContain("2 of 10 points");
  expect((await check("--seed-from", "others")).error).toContain("--stage 2 --replay 50\n");
  write(solution);
  expect((await check()).out).not.toMatch(/quick|thorough/i);
  expect(best()).toBe(10);
});

test("a remembered run that still fails is shown, and costs no points", async () => {
  const { write, check, best } = learnerWith(
    checks.replace("crashes(50)", "(seed) => (seed > 200 ? crashes(1)(seed) : [])"),
  );
  write(forgetful);
  await check("--seed-from", "others");
  expect(best()).toBe(2);
  expect((await check("--stage", "2")).out).toContain("A run from an earlier check still fails");
  expect(best()).toBe(5);
});

test("saving cancels the running check", async () => {
  const { start, write } = learnerWith(checks.replace("3 : 200", "3 : 1e9"));
  write(solution);
  const { out, ended, interrupt } = start("check", id, "--watch", "--no-types");
  onTestFinished(interrupt);
  await expect.poll(() => out.text).toContain("No failure in the first runs");
  write("export const server = 1;");
  await expect.poll(() => out.text).toContain("0 of 10 points");
  expect(out.text).not.toContain("stopped");
  interrupt();
  await ended;
});

test("--watch judges only the newest of several saves", async () => {
  // The first runs of the solution now never end.
  const { start, write } = learner();
  write(checks.replace("3 : 200", "1e9 : 200"), `test/exercises/${id}.checks.ts`);
  write(solution);
  const { out, ended, interrupt } = start("check", id, "--watch", "--no-types");
  onTestFinished(interrupt);
  for (const save of [1, 2, 3]) {
    await new Promise((resolve) => setTimeout(resolve, 150));
    write(`${solution}// ${save}`);
  }
  write("export const server = 1;");
  await expect.poll(() => out.text).toContain("checked in");
  interrupt();
  await ended;
  expect(out.text.match(/checked in/g)).toHaveLength(1);
  expect(out.text).not.toContain("stopped");
});

test("--watch goes through the stages again at each save, and awards the points", async () => {
  const { start, write, best } = learner();
  write(forgetful);
  const { out, ended, interrupt } = start("check", id, "--watch", "--no-types");
  onTestFinished(interrupt);
  await expect.poll(() => out.text).toContain("2 of 10 points");
  write(solution);
  await expect.poll(() => out.text).toContain("10 of 10 points");
  interrupt();
  expect([(await ended).exitCode, best()]).toEqual([0, 10]);
});

test("a learner goes on from the solution of a stage, keeps their own text, and the report says so", async () => {
  const { root, type, write, read, check } = learner();
  write("export const server = 'mine';");
  await check();
  const kept = /your text is in (\S+)/.exec((await type("solution", id, "--continue")).out)![1]!;
  expect(read(kept)).toBe("export const server = 'mine';");
  expect((await check("--stage", "1")).out).toMatch(
    /goes on from the course's solution of stage 1.[^]*up to stage 1 of 3/,
  );
  write(read(`exercises/${id}.ts`), `class/ann/${id}.ts`);
  write(solution, `class/bob/${id}.ts`);
  const flags = [
    "--out",
    join(root, "out"),
    "--allow-weak-sandbox",
    "--jobs",
    "1",
    "--resume",
    "--json",
    "--exercise",
    id,
  ];
  const graded = async (...more: string[]) =>
    JSON.parse((await type("grade", join(root, "class"), ...flags, ...more)).out);
  const early = await graded("--stage", "2");
  expect(schemaFaults("results", early)).toEqual([]);
  expect(early.submissions).toMatchObject([
    { score: 2, maxScore: 5 },
    { score: 5, maxScore: 5 },
  ]);
  const [ann] = readdirSync(join(root, "out/learners"));
  expect(read(`out/learners/${ann}/feedback.md`)).toContain("goes on from the course's solution of stage 1");
  expect((await graded("--stage", "3")).submissions).toMatchObject([{ score: 2, maxScore: 10 }, { score: 10 }]);
});

test("a figure stands beside its par and the earlier attempts", async () => {
  const { write, check } = learner();
  write(wasteful);
  await check();
  expect((await check()).out).toContain("messages per addition: 3 (par 2)\n");
  write(solution);
  expect((await check()).out).toContain("messages per addition: 2 (par 2, reached); before: 3\n");
});

test("the mutants runner judges the solution of each stage by the stages up to it", async () => {
  const { root, write, read } = learner();
  write(read(`test/exercises/${id}.ts`), `solutions/${id}.stage-2.ts`);
  const { solutionResults, stubResult } = await examine(root, id);
  expect([stubResult, ...solutionResults].map(({ problem: fault }) => fault?.slice(0, 13))).toEqual([
    undefined,
    undefined,
    undefined,
    "scores 0 of 5",
  ]);
});

test("Gradescope grades up to the stage that its archive was made for", () => {
  const files = gradescopeFiles(repository, [id], { name: "node/bin/node", bytes: "" }, 2);
  expect(files.find(({ name }) => name === "run_autograder")!.bytes).toContain("--stage 2\n");
});

test("--file checks any file, and leaves the learner's answer and points alone", async () => {
  const { root, type, write, read, check } = learner();
  write(forgetful);
  write(solution.replace("message.amount", "message.none.amount"), "tries/broken.ts");
  write(solution, "tries/right.ts");
  expect((await check("--file", "tries/broken.ts")).out).toContain("(broken.ts:10)");
  expect((await check("--file", "tries/right.ts")).out).toContain("10 of 10 points");
  expect(read(`exercises/${id}.ts`)).toBe(forgetful);
  expect(() => readFileSync(join(root, ".distlab/exercises.json"))).toThrow("ENOENT");
  expect((await check("--file", "tries")).error).toContain("there is no such file");
  expect((await type("check", "--file", "tries/right.ts")).error).toContain("--file needs an exercise");
  expect((await type("check", "tries/right.ts")).error).toContain("--file tries/right.ts");
});
