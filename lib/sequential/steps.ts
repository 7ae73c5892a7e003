/** What sequential code is written with: each `yield*` hands wishes to the node that runs it. */
import { checkCount, checkTime } from "../options/errors";
import type { Data, Millis, NodeId, Out } from "../protocol";
import { withKind } from "./messages";
import type { CallRequest } from "./messages";

/** The fields of a node's state. */
export type StateFields = { [field: string]: Data };

/** What `node.local` may do: all that a handler may, except for timers. */
export type LocalOut = Omit<Out<Data, string, Data>, "setTimer" | "cancelTimer">;

/** A `call` or a `sleep` is given a ticket at once. A `wait` ends with the ticket that is done first, and its result. */
export type StepWish =
  | { readonly kind: "call"; readonly to: NodeId; readonly request: CallRequest }
  | { readonly kind: "sleep"; readonly ms: Millis }
  | { readonly kind: "wait" | "cancel"; readonly tickets: readonly number[] }
  | { readonly kind: "local"; readonly run: (state: never, out: LocalOut) => unknown };

/** Sequential code that ends with a result. Run it with `yield*`, which reads like `await`. */
export type Steps<Result = void> = Generator<StepWish, Result, unknown>;

/** What sequential code is given. Each method is used with `yield*`. */
export interface SequentialNode<State = {}> {
  /** The node's own name. */
  readonly self: NodeId;
  /** Sends a request, again and again until its reply arrives, and gives the reply's result. */
  call<Result = Data>(to: NodeId, request: CallRequest): Steps<Result>;
  /** Sends a message once, and does not wait. */
  send(to: NodeId, message: CallRequest): Steps;
  sleep(ms: Millis): Steps;
  /** Runs all at the same time, and gives their results in the order of the list. */
  all<Result>(list: readonly Steps<Result>[]): Steps<Result[]>;
  /** Runs all at the same time, gives the first `count` results as they came, and abandons the others. */
  first<Result>(count: number, list: readonly Steps<Result>[]): Steps<Result[]>;
  /** Gives the result, or undefined after `ms`. A call that is abandoned may still take effect. */
  within<Result>(ms: Millis, steps: Steps<Result>): Steps<Result | undefined>;
  /**
   * Reads or changes the node's state in one atomic step, and may save, choose or read the clock. Return what you need
   * from it as plain data: `run` must not change variables of the code around it.
   */
  local<Result>(run: (state: State, out: LocalOut) => Result): Steps<Result>;
}

function* waitFor(wish: StepWish): Steps<Data> {
  const ticket = (yield wish) as number;
  const [, result] = (yield { kind: "wait", tickets: [ticket] }) as [number, Data];
  return result;
}

export function call<Result = Data>(to: NodeId, request: CallRequest): Steps<Result> {
  const { kind } = withKind(request);
  if (kind === "ok") throw new RangeError('the kind of a request is "ok", which marks replies; use another');
  if ("id" in request) throw new RangeError(`the request ${kind} has a field id, which each call adds; rename yours`);
  return waitFor({ kind: "call", to, request }) as Steps<Result>;
}

function* local<Result>(run: (state: never, out: LocalOut) => Result): Steps<Result> {
  return (yield { kind: "local", run }) as Result;
}

export function* send(to: NodeId, message: CallRequest): Steps {
  yield* local((_state, out) => out.send(to, message));
}

function* sleep(ms: Millis): Steps {
  checkTime("ms", ms);
  yield* waitFor({ kind: "sleep", ms });
}

/** The first `count` branches that end, each with its place in the list. */
function* race<Result>(count: number, list: readonly Steps<Result>[]): Steps<[place: number, result: Result][]> {
  const ended: [number, Result][] = [];
  const waiting = new Map<number, readonly number[]>();
  function* advance(place: number, answer: unknown): Steps {
    waiting.delete(place);
    let next = list[place]!.next(answer);
    while (!next.done && next.value.kind !== "wait") next = list[place]!.next(yield next.value);
    if (next.done) ended.push([place, next.value]);
    else if (next.value.kind === "wait") waiting.set(place, next.value.tickets);
  }
  for (const place of list.keys()) yield* advance(place, undefined);
  const open = (): number[] => [...waiting.values()].flat();
  while (ended.length < count) {
    const done = (yield { kind: "wait", tickets: open() }) as [number, Data];
    yield* advance([...waiting].find(([, tickets]) => tickets.includes(done[0]))![0], done);
  }
  if (waiting.size > 0) yield { kind: "cancel", tickets: open() };
  return ended.slice(0, count);
}

function* all<Result>(list: readonly Steps<Result>[]): Steps<Result[]> {
  const ended = yield* race(list.length, list);
  return ended.toSorted(([one], [other]) => one - other).map(([, result]) => result);
}

function* first<Result>(count: number, list: readonly Steps<Result>[]): Steps<Result[]> {
  checkCount("count", count, 0);
  if (count > list.length)
    throw new RangeError(`count is ${count}; it must be at most the list's length, ${list.length}`);
  return (yield* race(count, list)).map(([, result]) => result);
}

function* within<Result>(ms: Millis, steps: Steps<Result>): Steps<Result | undefined> {
  const [result] = yield* first<Result | void>(1, [steps, sleep(ms)]);
  return result as Result | undefined;
}

export function nodeFor<State>(self: NodeId): SequentialNode<State> {
  return { self, call, send, sleep, all, first, within, local };
}
