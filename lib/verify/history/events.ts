/**
 * A history as a list of calls and returns in the order of time.
 *
 * An operation precedes another if it returned before the other was called. If the return and the call have the same
 * time, the operations count as concurrent, since the clock may just be too coarse, unless one client did both. If the
 * model is partitioned (by key, say), that exception applies only within a partition.
 */
import type { Data, Operation } from "../../base/protocol";
import { integers } from "./bits";

/** The calls and returns of some operations of a history. */
export interface Events {
  /** The events: `2 * n` is the call of operation `n`, `2 * n + 1` its return. At equal times, calls come first. */
  readonly codes: Int32Array;
  /** For each operation, its client's previous operation if that returned at exactly the time of the call, or -1. */
  readonly after: Int32Array;
}

/** Whether the operation's result is `{ kind: "refused" }`, which means that it certainly had no effect. */
export function wasRefused({ result }: Operation): boolean {
  return typeof result === "object" && result !== null && (result as { kind?: Data }).kind === "refused";
}

/** Whether `first` must take effect before `second`. `second` must have the higher index in the history. */
export function comesBefore(first: Operation, second: Operation): boolean {
  if (first.returned === undefined || first.returned > second.invoked) return false;
  return first.returned < second.invoked || first.client === second.client;
}

/** The events of the operations at `indices`; the result numbers them by their position in `indices`. */
export function eventsOf(history: readonly Operation[], indices: readonly number[]): Events {
  const callTimes = indices.map((index) => history[index]!.invoked);
  const returnTimes = indices.map((index) => history[index]!.returned ?? Infinity);
  const calls = sortPositionsByTime(callTimes);
  const returns = sortPositionsByTime(returnTimes);
  while (returns.length > 0 && returnTimes[returns.at(-1)!] === Infinity) returns.pop();
  const codes = integers(calls.length + returns.length);
  let hasTie = false;
  for (let index = 0, nextCall = 0, nextReturn = 0; index < codes.length; index++) {
    const callTime = nextCall < calls.length ? callTimes[calls[nextCall]!]! : Infinity;
    const returnTime = nextReturn < returns.length ? returnTimes[returns[nextReturn]!]! : Infinity;
    hasTie ||= callTime === returnTime;
    codes[index] = callTime <= returnTime ? 2 * calls[nextCall++]! : 2 * returns[nextReturn++]! + 1;
  }
  if (!hasTie) return { codes, after: integers(calls.length).fill(-1) };
  return { codes, after: findSameTimePredecessors(calls, (position) => history[indices[position]!]!) };
}

/** Positions sorted stably by time. It uses insertion sort, since histories are nearly sorted. */
function sortPositionsByTime(times: readonly number[]): number[] {
  const sorted = times.map(() => 0);
  for (let position = 0, moves = 0; position < times.length; position++) {
    let index = position;
    for (; index > 0 && times[sorted[index - 1]!]! > times[position]!; index--) sorted[index] = sorted[index - 1]!;
    sorted[index] = position;
    moves += position - index;
    if (moves > 16 * times.length) return [...times.keys()].toSorted((a, b) => times[a]! - times[b]! || a - b);
  }
  return sorted;
}

/** Computes `Events.after`. */
function findSameTimePredecessors(calls: readonly number[], operationAt: (position: number) => Operation): Int32Array {
  const after = integers(calls.length).fill(-1);
  const latestByClient = new Map<string, number>();
  for (const position of calls) {
    const { client, invoked } = operationAt(position);
    const previous = latestByClient.get(client);
    if (previous !== undefined && operationAt(previous).returned === invoked) after[position] = previous;
    if (operationAt(position).returned !== undefined) latestByClient.set(client, position);
  }
  return after;
}
