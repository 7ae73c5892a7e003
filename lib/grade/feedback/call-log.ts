/**
 * Records the calls that a check makes to an answer. When the check fails, the calls that led to the failure are taken
 * from here, so that no check has to describe them itself.
 */
import type { Data } from "../../model/data";
import type { Run } from "../../sim";
import type { GuestReply, GuestRequest } from "../realm/guest";
import type { Place } from "../realm/place";
import { withCleanUp } from "../../step/interrupt";

/** One recorded call and its reply. */
export interface Call {
  readonly request: GuestRequest;
  /** The request and the reply as JSON: unlike the objects in them, these never change. */
  readonly asked: string;
  readonly said: string;
  /** The object whose method was called, or that the call created; 0 for the answer's exports. */
  readonly objectId: number;
  /**
   * A copy of the answer in which calls can be made again.
   * @param place where the copy is made. Default: where the call was
   * @throws AnswerError where there is no such copy
   */
  readonly copy: (which: WhichCopy, place?: Place) => Copy;
  /** For a handler that `attempt` called: the call that left the state with which this one began, if any. */
  attempt?: { readonly after: Call | undefined };
}

/**
 * The copy that is being judged, one that is loaded afresh, or a fresh one where there can be one: the functions of a
 * notebook's cell exist only once.
 */
export type WhichCopy = "judged" | "fresh" | "any";

/** A copy of an answer. It makes a call again, with `asked` as its request, and returns the reply as text. */
export type Copy = (call: Call, asked?: string) => string;

/** The values that a check compared when it failed. */
export interface Compared {
  readonly expected: Data;
  readonly happened: Data;
  /** Whether two lists have one result for each step of a generated input. */
  readonly isStepwise?: boolean;
}

const firstMost = 200;
const callsMost = 5000;
export const recentMost = 12;
const lettersKeptMost = 2_000_000;

/** The calls of one check. */
export class CallLog {
  /** The first calls of the check. */
  readonly first: Call[] = [];
  /** The calls since the check began, or since its last input. Undefined where there are too many to keep. */
  calls: Call[] | undefined = [];
  /** The index in `calls` of the first call that the latest expectation covers. */
  from = 0;
  /** The latest simulation, unless the check has called the answer itself since then. */
  run: Run | undefined;
  compared: Compared | undefined;
  /** Whether the check ran out of steps, time or memory: then none of its calls is made again. */
  isCutOff = false;
  /** The last calls, however many there were. */
  readonly recent: Call[] = [];
  /** The call that made each object. */
  readonly created = new Map<number, Call>();
  private isJudged = false;
  private readonly leftBy = new WeakMap<object, Call>();

  private get latest(): Call | undefined {
    return this.recent.at(-1);
  }

  add(call: Call): void {
    if (this.first.length < firstMost) this.first.push(call);
    if (this.recent.push(call) > recentMost) this.recent.shift();
    if (call.request.kind === "create" && call.objectId !== 0) this.created.set(call.objectId, call);
    this.run = undefined;
    if (this.calls === undefined) return;
    if (this.isJudged) this.from = this.calls.length;
    this.isJudged = false;
    if (this.calls.push(call) > callsMost) this.calls = undefined;
  }

  /** Marks an expectation as met: the next call belongs to a new one. */
  met(): void {
    this.isJudged = true;
  }

  /** Replaces the recorded calls by these, such as those of one generated input. */
  restart(calls: readonly Call[] = []): void {
    this.calls = [...calls];
    this.from = 0;
    this.isJudged = false;
  }

  /** Drops the log's large parts, to free memory for the other checks. */
  trimmed(): this {
    const isLarge = (calls: Iterable<Call>): boolean =>
      [...calls].reduce((sum, { asked, said }) => sum + asked.length + said.length, 0) > lettersKeptMost;
    if (isLarge(this.calls ?? [])) this.calls = undefined;
    if (isLarge(this.created.values())) this.created.clear();
    if (isLarge(this.recent)) this.recent.length = 0;
    while (isLarge(this.first)) this.first.length >>= 1;
    return this;
  }

  /** Marks the handler call in `run` as made by `attempt`. @param stateOf extracts the resulting state */
  attempted<Result>(state: Data, run: () => Result, stateOf: (result: Result) => Data): Result {
    const before = this.latest;
    const after = isObject(state) ? this.leftBy.get(state) : undefined;
    try {
      const result = run();
      const left = stateOf(result);
      if (this.latest !== undefined && isObject(left)) this.leftBy.set(left, this.latest);
      return result;
    } finally {
      if (this.latest !== undefined && this.latest !== before) this.latest.attempt = { after };
    }
  }
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

let current: CallLog | undefined;

/** The log of the check that runs now. */
export const callLog = (): CallLog | undefined => current;

/** Runs a check whose calls go into `log`. */
export function logged<Result>(log: CallLog, run: () => Result): Result {
  current = log;
  return withCleanUp(run, () => (current = undefined));
}

/** Marks the start of a test case. Earlier calls were only setup, and are not shown if it fails. */
export function beginCase(): void {
  current?.restart();
}

export const replyOf = ({ said }: Pick<Call, "said">): GuestReply => JSON.parse(said) as GuestReply;

export const argumentsOf = ({ asked }: Pick<Call, "asked">): readonly Data[] =>
  (JSON.parse(asked) as { readonly args?: readonly Data[] }).args ?? [];

/** The calls that the check's latest expectation is about, and all that these depend on, in their order. */
export function failingCalls({ calls = [], from }: Pick<CallLog, "calls" | "from">, most: number): readonly Call[] {
  const needed = new Set(calls.slice(from));
  const objects = new Set<number>();
  /** The requests of the calls that are needed, in which the results of earlier calls may stand. */
  const requests: string[] = [];
  const explained = new Set<string>();
  for (const call of calls.toReversed()) {
    const given = resultsOf(call).filter((text) => !explained.has(text) && requests.some((one) => one.includes(text)));
    if (!needed.has(call) && !objects.has(call.objectId) && given.length === 0) continue;
    needed.add(call);
    if (needed.size > most) return [];
    for (const text of given) explained.add(text);
    if (call.objectId !== 0) objects.add(call.objectId);
    if (call.attempt?.after !== undefined) needed.add(call.attempt.after);
    requests.push(call.asked);
  }
  return calls.filter((call) => needed.has(call));
}

/** What a call returned or sent, as far as it can be recognised in another call's arguments. */
function resultsOf(call: Call): readonly string[] {
  const reply = replyOf(call);
  const sent = reply.kind === "handled" ? reply.effects.filter(([kind]) => kind === "send").map((one) => one[2]) : [];
  const returned = reply.kind !== "value" ? [] : call.request.kind === "calls" ? reply.value : [reply.value];
  const results = [...sent, ...(returned as unknown[])].filter(isObject);
  // A signature is recognised even where the message around it has been changed.
  const long = results
    .flatMap((result) => Object.values(result))
    .filter((one) => typeof one === "string" && one.length > 30);
  const texts = [...results, ...(long as string[])].map((value) => JSON.stringify(value));
  // A value that was also an argument did not originate in this call.
  return texts.filter((text) => text.length > 4 && !call.asked.includes(text));
}
