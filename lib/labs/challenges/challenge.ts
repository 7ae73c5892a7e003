/** The parts of a challenge: its clients' requests, the rules for the replies, and the runs of each stage. */
import type { AnyProtocol, Data, Millis, NodeId, Operation, Out } from "../../protocol";
import type { CallRequest } from "../../sequential";
import type { LiveRun } from "../../sim";
import type { LabProblem, LabScore, LabSystem } from "../scene";

/** The argument of a challenge's `server` function. */
export type ChallengeConfig = { readonly servers: readonly NodeId[] };

/**
 * Creates the servers' protocol in two forms: the judge searches with `protocol`, and shows a run with `withStates`.
 */
export type Servers = (config: ChallengeConfig) => Pick<LabSystem, "protocol" | "withStates">;

/** The nodes of a run. Each server has one client, at the same index in the list. */
export interface Cast {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly services: readonly NodeId[];
}

/** An operation of the history: the request without its id. */
export type Asked<Request> = Operation & { readonly operation: Request };

/** The context in which a client chooses its next request. */
export interface Turn {
  /** A whole number from 1 that no other request of the run has. */
  readonly unique: number;
  /** Whether this request may still be a write. */
  readonly isBusy: boolean;
  /** The client's private state, which `Challenge.note` may change too. */
  readonly notes: { [name: string]: Data };
  /** The first option is the one that a shrunk run takes once its faults have ended. */
  readonly choose: Out<Data>["choose"];
}

/** A rule violation: a sentence, or a sentence with the value that it is about. */
export type Objection = string | Pick<LabProblem, "sentence" | "about">;

/** Checks the history of one run, operation by operation. */
export interface Auditor<Request> {
  invoked(asked: Asked<Request>): void;
  /** @returns the violation, if the reply is wrong */
  answered(asked: Asked<Request>): Objection | undefined;
  /** The liveness condition that is still unmet after the faults have ended; `recent` are the operations since then. */
  missing(recent: readonly Asked<Request>[]): Objection | undefined;
}

/** A metric of a run. Lower is better, and the stage is passed at par or below. */
export type ChallengeScore = LabScore;

/** The costs of servers and services while the clients were busy. Messages to clients and to oneself do not count. */
export interface Usage {
  operations: number;
  messages: number;
  characters: number;
  longestMessage: number;
  saves: number;
}

/** A test scenario, which is run with several seeds. */
export interface Trial {
  /** Describes the scenario, as a clause. */
  readonly title: string;
  readonly servers: number;
  /** How many seeds the quick and the thorough check give it. */
  readonly runs: readonly [quick: number, thorough: number];
  /** How many requests of each client may write, and how long it pauses after an answer. */
  readonly requests: number;
  readonly pauseMs?: readonly [min: Millis, max: Millis];
  /** Whether `pauseMs` holds only for the requests that may write. The servers may then take more events, too. */
  readonly isBurst?: boolean;
  /** When the faults end, and the clock for the challenge's deadline starts. */
  readonly calmAtMs: Millis;
  /** The latency between servers. Default 1 to 15 ms. */
  readonly latencyMs?: Millis;
  readonly faults?: (run: LiveRun, cast: Cast, calmAtMs: Millis) => void;
  /** Whether a request may go unanswered before the faults end. */
  readonly excusesSilence?: boolean;
  readonly score?: (usage: Usage, history: readonly Operation[]) => readonly ChallengeScore[];
}

export interface Level {
  readonly title: string;
  /** The behaviour that this stage checks, as a claim. */
  readonly claim: string;
  /** At most ten trials, the smallest first. */
  readonly trials: readonly Trial[];
}

export interface Challenge<Request extends CallRequest = CallRequest> {
  /** The name of the rule that `Auditor.answered` checks. */
  readonly rule: string;
  readonly answerWithinMs: Millis;
  readonly services?: { readonly [node: NodeId]: AnyProtocol };
  next(turn: Turn): Request;
  note?(notes: Turn["notes"], request: Request, result: Data): void;
  auditor(cast: Cast): Auditor<Request>;
  readonly levels: readonly Level[];
}

/** The liveness deadline, counted from the end of the faults. */
export const settleMs = 5000;

export const afterTheDeadline = (missing: string): string => `${settleMs / 1000} s after the last fault, ${missing}`;

export const serverOf = ({ servers, clients }: Cast, client: NodeId): NodeId => servers[clients.indexOf(client)]!;

export const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** A score, rounded up to two decimals, so that what is shown is what is compared. */
export function scored(name: string, value: number, unit: string, par: number): ChallengeScore {
  return { name, value: Math.max(0, Math.ceil(value * 100 - 1e-6) / 100), unit, par };
}
