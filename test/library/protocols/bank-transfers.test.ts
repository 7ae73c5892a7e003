/** Two transfers by two-phase commit: when asking the other bank helps, and that it does no harm. */
import { bankTransfers, crash, drop, explore, simulate, twoPhaseCommit, withoutGuards } from "distlab";
import { expect, test } from "vitest";

const protocol = bankTransfers(twoPhaseCommit());

test.each([
  ["knows the decision", 25, [drop({ from: "C", to: "P1", nth: 2 })], "commit"],
  ["has not voted", 15, [drop({ from: "C", to: "P2", nth: 1 })], "abort"],
  ["is in doubt too", 15, [], "prepared"],
])("P1 asks a bank that %s", (_, atMs, losses, phase) => {
  const { states } = simulate({
    protocol: bankTransfers(twoPhaseCommit({ retryMs: 50 })),
    network: { latencyMs: 10 },
    faults: [crash("C", { atMs }), ...losses],
    untilMs: 150,
  });
  expect([states["P1"]?.phase, states["P2"]?.phase]).toEqual([phase, phase]);
});

test("with an early timer or a crash, the banks agree unless one decides alone", () => {
  const early = { time: "asynchronous", firings: 1, properties: protocol.contract!.safety } as const;
  expect(explore({ ...early, protocol }).holds).toBe(true);
  expect(explore({ ...early, protocol, firings: 0, faults: { crashes: 1, restarts: 1 } }).holds).toBe(true);
  const impatient = withoutGuards(protocol, ["waits for the coordinator after voting yes"]);
  expect(explore({ ...early, protocol: impatient }).counterexample?.property).toMatch(/both committed and aborted/);
});

test("it needs two banks", () => {
  expect(() => bankTransfers(twoPhaseCommit({ participants: 3 }))).toThrow(/participants is 3/);
});
