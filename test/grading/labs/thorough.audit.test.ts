/** Only the thorough check awards points, so a false alarm in it would reach a graded class. */
import { expect, test } from "vitest";
import { grading, root } from "../answers/both-ways";
import { labs } from "./lab-ids";

const largeLabs = new Set(["24-build-a-store/store", "26-a-checkout/checkout", "27-shards-that-move/shards"]);

// briefs.audit.test.ts judges the designs, with more seeds.
for (const id of labs)
  test(
    `the solution of ${id} earns full points, with no remark for the lab's author`,
    { timeout: 1_800_000 },
    async () => {
      const path = grading.exerciseFiles(root, id).solution;
      const result = await grading.checkFile({ root, id, path, types: false, drawings: "none", cores: 2 });
      expect(result.score, grading.explainResult(result)).toBe(largeLabs.has(id) ? 100 : result.maxScore);
      expect(result.checks.map(({ note }) => note).join()).not.toContain("the lab's author");
    },
  );
