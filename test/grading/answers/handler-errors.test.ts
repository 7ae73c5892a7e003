/** What each kind of check says when the answer fails inside the check's own protocol. */
import { always, grading, simulate } from "distlab";
import type { Protocol } from "distlab";
import { describe, expect, test } from "vitest";

/** A node that reads a field of the answer's result when its timer fires. */
const protocolOf = (answer: grading.Answer): Protocol<{ size: number }, null, "ask"> => ({
  name: "asker",
  start(_self, _saved, out) {
    out.setTimer("ask", [1, 2]);
    return { size: 0 };
  },
  onMessage() {},
  onTimer(state) {
    state.size = (answer.call("measure") as { size: number }).size;
  },
});

const common = { name: "measures", points: 1 };
const properties = [always("nothing", () => true)];
const runOf = (answer: grading.Answer) => ({ protocol: { A: protocolOf(answer) }, untilMs: 10 });
const checks = {
  example: grading.example({ ...common, run: (answer) => void simulate(runOf(answer)) }),
  seeds: grading.seeds({
    ...common,
    seeds: 2,
    simulate: (answer) => ({ run: (seed) => ({ ...runOf(answer), seed }), properties }),
  }),
  exhaustive: grading.exhaustive({
    ...common,
    explore: (answer) => ({ protocol: { A: protocolOf(answer) }, properties }),
  }),
};

function judge(check: grading.Check, measure: () => unknown): grading.CheckResult {
  const exercise = grading.exercise({
    id: "00-sample/measure",
    title: "Measure",
    kind: "write",
    exports: ["measure"],
    hints: ["One.", "Two."],
    difference: "None.",
    checks: [check],
  });
  return grading.runChecks(exercise, grading.directAnswer({ measure }), { drawings: "none" })[0]!;
}

test.each(Object.entries(checks))("%s quotes the answer's own TypeError, and names no class of ours", (_, check) => {
  const result = judge(check, () => {
    throw new TypeError("no ruler");
  });
  expect(result.message).toContain("onTimer(ask) on node A failed: measure threw TypeError: no ruler");
  expect(JSON.stringify(result)).not.toContain("AnswerError");
});

describe("a result of the wrong form", () => {
  test.each([checks.seeds, checks.exhaustive])("is the answer's mistake in a check of kind $kind", (check) => {
    const { message, run } = judge(check, () => undefined);
    const sentence =
      "asker: onTimer(ask) on node A failed: the answer returned nothing, or a result that does not have the form that the task asks for";
    expect([message, run?.sentence]).toEqual([sentence, sentence]);
  });

  test("is not read into a check's own sentence", () => {
    const sentence = "the retry threw TypeError: twice";
    const check = grading.seeds({
      ...common,
      seeds: 2,
      simulate: (answer) => ({ run: (seed) => ({ ...runOf(answer), seed }), check: () => sentence }),
    });
    expect(judge(check, () => ({ size: 1 })).message).toBe(sentence);
  });
});
