/** A run that is judged and has no `untilMs` takes its length, and that of its faults, from its timers. */
import { adversary, always, checkSeeds, checkSeedsWithin, crash, electionSafety, pause, raftElection } from "distlab";
import { sequential, simulate, sometimes, swarm, toSimulation } from "distlab";
import type { SimulateOptions } from "distlab";
import { describe, expect, test } from "vitest";
import { below, lease, properties, ticker, writer } from "./longer-runs-setup";
import type { State } from "./longer-runs-setup";

test("a lease that expires at 15 s fails, in one run and in many, and the shrunk run shows it", () => {
  expect(simulate({ protocol: lease(15_000), properties }).violation?.atMs).toBe(15_000);
  const report = checkSeeds({ seeds: 3, run: () => ({ protocol: lease(15_000) }), properties });
  expect([report.passed, report.smallest?.property]).toEqual([0, "never expires"]);
});

test("a check sees the extended run, and its replay has the same end", () => {
  const report = checkSeeds({
    seeds: 1,
    run: () => ({ protocol: lease(15_000) }),
    check: ({ states }) => !states["B"]!.hasExpired || "expired",
  });
  expect(report.fewestFaults?.endedAtMs).toBe(25_000);
  expect(report.replay).toContain("untilMs: 25000");
});

test("a long sleep counts, although a short one had the same timer before", () => {
  const protocol = {
    B: sequential({
      state: () => ({ hasExpired: false }),
      *main(node) {
        yield* node.sleep(10);
        yield* node.sleep(15_000);
        yield* node.local((state) => (state.hasExpired = true));
      },
    }),
  };
  const run = simulate({ protocol, properties: [always("fresh", (world) => !world.state("B")?.hasExpired)] });
  expect(run.violation?.atMs).toBe(15_010);
});

test("a listed fault after 10 s takes place", () => {
  const run = simulate({
    protocol: lease(15_000, { isRenewed: true }),
    properties,
    faults: [crash("B", { atMs: 12_000 })],
  });
  expect([run.faultsBegun, run.holds]).toEqual([1, true]);
});

test.each([adversary(), { crashes: { A: 1 }, restarts: { A: 1 }, drops: 2 }])(
  "the first 10 s and the faults are those of the run without the extension (%#)",
  (faults) => {
    const beats = [always<State>("counts", (world) => (world.state("B")?.beats ?? 0) >= 0)];
    for (let seed = 1; seed <= 5; seed++) {
      const options = { protocol: lease(15_000), properties: beats, faults, seed };
      const [long, short] = [simulate(options), simulate({ ...options, untilMs: 10_000 })];
      expect(long.endedAtMs).toBeGreaterThan(15_000);
      expect(long.trace.events.filter(({ at }) => at <= 10_000)).toEqual(short.trace.events);
      expect(long.options.faults).toEqual(short.options.faults);
      expect(simulate(long.options).trace.events).toEqual(long.trace.events);
    }
  },
);

describe("faults grow with the timers", () => {
  const broken = writer(10_000, 30_000, false);

  test("a lease of 30 s is outlasted, and each failing seed fails alone and from its options", () => {
    const { failing } = checkSeeds({ seeds: 20, shrink: false, run: () => broken });
    expect(failing.length).toBeGreaterThan(0);
    for (const { seed, untilMs } of failing) {
      const run = simulate({ ...broken, seed });
      expect([run.outcome, run.options.untilMs]).toEqual(["violated", untilMs]);
      expect(simulate(run.options).violation).toEqual(run.violation);
    }
  });

  test("the longer run is the one that is shrunk, and the report names its length", () => {
    const report = checkSeeds({ seeds: 20, failuresMax: 1, run: () => broken });
    expect(report.smallest?.property).toBe("no stale write");
    expect(String(report)).toMatch(/first failure: seed \d+, in a run of 15 min: /);
  });

  test("but not with untilMs, nor in grading", () => {
    expect(checkSeeds({ seeds: 20, run: () => ({ ...broken, untilMs: 40_000 }) }).bounds.longer.runs).toBe(0);
    expect(checkSeedsWithin({ seeds: 20, run: () => broken }, { longerRuns: "none" }).passed).toBe(20);
  });

  test("so do the delays of an asynchronous network", () => {
    const { protocol, properties: claims } = writer(25_000, 30_000, false);
    const run = () => toSimulation({ protocol, properties: claims! });
    expect(checkSeeds({ seeds: 5, shrink: false, run }).outcome).toBe("violated");
  });
});

describe("the first busy seed goes on for minutes", () => {
  const protocol = ticker(() => 100);

  test("which finds a deadline that is counted in ticks", () => {
    const report = checkSeeds({ seeds: [7, 8], shrink: false, run: () => ({ protocol, properties: [below(3000)] }) });
    expect(report.failing).toMatchObject([{ seed: 7, untilMs: 600_000 }]);
    expect(report.replay).toContain("untilMs: 600000");
  });

  test("also for a check, and for a sometimes", () => {
    const check = ({ endedAtMs }: { endedAtMs: number }) => endedAtMs < 60_000 || "late";
    expect(checkSeeds({ seeds: 2, run: () => ({ protocol }), check }).fewestFaults?.endedAtMs).toBe(600_000);
    const late = sometimes<{ ticks: number }>("late", (world) => world.state("A")!.ticks > 3000);
    expect(checkSeeds({ seeds: 2, run: () => ({ protocol, properties: [late] }) }).happened).toEqual({ late: 1 });
  });

  test("even if earlier seeds were quiet", () => {
    const run = (seed: number) => ({
      protocol,
      properties: [below(3000)],
      faults: seed < 3 ? [crash("A", { atMs: 500 })] : [],
    });
    expect(checkSeeds({ seeds: 4, shrink: false, run }).failing).toMatchObject([{ seed: 3 }]);
  });
});

describe("a pass states its bounds", () => {
  const lineOf = (options: SimulateOptions): string | undefined =>
    String(checkSeeds({ seeds: 3, run: () => options })).split("\n")[1];

  test("of busy runs", () => {
    const faults = [pause("A", { atMs: 100, untilMs: 2600 }), crash("B", { atMs: 5000, restartAtMs: 5100 })];
    expect(lineOf({ protocol: raftElection({ members: 3 }), properties: [electionSafety], faults })).toMatch(
      /^ {2}3 runs of up to 10 s and 1 of \d+ min, all still busy at the end; longest fault: a pause of 2\.5 s$/,
    );
  });

  test("of runs that end by themselves", () => {
    expect(lineOf({ protocol: ticker(() => 100), properties: [below(9)], faults: [crash("A", { atMs: 450 })] })).toBe(
      "  3 runs of up to 450 ms, none still busy at the end; faults such as a crash, but no outage that ends",
    );
  });

  test("and is unknown if untilMs is shorter than a timer, unless another seed's run was not", () => {
    const reportOf = (untilMs: number) =>
      checkSeeds({ seeds: 2, run: () => ({ ...writer(1000, 30_000, true), faults: [], untilMs }) });
    expect(reportOf(20_000).remarks).toEqual([expect.stringContaining("as long as B's timer lease, 30 s.")]);
    expect(reportOf(20_000).mergedWith(reportOf(40_000)).holds).toBe(true);
  });
});

test("the faults of swarm grow with a longer run, unless it has its own untilMs", () => {
  const protocol = lease(15_000, { isRenewed: true });
  const holds = (more: object): boolean => {
    const options = { nodes: ["A"], pauses: 2, loss: 0, ...more };
    return checkSeeds({ seeds: 20, shrink: false, properties, run: (seed) => ({ protocol, ...swarm(seed, options) }) })
      .holds;
  };
  expect([holds({}), holds({ untilMs: 1500 })]).toEqual([false, true]);
});

test("the options of explore may set the untilMs that a doubt asks for", () => {
  const setup = {
    protocol: lease(15_000, { isRenewed: true }),
    properties,
    time: "synchronous",
    untilMs: 40_000,
  } as const;
  expect(simulate(toSimulation(setup))).toMatchObject({ endedAtMs: 40_000, holds: true });
});
