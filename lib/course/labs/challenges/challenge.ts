/** The types that define a challenge of chapter 25: its clients' requests, the checks of replies, and its stages. */
import type { AnyProtocol, Data, Millis, NodeId, Operation, Out } from "../../../base/protocol";
import type { CallRequest } from "../../../base/sequential";
import type { LiveRun } from "../../../sim";
import type { LabProblem, LabScore, LabSystem } from "../definition";

/** The argument of a challenge's `server` function. */
export type ChallengeConfig = { readonly servers: readonly NodeId[] };

/**
 * Creates the servers' protocol in two forms: `protocol` is for searching many runs, and may have opaque states;
 * `withStates` has readable states, for the run that is shown.
 */
export type Servers = (config: ChallengeConfig) => Pick<LabSystem, "protocol" | "withStates">;

/** The nodes of a run. Each server has one client, at the same index in the list. */
export interface ChallengeNodes {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  /** The helper nodes that the challenge provides, such as a key-value store. */
  readonly services: readonly NodeId[];
}

/** An operation of the history, whose `operation` is the client's request without its id. */
export type RequestOperation<Request> = Operation & { readonly operation: Request };

/** The context in which a client chooses its next request. */
export interface RequestContext {
  /** A whole number from 1 that no other request of the run has. */
  readonly unique: number;
  /** Whether this request is part of the main workload. Other requests only probe that the servers make progress. */
  readonly isBusy: boolean;
  /** The client's private state, which `Challenge.next` and `Challenge.note` may change. */
  readonly notes: { [name: string]: Data };
  /** Picks an option at random. Once its faults have ended, a shrunk run always takes the first option. */
  readonly choose: Out<Data>["choose"];
}

/** A rule violation: a sentence, or a sentence with the value that it is about. */
export type AuditViolation = string | Pick<LabProblem, "sentence" | "about">;

/** Checks the history of one run, operation by operation. */
export interface Auditor<Request> {
  /** Records a client's request. */
  invoked(operation: RequestOperation<Request>): void;
  /** Checks a reply, and returns the violation if the reply is wrong. */
  answered(operation: RequestOperation<Request>): AuditViolation | undefined;
  /** The liveness condition that is still unmet after the faults have ended. */
  missing(operationsSinceFaults: readonly RequestOperation<Request>[]): AuditViolation | undefined;
}

/** A metric of a run. Lower is better, and `par` is the highest value that passes. */
export type ChallengeScore = LabScore;

/** The costs of servers and services up to `ChallengeTrial.calmAtMs`. Messages of clients and to oneself do not count. */
export interface Usage {
  /** The number of client requests. */
  operations: number;
  messages: number;
  /** The total size of all messages, in characters of JSON. */
  characters: number;
  /** The size of the longest message, in characters of JSON. */
  longestMessage: number;
  saves: number;
}

/** A test scenario, which is run with several seeds. */
export interface ChallengeTrial {
  /** Describes the scenario, as a clause. */
  readonly title: string;
  /** The number of servers. */
  readonly servers: number;
  /** How many seeds the scenario is run with before the first report, and in all. */
  readonly runs: readonly [first: number, all: number];
  /** The number of requests per client in the main workload. Later requests only probe for progress. */
  readonly requests: number;
  /** How long a client pauses after a reply. */
  readonly pauseMs?: readonly [min: Millis, max: Millis];
  /** Whether `pauseMs` applies only to the main workload. The run then also has a higher limit of events. */
  readonly isBurst?: boolean;
  /** When the faults end, and the clock for the challenge's deadline starts. */
  readonly calmAtMs: Millis;
  /**
   * How much earlier the faults end in each further run, for as many runs as the trial has. With one fixed length of an
   * outage, a retry that backs off too far could happen to come just after its end.
   */
  readonly shorterByMs?: Millis;
  /** The latency between servers. Default 1 to 15 ms. */
  readonly latencyMs?: Millis;
  /** Injects the scenario's faults, which must end by `calmAtMs`. */
  readonly faults?: (run: LiveRun, nodes: ChallengeNodes, calmAtMs: Millis) => void;
  /** Whether a request may go unanswered before the faults end. */
  readonly excusesSilence?: boolean;
  /** Computes the run's metrics, each with its limit. */
  readonly score?: (usage: Usage, history: readonly Operation[]) => readonly ChallengeScore[];
}

/** One stage of a challenge. */
export interface Level {
  readonly title: string;
  /** The behaviour that this stage checks, as a claim. */
  readonly claim: string;
  /** At most ten trials, the smallest first. */
  readonly trials: readonly ChallengeTrial[];
}

export interface Challenge<Request extends CallRequest = CallRequest> {
  /** The name of the rule that `Auditor.answered` checks. */
  readonly rule: string;
  /** The time within which a server must reply to a request. */
  readonly answerWithinMs: Millis;
  /** The protocols of the helper nodes that servers may call, by node name. */
  readonly services?: { readonly [node: NodeId]: AnyProtocol };
  /** Chooses a client's next request. */
  next(context: RequestContext): Request;
  /** Updates a client's private state after a reply. */
  note?(notes: RequestContext["notes"], request: Request, result: Data): void;
  auditor(nodes: ChallengeNodes): Auditor<Request>;
  readonly levels: readonly Level[];
}

/** The liveness deadline, counted from the end of the faults. */
export const settleMs = 5000;

/** Prefixes the description of an unmet goal with the deadline: "5 s after the last fault, …". */
export const afterTheDeadline = (unmetGoal: string): string =>
  `${settleMs / 1000} s after the last fault, ${unmetGoal}`;

export const serverOf = ({ servers, clients }: ChallengeNodes, client: NodeId): NodeId =>
  servers[clients.indexOf(client)]!;

export const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Creates a score with the limit `par`. The value is rounded up to two decimals, for both display and comparison. */
export function createScore(name: string, value: number, unit: string, par: number): ChallengeScore {
  // `1e-6` absorbs floating-point error: 0.07 * 100 is 7.000000000000001, which would be rounded up to 0.08.
  return { name, value: Math.max(0, Math.ceil(value * 100 - 1e-6) / 100), unit, par };
}
