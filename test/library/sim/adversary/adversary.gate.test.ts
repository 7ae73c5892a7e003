/** What holds for the adversary's faults with many seeds. */
import { adversary, simulate } from "distlab";
import type { Fault } from "distlab";
import { expect, test } from "vitest";
import { faultsOf, protocol, runs, seeds, servers } from "./adversary-setup";

test("its faults are plain data, and give the same run without it", () => {
  for (const run of runs()) {
    const again = simulate({ ...run.options, faults: JSON.parse(JSON.stringify(faultsOf(run))) as Fault[] });
    expect(JSON.stringify([again.trace.events, again.events])).toBe(JSON.stringify([run.trace.events, run.events]));
  }
});

test("a seed gives the same faults again, also without a trace and with an adversary that was used before", () => {
  const faults = adversary({ servers, untilMs: 2000 });
  for (const seed of seeds(5)) {
    expect(faultsOf(simulate({ protocol, seed, untilMs: 3000, faults, trace: false }))).toEqual(
      faultsOf(runs()[seed - 1]!),
    );
  }
});

test("it ends calmly: every node is up, and no message is lost any more", () => {
  for (const { states, trace } of runs()) {
    expect(Object.values(states)).not.toContain(null);
    const trouble = ["lose", "crash", "cut", "heal", "start", "pause", "resume", "duplicate"];
    expect(trace.events.filter(({ kind, at }) => at > 2000 && trouble.includes(kind))).toEqual([]);
  }
});

test("no fault is without effect, such as a partition with all nodes on one side", () => {
  expect(runs().flatMap(({ notes }) => notes)).toEqual([]);
});
