/** Slips and printing in the solutions of all other exercises. */
import ts from "typescript";
import { describe, expect, test } from "vitest";
import { grading, root } from "./both-ways";
import { exercisesWithCode } from "./mistakes";
import { gateExercise, nodesOf, read, testSlips } from "./slips";

describe.each(exercisesWithCode().filter((id) => id !== gateExercise))("%s", (id) => {
  testSlips(id);
});

test.each([
  "03-building-blocks/lru-cache",
  "06-failure-detection/heartbeat-detector",
  "09-sharding/hash-ring",
  "11-quorums/stolen-card",
  "16-byzantine-generals/oral-messages",
  "28-design-a-service/orders",
])("%s passes if every function prints its arguments", async (id) => {
  let source = read(id, "solution");
  for (const node of nodesOf(source).toReversed()) {
    if (!ts.isBlock(node) || !ts.isFunctionLike(node.parent)) continue;
    const names = node.parent.parameters.flatMap(({ name }) => (ts.isIdentifier(name) ? name.text : []));
    const at = node.getStart() + 1;
    source = `${source.slice(0, at)}console.log(${names.join(", ")});${source.slice(at)}`;
  }
  expect(source).toContain("console.log(");
  const result = await grading.checkFile({ root, id: id, source, types: false, isQuick: true });
  expect([result.problems, result.checks.filter(({ passed }) => !passed)]).toEqual([[], []]);
});
