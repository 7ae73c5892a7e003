/** Subjects that commit, call or process something across several services. */
import {
  bankTransfers,
  consumerGroup,
  dnsPlans,
  fencedLease,
  lookAsideCache,
  outbox,
  paxosCommit,
  paymentService,
  remoteCall,
} from "distlab";
import { sagaChoreographed, sagaOrchestrated, streamCounter, threePhaseCommit, twoPhaseCommit } from "distlab";
import type { ServerState } from "distlab";
import { answered, invariant } from "./oracles";
import type { Subject } from "./subject";
import { few, list } from "./workloads";

const during = (untilMs: number) => ({ untilMs, driftPpm: 50_000 });
const orders = {
  orders: ["one", "two", "three"],
  capacity: { reserve: 2 },
  willingness: { charge: "either", ship: "either" },
} as const;
const votes = ["yes", "either"] as const;

export const services: { readonly [name: string]: Subject } = {
  twoPhaseCommit: (random) => ({
    protocol: twoPhaseCommit({
      participants: 3,
      presume: random.pick(["nothing", "abort"] as const),
      votes: random.pick(votes),
    }),
    attack: during(400),
  }),
  bankTransfers: (random) => ({
    protocol: bankTransfers(
      twoPhaseCommit({ presume: random.pick(["nothing", "abort"] as const), votes: random.pick(votes) }),
    ),
    attack: during(400),
  }),
  threePhaseCommit: (random) => ({
    protocol: threePhaseCommit({ votes: random.pick(votes) }),
    network: { latencyMs: [1, 20] },
    attack: { untilMs: 400, stopsMax: random.index(4) },
  }),
  paxosCommit: (random) => ({
    protocol: paxosCommit({ managers: random.pick([2, 3]), patienceMs: 80, votes: random.pick(votes) }),
    attack: during(500),
  }),
  sagaOrchestrated: (random) => ({
    protocol: sagaOrchestrated({ ...orders, tries: random.pick([2, 5]) }),
    attack: during(1500),
  }),
  sagaChoreographed: () => ({ protocol: sagaChoreographed(orders), attack: during(1000) }),
  outbox: () => ({ protocol: outbox({ orders: 4 }), attack: during(1000) }),
  streamCounter: (random) => ({
    protocol: streamCounter({ orders: 10, batch: 1 + random.index(3) }),
    attack: during(1000),
    endsEarly: true,
  }),
  "streamCounter, with mails": (random) => ({
    protocol: streamCounter({ orders: 10, batch: 1 + random.index(3), mails: "before the save", mailOnce: true }),
    attack: during(1000),
    endsEarly: true,
  }),
  consumerGroup: () => ({
    protocol: consumerGroup({ members: 3, partitions: 4, orders: 4 }),
    attack: during(700),
    endsEarly: true,
  }),
  remoteCall(random) {
    const calls = list(few(random, 6), (index) => index);
    return {
      protocol: remoteCall({ calls, remember: "on disk" }),
      attack: { ...during(600), servers: ["server"] },
      oracles: [answered({ client: calls }, ["client"])],
    };
  },
  paymentService: () => ({
    protocol: paymentService({ reserve: true, resume: true, bankRemembers: true }),
    attack: during(300),
    oracles: [
      invariant("a payment is confirmed only once it is made", (world) => {
        const isConfirmed = world.history.some(({ returned }) => returned !== undefined);
        return !isConfirmed || (world.state("bank") as ServerState).performed.length > 0;
      }),
    ],
  }),
  lookAsideCache: (random) => ({
    protocol: lookAsideCache({
      reads: { Ann: random.between(0, 60), Bob: random.between(0, 60) },
      changes: { Cid: 2, Dan: 3 },
      leases: true,
    }),
    attack: during(200),
  }),
  dnsPlans: () => ({ protocol: dnsPlans({ plans: 5 }), attack: during(600) }),
  fencedLease: () => ({
    protocol: fencedLease({ holders: ["A", "B", "C"] }),
    // That the lock service fails is what this protocol leaves out.
    attack: { ...during(600), spared: ["lock"] },
  }),
};
