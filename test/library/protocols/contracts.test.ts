/** Every invariant of a contract catches a broken twin, and correct systems pass or are told what was not decided. */
import {
  abdRegister,
  abdRegisterWith,
  checkSeeds,
  explore,
  judgeTrace,
  paxos,
  playSchedule,
  primaryBackup,
} from "distlab";
import {
  raft,
  raftSafety,
  raftWith,
  safetyOf,
  shrinkRun,
  simulate,
  twoPhaseCommit,
  withClients,
  withoutGuards,
} from "distlab";
import type { AnyProtocol, Property } from "distlab";
import { describe, expect, test } from "vitest";
import { schedule as figureEight } from "../../../solutions/15-raft-log/figure-eight";
import { subjects } from "./subjects";
import { contractTwins, votesAgain, writeAndRead } from "./subjects/contract-twins";
import { claimsOf, trialOf } from "./subjects/subject";

const twins = contractTwins.map(([name, mistake, nodes, search]) => [name, mistake, { nodes, search }] as const);

test.each(twins)("“%s” catches %s", (name, _mistake, { nodes, search }) => {
  const system = { protocol: nodes as AnyProtocol, properties: claimsOf(nodes).filter((claim) => claim.name === name) };
  const failure = search
    ? explore({ ...system, ...search, limits: { states: 20_000 } }).counterexample
    : simulate({ ...system, untilMs: 1500 }).violation;
  expect(failure?.property).toBe(name);
});

test("every invariant of every contract has a twin", () => {
  const protocols = [
    ...Object.values(subjects).map((subject) => trialOf(subject, 1).protocol),
    ...contractTwins.map((twin) => twin[2]),
  ];
  const invariants = protocols.flatMap(claimsOf).filter(({ kind }) => kind === "always");
  expect(new Set(invariants.map(({ name }) => name))).toEqual(new Set(contractTwins.map(([name]) => name)));
});

test("a snapshot does not hide the lost entry of Raft's figure 8", () => {
  const cluster = raft({ members: 3, firstLeader: "A", entriesPerMessage: 1, snapshotAfter: 1 });
  const protocol = withoutGuards(cluster, ["counts replicas only for entries of its own term"]);
  expect(playSchedule({ protocol, properties: raftSafety }, { moves: figureEight }).property).toBe(
    "a leader has every committed entry",
  );
});

test("a check lists a contract's safety properties in their order, and then its goals", () => {
  const { safety, liveness } = twoPhaseCommit().contract!;
  const { verdicts } = explore({ protocol: twoPhaseCommit(), firings: 0 });
  expect(verdicts.map(({ property }) => property)).toEqual([...safety, ...liveness].map(({ name }) => name));
});

test.each(["never lowers its promise", "never promises a lower ballot", "promises only upwards"])(
  "“%s” names the acceptor's guard",
  (guard) => {
    const protocol = withoutGuards(paxos({ proposals: { A: "Ann", C: "Bob" } }), [guard]);
    const moves = ["C", "A"].flatMap(
      (node) =>
        [
          { kind: "timer", node, timer: "propose" },
          { kind: "deliver", from: node, to: "B", nth: 1 },
        ] as const,
    );
    expect(playSchedule({ protocol }, { moves }).lines.at(-1)).toContain("sends Promise");
  },
);

test("a schedule plays whole if another property fails before the one that it was found with", () => {
  const moves = [
    { kind: "timer", node: "P1", timer: "prepare" },
    { kind: "deliver", from: "C", to: "P1", nth: 1 },
    { kind: "deliver", from: "C", to: "P2", nth: 1 },
  ] as const;
  const run = playSchedule({ protocol: votesAgain }, { moves });
  expect(run.lines).toHaveLength(3);
  expect(run.sentence).toMatch(/^"no node changes its decision" is violated when P1 /);
});

function underContract(nodes: object) {
  const protocol = nodes as AnyProtocol;
  return simulate({ protocol, properties: safetyOf({ protocol }), untilMs: 500 });
}

describe("a claim about the history", () => {
  const forgetful = abdRegisterWith({
    store: (_state, { operation }, client, out) => out.send(client, { kind: "StoreReply", operation }),
  });
  const storesNothing = forgetful(writeAndRead);

  test("is judged once in a simulation, and is a remark if it is undecided", () => {
    const lengths: number[] = [];
    const hard: Property = {
      kind: "always",
      name: "hard",
      holds: ({ history }) => history.length === 0,
      atEnd({ history }) {
        lengths.push(history.length);
        return { undecided: "too many orders" };
      },
    };
    const run = simulate({ protocol: abdRegister(writeAndRead), properties: [hard] });
    expect(lengths).toEqual([2]);
    expect(run.violation).toBeUndefined();
    expect(run.remarks).toEqual(['The property "hard" is undecided: too many orders.']);
  });

  test("is judged at the end of a long replay", () => {
    const [write, read] = writeAndRead.clients.Ann;
    const protocol = forgetful({ replicas: 1, clients: { Ann: [...Array.from({ length: 40 }, () => write), read] } });
    const { schedule } = shrinkRun({ protocol }, { movesMax: 0 })!;
    expect(playSchedule({ protocol }, schedule).property).toBe("linearizable as a register");
  });

  test("fails a seed, whose run is shrunk", () => {
    const { smallest } = checkSeeds({ seeds: 1, run: () => ({ protocol: storesNothing }) });
    expect(smallest?.property).toBe("linearizable as a register");
    // Two operations of two phases, each with two requests and two replies.
    expect(smallest?.size).toBe(16);
  });

  test("is judged in a recorded trace", () => {
    const run = simulate({ protocol: storesNothing });
    expect(judgeTrace(run, claimsOf(storesNothing), run.nodes).violation?.property).toBe("linearizable as a register");
  });

  const put = { kind: "put", key: "x", value: 1 } as const;
  const get = { kind: "get", key: "x" } as const;

  test.each([
    ["a read of unwritten data", [[get, 10]], true],
    [
      "a read before the same value is written",
      [
        [get, 1],
        [put, null],
      ],
      true,
    ],
    ["a replaced initial value", [[{ ...put, kind: "compareAndSet", expected: 10 }, true]], true],
    ["a key that is already taken", [[{ ...put, kind: "compareAndSet", expected: null }, false]], true],
    [
      "a lost write",
      [
        [put, null],
        [get, null],
      ],
      false,
    ],
  ] as const)("says that it assumes an empty store only where that matters: %s", (_name, calls, isSaid) => {
    const history = calls.map(([operation, result], at) => ({
      client: "Ann",
      operation,
      result,
      invoked: 2 * at,
      returned: 2 * at + 1,
    }));
    const claim = raft({ members: 1 }).contract!.safety.find(({ atEnd }) => atEnd)!;
    const sentence = claim.holds({ nodes: ["Ann"], state: () => null, saved: () => null, messages: [], history });
    expect(sentence).toBeTypeOf("string");
    expect(/assumes an empty store.*option properties/.test(String(sentence))).toBe(isSaid);
  });

  test("is undecided for two stores that use the same key", () => {
    const shards = {
      ...withClients(raft({ members: ["A"], firstLeader: "A" }), { Ann: { operations: [put] } }),
      ...withClients(raft({ members: ["B"], firstLeader: "B" }), { Ben: { operations: [get], pauseMs: [99, 99] } }),
    };
    const run = underContract(shards);
    expect(run.violation).toBeUndefined();
    expect(run.remarks.join()).toContain("is undecided: the system has more than this store");
    expect(explore({ protocol: shards, firings: 1 }).remarks.join()).toContain("is undecided");
  });

  test("is not made for a state machine of the caller's own", () => {
    const server = raftWith({ apply: () => 42 })({ members: 3, firstLeader: "A", reads: "log" });
    const run = underContract(withClients(server, { Ann: { operations: [put, get] } }));
    expect(run.history[1]!.result).toBe(42);
    expect(run.violation).toBeUndefined();
  });
});

test("an acknowledged object is recognised in the primary's log", () => {
  const clients = { Ann: [{ kind: "write", value: { lamps: 1 }, at: "A" }] } as const;
  expect(underContract(primaryBackup({ mode: "synchronous", clients })).violation).toBeUndefined();
});
