/**
 * The solutions of earlier releases still get all points, as a learner's saved answers must: their schedules,
 * which count messages, still play the same moves.
 */
import { expect, test } from "vitest";
import { keptPrograms } from "../../formats/programs/read";
import { isStore, played, testSolutions } from "./earlier-solutions";

test("every release has solutions, and Raft's figure 8 is among those that are played", () => {
  for (const { solutions } of keptPrograms) expect(Object.keys(solutions).length).toBeGreaterThan(50);
  expect(played.map(({ id }) => id)).toContain("15-raft-log/figure-eight");
});

testSolutions(played.filter((solution) => !isStore(solution)));
