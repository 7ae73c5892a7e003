/** Raft's changes of members in every run of a bounded size, with and without their rules. */
import { describe, expect, test } from "vitest";
import { explore, raft } from "distlab";
import type {
  AnyProtocol,
  Envelope,
  Exploration,
  ExploreOptions,
  Protocol,
  RaftMessage,
  RaftState,
  World,
} from "distlab";
import { entryAt, lastIndex } from "../../../lib/structures/log";
import { expectTrace } from "../../support/traces";
import { change, names, safety } from "./raft-membership-setup";

/** A client that asks each server once for other members, and does not wait. */
function operator(requests: readonly (readonly [server: string, members: string])[]): Protocol<{}, RaftMessage> {
  return {
    name: "operator",
    start(_self, _saved, out) {
      requests.forEach(([server, members], place) =>
        out.send(server, { kind: "ClientRequest", serial: place + 1, operation: change(members) }),
      );
      return {};
    },
    onMessage: () => {},
  };
}

const at = (world: World, node: string): RaftState => world.state(node) as RaftState;

/** The terms of a log's entries, such as "1,1,3". */
function terms({ log }: RaftState): string {
  return Array.from({ length: lastIndex(log) }, (_, place) => entryAt(log, place + 1)!.term).join();
}

function search(
  members: number,
  operators: { readonly [name: string]: Protocol<{}, RaftMessage> },
  more: Partial<ExploreOptions>,
): Exploration {
  const server = raft({ members, firstLeader: "A", entriesPerMessage: 1 });
  const nodes = [...names("ABCDE").map((name) => [name, server] as const), ...Object.entries(operators)];
  const protocol = Object.fromEntries<unknown>(nodes) as { readonly [node: string]: AnyProtocol };
  return explore({ protocol, properties: safety, time: "asynchronous", limits: { states: 1_000_000 }, ...more });
}

describe("two changes at once", () => {
  const operators = {
    Ann: operator([
      ["A", "ABCD"],
      ["A", "ABCDE"],
    ]),
  };
  // B may win the votes of A, B and C, and C does not hear of D and E.
  const within = (world: World): boolean =>
    names("ABCDE").every((node) => {
      const { log, currentTerm, role } = at(world, node);
      return lastIndex(log) <= 3 && currentTerm <= 2 && ("AB".includes(node) || role === "follower");
    }) && terms(at(world, "C")) === "";
  const bounds = { network: "ordered", firings: 1, within } as const;

  test("with the rule, no run of up to 19 steps is wrong", () => {
    const found = search(3, operators, { ...bounds, limits: { depth: 19 } });
    expect(found.counterexample).toBeUndefined();
    expect(found.distinct).toBeGreaterThan(40_000);
  });

  test("without it, the majorities of A, B, C and of A to E need not meet: 19 steps", () => {
    const { counterexample } = search(3, operators, {
      ...bounds,
      knockedOut: ["waits until the last membership change is committed"],
    });
    expect([counterexample?.property, counterexample?.steps]).toEqual(["a leader has every committed entry", 19]);
    expectTrace(counterexample!.trace, "raft-two-changes-at-once");
  });
});

/**
 * The bug of 2015. A begins to add E, and only E hears of it; B is elected in term 2 and removes A, which B and C
 * commit; A is elected in term 3 by A, D and E. The search keeps to this order, and drops what says nothing new, or
 * five servers would be too many; it finds the shortest run of this kind.
 */
describe("a leader that changes the members before it has committed anything (raft-dev, July 2015)", () => {
  const operators = { Ann: operator([["A", "ABCDE"]]), Bob: operator([["B", "BCD"]]) };
  const logs: { readonly [node: string]: readonly string[] } = {
    A: ["1", "1,1", "1,1,3"],
    B: ["", "2", "2,2"],
    C: ["", "2", "2,2"],
    D: [""],
    E: ["", "1", "1,1"],
  };
  function inOrder(world: World): boolean {
    const servers = names("ABCDE").map((name) => at(world, name));
    const [A, B, , , E] = servers as [RaftState, RaftState, RaftState, RaftState, RaftState];
    const latest = Math.max(...servers.map(({ currentTerm }) => currentTerm));
    return (
      servers.every((server) => logs[server.self]!.includes(terms(server))) &&
      servers.every(({ self, role }) => "AB".includes(self) || role === "follower") &&
      B.currentTerm <= 2 &&
      (latest < 2 || (terms(A) !== "1" && terms(E) === "1,1")) &&
      (latest < 3 || (latest === 3 && B.commitIndex === 2))
    );
  }
  const isNews = ({ from, message }: Envelope): boolean => {
    const said = message as RaftMessage;
    if (said.kind === "RequestVoteReply") return said.voteGranted || from === "A";
    if (said.kind === "ClientReply") return said.done;
    if (said.kind !== "AppendEntriesReply") return true;
    return (from === "C" && said.term === 2) || (from === "E" && said.term === 1);
  };
  const within = (world: World): boolean => inOrder(world) && world.messages.every(isNews);
  const rule = "commits an entry of its own term before it changes the members";

  test("two majorities that do not meet, in 21 steps", () => {
    const { counterexample } = search(4, operators, { within, firings: 2, knockedOut: [rule] });
    expect([counterexample?.property, counterexample?.steps]).toEqual(["a leader has every committed entry", 21]);
    expectTrace(counterexample!.trace, "raft-membership-bug-2015");
  });
});
