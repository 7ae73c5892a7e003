/** Multi-leader replication converges in every run with a fault. */
import { describe, expect, test } from "vitest";
import { explore, multiLeader } from "distlab";
import { quietMeansEqual, replicasCanAgree, somethingIsStored } from "../../../lib/protocols/replication/multi-leader";
import { arrivedMeansEqual, write } from "./multi-leader-setup";

describe("multi-leader replication (Saito and Shapiro 2005)", () => {
  test.each([
    ["last write wins", 264],
    ["keep all", 312],
  ] as const)(
    "exhaustively, two replicas and two writers, %s: no run gets stuck before they agree",
    (conflicts, states) => {
      const clients = { ann: [write("red", "A")], ben: [write("blue", "B")] };
      const found = explore({
        protocol: multiLeader({ replicas: 2, conflicts, clients }),
        firings: 2,
        properties: [quietMeansEqual, replicasCanAgree, arrivedMeansEqual, somethingIsStored],
      });
      expect([found.complete, found.counterexample, found.distinct]).toEqual([true, undefined, states]);
    },
  );

  test.each([
    ["last write wins", { drops: 1 }, 4600],
    ["last write wins", { crashes: { A: 1 }, restarts: { A: 1 } }, 14_620],
    ["last write wins", { duplicates: 1 }, 14_064],
    ["keep all", { drops: 1 }, 6070],
    ["keep all", { crashes: { A: 1 }, restarts: { A: 1 } }, 18_130],
    ["keep all", { duplicates: 1 }, 18_484],
  ] as const)("exhaustively, %s, with %j: no run gets stuck before they agree", (conflicts, faults, distinct) => {
    const clients = { ann: [write("red", "A")], ben: [write("blue", "B")] };
    const found = explore({
      protocol: multiLeader({ replicas: 2, conflicts, clients }),
      firings: 3,
      properties: [quietMeansEqual, replicasCanAgree, somethingIsStored],
      faults,
    });
    expect([found.counterexample, found.complete, found.distinct]).toEqual([undefined, true, distinct]);
  });
});
