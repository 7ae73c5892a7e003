/** Raft's members change, one server at a time: happy paths, and the two rules without which logs are lost. */
import { describe, expect, test } from "vitest";
import { crash, partition, raft, raftClient, simulate } from "distlab";
import type { AnyProtocol, ChangeMembers, KeyValueOperation, RaftOptions, RaftState, Run } from "distlab";
import { change, names, safety } from "./raft-membership-setup";

const append = (value: string): KeyValueOperation => ({ kind: "append", key: "x", value });

/** All servers, those that join later too, and clients that know them all. */
function cluster(
  servers: string,
  server: ReturnType<typeof raft>,
  clients: { readonly [client: string]: readonly (KeyValueOperation | ChangeMembers)[] },
  pauseMs: readonly [number, number] = [50, 50],
): { readonly [node: string]: AnyProtocol } {
  const nodes: [string, unknown][] = names(servers).map((name) => [name, server]);
  for (const [name, operations] of Object.entries(clients)) {
    nodes.push([name, raftClient({ servers: names(servers), operations, pauseMs, timeoutMs: 150 })]);
  }
  return Object.fromEntries(nodes) as { readonly [node: string]: AnyProtocol };
}

const serverOf = (run: Run, node: string): RaftState => run.states[node] as RaftState;
const three: RaftOptions = { members: 3, firstLeader: "A", preVote: true };
const quiet = { trace: false, properties: safety } as const;

describe("one server at a time (dissertation, sections 4.1 and 4.2)", () => {
  test("a server that is added holds the log before it counts", () => {
    const protocol = cluster("ABCD", raft(three), { Ann: [append("1"), append("2"), change("ABCD")] });
    const run = simulate({ protocol, untilMs: 1500, properties: safety });
    expect(run.violation).toBeUndefined();
    expect(run.history.at(-1)!.result).toBe(true);
    for (const node of names("ABCD")) {
      expect(serverOf(run, node).members).toEqual(names("ABCD"));
      expect(serverOf(run, node).machine).toEqual(serverOf(run, "A").machine);
    }
  });

  test("while it cannot be reached, the cluster goes on and its members stay", () => {
    const protocol = cluster("ABCD", raft(three), { Ann: [change("ABCD")], Bob: ["1", "2", "3"].map(append) });
    const run = simulate({ protocol, untilMs: 2000, faults: [crash("D", { atMs: 0 })], ...quiet });
    expect(serverOf(run, "A").members).toEqual(names("ABC"));
    expect(run.history.filter(({ returned }) => returned !== undefined)).toHaveLength(3);
  });

  test("a leader that is removed leads until that is committed, and leaves", () => {
    const protocol = cluster("ABC", raft(three), { Ann: [change("BC"), append("1")] });
    const run = simulate({ protocol, untilMs: 3000, ...quiet });
    expect(run.violation).toBeUndefined();
    expect(run.history.map(({ result }) => result)).toEqual([true, null]);
    expect(serverOf(run, "A")).toMatchObject({ role: "follower", currentTerm: 1, members: names("BC") });
    expect(names("BC").filter((node) => serverOf(run, node).role === "leader")).toHaveLength(1);
  });

  test("a cluster shrinks to one server and grows again", () => {
    const steps = ["AB", "A", "AC", "ABC"].map(change);
    const run = simulate({ protocol: cluster("ABC", raft(three), { Ann: steps }), untilMs: 5000, ...quiet });
    expect(run.history.map(({ result }) => result)).toEqual([true, true, true, true]);
    expect(run.violation).toBeUndefined();
  });

  test.each(["ABCDE", "A", "ABD", "ABC", "ABCDD"])("from ABC to %s is no single step, and is refused", (letters) => {
    const protocol = cluster("ABCDE", raft(three), { Ann: [change(letters)] });
    const run = simulate({ protocol, untilMs: 1000, ...quiet });
    expect(run.history.map(({ result }) => result)).toEqual([false]);
    expect(serverOf(run, "A").members).toEqual(names("ABC"));
  });

  test("members outlive crashes and the log's being replaced by a snapshot", () => {
    const operations = [change("ABCD"), ...names("123456789").map(append)];
    const protocol = cluster("ABCD", raft({ ...three, snapshotAfter: 4 }), { Ann: operations });
    const faults = names("ABCD").map((node) => crash(node, { atMs: 2500, restartAtMs: 2600 }));
    const run = simulate({ protocol, faults, untilMs: 4000, ...quiet });
    for (const node of names("ABCD")) {
      expect(serverOf(run, node).log.base).toBeGreaterThan(3);
      expect(serverOf(run, node).members).toEqual(names("ABCD"));
    }
  });

  test("a removed server that never heard of it is held off by pre-vote, and only by that (section 4.2.3)", () => {
    const termAfter = (preVote: boolean): number => {
      const protocol = cluster("ABCD", raft({ ...three, members: 4, preVote }), { Ann: [change("ABC")] });
      // D is cut off until it is no longer a member.
      const faults = [partition([["D"]], { atMs: 1, healAtMs: 1500 })];
      const run = simulate({ protocol, faults, untilMs: 4000, ...quiet });
      expect(serverOf(run, "D").members).toEqual(names("ABCD"));
      return serverOf(run, "A").currentTerm;
    };
    expect(termAfter(true)).toBe(1);
    expect(termAfter(false)).toBeGreaterThan(2);
  });
});

/**
 * The bug of 2015. A begins to add E, and only E hears of it; B is elected in term 2 and removes A, which B and C
 * commit; A is elected in term 3 by A, D and E. The search keeps to this order, and drops what says nothing new, or
 * five servers would be too many; it finds the shortest run of this kind.
 */
describe("a leader that changes the members before it has committed anything (raft-dev, July 2015)", () => {
  test("with the rule, a leader that cannot commit leaves the members as they are", () => {
    const protocol = cluster("ABCDE", raft({ ...three, members: 4 }), { Ann: [change("ABCDE")] });
    const faults = [partition([["A", "E", "Ann"]], { atMs: 0 })];
    const run = simulate({ protocol, faults, untilMs: 2000, ...quiet });
    expect([serverOf(run, "A").role, serverOf(run, "A").members]).toEqual(["leader", names("ABCD")]);
  });
});
