/** Concurrent branches within one task: what `node.all`, `node.first` and `node.within` are built on. */
import { printed } from "../options/errors";
import type { Data } from "../protocol";
import { remark, stackOf } from "./operation";
import type { Steps, StepWish } from "./operation";

/** The answer to a `wait` whose branch is abandoned. */
const abandon = Symbol("abandon");

type Wakeup = readonly [ticket: number, result: Data] | typeof abandon;

/** Starts a call or a sleep, and waits for it. */
export function* waitFor(command: StepWish): Steps<Data | undefined> {
  const tickets = [(yield command) as number];
  const wakeup = (yield { kind: "wait", tickets }) as Wakeup;
  if (wakeup !== abandon) return command.kind === "call" ? wakeup[1] : undefined;
  yield { kind: "cancel", tickets };
  return undefined;
}

/** Stops waiting code, and runs its `finally` blocks from the inside out. */
function* unwind(steps: Steps<unknown>, tickets: readonly number[]): Steps {
  for (const [depth, frame] of stackOf(steps).entries()) {
    try {
      let next = depth === 0 ? frame.next(abandon) : frame.return(undefined);
      while (!next.done) next = frame.next(yield next.value);
    } catch (error) {
      remarkOnLost(error);
    }
  }
  // Code that drives a call by hand, with `next`, hides it from `stackOf`.
  yield { kind: "cancel", tickets };
}

function remarkOnLost(error: unknown): void {
  const text = (error as Partial<Error> | null | undefined)?.message ?? error;
  remark(`an abandoned branch threw ${printed(text)}, which no caller receives. Catch it inside the branch.`);
}

/** A branch's index in the list, and its result. */
export type Finished = readonly [place: number, result: unknown];

/**
 * Runs all branches until `count` have finished, one throws, or the race itself is abandoned. It then unwinds the
 * others, and ends when their `finally` blocks have.
 * @param resultOf is given the branches that finished, in that order
 */
export function* race<Result>(
  count: number,
  list: readonly Steps<unknown>[],
  resultOf: (finished: readonly Finished[]) => Result,
): Steps<Result> {
  const finished: Finished[] = [];
  const errors: unknown[] = [];
  const waiting = new Map<number, { readonly steps: Steps<unknown>; readonly tickets: readonly number[] }>();
  let isAbandoned = false;
  const isDecided = (): boolean => isAbandoned || errors.length > 0 || finished.length >= Math.min(count, list.length);

  function* advance(place: number, steps: Steps<unknown>, answer?: Wakeup): Steps {
    try {
      let next = steps.next(answer);
      for (; !next.done; next = steps.next(yield next.value)) {
        // A mistaken bare `yield` is passed on, for the node to refuse.
        if (next.value?.kind === "wait") return void waiting.set(place, { steps, tickets: next.value.tickets });
      }
      if (!isDecided()) finished.push([place, next.value]);
    } catch (error) {
      if (!isDecided()) errors.push(error);
      else if (errors.length === 0) remarkOnLost(error);
    }
    waiting.delete(place);
  }

  function* advanceNext(): Steps {
    const open = [...waiting.values()].flatMap(({ tickets }) => tickets);
    const wakeup = (yield { kind: "wait", tickets: open }) as Wakeup;
    if (wakeup === abandon) return void (isAbandoned = true);
    const [place, { steps }] = [...waiting].find(([, { tickets }]) => tickets.includes(wakeup[0]))!;
    yield* advance(place, steps, wakeup);
  }

  for (const [place, steps] of list.entries()) yield* advance(place, steps[Symbol.iterator]());
  while (!isDecided()) yield* advanceNext();
  for (const [place, { steps, tickets }] of waiting) yield* advance(place, unwind(steps, tickets));
  while (waiting.size > 0) yield* advanceNext();
  if (errors.length > 0) throw errors[0];
  return resultOf(finished);
}
