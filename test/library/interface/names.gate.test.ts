/** Names come from outside: a node, a key or an option called `constructor` is as good as one called A. */
import { describe, expect, test } from "vitest";
import {
  abdRegister,
  always,
  broadcast,
  bully,
  causalBroadcast,
  chandyLamport,
  changRoberts,
  chart,
  checkConvergence,
  checkLinearizable,
  checkSeeds,
  committedIndex,
  crash,
  explore,
  gossip,
  models,
  multiLeader,
  multiPaxos,
  oralMessages,
  paxos,
  paxosCommit,
  pbft,
  phiDetector,
  player,
  primaryBackup,
  quorumStore,
  raft,
  raftClient,
  raftElection,
  remoteCall,
  ringShares,
  createHashRing,
  sagaOrchestrated,
  signedMessages,
  simulate,
  spaceTime,
  statements,
  storedValues,
  swim,
  table,
  threePhaseCommit,
  transactionalStore,
  twoPhaseCommit,
} from "distlab";
import type { Data, ExploreOptions, ScriptContext, Step } from "distlab";

/** What every object seems to have, in the order of the alphabet, and as many names that are nothing special. */
const odd = ["constructor", "hasOwnProperty", "toString", "valueOf"];
const plain = ["c1", "h1", "t1", "v1"];

type Build = (names: readonly [string, string, string, string]) => ExploreOptions["protocol"];

const protocols: Readonly<Record<string, Build>> = {
  abdRegister: ([a, b, c, d]) =>
    abdRegister({ replicas: [a, b, c], clients: { [d]: [{ kind: "write", value: 1 }, { kind: "read" }] } }),
  broadcast: (members) => broadcast({ members, topology: "line" }),
  bully: (members) => bully({ members: members.slice(0, 3) }),
  causalBroadcast: ([a, b, c]) =>
    causalBroadcast({
      members: [a, b, c],
      script: [
        { speaker: a, text: "up?", atMs: 0 },
        { speaker: b, text: "yes", answering: "up?" },
      ],
    }),
  chandyLamport: (members) => chandyLamport({ members: members.slice(0, 3) }),
  changRoberts: (members) => changRoberts({ members }),
  multiLeader: ([a, b, c]) => multiLeader({ replicas: [a, b], clients: { [c]: [{ kind: "write", value: 1, at: a }] } }),
  multiPaxos: (members) => multiPaxos({ members: members.slice(0, 3) }),
  oralMessages: (members) => oralMessages({ members }),
  paxos: (members) => paxos({ members: members.slice(0, 3), proposals: { [members[0]]: 1, [members[1]]: 2 } }),
  paxosCommit: ([a, b]) => paxosCommit({ managers: [a, b] }),
  pbft: (members) => pbft({ members }),
  primaryBackup: ([a, b, c, d]) =>
    primaryBackup({ replicas: [a, b, c], clients: { [d]: [{ kind: "write", value: 1, at: a }] } }),
  quorumStore: ([a, b, c, d]) =>
    quorumStore({ replicas: [a, b, c], clients: { [d]: [{ kind: "write", value: 1 }, { kind: "read" }] } }),
  raft: ([a, b, c, d]) => {
    const server = raft({ members: [a, b, c] });
    const operations = [
      { kind: "put", key: "valueOf", value: 1 },
      { kind: "get", key: "toString" },
    ] as const;
    return { [a]: server, [b]: server, [c]: server, [d]: raftClient({ servers: [a, b, c], operations }) };
  },
  raftElection: (members) => raftElection({ members }),
  remoteCall: ([client, server]) => remoteCall({ calls: [1, 2], client, server, remember: "on disk" }),
  signedMessages: (members) => signedMessages({ members }),
  transactionalStore: ([a, b, row]) => {
    const add: Step[] = [statements.read(row), (seen) => statements.write(row, seen(row) + 1)];
    return transactionalStore({ isolation: "snapshot", rows: {}, transactions: { [a]: add, [b]: add }, attempts: 2 });
  },
  threePhaseCommit: ([coordinator, b, c]) => threePhaseCommit({ coordinator, participants: [b, c] }),
  twoPhaseCommit: ([coordinator, b, c]) => twoPhaseCommit({ coordinator, participants: [b, c] }),
};

/** What the checker finds, in words, under names that are nothing special. */
function explored(build: Build, names: readonly string[], options: Partial<ExploreOptions>): string {
  const protocol = build(names as unknown as Parameters<Build>[0]);
  const found = explore({ protocol, onFailure: "report", limits: { states: 1500 }, ...options } as ExploreOptions);
  const text = `${found}`.replace(/, took .*/, "");
  return names.reduce((said, name, index) => said.replaceAll(new RegExp(`\\b${name}\\b`, "g"), plain[index]!), text);
}

describe("the checker finds the same, whatever nodes are called", () => {
  test.each(Object.entries(protocols))("%s", (_name, build) => {
    expect(explored(build, odd, {})).toBe(explored(build, plain, {}));
    const crashing = { faults: { crashes: 1, restarts: 1 } };
    expect(explored(build, odd, crashing)).toBe(explored(build, plain, crashing));
  });

  test("bounds and symmetry by name", () => {
    const members = odd.slice(0, 3);
    const one = explore({ protocol: raftElection({ members }), faults: { crashes: { toString: 1 } }, firings: 1 });
    const other = explore({
      protocol: raftElection({ members: ["A", "B", "C"] }),
      faults: { crashes: { C: 1 } },
      firings: 1,
    });
    expect(one.distinct).toBe(other.distinct);
  });
});

describe("simulations", () => {
  const ask = function* (client: ScriptContext): Generator<never, void, Data> {
    yield* [] as never[];
    client.send("constructor", { kind: "Query", operation: 1 });
  };

  test("scripted clients may be called like that, and are drawn", () => {
    const run = simulate({
      protocol: abdRegister({ replicas: ["constructor"], clients: {} }),
      clients: { toString: ask },
    });
    expect(run.nodes).toEqual(["constructor"]);
    expect(`${spaceTime(run)}`).toContain("toString");
    expect(player(run)).toBeDefined();
  });

  test("detectors and rumours that the checker cannot explore", () => {
    const members = odd.slice(0, 3);
    const [first, , last] = members as [string, string, string];
    const faults = [crash(last, { atMs: 2000 })];
    expect(simulate({ protocol: phiDetector({ members }), faults }).states[first]!.suspected).toEqual([last]);
    expect(simulate({ protocol: swim({ members }), faults }).states[first]!.beliefs[last]!.status).toBe("dead");
    const news = { constructor: { valueOf: { value: "new", version: 1 } } };
    const told = simulate({ protocol: gossip({ members, news }) });
    expect(members.map((node) => storedValues(told, node))).toEqual([["new"], ["new"], ["new"]]);
  });

  test("orders, and seeds that fail", () => {
    const run = simulate({ protocol: sagaOrchestrated({ orders: ["constructor"] }) });
    expect(Object.keys(run.states["saga"]!.orders)).toEqual(["constructor"]);
    expect(run.states["reserve"]!.books!.left).toBe(99);
    const never = always("no message is sent", (world) => world.messages.length === 0);
    const protocol = twoPhaseCommit({ coordinator: "valueOf", participants: ["constructor", "toString"] });
    const report = checkSeeds({
      seeds: 2,
      run: () => ({ protocol, clients: { hasOwnProperty: ask } }),
      properties: [never],
    });
    expect(report.smallest?.property).toBe("no message is sent");
  });
});

test("only __proto__ is refused: no state can have a field of that name", () => {
  const refusal = /__proto__/;
  expect(() => raft({ members: ["A", "__proto__"] })).toThrow(refusal);
  expect(() => sagaOrchestrated({ orders: ["__proto__"] })).toThrow(refusal);
  const nodes = Object.fromEntries([["__proto__", changRoberts({ members: ["A"] })]]);
  expect(() => simulate({ protocol: nodes })).toThrow(refusal);
  expect(() => explore({ protocol: nodes })).toThrow(refusal);
});

describe("histories, structures and drawings", () => {
  test("keys, accounts and members", () => {
    expect(committedIndex(["A", "constructor", "B"], { A: 5, B: 4 })).toBe(4);
    expect(committedIndex(["A", "__proto__", "B"], { A: 5, B: 4 })).toBe(4);
    const shares = ringShares(createHashRing(["constructor", "__proto__"]));
    expect(Object.values(shares).reduce((sum, share) => sum + share, 0)).toBeCloseTo(1);
    const get = { client: "toString", operation: { kind: "get", key: "constructor" }, invoked: 0, returned: 1 };
    expect(checkLinearizable([{ ...get, result: 100 }], models.bank()).verdict).toBe("linearizable");
    expect(checkLinearizable([{ ...get, result: null }]).verdict).toBe("linearizable");
    expect(checkConvergence([{ ...get, result: null }]).verdict).toBe("convergent");
  });

  test("columns that a row does not have are empty, or refused", () => {
    expect(`${table([{ toString: 1 }, { other: 2 }])}`).not.toContain("function");
    expect(() => chart.line([{ x: 1 }], { x: "x", y: "valueOf" })).toThrow('"valueOf"; the rows have');
  });
});
