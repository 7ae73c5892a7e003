/** Subjects that agree on a leader, a value or a log. */
import { models, multiPaxos, paxos, pbft, raft, raftClient, raftElection, sometimes, withClients } from "distlab";
import type { Data, NodeId, Operation, PbftState, Protocol, RaftState, Random, World } from "distlab";
import { sameOrder } from "../../../../lib/protocols/byzantine/pbft";
import type { PbftMessage } from "../../../../lib/protocols/byzantine/pbft";
import { answered, asked, goal, invariant, linearizable } from "./oracles";
import { claimsOf } from "./subject";
import type { Oracle, Subject, Trial } from "./subject";
import { few, list, ofStore } from "./workloads";

const three = ["A", "B", "C"];
const driftPpm = 50_000;
const audit = [
  { kind: "append", key: "x", value: "z;" },
  { kind: "get", key: "x" },
] as const;

/** Three clients stay with one server each, even when it is deposed. In some seeds, two more look for the leader. */
function replicatedLog(random: Random, server: Parameters<typeof withClients>[0]): Trial {
  const roams = random.chance(0.4);
  const servers = server.members!;
  // Some mistakes take several terms to show; short runs are cheaper, and their faults are closer together.
  const untilMs = random.pick([1500, 6000]);
  const roaming = (name: string) => ({
    operations: ofStore(random, name, few(random, untilMs / 200)),
    timeoutMs: 150,
    pauseMs: [0, 300] as const,
  });
  const staying = (node: NodeId) => ({
    servers: [node],
    operations: ofStore(random, node.toLowerCase(), untilMs / 100, 0.7),
    timeoutMs: 60,
    attempts: 1,
    pauseMs: [1, 100] as const,
  });
  const patient = {
    ...(roams ? { Ann: roaming("p"), Bob: roaming("q") } : {}),
    Zoe: { operations: audit, timeoutMs: 150 },
  };
  const stayers = Object.fromEntries(three.map((node) => [`near${node}`, staying(node)]));
  const lists = Object.fromEntries(Object.entries(patient).map(([name, { operations }]) => [name, operations]));
  return {
    protocol: withClients(server, { ...patient, ...stayers }),
    attack: { untilMs, servers, driftPpm },
    endsEarly: true,
    isCostly: true,
    oracles: [linearizable(models.keyValue()), answered(lists)],
  };
}

const serversOf = (world: World): RaftState[] =>
  world.nodes.flatMap((node) => (node.length === 1 ? ((world.state(node) as RaftState | null) ?? []) : []));
const compacts = sometimes("a log is compacted", (world) => serversOf(world).some(({ log }) => log.base > 0));
const givesUp = sometimes("an operation stays open", ({ history }) =>
  history.some(
    ({ client, returned }, index) =>
      returned === undefined && history.findLastIndex((one) => one.client === client) > index,
  ),
);

const raftVariant = (random: Random) => ({ preVote: random.chance(0.5), snapshotAfter: random.pick([2, 5, Infinity]) });

export const raftStore =
  (way: "read index" | "lease", make = raft): Subject =>
  (random) => {
    const reads = random.chance(0.1) ? "log" : way;
    const members = random.chance(0.15) ? 5 : 3;
    const server = make({
      members,
      reads,
      ...raftVariant(random),
      ...(reads === "lease" && { driftPpmMax: driftPpm }),
    });
    return { ...replicatedLog(random, server), claims: [...claimsOf(server), compacts, givesUp] };
  };

export const multiPaxosStore: Subject = (random) => replicatedLog(random, multiPaxos());

const isChange = (one: Operation): boolean => asked(one).kind === "changeMembers";
const membersIn = (one: Operation): string => (one.operation as { members: NodeId[] }).members.join("");

/** The members that were ever committed are those that were asked for, in order: once if granted, and never if refused. */
function changesOnce(): Oracle[] {
  const committed: string[] = [];
  const name = "each change of members happens once";
  const note = invariant(name, (world) => {
    for (const { membersIndex, commitIndex, members } of serversOf(world)) {
      if (membersIndex > 0 && membersIndex <= commitIndex) committed[membersIndex] ??= members.join("");
    }
    return true;
  });
  const explains = ([next, ...later]: readonly Operation[], seen: readonly string[]): boolean =>
    next === undefined
      ? seen.length === 0
      : (next.result !== false && membersIn(next) === seen[0] && explains(later, seen.slice(1))) ||
        (next.result !== true && explains(later, seen));
  const compare = ({ history }: World): true | string => {
    const changes = history.filter(isChange);
    // A refusal is committed too, and leaves the members as they are.
    const seen = committed.flat().filter((members, index, all) => members !== (all[index - 1] ?? "ABC"));
    const answers = changes.map((one) => `${membersIn(one)} ${String(one.result ?? "open")}`);
    return explains(changes, seen) || `asked for ${answers.join(", ")}; committed ${seen.join(", ")}`;
  };
  return [note, { ...goal(name, compare), when: "at the end" }];
}

export const raftMembers =
  (make = raft): Subject =>
  (random) => {
    const servers = ["A", "B", "C", "D", "E"];
    const variant = raftVariant(random);
    const server = make({ members: 3, ...variant });
    // Without pre-vote, a server that has not heard of its removal can disturb the others for ever (Ongaro 2014, 4.2.3).
    const isLive = variant.preVote;
    let members = three;
    const changes = list(few(random, 8), () => {
      const node = random.pick(servers.filter((one) => members.length > 1 || !members.includes(one)));
      members = members.includes(node) ? members.filter((one) => one !== node) : [...members, node].toSorted();
      return { kind: "changeMembers", members } as const;
    });
    const lists = { Ann: changes, Bob: ofStore(random, "b", few(random, 8)), Zoe: audit };
    const clients = Object.entries(lists).map(([name, operations]) => [
      name,
      raftClient({ servers, operations, timeoutMs: 150, pauseMs: [0, 200] }),
    ]);
    const replaced = sometimes("the first members are all replaced", (world) =>
      serversOf(world).some(
        (one) => one.membersIndex <= one.commitIndex && !one.members.some((node) => three.includes(node)),
      ),
    );
    return {
      protocol: Object.fromEntries([...servers.map((node) => [node, server]), ...clients]),
      attack: { untilMs: 2500, servers, driftPpm },
      recoveryMs: isLive ? 30_000 : 1500,
      endsEarly: isLive,
      isCostly: true,
      claims: [...server.contract!.safety, replaced],
      oracles: [
        linearizable(models.keyValue(), (one) => !isChange(one)),
        ...changesOnce(),
        ...(isLive ? [answered(lists)] : []),
      ],
    };
  };

export const election =
  (make = raftElection): Subject =>
  (random) => ({
    protocol: make({ members: random.pick([3, 5]) }),
    attack: { untilMs: 2000, driftPpm },
    endsEarly: true,
  });

export const singlePaxos =
  (make = paxos): Subject =>
  (random) => ({
    protocol: make({
      members: random.pick([3, 3, 5]),
      proposals: { A: "u", B: "v", C: "w" },
      retryMs: [20, 100],
      tries: 1000,
    }),
    attack: { untilMs: 500, driftPpm },
  });

/** To each replica, in each phase: x, y or silence. */
const equivocator: Protocol<null, PbftMessage> = {
  name: "equivocator",
  start(_self, _saved, out) {
    for (const to of ["B", "C", "D"]) {
      for (const kind of ["PrePrepare", "Prepare", "Commit"] as const) {
        const request = out.choose(["x", "y", "y", null]);
        if (request !== null) out.send(to, { kind, view: 0, sequence: 1, request });
      }
    }
    return null;
  },
  onMessage() {},
};

const executions = (world: World): Data[][] =>
  world.nodes.map((node) => (world.state(node) as PbftState | null)?.executed.filter((one) => one !== null) ?? []);

/** It has no clients, so what they would see is read from the replicas: a client believes f + 1 of them. */
export const byzantineLog =
  (hasTraitor: boolean, make = pbft): Subject =>
  (random) => {
    const requests = [..."xyzuvw"].slice(0, random.pick([1, 3, 6, 6]));
    const honest = make({ requests, patienceMs: 40 });
    return {
      protocol: hasTraitor ? { A: equivocator, B: honest, C: honest, D: honest } : honest,
      attack: { untilMs: 600, driftPpm, stopsMax: hasTraitor ? 0 : random.pick([0, 0, 1]) },
      // Where messages take about as long as a replica waits, one view change follows another.
      network: { latencyMs: [1, random.pick([15, 40, 60])] },
      claims: hasTraitor ? [sameOrder] : claimsOf(honest),
      recoveryMs: 4000,
      oracles: [
        invariant("at most once", (world) => {
          const twice = executions(world).find((all) => new Set(all).size < all.length);
          return twice === undefined || `a replica has executed ${twice.join(", ")}`;
        }),
        goal("f + 1 replicas execute every request", (world) => {
          const done = executions(world).filter((all) => requests.every((request) => all.includes(request)));
          return done.length >= 2 || `only ${done.length} did`;
        }),
      ],
    };
  };
