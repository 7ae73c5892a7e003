/** Multi-Paxos without each of its guards, and the shortest run that then fails. */
import { describe, expect, test } from "vitest";
import { explore } from "distlab";
import type { ExploreOptions } from "distlab";
import { multiPaxos, sameMachine, slotAgreement } from "../../../lib/protocols/paxos/multi-paxos";
import type { MultiPaxos } from "../../../lib/protocols/paxos/multi-paxos";
import { expectTrace } from "../../support/traces";
import { put, safety, store } from "./multi-paxos-setup";

/** A leader, one who takes over, one who only accepts, and a client of each leader. */
function takeover(protocol: MultiPaxos, more: Partial<ExploreOptions> = {}): ReturnType<typeof explore> {
  const clients = {
    Ann: { servers: ["A"], operations: [put("x", 1)], attempts: 1 },
    Bob: { servers: ["C"], operations: [put("x", 2)], attempts: 1 },
  };
  return explore({
    protocol: store(protocol, clients),
    properties: safety,
    time: "asynchronous",
    network: "ordered",
    firings: 1,
    limits: { states: 2_000_000 },
    ...more,
  });
}

describe("exhaustively: A leads, C takes over", () => {
  test.each([
    ["proposes accepted entries again", slotAgreement, 16],
    ["never lowers its promise", slotAgreement, 16],
    ["applies no entry after a gap", sameMachine, 21],
  ])("without '%s' that fails", (guard, property, steps) => {
    const { counterexample } = takeover(multiPaxos({ firstLeader: "A" }), { knockedOut: [guard] });
    expect([counterexample?.property, counterexample?.steps]).toEqual([property.name, steps]);
    expectTrace(counterexample!.trace, `multi-paxos-without-${guard.replaceAll(/[^a-z]+/g, "-")}`);
  });
});
