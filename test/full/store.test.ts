/** The thorough check of chapter 24 catches every wrong answer under other seeds too, and never blames a right one. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { describe, expect, test } from "vitest";
import { judgeStore } from "distlab";
import { variantsOf } from "../../app/grade/mutants/examine";
import { readMutants } from "../../app/grade/mutants/read";
import { seedsOf } from "../../lib/labs/store/judge-stage";
import { id, root, solutionText, storeFrom } from "../labs/stores";

const seedsFrom = [0, 10_000, 123_456, 7_654_321, 999_999_999];
const timeout = 1_800_000;

describe.each(readMutants(root, id).mutants)("$name", ({ source }) => {
  // The thorough check of a stage begins with the runs of the quick one, so it fails wherever that does.
  test.each(seedsFrom)("fails with seeds from %i", { timeout }, (seedFrom) => {
    const passes = (thorough: boolean) => judgeStore(storeFrom(source), { seedFrom, thorough, shrink: false }).passed;
    expect(passes(false) && passes(true)).toBe(false);
  });
});

const rightStores = [
  { name: "the solution", source: solutionText() },
  ...variantsOf(root, id).map((path) => ({ name: basename(path), source: readFileSync(path, "utf8") })),
];

test.each(rightStores)("$name raises no alarm in 10,000 seeds", { timeout }, ({ source }) => {
  const seeds = new Set<number>();
  for (const seedFrom of seedsFrom.slice(0, 2)) {
    const options = { seedFrom, thorough: true };
    expect(String(judgeStore(storeFrom(source), options))).not.toContain("✗");
    for (let stage = 1; stage <= 6; stage++) for (const seed of seedsOf(stage, options)) seeds.add(seed);
  }
  expect(seeds.size).toBeGreaterThanOrEqual(10_000);
});

test.each([1, 2, 3, 4, 5])("the solution of stage %i passes it thoroughly", { timeout }, (stage) => {
  expect(String(judgeStore(storeFrom(solutionText(stage)), { stage, thorough: true }))).not.toContain("✗");
});
