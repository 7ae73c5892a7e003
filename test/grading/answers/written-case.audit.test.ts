/** The written cases of all other exercises, of an endless loop, and of a repair under a debugger. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { grading, root } from "./both-ways";
import { exercisesWithCode, solutionOf } from "./mistakes";
import { debuggerScript, gateExercise, runCase, testWrittenCases } from "./written-case";

for (const id of exercisesWithCode()) if (id !== gateExercise) testWrittenCases(id);

test("the case of an endless loop stops the loop, and passes with the solution", async () => {
  const id = "15-raft-log/advance-commit";
  const source = "export function advanceCommit() { for (;;); }";
  const { caseCode } = await grading.checkFile({ root, id, source, types: false });
  await expect(runCase(id, caseCode!, source)).rejects.toThrow(/no steps left|was stopped/);
  await expect(runCase(id, caseCode!, solutionOf(id))).resolves.toBeUndefined();
});

test("in a new folder, the editor's rules work at once, and a repair's case stops once for each request", () => {
  const id = "11-quorums/stolen-card";
  const home = mkdtempSync(join(tmpdir(), "distlab-debug-"));
  onTestFinished(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));
  const cli = join(root, "app/bin/distlab.mjs");
  const node = (...args: string[]) =>
    spawnSync(process.execPath, args, { cwd: home, env: { ...process.env, DISTLAB_HOME: home }, encoding: "utf8" });
  node(cli, "check", "01-why-distribute/two-servers");
  expect(existsSync(join(home, "node_modules/distlab/editor/tsconfig.json"))).toBe(true);
  expect(node(cli, "debug", "01-why-distribute/two-servers").stderr).toMatch(/does not apply.*a prediction/);
  const lines = readFileSync(grading.exerciseFiles(root, id).stub, "utf8").split("\n");
  const at = lines.findIndex((line) => line.includes("return replies"));
  mkdirSync(join(home, "exercises/11-quorums"), { recursive: true });
  writeFileSync(join(home, `exercises/${id}.ts`), lines.toSpliced(at, 0, "debugger; console.log(card);").join("\n"));
  writeFileSync(join(home, "debugger.cjs"), debuggerScript);
  node(cli, "debug", id);
  const { stdout, stderr } = node("-r", join(home, "debugger.cjs"), cli, "run", ".distlab/cases/stolen-card.case-1.ts");
  expect(stdout).toMatch(new RegExp(String.raw`^(?:B: paused \S+stolen-card\.ts ${at + 1} .*\nB: card-1\n){2}$`));
  expect(stderr).toContain("card-1 is accepted after");
});
