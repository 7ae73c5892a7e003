/** Fails with the shortest wrong run. `npm test` runs it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkSeeds, explore, toSimulation } from "distlab/core";
import setup from "./protocol";

test("the properties hold in every run within the bounds", () => {
  const exploration = explore(setup);
  assert.ok(exploration.holds, String(exploration));
});

test("the properties hold in 200 simulated runs", () => {
  const report = checkSeeds({ seeds: 200, run: () => toSimulation(setup) });
  assert.ok(report.holds, String(report));
});
