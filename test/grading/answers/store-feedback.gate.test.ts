/** What a wrong store of chapter 24 is told: the hint fits the broken rule, and a shrunk run says that it is one. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { id, solutionText } from "../labs/stores";
import { grading, root } from "./both-ways";

const { checks } = grading.loadExercise(root, id);

/** The quick check of one stage, for a solution with a change. */
async function told(stage: number, solution: number, from = "", to = "") {
  const text = solutionText(solution);
  expect(text).toContain(from);
  const only = checks.findLast((check) => check.stage === stage)!.name;
  const how = { types: false, isQuick: true, drawings: "none", only } as const;
  const result = await grading.checkFile({ root, id, source: text.replace(from, to), ...how });
  return result.checks.find(({ name }) => name === only)!;
}

test("a handler that throws is sent to the error", async () => {
  const { evidence, hint } = await told(1, 1, "execute(state.machine, command);", "execute(null as any, command);");
  expect(evidence).toMatchObject({ rule: "no handler fails", situation: "every run of a tiny cluster" });
  expect(hint).toMatch(/^Read the error/);
});

test("a vote that is counted twice is sent to the votes", async () => {
  const counted = "!hasMajority(state, (peer) => state.votes.includes(peer))";
  const { evidence, hint } = await told(2, 2, counted, "2 * (state.votes.length + 1) <= state.peers.length + 1");
  expect(evidence).toMatchObject({ rule: "only a majority elects a leader", situation: "a minority is on its own" });
  expect(hint).toContain("How many different servers");
});

test("a write that is lost in a crash is sent to what was saved, in a shrunk run", async () => {
  const { evidence, hint } = await told(4, 3);
  expect(evidence).toMatchObject({ situation: "all servers crash right after an answer", isShrunk: true });
  expect(hint).toContain("with what it had saved");
});

test("the stub is told that it makes no progress", async () => {
  const source = readFileSync(grading.exerciseFiles(root, id).stub, "utf8");
  const result = await grading.checkFile({ root, id, source, types: false, isQuick: true, drawings: "none" });
  const { evidence, hint } = result.checks[1]!;
  expect(evidence!.rule).toBe("the store makes progress within the deadline");
  expect(hint).toContain("Does each request get a Reply with its seq");
});

test("a store without snapshots is sent to what it saves", async () => {
  const { evidence, hint } = await told(5, 4);
  expect(evidence).toMatchObject({
    rule: "what is saved fits on the disk",
    situation: "1,000 commands on a small disk",
  });
  expect(hint).toContain("keeps growing");
});

test("a store may copy what it has saved with structuredClone", async () => {
  expect(await told(1, 1, "machine: copyOf(", "machine: structuredClone(")).toMatchObject({ passed: true });
});
