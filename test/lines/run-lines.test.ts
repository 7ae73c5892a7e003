/** Playing a run again for its lines: the comparison with the trace raises no false alarm, whoever made the run. */
import { expect, test } from "vitest";
import { brokenProtocols, explore, raft, simulate } from "distlab";
import { linesOfRun, partEvents } from "../../lib/lines/run-lines";

test.each(brokenProtocols)("$name: the checker's counterexample and stormy simulations", (broken) => {
  const { protocol, property, time, faults = {}, firings } = broken;
  const { counterexample } = explore({
    protocol,
    properties: [property],
    time,
    faults,
    ...(firings === undefined ? {} : { firings }),
  });
  const network = { loss: 0.1, duplication: 0.1 };
  const simulated = [1, 2, 3].map((seed) =>
    simulate({ protocol, seed, network, faults: { crashes: 2, restarts: 2 }, untilMs: 600, onFailure: "report" }),
  );
  for (const run of [counterexample!, ...simulated]) {
    const { differsAt, steps } = linesOfRun(run);
    expect(differsAt).toBeUndefined();
    expect(steps.length).toBeGreaterThan(1);
  }
});

test("a handler that throws has a step, which says so", () => {
  const protocol = { ...raft({ members: 3 }), onTimer: (): void => void JSON.parse("") };
  const { differsAt, steps } = linesOfRun(simulate({ protocol, onFailure: "report" }));
  expect([differsAt, steps.at(-1)!.note]).toEqual([undefined, "The handler failed in this step."]);
});

test("the parts of a long run have each step once", () => {
  const run = simulate({ protocol: raft({ members: 5 }), untilMs: 30_000 });
  const [first, second] = [linesOfRun(run, partEvents - 1), linesOfRun(run, partEvents)];
  expect([first.part, second.part]).toEqual([
    [0, partEvents - 1],
    [partEvents, run.trace.events.length - 1],
  ]);
  expect(first.steps.length + second.steps.length).toBe(run.counts.steps);
});
