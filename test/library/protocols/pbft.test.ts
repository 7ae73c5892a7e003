/** PBFT: three rounds, a primary that is silent, and one that says different things to different replicas. */
import { describe, expect, test } from "vitest";
import { crash, simulate } from "distlab";
import type { Data, Run } from "distlab";
import { pbft } from "../../../lib/protocols/byzantine/pbft";
import type { PbftState } from "../../../lib/protocols/byzantine/pbft";
import { expectTrace } from "../../support/traces";
import { everything, silentAfter, upToView } from "./pbft-setup";

function executed(run: Run): Data[] {
  return Object.values(run.states).flatMap((state) => (state === null ? [] : [(state as PbftState).executed]));
}

test("four replicas execute a request after three rounds", () => {
  const run = simulate({ protocol: pbft(), network: { latencyMs: 10 } });
  expect(executed(run)).toEqual([["x"], ["x"], ["x"], ["x"]]);
  expectTrace(run.trace, "pbft");
});

test.each([4, 7, 10, 13])("%i replicas need (n-1) + (n-1)² + n(n-1) messages a request", (n) => {
  const run = simulate({ protocol: pbft({ members: n, faulty: (n - 1) / 3 }), trace: false });
  expect(run.counts.sent).toBe(n - 1 + (n - 1) ** 2 + n * (n - 1));
});

test("a primary that is silent is replaced, and its requests are executed", () => {
  const protocol = pbft({ requests: ["x", "y"] });
  const run = simulate({ protocol, faults: [crash("A", { atMs: 0 })], trace: false });
  expect(executed(run)).toEqual([
    ["x", "y"],
    ["x", "y"],
    ["x", "y"],
  ]);
});

describe("every run of four replicas, one request and links that keep their order", () => {
  test("with a primary that never says a word: the next one is elected, and the request is executed", () => {
    const found = everything({ protocol: silentAfter([]), within: upToView(1) });
    expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, 2109]);
  });
});

test("a quorum that no number of replicas can be is refused", () => {
  expect(() => pbft({ quorum: 5 })).toThrow("quorum is 5; it must be a whole number from 1 to 4");
});
