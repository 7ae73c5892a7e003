/** Nemesis runs: Raft survives them; a Raft that commits before a majority has saved does not. */
// @module-tag release
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runNemesis, nemesisPlan } from "../../../app/cluster/nemesis";
import type { NemesisResult } from "../../../app/cluster/nemesis";
import { bundled } from "../cluster/bundled";
import type { Bundled } from "../cluster/bundled";

let program: Bundled;
beforeAll(async () => void (program = await bundled()));
afterAll(() => program.remove());

function run(protocol: string, seed: number, seconds: number): Promise<NemesisResult> {
  const folder = join(program.folder, `${protocol}-${seed}`);
  const { entry } = program;
  return runNemesis({
    protocol,
    nodes: 5,
    seed,
    seconds,
    clients: 6,
    folder,
    entry,
    trace: "history",
    onLog: () => undefined,
  });
}

test("Raft is linearizable and loses nothing that it acknowledged, whatever happens to its processes", async () => {
  const { judgement, faultCounts, failures } = await run("raft", 1, 8);
  expect(String(judgement.verdict)).toMatch(/^linearizable: \d+ operations/);
  expect(judgement.lostEntries).toEqual([]);
  expect(failures).toEqual([]);
  expect(judgement.acknowledged).toBeGreaterThan(100);
  expect(faultCounts.crash + faultCounts.pause + faultCounts.partition + faultCounts.isolate).toBeGreaterThan(2);
}, 120_000);

test("the same run catches a Raft that commits before a majority has saved", async () => {
  // Seeds that often leave the leader with a minority. One of them may be lucky all the same.
  const isolations = (seed: number): number =>
    nemesisPlan(seed, 6, ["A", "B", "C", "D", "E"]).filter(({ fault: blow }) => blow.kind === "isolate").length;
  const seeds = Array.from({ length: 300 }, (_, index) => index + 1).filter((seed) => isolations(seed) >= 3);
  let caught = false;
  for (const seed of seeds.slice(0, 8)) {
    const { judgement } = await run("raft-commits-early", seed, 6);
    caught = judgement.verdict.verdict === "violation" || judgement.lostEntries.length > 0;
    if (caught) break;
  }
  expect(caught).toBe(true);
}, 180_000);

test("the same seed plans the same blows, another seed others, and all of them end within the run", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  expect(nemesisPlan(7, 20, nodes)).toEqual(nemesisPlan(7, 20, nodes));
  expect(nemesisPlan(7, 20, nodes)).not.toEqual(nemesisPlan(8, 20, nodes));
  for (const { atMs, fault: blow } of nemesisPlan(7, 20, nodes)) expect(atMs + blow.forMs).toBeLessThanOrEqual(20_001);
  expect(readdirSync(program.folder).length).toBeGreaterThan(0);
});
