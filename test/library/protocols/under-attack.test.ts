/** Every protocol under the adversary, judged by its contract and by what its clients saw, with a few seeds. */
import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import * as distlab from "distlab";
import { expect, test } from "vitest";
import { firstSeedsOf } from "./many-seeds";
import { subjects } from "./subjects";
import { judge, trialOf } from "./subjects/subject";
import { twins } from "./subjects/twins";

test.each(Object.keys(subjects))("%s keeps its guarantees with the first seeds", (name) => {
  for (const seed of firstSeedsOf(name)) expect(judge(subjects[name]!, seed).wrong, `seed ${seed}`).toBeUndefined();
});

test("every oracle has such a twin", () => {
  const used = Object.values(subjects).flatMap((subject) =>
    [1, 2, 3].flatMap((seed) => trialOf(subject, seed).oracles ?? []),
  );
  const names = ["the contract's safety", "the contract's liveness", ...used.map(({ name }) => name)];
  expect(new Set(names)).toEqual(new Set(twins.map(([, oracle]) => oracle)));
});

test("every protocol that has a file of its name is a subject", () => {
  const files = readdirSync(join(import.meta.dirname, "../../../lib/protocols"), { recursive: true, encoding: "utf8" });
  const names = files.map((path) =>
    basename(path, ".ts").replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
  );
  const noProtocols = ["byzantine", "raftClient", "snapshots", "storedValues", "twoPhaseSpecification"];
  const makers = names.filter(
    (name) => typeof Reflect.get(distlab, name) === "function" && !noProtocols.includes(name),
  );
  expect(makers.length).toBeGreaterThan(30);
  const covered = Object.keys(subjects).map((name) => name.split(",")[0]);
  expect(makers.filter((name) => !covered.includes(name))).toEqual([]);
});
