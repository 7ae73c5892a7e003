/** `shrinkRun` on long runs of a broken election. */
import { always, cutLinks, explore, playSchedule, shrinkRun, simulate } from "distlab";
import type { Protocol, SimulateOptions } from "distlab";
import { describe, expect, it } from "vitest";
import { lazy } from "../../../support/lazy";
import { oneLeader, servers } from "./election";
import type { Mistake, State } from "./election";
import { hasLeader, stall, storm } from "./shrink-run-setup";

/** The first runs that break the property late. */
function failing(mistake: Mistake, count: number): SimulateOptions[] {
  const found: SimulateOptions[] = [];
  for (let seed = 1; found.length < count && seed < 3000; seed++) {
    const run = simulate({ ...storm(mistake, seed), untilMs: 2000, trace: false });
    if (run.violation && run.events > 60) found.push(storm(mistake, seed));
  }
  expect(found).toHaveLength(count);
  return found;
}

describe("a property that fails", () => {
  const runs = lazy(() => failing("vote not saved", 3));
  const failure = lazy(() => shrinkRun(runs()[0]!, { time: "asynchronous" })!);

  it("is shown by a run as short as the shortest, or by default hardly longer", () => {
    const { protocol } = runs()[0]! as { protocol: Record<string, never> };
    const { counterexample } = explore({
      protocol: { A: protocol["A"]!, B: protocol["B"]!, C: protocol["C"]! },
      properties: [oneLeader],
      faults: { crashes: 1, restarts: 1 },
      firings: 2,
    });
    const shortest = shrinkRun(counterexample!, { movesMax: 0 })!.size;
    expect(shortest).toBe(8);
    for (const run of runs()) {
      expect(shrinkRun(run, { time: "asynchronous" })!.size).toBe(shortest);
      // By default, a run of up to twelve moves keeps the steps that its times demand.
      const { size, run: shown } = shrinkRun(run)!;
      expect(size).toBeLessThanOrEqual(shown.trace.time === "ms" ? 12 : shortest);
    }
  });

  it("is told by what each step changes, in lines that fit", () => {
    const text = String(failure());
    expect(text).toMatch(/^✗ one leader per term: two servers lead one term\n/);
    expect(text).toMatch(/becomes leader/);
    expect(text).toMatch(/restarts with [^]*votedFor [ABC] → null/);
    expect(text).not.toContain("note100");
    expect(Math.max(...failure().lines.map((line) => line.length))).toBeLessThanOrEqual(120);
  });

  it("marks the last step, or the first that breaks a suspect", () => {
    expect(failure().wrongStep).toBe(7);
    const isSaved = always<State, never, State>("votes are saved", (world) => {
      const forgetful = servers.find(
        (node) => (world.state(node)?.votedFor ?? null) !== (world.saved(node)?.votedFor ?? null),
      );
      return forgetful === undefined || `${forgetful}'s vote is not on its disk`;
    });
    const marked = shrinkRun(runs()[0]!, { time: "asynchronous", suspects: [isSaved] })!;
    expect(marked.wrongStep).toBe(0);
    expect(marked.run.trace.events[marked.wrongEvent]!.kind).toBe("timer");
    expect(String(marked)).toMatch(/▲ It first goes wrong here: [ABC]'s vote is not on its disk\n +2\. /);
  });

  it("can be kept, and plays as long as the mistake is there", () => {
    const schedule = JSON.parse(JSON.stringify(failure().schedule)) as ReturnType<typeof failure>["schedule"];
    expect(shrinkRun(runs()[0]!, { schedule, movesMax: 0 })!.lines).toEqual(failure().lines);
    expect(playSchedule(runs()[0]!, schedule).property).toBe(oneLeader.name);
    expect(shrinkRun(storm(undefined, 1), { schedule, movesMax: 0 })).toBeUndefined();
  });

  it("takes no more work than it is given", () => {
    let steps = 0;
    const counter = always("counts", () => ++steps > 0);
    const { shrinking } = shrinkRun(runs()[0]!, { properties: [counter, oneLeader], movesMax: 300 })!;
    expect(shrinking.isMinimal).toBe(false);
    // The run itself is simulated, written down, played and told, and each last try is played to its end.
    expect(steps).toBeLessThan(300 + 10 * shrinking.from);
  });
});

describe("a smaller run", () => {
  /** A passes a word round the ring, and tells C directly too. C must not hear of it. */
  const ring: Protocol<{ heard: boolean }, number> = {
    name: "ring",
    start(self, _saved, out) {
      if (self === "A") for (const to of ["B", "C"]) out.send(to, 0);
      return { heard: false };
    },
    onMessage(state, hops, from, out) {
      state.heard = true;
      out.send(hops < 12 ? from : "C", hops + 1);
    },
  };

  it("uses no link that never delivered", () => {
    const properties = [always<{ heard: boolean }>("C hears nothing", (world) => !world.state("C")!.heard)];
    const faults = [cutLinks(["A"], ["C"], { atMs: 0 })];
    const { run } = shrinkRun({ protocol: ring, nodes: 3, faults, properties }, { time: "asynchronous" })!;
    expect(run.headlines).toHaveLength(14);
  });

  it("does not rest on a timer that would have fired before, unless the time is asynchronous", () => {
    // The alarm is harmless once the guard has fired; but after twenty ticks, the guard no longer protects.
    const guarded: Protocol<{ ticks: number; safe: boolean; rang: boolean }, never, "guard" | "tick" | "alarm"> = {
      name: "guarded",
      start(_self, _saved, out) {
        out.setTimer("guard", [1, 1]);
        out.setTimer("tick", [10, 10]);
        out.setTimer("alarm", [205, 205]);
        return { ticks: 0, safe: false, rang: false };
      },
      onMessage: () => undefined,
      onTimer(state, timer, out) {
        if (timer === "alarm") state.rang = true;
        else state.safe = timer === "guard" || ++state.ticks < 20;
        if (timer === "tick") out.setTimer("tick", [10, 10]);
      },
    };
    const properties = [always<typeof guarded>("safe", (world) => !world.state("A")!.rang || world.state("A")!.safe)];
    const run = { protocol: guarded, nodes: 1, properties };
    expect(shrinkRun(run, { time: "asynchronous" })!.size).toBe(1);
    expect(shrinkRun(run, { time: "as simulated" })!.size).toBe(22);
    // With a twin whose guard always protects, the short run has no counterpart in time.
    const late = always<typeof guarded>("late", (world) => {
      const { rang, ticks, safe } = world.state("A")!;
      return !(rang && ticks === 0 && !safe) && ticks < 25;
    });
    expect(shrinkRun({ ...run, properties: [late] }, { time: "asynchronous" })!.size).toBe(1);
    expect(shrinkRun({ ...run, properties: [late] })!.size).toBe(25);
  });
});

describe("a stall", () => {
  it("is not found in a right system, wherever its run is cut off for the calm", () => {
    const { calm } = shrinkRun(storm("no retry", 1), { stall })!.schedule;
    for (let seed = 1; seed <= 10; seed++) {
      const options = storm(undefined, seed);
      expect(shrinkRun(options, { stall })).toBeUndefined();
      expect(shrinkRun(options, { stall: { ...stall, until: hasLeader } })).toBeUndefined();
      const late = always("it is early", (world) => world.history.length < 2);
      const { moves } = shrinkRun(options, { properties: [late], movesMax: 0 })!.schedule;
      const schedule = { moves, calm: { ...calm!, fromMs: 4000, seed } };
      expect(shrinkRun(options, { stall, schedule, movesMax: 0 })).toBeUndefined();
    }
  });
});
