/** Playing a run again for its lines: the comparison with the trace raises no false alarm, whoever made the run. */
import { expect, test } from "vitest";
import { brokenProtocols, explore, raft, simulate } from "distlab";
import { linesOfRun, partEvents } from "../../../../lib/explain/line-coverage/replay-with-counters";

test.each(brokenProtocols)("$name, in stormy simulations", ({ protocol }) => {
  const storm = { network: { loss: 0.1, duplication: 0.1 }, faults: { crashes: 2, restarts: 2 } };
  for (const seed of [1, 2, 3]) {
    const run = simulate({ protocol, seed, ...storm, untilMs: 600, onFailure: "report" });
    const { differsAt, steps } = linesOfRun(run);
    expect([differsAt, steps.length]).toEqual([undefined, run.counts.steps]);
  }
});

test.each(["second vote", "missing term check", "vote counted twice"])("%s, in the checker's run", (mistake) => {
  const { protocol, property, time, faults = {}, firings } = brokenProtocols.find(({ name }) => name === mistake)!;
  const bounds = { time, faults, ...(firings === undefined ? {} : { firings }) };
  const { differsAt, steps } = linesOfRun(explore({ protocol, properties: [property], ...bounds }).counterexample!);
  expect(differsAt).toBeUndefined();
  expect(steps.length).toBeGreaterThan(3);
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
