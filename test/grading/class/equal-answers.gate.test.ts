/** Learners who hand in the same are judged once, and what the teacher should know of it stands with each of them. */
import { gradeBatch } from "./shared-judges";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { BatchOptions } from "../../../app/classroom/batch";
import { scoresFiles } from "../../../app/classroom/reports/scores";

const root = join(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "distlab-equal-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const slow = `export const greet = (): string => { for (let n = 0; n < 20_000_000; n++); return ""; };
export const add = (a: number, b: number): number => a + b;
`;

test("an answer that runs out of time gives all its authors a remark and no score, until grading is resumed in time", async () => {
  mkdirSync(join(folder, "class"));
  for (const name of ["Ann", "Bob"]) writeFileSync(join(folder, "class", `${name}.ts`), slow);
  const options: BatchOptions = {
    root,
    paths: [join(folder, "class")],
    out: join(folder, "out"),
    exercises: ["00-hostile/greeter"],
    checksOf: () => join(root, "test/grading/hostile/greeter.checks.ts"),
    mutantsOf: () => join(folder, "none"),
    jobs: 1,
    allowWeakSandbox: true,
    checkMs: 2,
  };
  const remarksOf = async (more: Partial<BatchOptions>): Promise<readonly string[]> => {
    const { results } = await gradeBatch({ ...options, ...more });
    return results.map(({ remarks = [] }) => remarks.filter((remark) => remark.includes("look at this answer")).join());
  };
  const [ann, bob] = await remarksOf({});
  expect(ann).toContain("took longer than 2 ms");
  expect(bob).toBe(ann);
  expect(await remarksOf({ resume: true })).toEqual([expect.stringContaining("2 ms"), expect.stringContaining("2 ms")]);
  const scoreOfAnn = async (checkMs: number): Promise<string | undefined> => {
    const { results } = await gradeBatch({ ...options, resume: true, checkMs });
    return scoresFiles(results).forPrograms.split("\n")[1]!.split(",")[1];
  };
  expect(await scoreOfAnn(2)).toBe("");
  expect(Number(await scoreOfAnn(40_000))).toBeGreaterThan(0);
});
