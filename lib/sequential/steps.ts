/** The `node` that sequential code is given: its methods, and the checks of their arguments. */
import { checkCount, checkTime, OptionError } from "../options/errors";
import type { Data, Millis, NodeId } from "../protocol";
import { withKind } from "./messages";
import type { CallRequest } from "./messages";
import { isSteps, operation, refusing } from "./operation";
import type { LocalOut, Steps } from "./operation";
import { race, waitFor } from "./race";
import type { Finished } from "./race";

export type { LocalOut, Steps, StepWish } from "./operation";

/** The fields of a node's state. */
export type StateFields = { [field: string]: Data };

/**
 * Plain data that does not name `boolean`, so that TypeScript infers `boolean` from `{ done: false }`, and not `false`.
 */
type Widening = null | { valueOf(): boolean } | number | string | readonly Widening[] | InferredFields;

/** The fields of a state whose type is inferred from its first value. */
export type InferredFields = { readonly [field: string]: Widening };

type ResultOf<Branch> = Branch extends Steps<infer Result> ? Result : never;

/** The `node` argument of sequential code. Each method is used with `yield*`. See docs/sequential-code.md. */
export interface SequentialNode<State = {}> {
  /** The node's own name. */
  readonly self: NodeId;
  /** Sends a request, again and again until its reply arrives, and gives the reply's result. */
  call<Result = Data>(to: NodeId, request: CallRequest): Steps<Result>;
  /** Sends a message once, and does not wait. */
  send(to: NodeId, message: CallRequest): Steps;
  /** Waits for this time, or for a random time in this range. */
  sleep(ms: Millis | readonly [min: Millis, max: Millis]): Steps;
  /**
   * Runs all at the same time, and gives their results in the order of the list. If one throws, the others are
   * abandoned.
   */
  all<List extends readonly [Steps<unknown>, ...Steps<unknown>[]]>(
    list: List,
  ): Steps<{ -readonly [Place in keyof List]: ResultOf<List[Place]> }>;
  all<Result>(list: readonly Steps<Result>[]): Steps<Result[]>;
  all<Branch extends Steps<unknown>>(list: readonly Branch[]): Steps<ResultOf<Branch>[]>;
  /** Runs all at the same time, gives the first `count` results as they came, and abandons the others. */
  first<Result>(count: number, list: readonly Steps<Result>[]): Steps<Result[]>;
  first<List extends readonly Steps<unknown>[]>(count: number, list: List): Steps<ResultOf<List[number]>[]>;
  /**
   * Gives the result, or abandons the steps after `ms` and gives `onTimeout` (default: undefined). Abandoned code runs
   * only its `finally` blocks. An abandoned call may still take effect.
   */
  within<Result, const Timeout>(ms: Millis, steps: Steps<Result>, onTimeout: Timeout): Steps<Result | Timeout>;
  within<Result>(ms: Millis, steps: Steps<Result>): Steps<Result | undefined>;
  /**
   * Reads or changes the node's state in one atomic step, and may save, choose or read the clock. Return what you need
   * from it as plain data: `run` must not change variables of the code around it.
   */
  local<Result>(run: (state: State, out: LocalOut) => Result): Steps<Result>;
}

export function call<Result = Data>(to: NodeId, request: CallRequest): Steps<Result> {
  return refusing(() => {
    const { kind } = withKind(request);
    if (kind === "ok") throw new RangeError('the kind of a request is "ok", which marks replies; use another');
    if ("id" in request) throw new RangeError(`the request ${kind} has a field id, which each call adds; rename yours`);
    return operation(`${to}.${kind}`, waitFor({ kind: "call", to, request }) as Steps<Result>);
  });
}

/** How the function of a `node.local` ended. */
export type LocalOutcome = { readonly value: unknown } | { readonly error: unknown };

function* runLocally(run: (state: never, out: LocalOut) => unknown): Steps<unknown> {
  const outcome = (yield { kind: "local", run }) as LocalOutcome;
  if ("error" in outcome) throw outcome.error;
  return outcome.value;
}

function local(run: (state: never, out: LocalOut) => unknown): Steps<unknown> {
  return refusing(() => {
    if (typeof run !== "function") throw new OptionError("the argument of node.local", run, "a function: (state) => …");
    return operation("node.local", runLocally(run));
  });
}

export function send(to: NodeId, message: CallRequest): Steps {
  return operation(`${to}.${message?.kind ?? "send"}`, runLocally((_state, out) => out.send(to, message)) as Steps);
}

function sleep(time: Millis | readonly [Millis, Millis]): Steps<unknown> {
  return refusing(() => {
    const [ms, maxMs] = Array.isArray(time) ? time : [time, time];
    checkTime("ms", ms);
    checkTime("ms", maxMs);
    if (ms > maxMs) throw new OptionError("ms", time, "a time, or [min, max] with min <= max");
    return operation("node.sleep", waitFor({ kind: "sleep", ms, maxMs }));
  });
}

function checkBranches(method: string, list: readonly unknown[]): void {
  if (!Array.isArray(list)) throw new OptionError(`the list of ${method}`, list, "an array of calls");
  for (const branch of list) {
    if (isSteps(branch)) continue;
    const allowed = "a call or a generator that has not run yet: work(), not work or yield* work()";
    throw new OptionError(`a branch of ${method}`, branch, allowed);
  }
}

const asTheyCame = (finished: readonly Finished[]): unknown[] => finished.map(([, result]) => result);
const asListed = (finished: readonly Finished[]): unknown[] =>
  asTheyCame(finished.toSorted(([one], [other]) => one - other));

function all(list: readonly Steps<unknown>[]): Steps<unknown> {
  return refusing(() => {
    checkBranches("node.all", list);
    return operation("node.all", race(Infinity, list, asListed));
  });
}

function first(count: number, list: readonly Steps<unknown>[]): Steps<unknown> {
  return refusing(() => {
    checkCount("count", count, 0);
    checkBranches("node.first", list);
    if (count > list.length)
      throw new RangeError(`count is ${count}; it must be at most the list's length, ${list.length}`);
    return operation("node.first", race(count, list, asTheyCame));
  });
}

function within(ms: Millis, steps: Steps<unknown>, onTimeout?: unknown): Steps<unknown> {
  return refusing(() => {
    checkTime("ms", ms);
    checkBranches("node.within", [steps]);
    const resultOf = ([winner]: readonly Finished[]): unknown => (winner?.[0] === 0 ? winner[1] : onTimeout);
    return operation("node.within", race(1, [steps, sleep(ms)], resultOf));
  });
}

export function nodeFor<State>(self: NodeId): SequentialNode<State> {
  return { self, call, send, sleep, all, first, within, local } as SequentialNode<State>;
}
