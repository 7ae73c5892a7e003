/** Raft's election in every run with a few timers. */
import { describe, expect, test } from "vitest";
import { raftElection } from "distlab";
import { every } from "./raft-election-setup";

describe("Raft's election (ATC 2014, section 5.2)", () => {
  test.each([
    ["three timers on links that keep their order", { firings: 3 }, 294_698],
    ["two timers, a crash and a restart", { faults: { crashes: 1, restarts: 1 } }, 83_585],
    ["two timers, where everything arrives again and again, or never", { network: "persistent" }, 22_573],
  ] as const)("in every run with %s: one leader a term, and no run gets stuck without one", (_name, more, distinct) => {
    const found = every(raftElection({ members: 3 }), more);
    expect([found.counterexample, found.complete, found.distinct]).toEqual([undefined, true, distinct]);
  });
});
