/** Paxos with one mistake each, for the checker to find. `without` disables a rule's saves or named guards. */
import { agreement, paxosHandlers, paxosWith } from "../paxos/paxos";
import type { Paxos, PaxosHandlers } from "../paxos/paxos";
import { without } from "./broken-protocol";
import type { BrokenProtocol } from "./broken-protocol";

const { prepare, accept, promise, accepted } = paxosHandlers;

/** Paxos with these rules replaced, and two competing proposers that may each start `tries` ballots. */
function duellingPaxos(replaced: Partial<PaxosHandlers>, tries = 1): Paxos {
  return paxosWith(replaced)({ members: 3, proposals: { A: "red", C: "blue" }, tries });
}

export const forgottenPromise: BrokenProtocol = {
  name: "forgotten promise",
  mistake: "A Paxos acceptor makes a promise without saving it.",
  protocol: duellingPaxos({
    prepare: (state, message, from, out, config) =>
      prepare(state, message, from, without({ saves: true }, out), config),
  }),
  property: agreement,
  time: "asynchronous",
  faults: { crashes: 1, restarts: 1 },
};

export const forgottenAcceptance: BrokenProtocol = {
  name: "forgotten acceptance",
  mistake: "A Paxos acceptor tells the learners what it has accepted, but has not saved it.",
  protocol: duellingPaxos({
    accept: (state, message, from, out, config) => accept(state, message, from, without({ saves: true }, out), config),
  }),
  property: agreement,
  time: "asynchronous",
  faults: { crashes: 1, restarts: 1 },
};

export const brokenPromise: BrokenProtocol = {
  name: "broken promise",
  mistake: "A Paxos acceptor accepts a proposal with a lower ballot than it has promised.",
  protocol: duellingPaxos({
    accept: (state, message, from, out, config) =>
      accept(state, message, from, without({ guards: ["never accepts a lower ballot than promised"] }, out), config),
  }),
  property: agreement,
  time: "asynchronous",
};

export const boldProposer: BrokenProtocol = {
  name: "bold proposer",
  mistake: "A Paxos proposer proposes its own value, although acceptors have already accepted another.",
  protocol: duellingPaxos({
    promise: (state, message, from, out, config) => promise(state, { ...message, accepted: null }, from, out, config),
  }),
  property: agreement,
  time: "asynchronous",
};

export const firstPromise: BrokenProtocol = {
  name: "value of the first promise",
  mistake: "A Paxos proposer takes the value of the first promise that has one, not the value with the highest ballot.",
  protocol: duellingPaxos(
    {
      promise(state, message, from, out, config) {
        const earlier = state.proposer.promises.find((reply) => reply.accepted !== null);
        promise(state, earlier ? { ...message, accepted: earlier.accepted } : message, from, out, config);
      },
    },
    2,
  ),
  property: agreement,
  time: "asynchronous",
};

export const earlyLearner: BrokenProtocol = {
  name: "decided before a majority",
  mistake: "A Paxos learner treats a value as chosen as soon as one acceptor has accepted it.",
  protocol: duellingPaxos({
    accepted: (state, message, from, out, config) => accepted(state, message, from, out, { ...config, majority: 1 }),
  }),
  property: agreement,
  time: "asynchronous",
};
