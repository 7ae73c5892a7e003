/**
 * What a recorded run keeps of every request, much as a tracing library would. The moving picture and the evidence of
 * incidents are made from it. A time is Infinity if its moment never came. The warm-up is not recorded.
 */
import type { Millis } from "../base/protocol";
import type { CallKind } from "./design";
import type { UserOutcome } from "./result";

/** One stay at one machine. A call that is sent again gets a new span. */
export interface Span {
  /** A call; or "web", the web server's work before the handler; "queued", a job's wait; or "job", its run. */
  readonly name: CallKind | "web" | "queued" | "job";
  readonly machine: string;
  readonly sentMs: Millis;
  arrivedMs: Millis;
  /** When it got a core. It was in the machine's queue from `arrivedMs` until the earlier of this and `endedMs`. */
  begunMs: Millis;
  /** When it left the machine. For a write, that is after the wait for replicas. */
  endedMs: Millis;
  /** "expired" is a rejection by `dropExpired`. "lost" means that the machine was down, or crashed meanwhile. */
  outcome: "open" | "ok" | "miss" | "rejected" | "expired" | "lost";
}

/** One try of a user: a line of the access log. */
export interface TryRecord {
  readonly sentMs: Millis;
  /** When the user got the reply, or stopped waiting. Whatever its spans do after a timeout is wasted work. */
  endedMs: Millis;
  outcome: "open" | "ok" | "rejected" | "timedOut" | "wrong";
  /** "web", and then the handler's calls in the order in which they were sent. */
  readonly spans: Span[];
  /** For a job that this try put into the queue: "queued", "job" and the job's calls, and again for each retry. */
  readonly jobSpans: Span[];
}

export interface UserRecord {
  /** The kind of request. */
  readonly request: string;
  readonly key: number;
  readonly isOverseas: boolean;
  readonly tries: TryRecord[];
  /** As the result counts it. */
  outcome: UserOutcome;
  /** Whether the result counts the user under `staleReads`, and under `lostWrites`. */
  isStale: boolean;
  isLost: boolean;
}

/** One entry of a shard's log. */
export interface WriteRecord {
  readonly user: UserRecord | undefined;
  readonly primary: string;
  readonly storedMs: Millis;
  /** By machine: when the entry was first on its disk, and when its reads could first see it. */
  readonly receivedMs: Record<string, Millis>;
  readonly appliedMs: Record<string, Millis>;
  /** When it was removed from the log, at a failover or because no disk had it any more. */
  discardedMs: Millis;
}

/** Both lists are in the order of time. */
export interface Recording {
  readonly users: UserRecord[];
  readonly writes: WriteRecord[];
  /** Is asked once for each user who arrives. Default: all are kept. */
  readonly keepsNextUser?: () => boolean;
}

export function openSpan(spans: Span[], name: Span["name"], machine: string, sentMs: Millis): Span {
  const span: Span = {
    name,
    machine,
    sentMs,
    arrivedMs: Infinity,
    begunMs: Infinity,
    endedMs: Infinity,
    outcome: "open",
  };
  spans.push(span);
  return span;
}

/** Only the first ending counts: a user does not see a reply after the timeout. */
export function close<Entry extends Span | TryRecord>(
  entry: Entry | undefined,
  outcome: Entry["outcome"],
  atMs: Millis,
): void {
  if (entry?.outcome !== "open") return;
  entry.outcome = outcome;
  entry.endedMs = atMs;
}
