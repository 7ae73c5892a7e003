/** What a challenge is made of: what its clients ask, the rules for the answers, and the runs of each stage. */
import type { AnyProtocol, Data, Millis, NodeId, Operation, Out } from "../../protocol";
import type { CallRequest } from "../../sequential";
import type { LiveRun } from "../../sim";
import type { LabProblem, LabScore, LabSystem } from "../scene";

/** What the function `server` of a challenge is given. */
export type ChallengeConfig = { readonly servers: readonly NodeId[] };

/** The same servers twice: the judge searches with `protocol`, and shows a run with `withStates`. */
export type Servers = (config: ChallengeConfig) => Pick<LabSystem, "protocol" | "withStates">;

/** Who takes part in a run. Each server has one client, at the same place in the list. */
export interface Cast {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
  readonly services: readonly NodeId[];
}

/** An operation of the history: the request without its id. */
export type Asked<Request> = Operation & { readonly operation: Request };

/** What a client knows when it makes a request. */
export interface Turn {
  /** A whole number from 1 that no other request of the run has. */
  readonly unique: number;
  /** Whether it is still among the requests that may write. */
  readonly isBusy: boolean;
  /** Its own notes, which `Challenge.note` may change too. */
  readonly notes: { [name: string]: Data };
  /** The first option is the one that a shrunk run takes once its faults have ended. */
  readonly choose: Out<Data>["choose"];
}

/** What is wrong: a sentence, or a sentence with the value that it is about. */
export type Objection = string | Pick<LabProblem, "sentence" | "about">;

/** Follows the history of one run. */
export interface Auditor<Request> {
  invoked(asked: Asked<Request>): void;
  /** @returns what is wrong with the answer */
  answered(asked: Asked<Request>): Objection | undefined;
  /** What has still to happen once the faults have ended; `recent` are the operations since then. */
  missing(recent: readonly Asked<Request>[]): Objection | undefined;
}

/** A figure of a run. Less is better, and the stage is passed at par or below. */
export type ChallengeScore = LabScore;

/** What servers and services did while the clients were busy. Messages to clients and to oneself do not count. */
export interface Usage {
  operations: number;
  messages: number;
  characters: number;
  longestMessage: number;
  saves: number;
}

/** A kind of run. */
export interface Trial {
  /** What happens in it, as a clause. */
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
  /** Between servers. Default 1 to 15 ms. */
  readonly latencyMs?: Millis;
  readonly faults?: (run: LiveRun, cast: Cast, calmAtMs: Millis) => void;
  /** Whether a request may go unanswered before the faults end. */
  readonly excusesSilence?: boolean;
  readonly score?: (usage: Usage, history: readonly Operation[]) => readonly ChallengeScore[];
}

export interface Level {
  readonly title: string;
  /** What a system that passes it does. */
  readonly claim: string;
  /** At most ten, the smallest first. */
  readonly trials: readonly Trial[];
}

export interface Challenge<Request extends CallRequest = CallRequest> {
  /** The name of the rule that `Auditor.answered` keeps. */
  readonly rule: string;
  readonly answerWithinMs: Millis;
  readonly services?: { readonly [node: NodeId]: AnyProtocol };
  next(turn: Turn): Request;
  note?(notes: Turn["notes"], request: Request, result: Data): void;
  auditor(cast: Cast): Auditor<Request>;
  readonly levels: readonly Level[];
}

/** How long after the faults have ended nothing may be missing any more. */
export const settleMs = 5000;

export const afterTheDeadline = (missing: string): string => `${settleMs / 1000} s after the last fault, ${missing}`;

export const serverOf = ({ servers, clients }: Cast, client: NodeId): NodeId => servers[clients.indexOf(client)]!;

export const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** A score, rounded up to two decimals, so that what is shown is what is compared. */
export function scored(name: string, value: number, unit: string, par: number): ChallengeScore {
  return { name, value: Math.max(0, Math.ceil(value * 100 - 1e-6) / 100), unit, par };
}
