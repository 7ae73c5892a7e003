/**
 * Figure 16 of the Raft paper: how long a cluster of five is without a leader after a crash. The model: the leader
 * crashes at a time uniform within a heartbeat interval (half the least timeout) after a synchronised heartbeat; the
 * logs of the four survivors differ in length; a message takes 3 ms one way.
 */
import { describe, expect, test } from "vitest";
import { crash, createRandom, raftElection, simulate } from "distlab";
import type { RaftElectionState } from "distlab";
import { lazy } from "../../support/lazy";

const logLengths = { A: 4, B: 4, C: 3, D: 2, E: 1 };

function downtimeMs(electionTimeoutMs: readonly [number, number], seed: number, patienceMs = 20_000): number {
  const heartbeatMs = electionTimeoutMs[0] / 2;
  const crashAtMs = heartbeatMs * (2 + createRandom(seed, "crash").next());
  const run = simulate({
    protocol: raftElection({ electionTimeoutMs, heartbeatMs, logLengths, firstLeader: "A" }),
    seed,
    network: { latencyMs: 3 },
    faults: [crash("A", { atMs: crashAtMs })],
    until: (world) =>
      world.nodes.some((node) => node !== "A" && (world.state(node) as RaftElectionState | null)?.role === "leader"),
    untilMs: crashAtMs + patienceMs,
    trace: false,
  });
  return run.why === "until" ? run.endedAtMs - crashAtMs : Infinity;
}

function trials(electionTimeoutMs: readonly [number, number], count = 1000): readonly number[] {
  return Array.from({ length: count }, (_, index) => downtimeMs(electionTimeoutMs, index + 1)).toSorted(
    (a, b) => a - b,
  );
}

const median = (sorted: readonly number[]): number => sorted[sorted.length >> 1]!;
const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;

describe("figure 16 of the Raft paper (ATC 2014, section 9.3), fixed delay of 3 ms", () => {
  const narrow = lazy(() => trials([150, 155]));
  const wide = lazy(() => trials([150, 200]));
  const quick = lazy(() => trials([12, 24]));

  test("150–150 ms, 100 trials: no leader within 10 s (published: consistently longer than 10 s)", () => {
    const shortest = trials([150, 150], 100)[0]!;
    expect(shortest).toBeGreaterThan(10_000);
  });

  test("150–155 ms: median within 10% of the published 287 ms", () => {
    expect(Math.abs(median(narrow()) / 287 - 1)).toBeLessThan(0.1);
  });

  test("150–200 ms: the worst of 1000 within 15% of the published 513 ms", () => {
    expect(Math.abs(wide().at(-1)! / 513 - 1)).toBeLessThan(0.15);
  });

  test("12–24 ms: mean within 20% of the published 35 ms", () => {
    expect(Math.abs(mean(quick()) / 35 - 1)).toBeLessThan(0.2);
  });

  // The worst of a thousand hangs on the tail of the real network's delays, which a fixed delay does not have.
  test("12–24 ms: the worst of 1000 within a factor of 2 of the published 152 ms", () => {
    expect(quick().at(-1)!).toBeGreaterThan(152 / 2);
    expect(quick().at(-1)!).toBeLessThan(152 * 2);
  });

  test("the shape: a little randomness already helps, more makes the worst case far better, shorter is quicker", () => {
    expect(median(narrow())).toBeGreaterThan(1.5 * median(wide()));
    expect(narrow().at(-1)!).toBeGreaterThan(2 * wide().at(-1)!);
    expect(mean(quick())).toBeLessThan(mean(wide()) / 3);
  });
});
