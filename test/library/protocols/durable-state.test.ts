/** After every step of a run, a copy of the node is restarted from its disk, and must still know what it has promised. */
import { isDeepStrictEqual } from "node:util";
import { adversary, always, crash, raft, raftElection, simulate } from "distlab";
import type { AnyProtocol, Data } from "distlab";
import { expect, test } from "vitest";
import { SingleNode } from "./single-node";
import { subjects } from "./subjects";
import { trialOf } from "./subjects/subject";

type Fields = Record<string, Data>;

const durableFields: Record<string, readonly string[]> = {
  raft: ["currentTerm", "votedFor", "log", "snapshot", "serial"],
  "raft, with changing members": ["log", "snapshot", "members"],
  raftElection: ["currentTerm", "votedFor"],
  paxos: ["acceptor"],
  multiPaxos: ["promised", "accepted"],
  paxosCommit: ["promised", "accepted", "ballot"],
  shardedBank: ["serial"],
  abdRegister: ["begun", "lastNumber", "held"],
  chainReplication: ["log", "serial"],
  "quorumStore, sloppy": ["begun", "held", "hints"],
  "multiLeader, keep all": ["serial", "clock", "versions", "latest"],
  "primaryBackup, with promotions": ["epoch", "latest"],
  "primaryBackup, with lagging backups": ["log", "latest", "serial", "acknowledged", "position"],
  gossip: ["entries"],
  bankTransfers: ["transfer", "account"],
  sagaOrchestrated: ["books", "orders"],
  sagaChoreographed: ["books", "outbox"],
  outbox: ["placed", "outbox", "seen", "parcels"],
  "streamCounter, with mails": ["offset", "count", "mails"],
  remoteCall: ["performed", "answers", "outcomes"],
  paymentService: ["keys"],
  dnsPlans: ["inForce", "oldest"],
  fencedLease: ["nextToken", "highestToken", "writes"],
  "heartbeatDetector, with late messages": ["timeoutsMs"],
};

/** A client may begin its next operation as it starts, so its serial number only must not go back. */
const isKept = (field: string, before: unknown, after: unknown): boolean =>
  field === "serial" ? Number(after) >= Number(before) : isDeepStrictEqual(before, after);

test.each(Object.entries(durableFields))("%s keeps %j across a restart at any moment", (name, fields) => {
  const compared = new Set<string>();
  for (const seed of [1, 2, 3]) {
    const { protocol, attack, network = {} } = trialOf(subjects[name]!, seed);
    const movedNodes: string[] = [];
    const durability = always("a restart loses nothing durable", (world) => {
      for (const node of movedNodes.splice(0)) {
        const before = world.state(node) as Fields | null;
        if (before === null) continue;
        const after = new SingleNode<Fields>(Reflect.get(protocol, node) ?? protocol, node, world.saved(node)).state;
        for (const field of fields.filter((candidate) => candidate in before)) {
          compared.add(field);
          if (!isKept(field, before[field], after[field])) return `a restart of ${node} changes its ${field}`;
        }
      }
      return true;
    });
    const { violation } = simulate({
      protocol: protocol as AnyProtocol,
      seed,
      network,
      faults(live) {
        adversary(attack)(live);
        live.afterStep(({ node }) => void movedNodes.push(node));
      },
      properties: [durability],
      untilMs: attack.untilMs + 500,
      maxEvents: 400,
      trace: false,
    });
    expect(violation?.what, `seed ${seed}`).toBeUndefined();
  }
  expect(compared).toEqual(new Set(fields));
});

test.each(Object.entries({ raft, raftElection }))(
  "with a first leader, %s still restarts in its saved term",
  (_, make) => {
    const protocol = make({ members: 3, firstLeader: "A" }) as AnyProtocol;
    const { saved } = simulate({ protocol, faults: [crash("A", { atMs: 10 })], untilMs: 1000 });
    expect(new SingleNode<Fields>(protocol, "B", saved["B"]).state["currentTerm"]).toBeGreaterThan(1);
  },
);
