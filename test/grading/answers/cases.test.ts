/** A wrong number, a changed argument, a long input and a harmless schedule are each shown in a case. */
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import type { grading as Grading } from "distlab";
import { expect, test } from "vitest";

// The built library: the checks of an exercise load the one that runs already.
const { grading } = createRequire(import.meta.url)("../../../lib/dist/index.js") as {
  readonly grading: typeof Grading;
};
const root = fileURLToPath(new URL("../../..", import.meta.url));

function firstFailure(id: string, exported: { readonly [name: string]: unknown }): Grading.CheckResult | undefined {
  const results = grading.runChecks(grading.loadExercise(root, id), grading.directAnswer(exported), {
    drawings: "none",
  });
  return results.find(({ passed }) => !passed);
}

test("a wrong number is shown with what follows from it", () => {
  const numbers = { contention: 0.04, coherence: 0.0016, peak: 24, knee: 8 };
  expect(firstFailure("01-why-distribute/scalability-knee", numbers)?.calls?.[1]).toMatch(
    /machine 8 .* = 0\.48\d of the first: less than half/,
  );
});

test("a frozen argument that is written into is named", () => {
  const answer = grading.directAnswer({ join: (first: number[], second: number[]) => second.push(...first) });
  expect(() => grading.callFrozen(answer, "join", [1], [2])).toThrow("join tries to change its second argument, [2]");
});

test("a generated list of steps is cut down to those that the failure needs", () => {
  const check = grading.generated({
    name: "doubles",
    points: 1,
    count: 1,
    input: (): [number[]] => [Array.from({ length: 40 }, (_, at) => at)],
    expected: (steps) => steps.map((step) => 2 * step),
    call: (answer, [steps]) => steps.map((step) => answer.call("double", step)),
    steps: (_answer, [steps]) => steps.map((step) => `doubles ${step}`),
  });
  const answer = grading.directAnswer({ double: (step: number) => (step === 13 ? 0 : 2 * step) });
  expect(check.run(answer, { seedOffset: 0, exports: ["double"] }).calls).toEqual(["  1. doubles 13   ✗ wrong"]);
});

test("a harmless schedule is told which part of the goal it has missed", () => {
  const found = firstFailure("15-raft-log/figure-eight", {
    schedule: [{ kind: "timer", node: "B", timer: "election" }],
  });
  expect(found?.message).toContain("no server counts any entry as committed");
  expect(found?.note).toContain("B (candidate): term 2");
});
