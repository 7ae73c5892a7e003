/** Raft survives a nemesis run. The job `nemesis-broken` shows that such a run catches a broken Raft. */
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
});

test("the same seed plans the same blows, another seed others, and all of them end within the run", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  expect(nemesisPlan(7, 20, nodes)).toEqual(nemesisPlan(7, 20, nodes));
  expect(nemesisPlan(7, 20, nodes)).not.toEqual(nemesisPlan(8, 20, nodes));
  for (const { atMs, fault: blow } of nemesisPlan(7, 20, nodes)) expect(atMs + blow.forMs).toBeLessThanOrEqual(20_001);
  expect(readdirSync(program.folder).length).toBeGreaterThan(0);
});
