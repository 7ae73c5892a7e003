/**
 * A fast path of `checkLinearizable` for small histories of registers, which avoids setting up the full search. It goes
 * depth first through the returns, and lets operations take effect as late as possible. It gives up after a few steps
 * per operation, so it can find a linearization but never prove a violation.
 */
import { checkPlain, sameData } from "../../base/data/data";
import type { Data, Operation } from "../../base/protocol";
import { eventsOf } from "./events";
import type { AnyModel, DeterministicModel } from "./model";
import { changesNothing } from "./operations";
import type { Fields } from "./operations";
import { groupsByPart } from "./parts";
import { registerOf } from "./register";

const maxOperations = 500;
const maxStepsPerOperation = 5;

/** The linearizations that the fast path found, and the number of search steps that it took. */
export interface Guessed {
  /** The order of each partition (key), as indices into the history. */
  readonly orders: readonly (readonly number[])[];
  readonly explored: number;
}

/** Tries the fast path. Undefined if it does not apply, or finds no linearization. */
export function guessOrders(
  history: readonly Operation[],
  checkedIndices: readonly number[],
  model: AnyModel,
): Guessed | undefined {
  const register = registerOf(model);
  if (!register || checkedIndices.length > maxOperations) return undefined;
  const orders: (readonly number[])[] = [];
  let explored = 0;
  for (const indices of groupsByPart(history, checkedIndices, model)) {
    const search = new QuickSearch(history, indices, register);
    if (!search.searchFrom(0, 0, model.initial, 0)) return undefined;
    orders.push(search.order);
    explored += search.steps;
  }
  return { orders, explored };
}

class QuickSearch {
  /** The operations applied so far, as indices into the history. */
  readonly order: number[] = [];
  /** The number of search states expanded. */
  steps = 0;
  /** The events in order: `2 * n` is the call of operation `n`, and `2 * n + 1` its return. */
  private readonly codes: Int32Array;
  /** For each operation, its client's previous operation if that returned at exactly the time of the call, or -1. */
  private readonly predecessors: Int32Array;
  private readonly operations: readonly Operation[];
  private readonly isReadOnly: readonly boolean[];
  /** By position in `operations`: the value that a blind write leaves; undefined for any other operation. */
  private readonly written: readonly (Data | undefined)[];
  /** By position in `operations`: whether the operation has been applied, or need not be. */
  private readonly isDone: boolean[];
  /** Dead ends: register values, by the hash of the set of applied operations. A collision can only miss an order. */
  private readonly deadEnds = new Map<number, Data[]>();

  constructor(
    history: readonly Operation[],
    private readonly indices: readonly number[],
    private readonly register: DeterministicModel,
  ) {
    ({ codes: this.codes, after: this.predecessors } = eventsOf(history, indices));
    this.operations = indices.map((index) => history[index]!);
    this.isReadOnly = this.operations.map(({ operation, result, returned, client }) => {
      checkPlain(operation, "operation");
      checkPlain(result ?? null, "result");
      // Let the model reject an invalid operation, even one that no order needs.
      if (returned === undefined) register.apply(register.initial, operation, client);
      return changesNothing(operation, result);
    });
    this.written = this.operations.map(({ operation }) => register.values!.leaves(operation));
    this.isDone = this.operations.map(({ returned }, position) => returned === undefined && this.isReadOnly[position]!);
  }

  /**
   * Whether the remaining operations can be linearized from the register's `value`. All operations called before the
   * event index `callCursor`, or returned before `returnCursor`, have been applied; `hash` identifies the applied set.
   */
  searchFrom(callCursor: number, returnCursor: number, value: Data, hash: number): boolean {
    const { codes, isDone } = this;
    let firstPendingCall = callCursor;
    let nextReturn = returnCursor;
    while (nextReturn < codes.length && ((codes[nextReturn]! & 1) === 0 || isDone[codes[nextReturn]! >>> 1]!))
      nextReturn++;
    if (nextReturn === codes.length) return true;
    while (isDone[codes[firstPendingCall]! >>> 1]!) firstPendingCall++;
    if (this.deadEnds.size > 0 && this.deadEnds.get(hash)?.includes(value) === true) return false;
    if (++this.steps > maxStepsPerOperation * isDone.length) return false;
    // A read-only operation that is possible now blocks nothing, so apply it at once.
    for (let eventIndex = firstPendingCall; eventIndex < nextReturn; eventIndex++) {
      const position = codes[eventIndex]! >>> 1;
      if (!isDone[position]! && this.isReadOnly[position]! && this.valueAfter(position, value) !== undefined)
        return this.tryOperation(position, firstPendingCall, nextReturn, value, hash);
    }
    // The operation that returns next is tried first, and then the others that have been called, the latest first.
    for (let eventIndex = nextReturn; eventIndex >= firstPendingCall; eventIndex--) {
      const position = codes[eventIndex]! >>> 1;
      const nextValue =
        this.isReadOnly[position]! || (eventIndex < nextReturn && codes[eventIndex]! + 1 === codes[nextReturn])
          ? undefined
          : this.valueAfter(position, value);
      if (nextValue !== undefined && this.tryOperation(position, firstPendingCall, nextReturn, nextValue, hash))
        return true;
    }
    if (!this.deadEnds.get(hash)?.push(value)) this.deadEnds.set(hash, [value]);
    return false;
  }

  private tryOperation(
    position: number,
    callCursor: number,
    returnCursor: number,
    nextValue: Data,
    hash: number,
  ): boolean {
    this.isDone[position] = true;
    this.order.push(this.indices[position]!);
    const mixed = Math.imul(position + 1, 0x9e3779b1);
    if (
      this.searchFrom(
        callCursor,
        returnCursor,
        nextValue,
        (hash + Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b)) & 0x3fffffff,
      )
    )
      return true;
    this.isDone[position] = false;
    this.order.pop();
    return false;
  }

  /** The register's value if the operation takes effect now; undefined if it cannot. */
  private valueAfter(position: number, value: Data): Data | undefined {
    const predecessor = this.predecessors[position]!;
    if (this.isDone[position]! || (predecessor >= 0 && !this.isDone[predecessor]!)) return undefined;
    if (this.written[position] !== undefined) return this.written[position];
    const { operation, result, client } = this.operations[position]!;
    const { kind } = operation as Fields;
    if (kind === "read" || kind === "get") return result === undefined || sameData(value, result) ? value : undefined;
    const outcome = this.register.apply(value, operation, client);
    const matchesResult = outcome.result === undefined || result === undefined || sameData(outcome.result, result);
    return matchesResult ? outcome.state : undefined;
  }
}
