/** Tests the report on an answer to one of the repairs whose rules are about time. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readMutant } from "../../../app/course/mutants/read";
import { grading, root } from "../answers/both-ways";

export const [gateway, watchdog] = ["04-back-pressure/busy-for-nobody", "06-failure-detection/eager-watchdog"];

export function testCause(id: string, name: string, cause: RegExp): void {
  test(`${id}: the report on ${name} shows the cause`, async () => {
    const source =
      name === "stub" ? readFileSync(grading.exerciseFiles(root, id).stub, "utf8") : readMutant(root, id, name).source;
    const result = await grading.checkFile({ root, id, source, types: false, drawings: "none" });
    expect(grading.explainResult(result).replaceAll(/\s+/g, " ")).toMatch(cause);
  });
}
