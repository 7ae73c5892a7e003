/** Random simulations repeat themselves: with the same options, without a trace, and when they are replayed. */
import { expect, test } from "vitest";
import { sameData } from "../../../lib/base/data/data";
import { simulate } from "../../../lib/sim";
import { snapshots } from "../../../lib/base/trace/replay";
import { hashOf, runs } from "./same-trace-setup";

test("the same options give the same run", () => {
  for (const run of runs().slice(0, 50)) expect(hashOf(simulate(run.options))).toBe(hashOf(run));
});

test("a run without a trace is the same run", () => {
  for (const run of runs()) {
    const { why, events, endedAtMs, states, saved, history, counts } = simulate({ ...run.options, trace: false });
    const { bytes: _, ...traced } = run.counts;
    expect({ why, events, endedAtMs, states, saved, history, counts }).toEqual({
      why: run.why,
      events: run.events,
      endedAtMs: run.endedAtMs,
      states: run.states,
      saved: run.saved,
      history: run.history,
      counts: traced,
    });
  }
});

test("replaying a trace's inputs finds the states in which the run ended", () => {
  for (const run of runs()) {
    if (run.failure) continue;
    const last = new Map(snapshots(run).map(({ node, state }) => [node, state]));
    for (const [node, state] of Object.entries(run.states)) {
      expect(sameData(last.get(node) ?? null, state)).toBe(true);
    }
  }
});
