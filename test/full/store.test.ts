/** The thorough check of chapter 24 never blames a right store. Of the wrong ones, wrong-by-luck.test.ts takes care. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { judgeStore } from "distlab";
import { variantsOf } from "../../app/grade/mutants/examine";
import { seedsOf } from "../../lib/labs/store/judge-stage";
import { id, root, solutionText, storeFrom } from "../labs/stores";

const timeout = 1_800_000;

const rightStores = [
  { name: "the solution", source: solutionText() },
  ...variantsOf(root, id).map((path) => ({ name: basename(path), source: readFileSync(path, "utf8") })),
];

test.each(rightStores)("$name raises no alarm in 10,000 seeds", { timeout }, ({ source }) => {
  const seeds = new Set<number>();
  for (const seedFrom of [0, 123_456]) {
    const options = { seedFrom, thorough: true };
    expect(String(judgeStore(storeFrom(source), options))).not.toContain("✗");
    for (let stage = 1; stage <= 6; stage++) for (const seed of seedsOf(stage, options)) seeds.add(seed);
  }
  expect(seeds.size).toBeGreaterThanOrEqual(10_000);
});

test.each([1, 2, 3, 4, 5])("the solution of stage %i passes it thoroughly", { timeout }, (stage) => {
  expect(String(judgeStore(storeFrom(solutionText(stage)), { stage, thorough: true }))).not.toContain("✗");
});
