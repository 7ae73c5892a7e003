/** A copy of a request arrives long after the request was answered, and must change nothing. */
import { describe, expect, test } from "vitest";
import { abdRegister, chainReplication, crash, duplicate, multiLeader, multiPaxos, partition } from "distlab";
import { primaryBackup, quorumStore, raft, raftClient, simulate, withClients } from "distlab";
import { notYet, sequential, service } from "distlab";
import type { Fault, RaftClientOptions, RaftState, SimulateOptions } from "distlab";

const write = (value: string) => ({ kind: "write", value }) as const;
const network = { latencyMs: 5 };

describe("a client writes twice, a copy of the first write arrives, and the client reads", () => {
  const work = [write("old"), write("new"), { kind: "read" } as const];
  const atA = work.map((operation) => ({ ...operation, at: "A" }));
  const pauseMs = [100, 100] as const;
  const Ann = { operations: work.map((operation) => ({ ...operation, key: "x" })), pauseMs };

  function lastRead(protocol: SimulateOptions["protocol"], more: readonly Fault[] = [], nth = 1): unknown {
    const copies = ["A", "B", "C"].map((to) => duplicate({ from: "Ann", to, nth, afterMs: 180 }));
    return simulate({ protocol, network, faults: [...copies, ...more], untilMs: 600 }).history[2]?.result;
  }

  test.each<[string, SimulateOptions["protocol"], number?]>([
    ["chain", chainReplication({ clients: { Ann: work }, pauseMs })],
    ["quorum store", quorumStore({ clients: { Ann: work }, pauseMs })],
    ["ABD", abdRegister({ clients: { Ann: work }, pauseMs }), 2],
    ["primary-backup", primaryBackup({ clients: { Ann: atA }, pauseMs })],
    ["multi-leader", multiLeader({ clients: { Ann: atA }, pauseMs })],
    ["Raft", withClients(raft({ members: 3, firstLeader: "A" }), { Ann })],
    ["Multi-Paxos", withClients(multiPaxos({ firstLeader: "A" }), { Ann })],
  ])("%s", (_name, protocol, nth) => {
    expect(lastRead(protocol, [], nth)).toBe("new");
  });

  test("multi-leader that keeps all, with a replica that has restarted in between", () => {
    const protocol = multiLeader({ clients: { Ann: atA }, pauseMs, conflicts: "keep all" });
    expect(lastRead(protocol, [crash("A", { atMs: 240, restartAtMs: 250 })])).toEqual(["new"]);
  });
});

describe("Raft's changes of members", () => {
  const change = (names: string) => ({ kind: "changeMembers", members: [...names] }) as const;
  const append = { kind: "append", key: "x", value: "once" } as const;
  type Clients = { readonly [name: string]: Omit<RaftClientOptions, "servers"> & { servers?: string[] } };

  /** A, B and C are the first members; D and E may join. */
  function cluster(clients: Clients, faults: readonly Fault[]) {
    const server = raft({ members: 3, firstLeader: "A", preVote: true });
    const asking = Object.entries(clients).map(([name, given]) => [
      name,
      raftClient({ servers: ["A"], pauseMs: [50, 50], ...given }),
    ]);
    const protocol = { A: server, B: server, C: server, D: server, E: server, ...Object.fromEntries(asking) };
    const { states, history } = simulate({ protocol, network, faults, untilMs: 3000, trace: false });
    const { members, machine } = states["B"] as RaftState;
    return { members: members.join(""), machine, answers: history.map(({ result }) => result) };
  }
  const copy = (nth: number, afterMs: number) => duplicate({ from: "Ann", to: "A", nth, afterMs });

  test("a copy brings no removed server back, and no append counts twice", () => {
    const Ann = { operations: [change("ABCD"), append, change("ABC")] };
    const { members, machine } = cluster({ Ann }, [copy(1, 1000), copy(2, 2000)]);
    expect([members, machine.values["x"]]).toEqual(["ABC", "once"]);
  });

  test("a copy removes no server that has been added again", () => {
    const Ann = { operations: [change("AB"), change("ABC")] };
    expect(cluster({ Ann }, [copy(1, 1000)]).members).toBe("ABC");
  });

  test("a change that ends after its client has gone on does not turn the session back", () => {
    const Ann = { operations: [change("ABCD"), append], attempts: 1 };
    const { members, machine } = cluster({ Ann }, [crash("D", { atMs: 0, restartAtMs: 800 }), copy(2, 1500)]);
    expect([members, machine.values["x"]]).toEqual(["ABCD", "once"]);
  });

  test("a change that was refused is not granted when its copy would fit", () => {
    const Bob = { operations: [change("ABCD")], pauseMs: [300, 300] as const };
    const { members, answers } = cluster({ Ann: { operations: [change("ABCDE")] }, Bob }, [copy(1, 1000)]);
    expect([members, answers]).toEqual(["ABCD", [false, true]]);
  });

  test("a deposed leader refuses nothing: it cannot know the members", () => {
    const Bob = { servers: ["B", "C"], operations: [change("ABCD")], pauseMs: [600, 600] as const };
    const Ann = { servers: ["A"], operations: [change("ABCDE")], pauseMs: [2000, 2000] as const };
    const { answers } = cluster({ Ann, Bob }, [partition([["A", "Ann"]], { atMs: 100 })]);
    expect(answers).toEqual([true, undefined]);
  });
});

describe("a service with `once` crashes while it holds the caller's next request", () => {
  const door = service({
    once: true,
    state: { knocks: 0, isOpen: false as boolean, entered: 0 },
    requests: {
      knock: (state) => (state.knocks += 1),
      enter: (state) => (state.isOpen ? (state.entered += 1) : notYet),
      look: (state) => state.isOpen,
      open: (state) => (state.isOpen = true),
    },
  });
  const calls = door.at("door");
  const ann = sequential(function* () {
    yield* calls.knock();
    yield* calls.enter();
  });
  // Bob's first call makes the service save while it holds Ann's.
  const bob = sequential(function* (node) {
    yield* node.sleep(30);
    yield* calls.look();
    yield* node.sleep(1500);
    yield* calls.open();
  });

  test.each([
    ["before", 200],
    ["after", 1200],
  ])("a copy of the first request arrives %s the retry of the held one: each takes effect once", (_when, afterMs) => {
    const copy = duplicate({ from: "ann", to: "door", nth: 1, afterMs });
    const faults = [copy, crash("door", { atMs: 100, restartAtMs: 110 })];
    const { states } = simulate({ protocol: { ann, bob, door }, network, faults, untilMs: 3000 });
    expect(states.door).toMatchObject({ knocks: 1, entered: 1 });
  });
});
