/** Files of the library that a release offered are found where that release had them. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { movedFiles } from "../lib/aliases/files";

const load = createRequire(import.meta.url);
/** These start working when they are loaded. */
const isProgram = (path: string): boolean => /(?:worker|judge-process)$/.test(path);

test("each former path gives the same module as the present one, with its types", () => {
  for (const [former, present] of Object.entries(movedFiles)) {
    expect(existsSync(new URL(`../lib/${present}.ts`, import.meta.url)), present).toBe(true);
    expect(existsSync(new URL(`../lib/dist/${former}.d.ts`, import.meta.url)), former).toBe(true);
    if (!isProgram(former)) expect(load(`distlab/dist/${former}.js`), former).toBe(load(`distlab/dist/${present}.js`));
  }
});

test("a program written for an earlier release finds its function", () => {
  expect(load("distlab/dist/protocols/raft-election").raftElection).toBe(load("distlab").raftElection);
});

test.each([
  "dist",
  "dist/sim",
  "dist/net",
  "dist/verify/explore",
  "dist/protocols/raft",
  "dist/step",
  "sim/simulate.ts",
])("distlab/%s is found as in earlier releases, although the package now lists its entries", (path) => {
  const [whole, part] = [load("distlab"), load(`distlab/${path}`)];
  const shared = Object.keys(part).filter((name) => name in whole);
  expect(shared.filter((name) => part[name] !== whole[name])).toEqual([]);
  expect(Object.keys(part)).not.toEqual([]);
});
