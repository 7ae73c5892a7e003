/** The course's repairs with their chains of programs, and the test that a chain settles the complaints in order. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { RepairResult } from "../../../lib/course/grading/result";
import { differenceOf, programAfter, stepSourcePath } from "../../../app/course/lab-step-code";
import { grading, root } from "../answers/both-ways";

export const checkRepair = (...options: Parameters<typeof grading.checkFile>) =>
  grading.checkFile(...options) as Promise<RepairResult>;

export const gate = "03-building-blocks/wrong-gate";
export const read = (path: string): string => readFileSync(path, "utf8");
export const stubOf = (id: string): string => read(grading.exerciseFiles(root, id).stub);
export const chainOf = (id: string): string => read(join(root, stepSourcePath(id)));
export const complaintsOf = (id: string) => grading.stepsOf(grading.loadExercise(root, id).stages);

// Chapter 02's repair has no stages.
export const repairs = grading
  .exerciseIds(root)
  .filter((id) => stubOf(id).startsWith("/**\n * Repair:") && !id.endsWith("/pay-the-staff"));

export function testChain(id: string): void {
  test(`${id}: without the code for a complaint, that one is the first to fail`, async () => {
    const changing = complaintsOf(id).filter(({ number }) => differenceOf(chainOf(id), number) !== null);
    for (const { number, hints } of changing) {
      const source = programAfter(chainOf(id), number - 1);
      const { ladder, checks } = await checkRepair({ root, id, source, types: false });
      expect(ladder?.current).toBe(number);
      expect(ladder?.steps.filter(({ state }) => state === "passed")).toHaveLength(number - 1);
      const { hint } = checks.find(({ passed }) => !passed)!;
      expect(hint, `the hint beside the run of complaint ${number}`).toBeTypeOf("string");
      expect(hints).not.toContain(hint);
    }
  });
}
