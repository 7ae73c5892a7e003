/** Replicated data converges in every run of a few steps. */
import { describe, expect, test } from "vitest";
import { kinds, runSteps, words } from "./replicated-data-setup";

describe.each(kinds)("$name: convergence", (kind) => {
  test("two replicas, every run of 4 steps (three acts or a merge at either): both end with the same value", () => {
    for (const word of words(4, 8)) {
      const run = word.map((letter) => [letter & 1, letter >> 1, 1 - (letter & 1)] as const);
      const [a, b] = runSteps(kind, run);
      expect(kind.merge(a, b)).toEqual(kind.merge(b, a));
      // Having heard everything, neither learns anything more from the other.
      const told = kind.merge(a, b);
      expect(kind.read(kind.merge(told, a))).toEqual(kind.read(told));
    }
  });
});
