/** Commit protocols with one mistake each, for the checker to find. `firings` is how many timeouts that takes. */
import { agreement, agreement as threePhaseAgreement } from "../commit/atomic-commitment";
import { threePhaseCommit, threePhaseCommitWith } from "../commit/three-phase-commit";
import { twoPhaseCommitWith, twoPhaseRules } from "../commit/presumed-abort";
import type { TwoPhaseCommit } from "../commit/two-phase-commit";
import type { TwoPhaseCommitOptions, TwoPhaseRules } from "../commit/presumed-abort";
import { without } from "./broken-protocol";
import type { BrokenProtocol } from "./broken-protocol";

const { prepare, vote, decide, participantTimeout } = twoPhaseRules;

/** Two-phase commit with these rules replaced. `without` breaks a rule by disabling its saves or named guards. */
function commitment(replaced: Partial<TwoPhaseRules>, options: TwoPhaseCommitOptions = {}): TwoPhaseCommit {
  return twoPhaseCommitWith(replaced)({ participants: 2, ...options });
}

export const earlyCommit: BrokenProtocol = {
  name: "early commit",
  mistake: "A coordinator commits after the first yes, without waiting for the other votes.",
  protocol: commitment(
    {
      vote: (state, yes, from, out, config) =>
        vote(state, yes, from, without({ guards: ["commits only if all have voted yes"] }, out), config),
    },
    { votes: "either" },
  ),
  property: agreement,
  time: "asynchronous",
};

export const lostDecision: BrokenProtocol = {
  name: "lost decision",
  mistake: "A coordinator tells all participants that it has committed, but has not saved this decision.",
  protocol: commitment({
    decide: (state, outcome, out, config) => decide(state, outcome, without({ saves: true }, out), config),
  }),
  property: agreement,
  time: "asynchronous",
  faults: { crashes: 1, restarts: 1 },
  firings: 1,
};

export const unsavedPromise: BrokenProtocol = {
  name: "lost save",
  mistake: "A participant votes yes without saving its vote.",
  protocol: commitment({
    prepare: (state, yes, out, config) => prepare(state, yes, without({ saves: true }, out), config),
  }),
  property: agreement,
  time: "asynchronous",
  faults: { crashes: 1, restarts: 1 },
  firings: 1,
};

export const impatientParticipant: BrokenProtocol = {
  name: "impatient participant",
  mistake: "A participant that has voted yes aborts on its own after a time-out.",
  protocol: commitment({
    participantTimeout: (state, timer, out, config) =>
      participantTimeout(
        state,
        timer,
        without({ guards: ["waits for the coordinator after voting yes"] }, out),
        config,
      ),
  }),
  property: agreement,
  time: "asynchronous",
  firings: 1,
};

export const ownTermination: BrokenProtocol = {
  name: "three-phase time-out",
  mistake: "In three-phase commit, a participant that hears nothing decides from its own phase alone.",
  protocol: threePhaseCommitWith({
    silence(state, out, config) {
      const outcome = state.phase === "precommitted" ? "commit" : "abort";
      state.phase = outcome;
      out.save({ record: outcome });
      void config;
    },
  })({ participants: 2 }),
  property: threePhaseAgreement,
  time: "synchronous",
  faults: { crashes: 1 },
};

export const slowThreePhase: BrokenProtocol = {
  name: "three-phase commit on a slow network",
  mistake: "Three-phase commit, which needs fast messages, runs on a network that may be slow.",
  protocol: threePhaseCommit({ participants: 2 }),
  property: threePhaseAgreement,
  time: "asynchronous",
  firings: 3,
};
