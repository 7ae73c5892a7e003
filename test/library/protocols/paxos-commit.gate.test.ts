/** Paxos Commit in every run of a small system. */
import { describe, expect, test } from "vitest";
import type { World } from "distlab";
import type { PaxosCommitOptions, PaxosCommitState } from "../../../lib/protocols/commit/paxos-commit";
import { everything, solo, trio } from "./paxos-commit-setup";

const small: PaxosCommitOptions = { managers: 2, acceptorsFailing: 0 };

describe("exhaustively", () => {
  test.each([
    ["whoever votes how, and one impatience", { ...small, votes: "either" }, { firings: 1 }, 4945],
    ["the first leader dies", small, { firings: 2, faults: { crashes: { L1: 1 } } }, 50_752],
    ["the first leader comes back", small, { firings: 1, faults: { crashes: { L1: 1 }, restarts: 1 } }, 7754],
    ["one acceptor of three dies", trio, { firings: 1, faults: { crashes: { A1: 1 } } }, 18_318],
  ] as const)("%s: nobody disagrees, and nobody is blocked", (_name, options, more, states) => {
    const found = everything(options, more);
    expect([found.counterexample, found.complete, found.distinct]).toEqual([undefined, true, states]);
  });

  test("with no leader left, managers are blocked as in two-phase commit; with one left they are not", () => {
    // Everything that is sent may arrive again, timers fire as often as they like, and there are two ballots a leader.
    const within = (world: World): boolean =>
      world.nodes.every((node) => {
        const state = world.state(node) as PaxosCommitState | null;
        return state?.role !== "leader" || state.ballot <= 2;
      });
    const more = { network: "persistent", faults: { crashes: { L1: 1 } }, within } as const;
    const alone = everything({ ...solo, leaders: 1 }, more);
    expect(alone.counterexample?.property).toBe("every running resource manager has decided");
    const two = everything(solo, more);
    expect([two.counterexample, two.complete]).toEqual([undefined, true]);
  });
});
