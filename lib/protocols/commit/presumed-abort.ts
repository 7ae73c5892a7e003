/**
 * Presumed abort: two-phase commit in which only a commit is worth remembering.
 *
 * A coordinator that remembers nothing of a transaction answers "abort". So it need not save that it has begun, nor
 * that it has aborted, and nobody need acknowledge an abort. A commit is saved and acknowledged as before, and it is
 * forgotten only when nobody will ask any more. `twoPhaseCommit`, at the end, is either protocol, as `presume` says.
 *
 * Source: Mohan, Lindsay and Obermarck, "Transaction management in the R* distributed database management system",
 * ACM TODS 11(4), 1986.
 */
import type { NodeId } from "../../protocol";
import { commitOptions } from "./atomic-commitment";
import type { Outcome } from "./atomic-commitment";
import { option, protocolWith } from "../define";
import type { ConfigOf, OptionsOf, With } from "../define";
import { begin, coordinatorRecovery, decide, decision, learn } from "./two-phase-commit";
import { participantRecovery, participantTimeout, plainTwoPhaseCommit, prepare, vote } from "./two-phase-commit";
import type { CoordinatorState, TwoPhaseOut, Log, ParticipantState, TwoPhaseCommit } from "./two-phase-commit";

const isPresumed = (outcome: Outcome, config: TwoPhaseConfig): boolean => outcome === config.presume;

/** An abort is told once, without a save. */
function decidePresuming(state: CoordinatorState, outcome: Outcome, out: TwoPhaseOut, config: TwoPhaseConfig): void {
  if (!isPresumed(outcome, config)) return decide(state, outcome, out, config);
  state.phase = outcome;
  out.cancelTimer("votes");
  for (const participant of config.participants) out.send(participant, { kind: "Decision", outcome });
}

/** An abort is not acknowledged. */
function decisionPresuming(state: ParticipantState, outcome: Outcome, out: TwoPhaseOut, config: TwoPhaseConfig): void {
  if (isPresumed(outcome, config)) learn(state, outcome, out);
  else decision(state, outcome, out, config);
}

/** The beginning leaves nothing in the log, and nothing means "abort". */
function presumingAbort(protocol: TwoPhaseCommit, config: TwoPhaseConfig): TwoPhaseCommit {
  return {
    ...protocol,
    start: (self, saved, out) =>
      self === config.coordinator && !saved ? begin("nothing", out, config) : protocol.start(self, saved, out),
    onMessage(state, message, from, out) {
      const isForgotten = message.kind === "Inquiry" && state.phase === "forgotten";
      if (isForgotten) out.send(from, { kind: "Decision", outcome: "abort" });
      else protocol.onMessage(state, message, from, out);
    },
  };
}

// Both protocols under one name

const ownOptions = {
  /** How the coordinator keeps its log. Default `nothing`. */
  presume: option.oneOf("nothing", "abort").or("nothing"),
  /** How long the coordinator waits for votes; participants wait twice as long to be asked. Default 100 ms. */
  voteTimeoutMs: option.time.or(100),
  /** After how long an outcome or an inquiry is repeated. Default 200 ms. */
  retryMs: option.time.or(200),
};
const options: typeof commitOptions & typeof ownOptions = { ...commitOptions, ...ownOptions };

/** Who takes part, and how each votes. */
export interface TwoPhaseCommitOptions extends OptionsOf<typeof options> {}

/** The options with their defaults filled in, as handlers see them. */
export interface TwoPhaseConfig extends ConfigOf<typeof options> {
  /** The rules in force, for one that leads to another. */
  readonly rules: TwoPhaseRules;
}

/** The rules that can be replaced one by one. */
export interface TwoPhaseRules {
  /** A participant is asked to promise; `yes` says whether it can. */
  prepare(state: ParticipantState, yes: boolean, out: TwoPhaseOut, config: TwoPhaseConfig): void;
  /** A participant's patience is over: `prepare` before it was asked, `inquire` after its promise. */
  participantTimeout(
    state: ParticipantState,
    timer: "prepare" | "inquire",
    out: TwoPhaseOut,
    config: TwoPhaseConfig,
  ): void;
  /** A participant is told the outcome. */
  decision(state: ParticipantState, outcome: Outcome, out: TwoPhaseOut, config: TwoPhaseConfig): void;
  /** A participant boots again with what it had saved. Returns its phase. */
  participantRecovery(record: Log, out: TwoPhaseOut, config: TwoPhaseConfig): ParticipantState["phase"];
  /** The coordinator hears a vote. */
  vote(state: CoordinatorState, yes: boolean, from: NodeId, out: TwoPhaseOut, config: TwoPhaseConfig): void;
  /** The coordinator has decided: it saves what it must, tells everybody, and sees to it that everybody hears. */
  decide(state: CoordinatorState, outcome: Outcome, out: TwoPhaseOut, config: TwoPhaseConfig): void;
  /** The coordinator boots again: what was decided, or what must be decided now; null if there is nothing to do. */
  coordinatorRecovery(record: Log): Outcome | null;
}

/** The rules of the papers. */
export const twoPhaseRules: TwoPhaseRules = {
  prepare,
  participantTimeout,
  decision: decisionPresuming,
  participantRecovery,
  vote,
  decide: decidePresuming,
  coordinatorRecovery,
};

/** Two-phase commit with some of its rules replaced: `twoPhaseCommitWith({ prepare: mine })({ participants: 3 })`. */
export const twoPhaseCommitWith: With<TwoPhaseRules, TwoPhaseCommitOptions, TwoPhaseCommit> = protocolWith(
  options,
  twoPhaseRules,
  build,
);
/** Two-phase commit of one transaction. Throws a RangeError for a wrong option. */
export const twoPhaseCommit = twoPhaseCommitWith({});

function build(given: ConfigOf<typeof options>, rules: TwoPhaseRules): TwoPhaseCommit {
  const config = { ...given, rules };
  const protocol = plainTwoPhaseCommit(config);
  return config.presume === "abort" ? presumingAbort(protocol, config) : protocol;
}
