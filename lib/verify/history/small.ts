/**
 * A fast path for small histories of registers, before anything is set up for the real search. It goes depth first
 * through the returns, and lets operations take effect as late as they can. It only ever finds an order: where it
 * finds none within a few steps for each operation, that proves nothing.
 */
import { checkPlain, sameData } from "../../model/data";
import type { Data, Operation } from "../../protocol";
import { eventsOf } from "./events";
import type { AnyModel, DeterministicModel } from "./model";
import { changesNothing } from "./operations";
import { groupsByPart } from "./parts";
import { registerOf } from "./register";

const operationsMax = 500;
const stepsPerOperation = 5;

export interface Guessed {
  /** Each part's order, as indices into the history. */
  readonly orders: readonly (readonly number[])[];
  readonly explored: number;
}

export function guessOrders(
  history: readonly Operation[],
  judged: readonly number[],
  model: AnyModel,
): Guessed | undefined {
  const register = registerOf(model);
  if (!register || judged.length > operationsMax) return undefined;
  const orders: (readonly number[])[] = [];
  let explored = 0;
  for (const indices of groupsByPart(history, judged, model)) {
    const guess = new Guess(history, indices, register);
    if (!guess.goOn(0, 0, register.initial, 0)) return undefined;
    orders.push(guess.order);
    explored += guess.steps;
  }
  return { orders, explored };
}

class Guess {
  readonly order: number[] = [];
  steps = 0;
  private readonly codes: Int32Array;
  private readonly after: Int32Array;
  private readonly operations: readonly Operation[];
  private readonly isQuiet: readonly boolean[];
  private readonly isDone: boolean[];
  /** Dead ends: hashes of the sets of applied operations, by register value. A collision can only miss an order. */
  private readonly failed = new Map<Data, Set<number>>();

  constructor(
    history: readonly Operation[],
    private readonly indices: readonly number[],
    private readonly register: DeterministicModel,
  ) {
    ({ codes: this.codes, after: this.after } = eventsOf(history, indices));
    this.operations = indices.map((index) => history[index]!);
    this.isQuiet = this.operations.map(({ operation, result, returned, client }) => {
      checkPlain(operation, "operation");
      checkPlain(result ?? null, "result");
      // Let the model reject an invalid operation, even one that no order needs.
      if (returned === undefined) register.apply(register.initial, operation, client);
      return changesNothing(operation, result);
    });
    this.isDone = this.operations.map(({ returned }, each) => returned === undefined && this.isQuiet[each]!);
  }

  /** Whether the rest has an order. Operations called before event `open`, or returned before `next`, are applied. */
  goOn(open: number, next: number, value: Data, hash: number): boolean {
    const { codes, isDone } = this;
    let [first, due] = [open, next];
    while (due < codes.length && ((codes[due]! & 1) === 0 || isDone[codes[due]! >>> 1]!)) due++;
    if (due === codes.length) return true;
    while (isDone[codes[first]! >>> 1]!) first++;
    if (this.failed.size > 0 && this.failed.get(value)?.has(hash) === true) return false;
    if (++this.steps > stepsPerOperation * isDone.length) return false;
    // A read-only operation that is possible now blocks nothing, so apply it at once.
    for (let place = first; place < due; place++) {
      const each = codes[place]! >>> 1;
      if (this.isQuiet[each]! && this.leaves(each, value) !== undefined)
        return this.take(each, first, due, value, hash);
    }
    // The operation that returns next is tried first, and then the others that have been called, the latest first.
    for (let place = due; place >= first; place--) {
      const each = codes[place]! >>> 1;
      const left =
        this.isQuiet[each]! || (place < due && codes[place]! + 1 === codes[due]) ? undefined : this.leaves(each, value);
      if (left !== undefined && this.take(each, first, due, left, hash)) return true;
    }
    this.failed.set(value, (this.failed.get(value) ?? new Set<number>()).add(hash));
    return false;
  }

  private take(each: number, open: number, next: number, left: Data, hash: number): boolean {
    this.isDone[each] = true;
    this.order.push(this.indices[each]!);
    const mixed = Math.imul(each + 1, 0x9e3779b1);
    if (this.goOn(open, next, left, (hash + Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b)) & 0x3fffffff)) return true;
    this.isDone[each] = false;
    this.order.pop();
    return false;
  }

  /** The value that an operation leaves if it takes effect now; undefined where it cannot. */
  private leaves(each: number, value: Data): Data | undefined {
    const before = this.after[each]!;
    if (this.isDone[each]! || (before >= 0 && !this.isDone[before]!)) return undefined;
    const { operation, result, client } = this.operations[each]!;
    const outcome = this.register.apply(value, operation, client);
    const fits = outcome.result === undefined || result === undefined || sameData(outcome.result, result);
    return fits ? outcome.state : undefined;
  }
}
