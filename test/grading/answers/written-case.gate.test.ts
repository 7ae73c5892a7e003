/** A failing case as code fails with the wrong answer, and passes with the solution. It is about the story's mistake. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { commandLine } from "../../programs/cli/fakes";
import { grading, root } from "./both-ways";
import { solutionOf } from "./mistakes";
import { debuggerScript, gateExercise, runCase, testWrittenCases } from "./written-case";

testWrittenCases(gateExercise);

test("a case that threw does not pass with a wrong result", async () => {
  const id = "15-raft-log/advance-commit";
  const source = "export const advanceCommit = ({ log }) => log[99].term;";
  const { caseCode } = await grading.checkFile({ root, id, source, types: false });
  await expect(runCase(id, caseCode!, "export const advanceCommit = () => 99;")).rejects.toThrow(
    /expected \d+, got 99/,
  );
});

test.each([
  ["an endless loop", "", "for (;;);", /no steps left/],
  ["a wrong first result", "let calls = 0;", "if (calls++ === 0) return 99;", /got 99/],
  ["a forbidden import", 'import { nodeNames } from "distlab";', "nodeNames(1);", /may not be imported/],
  ["a clock at the top level", "const began = Date.now();", "", /Date.now is not available/],
])("like the check, a case rejects a repair with %s", async (_name, top, body, message) => {
  const id = "15-raft-log/advance-commit";
  const wrong = "export const advanceCommit = () => 99;";
  const { caseCode } = await grading.checkFile({ root, id, source: wrong, types: false });
  const source = `${solutionOf(id).replace("function advanceCommit", "function right")}
${top}
export function advanceCommit(leader) { ${body} return right(leader); }`;
  expect((await grading.checkFile({ root, id, source, types: false })).passed).toBe(false);
  await expect(runCase(id, caseCode!, source)).rejects.toThrow(message);
});

test("a case's out ends a loop that sends for ever", () => {
  const log = vi.spyOn(console, "log").mockReturnValue();
  onTestFinished(() => log.mockRestore());
  const { send } = grading.printingOut() as { send(): void };
  expect(() => Array.from({ length: 100_001 }, () => send())).toThrow("more than 100000 times");
});

test("a case's out goes on drawing different items when its recorded draws are used up", () => {
  const { choose } = grading.printingOut(1, 5) as { choose(options: string[]): string };
  const drawn = Array.from({ length: 30 }, () => choose(["A", "B", "C"]));
  expect([drawn.slice(0, 2), new Set(drawn.slice(2))]).toEqual([["B", "C"], new Set("ABC")]);
});

test("distlab debug writes a program that stops in the learner's file, and hint puts the slip first", async () => {
  const id = "14-raft-election/request-vote";
  const { root: home, type } = commandLine({ course: root });
  const [cli, options] = [
    join(root, "app/bin/distlab.mjs"),
    { cwd: home, env: { ...process.env, DISTLAB_HOME: home }, encoding: "utf8" },
  ] as const;
  const [answer, program] = [join(home, `exercises/${id}.ts`), ".distlab/cases/request-vote.case-1.ts"];
  mkdirSync(join(answer, ".."), { recursive: true });
  writeFileSync(
    answer,
    "type Any = any;\nexport function requestVote(state: Any, answer: Any) {\n  debugger;\n  state.log.push(answer);\n}",
  );
  writeFileSync(join(home, "debugger.cjs"), debuggerScript);
  expect((await type("hint", id)).out).toMatch(/^Your code throws an error \(request-vote\.ts:4\)/);
  expect((await type("debug", id)).out).toContain("request-vote.case-1.ts");
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    ["-r", join(home, "debugger.cjs"), cli, "run", program],
    options,
  );
  expect(stdout).toMatch(/paused \S+request-vote\.ts 3 state,answer\n/);
  expect([status, stderr]).toEqual([1, expect.stringContaining("reading 'push'")]);
  writeFileSync(answer, solutionOf(id));
  expect(execFileSync(process.execPath, [cli, "run", program], options)).toContain("This case passes.");
});

test.each([
  [
    "14-raft-election/request-vote",
    "request.lastLogTerm",
    "request.term",
    /grants the vote/,
    /later last term/,
    /Compare `lastLogTerm` on both sides/,
  ],
  [
    "14-raft-election/request-vote",
    "out.save({ currentTerm: state.currentTerm, votedFor: candidate });",
    "",
    /Correct code saves/,
    /saved before/,
    /crash/,
  ],
  [
    "15-raft-log/append-entries",
    "prevLogIndex === 0",
    "prevLogIndex <= 1",
    /Correct code refuses/,
    /any follower/,
    /prevLogTerm/,
  ],
  [
    "15-raft-log/append-entries",
    "const agrees",
    "if (entries.length === 0) return { server: follower, success: true }; const agrees",
    /Correct code refuses/,
    /any follower|without the entry/,
    /prevLogTerm/,
  ],
  [
    "15-raft-log/advance-commit",
    "Math.floor(members.length / 2) + 1",
    "Math.ceil(members.length / 2)",
    /commits up to/,
    /two of four/,
    /two of four/,
  ],
  [
    "17-two-and-three-phase-commit/participant",
    "participant.phase = phase;\n  out.save({ record: phase });",
    "out.save({ record: participant.phase }); participant.phase = phase;",
    /your asked/,
    /a yes still/,
    /save it/,
  ],
])("%s with %s as %s: the mark, the case and the hint agree", async (id, right, wrong, mark, focus, hint) => {
  const result = await grading.checkFile({ root, id, source: solutionOf(id).replaceAll(right, wrong), types: false });
  expect(result.harm!.mark!.text).toMatch(mark);
  expect(result.focus).toMatch(focus);
  expect(grading.loadExercise(root, id).hints[result.hintOrder![0]! - 1]).toMatch(hint);
});

test.each([
  ["04-back-pressure/bounded-queue", "never-idle-again", /What must `state.atWork` be/],
  ["22-logs-and-streams/window-count", "late-is-lost", /the order is late/],
  ["22-logs-and-streams/window-count", "after-the-end", /A window is due/],
  ["07-clocks/vector-clock", "names-of-the-left", /nodes of both clocks/],
])("%s: the first hint for %s is about that mistake", async (id, name, hint) => {
  const { source } = readMutants(root, id).mutants.find((mutant) => mutant.name === name)!;
  const { hintOrder } = await grading.checkFile({ root, id, source, types: false });
  expect(grading.loadExercise(root, id).hints[hintOrder![0]! - 1]).toMatch(hint);
});
