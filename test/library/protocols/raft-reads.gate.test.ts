/** The shortest stale read of a Raft leader that does not ask a majority. */
import { describe, expect, test } from "vitest";
import { explore } from "distlab";
import { expectTrace } from "../../support/traces";
import { get, judge, put, store } from "./raft-reads-setup";

describe("broken twins, and the shortest run of each", () => {
  test("a leader that answers without hearing from a majority: a stale read", () => {
    const { counterexample } = explore({
      protocol: store(
        { members: 3, firstLeader: "A", entriesPerMessage: 1 },
        {
          Ann: { servers: ["A"], operations: [get], pauseMs: [1, 1] },
          Bob: { servers: ["B"], operations: [put(1)], pauseMs: [1, 1] },
        },
      ),
      properties: judge,
      time: "asynchronous",
      network: "ordered",
      firings: 3,
      within: (world) => (world.state("C") as { role: string } | null)?.role === "follower",
      limits: { states: 2_000_000 },
      knockedOut: ["reads only after a majority has confirmed the leader"],
    });
    expect(counterexample?.steps).toMatchInlineSnapshot(`16`);
    expectTrace(counterexample!.trace, "raft-stale-read");
  });
});
