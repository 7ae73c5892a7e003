/** Every protocol under the adversary with more seeds than in the quick tests; and every oracle catches a twin. */
import { describe, expect, test } from "vitest";
import { furtherSeeds } from "./many-seeds";
import { subjects } from "./subjects";
import { firstFailure, judge } from "./subjects/subject";
import { twins } from "./subjects/twins";

test.each(Object.keys(subjects))("%s withstands the adversary", (name) => {
  const failures: string[] = [];
  let neverHeld: readonly string[] | undefined;
  for (const seed of furtherSeeds()) {
    if (failures.length === 5) break;
    const { run, wrong } = judge(subjects[name]!, seed);
    if (wrong !== undefined) failures.push(`seed ${seed}: ${wrong}`);
    neverHeld = (neverHeld ?? run.neverHeld).filter((claim) => run.neverHeld.includes(claim));
  }
  expect(failures).toEqual([]);
  // Faults that let nothing happen would pass everything.
  expect(neverHeld).toEqual([]);
});

describe("a broken twin is caught", () => {
  for (const [mistake, oracle, subject] of twins) {
    test(`${mistake}: by "${oracle}"`, () => {
      expect(firstFailure(subject, 3000, oracle)).toContain(`: ${oracle}: `);
    });
  }
});
