/**
 * A history as a list of calls and returns in the order of time.
 *
 * An operation comes before another where it returned before the other was called. Where both happened at the same
 * moment they count as concurrent, unless one client did both: a clock too coarse to tell is no proof of a mistake.
 * (Such a client's other operations at that moment are compared within a part of the model only, where it has parts.)
 */
import type { Data, Operation } from "../../protocol";
import { integers } from "./bits";

/** The calls and returns of some operations of a history. */
export interface Events {
  /** Operation `n` was called: `2 * n`; it returned: `2 * n + 1`. At one moment, calls come before returns. */
  readonly codes: Int32Array;
  /** For each operation, one that the same client finished at the very moment of this call; -1 for none. */
  readonly after: Int32Array;
}

/** Whether the operation was refused, and therefore certainly had no effect: `model.ts` says how that is recorded. */
export function wasRefused({ result }: Operation): boolean {
  return typeof result === "object" && result !== null && (result as { kind?: Data }).kind === "refused";
}

/** Whether `first` must take effect before `second`, which stands later in the history. */
export function comesBefore(first: Operation, second: Operation): boolean {
  if (first.returned === undefined || first.returned > second.invoked) return false;
  return first.returned < second.invoked || first.client === second.client;
}

/** The events of the operations at `indices`; the result numbers them by their position in `indices`. */
export function eventsOf(history: readonly Operation[], indices: readonly number[]): Events {
  const invoked = indices.map((index) => history[index]!.invoked);
  const returned = indices.map((index) => history[index]!.returned ?? Infinity);
  const calls = byTime(invoked);
  const returns = byTime(returned);
  while (returned[returns.at(-1) ?? -1] === Infinity) returns.pop();
  const codes = integers(calls.length + returns.length);
  for (let place = 0, call = 0, end = 0; place < codes.length; place++) {
    const isCall =
      end === returns.length || (call < calls.length && invoked[calls[call]!]! <= returned[returns[end]!]!);
    codes[place] = isCall ? 2 * calls[call++]! : 2 * returns[end++]! + 1;
  }
  return { codes, after: sameMoment(calls, (position) => history[indices[position]!]!) };
}

/** Positions sorted stably by time. It uses insertion sort, since histories are nearly sorted. */
function byTime(times: readonly number[]): number[] {
  const sorted: number[] = [];
  for (let position = 0, moves = 0; position < times.length; position++) {
    let place = position;
    for (; place > 0 && times[sorted[place - 1]!]! > times[position]!; place--) sorted[place] = sorted[place - 1]!;
    sorted[place] = position;
    moves += position - place;
    if (moves > 16 * times.length) return [...times.keys()].toSorted((a, b) => times[a]! - times[b]! || a - b);
  }
  return sorted;
}

function sameMoment(calls: readonly number[], at: (position: number) => Operation): Int32Array {
  const after = integers(calls.length).fill(-1);
  const latest = new Map<string, number>();
  for (const position of calls) {
    const { client, invoked } = at(position);
    const before = latest.get(client);
    if (before !== undefined && at(before).returned === invoked) after[position] = before;
    if (at(position).returned !== undefined) latest.set(client, position);
  }
  return after;
}
