/** Raft's servers with their clients: how they are put together, read from the nearest server, and looked at. */
import { describe, expect, test } from "vitest";
import { checkLinearizable, checkSequential, crash, explore, multiPaxos, partition, raft, raftSafety } from "distlab";
import { raftServers, raftUpTo, roleOf, simulate, withClients } from "distlab";
import type { RaftOptions } from "distlab";

const put = { kind: "put", key: "seat", value: "Ben" } as const;
const get = { kind: "get", key: "seat" } as const;

describe("withClients", () => {
  test.each([raft, multiPaxos])("clients are answered, whichever server leads", (build) => {
    const Ann = { operations: [put, get] };
    const run = simulate({ protocol: withClients(build({ members: 3 }), { Ann }), untilMs: 2000 });
    expect(run.nodes).toEqual(["A", "B", "C", "Ann"]);
    expect(run.history.map(({ result }) => result)).toEqual([null, "Ben"]);
  });

  test("what is wrong is named", () => {
    const A = { operations: [get] };
    expect(() => withClients(raft({ members: 3 }), { A })).toThrow("a client is called A");
    expect(() => withClients({ name: "mine" }, {})).toThrow("mine has no members");
    expect(() => withClients(raft(), { Ann: { operations: [], servers: [] } })).toThrow("servers is an empty list");
  });
});

test("with local reads a server that was cut off answers from the past, and with a read index it does not", () => {
  const read = (reads: RaftOptions["reads"]) =>
    simulate({
      protocol: withClients(raft({ members: 3, firstLeader: "A", reads: reads! }), {
        Ben: { operations: [put], servers: ["A"], pauseMs: [100, 100] },
        Sam: { operations: [get], servers: ["C"], pauseMs: [200, 200] },
      }),
      faults: [
        partition(
          [
            ["A", "B", "Ben"],
            ["C", "Sam"],
          ],
          { atMs: 50 },
        ),
      ],
      untilMs: 400,
    }).history;
  const local = read("local");
  expect([local[1]!.result, local[1]!.returned! < 250]).toEqual([null, true]);
  expect(checkLinearizable(local).verdict).toBe("violation");
  expect(checkSequential(local).verdict).toBe("sequentially consistent");
  expect(read("read index")[1]!.returned).toBeUndefined();
});

test("raftServers tells what each server holds, and what one that is down has saved", () => {
  const Ben = { operations: [put], pauseMs: [50, 50] } as const;
  const run = simulate({
    protocol: withClients(raft({ members: 3, firstLeader: "A" }), { Ben }),
    faults: [crash("C", { atMs: 40 })],
    network: { latencyMs: 5 },
    untilMs: 200,
  });
  const members = ["A", "B", "C"];
  const common = { term: 1, snapshot: 0, members };
  const written = { ...common, log: "1 · 1 Ben", entries: 2, committed: 2, values: { seat: "Ben" } };
  expect(raftServers(run)).toEqual([
    { ...written, server: "A", role: "leader" },
    { ...written, server: "B", role: "follower" },
    { ...common, server: "C", role: "down", log: "1", entries: 1, committed: 0, values: {} },
  ]);
});

test("roleOf tells each node's role, whatever its protocol", () => {
  const Ann = { operations: [put] };
  const protocol = withClients(multiPaxos({ members: 3, firstLeader: "A" }), { Ann });
  const run = simulate({ protocol, faults: [crash("C", { atMs: 40 })], untilMs: 100 });
  expect(run.nodes.map((node) => roleOf(run, node))).toEqual(["leader", "follower", "down", "client"]);
  expect(() => roleOf(run, "Z")).toThrow('node is "Z"; must be one of A, B, C, Ann');
});

test("a long log is shown by its end, and a snapshot by where it ends", () => {
  const Ann = { operations: Array.from({ length: 24 }, () => put) };
  const protocol = withClients(raft({ members: 3, firstLeader: "A", snapshotAfter: 10 }), { Ann });
  const [leader] = raftServers(simulate({ protocol, untilMs: 2000 }));
  expect(leader).toMatchObject({ snapshot: 20, entries: 5, log: "… · 1 Ann · 1 Ann · 1 Ann · 1 Ann · 1 Ann" });
});

test("raftUpTo stops at the terms, the entries and the servers that it names", () => {
  const count = (bounds: Parameters<typeof raftUpTo>[0]): number => {
    const within = raftUpTo(bounds);
    const protocol = raft({ members: 3, firstLeader: "A" });
    const found = explore({ protocol, properties: raftSafety, network: "ordered", firings: 1, within });
    expect([found.holds, found.complete]).toEqual([true, true]);
    return found.distinct;
  };
  const all = count({ terms: 2, entries: 2 });
  expect(count({ terms: 1, entries: 2 })).toBeLessThan(all);
  expect(count({ terms: 2, entries: 1 })).toBeLessThan(all);
  expect(count({ terms: 2, entries: 2, followers: ["B", "C"] })).toBeLessThan(all);
});
