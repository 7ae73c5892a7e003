/**
 * A model's states and steps as small integers. The model is asked once for each pair of a state and an operation
 * with its result; after that a step is one look-up in a table.
 */
import { canonical, frozenCopy, sameData, thawedCopy } from "../../model/data";
import { printed } from "../../options/errors";
import type { Data, NodeId } from "../../protocol";
import type { AnyModel, DeterministicModel } from "./model";
import { PairTable, missing } from "./pair-table";
import { mayBeSilent, mustAnswer } from "./well-formed";

/** An operation with its result. Equal operations with equal results are one kind. */
export interface Kind {
  readonly operation: Data;
  /** Undefined if the result is unknown, or the operation never returned. */
  readonly result: Data | undefined;
  readonly client: NodeId;
}

/** The maximum number of (state, kind) pairs tried to infer which kinds are read-only. */
const triesMax = 50_000;

/** This many first steps are computed twice, to detect a model that has hidden state. */
const stepsAskedTwice = 100;

/** The result of `next` for a step that is not possible. */
export const impossible = -1;

export class StateSpace {
  readonly states: Data[] = [];
  readonly kinds: Kind[] = [];
  readonly initial: number;
  readonly #stateIds = new Map<string, number>();
  readonly #kindIds = new Map<string, number>();
  readonly #steps = new PairTable();
  readonly #several: (readonly number[])[] = [];
  readonly #quiet: boolean[] = [];
  readonly #blind: boolean[] = [];
  /** A warning about model behaviour that weakens the verdict. */
  remark: string | undefined;
  #candidates: number[] = [];
  #tries = 0;
  #asked = 0;
  #mistakes = 0;

  constructor(
    readonly model: AnyModel,
    private readonly isPure = false,
  ) {
    const { apply, next } = model as Partial<Record<"apply" | "next", unknown>>;
    if (typeof (apply ?? next) !== "function") {
      throw new TypeError(`${this.name}: the model has no function apply, and no function next; it needs one of them`);
    }
    this.initial = this.stateId(model.initial);
  }

  get name(): string {
    return this.model.name ?? "object";
  }

  stateId(state: Data): number {
    const key = canonical(state, `${this.name}: state`);
    const known = this.#stateIds.get(key);
    if (known !== undefined) return known;
    const id = this.states.push(frozenCopy(state)) - 1;
    this.#stateIds.set(key, id);
    // A mistake makes a new list of candidates, which this loop does not see.
    for (const kind of this.#candidates) if (this.isQuiet(kind) && this.#changes(id, kind)) this.#mistaken(kind);
    return id;
  }

  kindId(operation: Data, result: Data | undefined, client: NodeId): number {
    const answer = result === undefined ? "" : canonical(result, "result");
    let key = `${canonical(operation, "operation")} ${answer}`;
    if (this.model.perClient === true) key += ` ${client}`;
    const known = this.#kindIds.get(key);
    if (known !== undefined) return known;
    const id = this.kinds.push({ operation, result, client }) - 1;
    this.#kindIds.set(key, id);
    this.#blind.push(this.model.overwrites?.(operation) ?? false);
    if (this.model.readOnly) this.#quiet.push(this.model.readOnly(operation, result));
    else {
      this.#quiet.push(false);
      if (this.#tries < triesMax && !this.states.some((_, state) => this.#changes(state, id))) {
        this.#quiet[id] = true;
        this.#candidates.push(id);
      }
    }
    return id;
  }

  /**
   * Whether this kind is read-only, by the model's declaration or in every state seen so far. Results that rely on this
   * are invalid once `mistakes` has grown.
   */
  isQuiet(kind: number): boolean {
    return this.#quiet[kind]!;
  }

  /** Whether this kind is a blind write: always possible, and independent of the previous state. */
  isBlind(kind: number): boolean {
    return this.#blind[kind]!;
  }

  /** The number of steps computed by calling the model. */
  get asked(): number {
    return this.#asked;
  }

  /** How often a kind that had been assumed to be read-only turned out to change a state. */
  get mistakes(): number {
    return this.#mistakes;
  }

  #changes(state: number, kind: number): boolean {
    if (++this.#tries === triesMax) for (const each of this.#candidates) this.#mistaken(each);
    const next = this.next(state, kind);
    return next !== impossible && next !== state;
  }

  #mistaken(kind: number): void {
    this.#quiet[kind] = false;
    this.#candidates = this.#candidates.filter((each) => each !== kind);
    this.#mistakes++;
  }

  /**
   * The state after a step, or `impossible`, or, where there are several, a number below -1: `severalStates` has them.
   */
  next(state: number, kind: number): number {
    const known = this.#steps.get(state, kind);
    if (known !== missing) return known;
    const found = this.#ask(state, kind);
    let encoded = found.length === 0 ? impossible : found[0]!;
    if (found.length > 1) encoded = -1 - this.#several.push(found);
    this.#steps.add(state, kind, encoded);
    return encoded;
  }

  /** All states that a step may lead to. */
  allNext(state: number, kind: number): readonly number[] {
    const next = this.next(state, kind);
    if (next === impossible) return [];
    return next >= 0 ? [next] : this.severalStates(next);
  }

  severalStates(encoded: number): readonly number[] {
    return this.#several[-encoded - 2]!;
  }

  /** Up to `most` states, of those met so far, in which a step of this kind is possible. */
  statesBefore(kind: number, most: number): readonly number[] {
    const found: number[] = [];
    for (let state = 0, met = this.states.length; state < met && found.length < most; state++) {
      if (this.next(state, kind) !== impossible) found.push(state);
    }
    return found;
  }

  /** The kinds that write the value which this kind reads, according to the model. */
  seen(kind: number): readonly number[] {
    const { values } = this.model;
    const { operation, result } = this.kinds[kind]!;
    const seen = values?.sees(operation, result) ?? [];
    return [...this.kinds.keys()].filter((other) => {
      const left = values?.leaves(this.kinds[other]!.operation);
      return left !== undefined && seen.some((value) => sameData(value, left));
    });
  }

  /** What an operation of this kind might answer in this state, as far as the model says. */
  answers(state: number, kind: number): readonly Data[] {
    const { operation, client } = this.kinds[kind]!;
    if (this.model.answers) return this.model.answers(this.#draft(state), operation, client);
    if (!("apply" in this.model)) return [];
    const { result } = this.#apply(this.model, state, operation, client);
    return result === undefined ? [] : [result];
  }

  #ask(state: number, kind: number): readonly number[] {
    const first = this.#outcomes(state, kind);
    if (this.#asked++ < stepsAskedTwice && !this.isPure) {
      const second = this.#outcomes(state, kind);
      if (!sameData(first, second)) {
        throw new Error(
          `${this.name}: ${canonical(this.kinds[kind]!.operation)} in state ${canonical(this.states[state]!)} led to ` +
            `${canonical(first)}, and asked again to ${canonical(second)}; a model may depend on nothing else`,
        );
      }
    }
    if (first.length < 2) return first.map((each) => this.stateId(each));
    return [...new Set(first.map((each) => this.stateId(each)))];
  }

  #outcomes(state: number, kind: number): readonly Data[] {
    const { operation, result, client } = this.kinds[kind]!;
    if (!("apply" in this.model)) {
      const possible: unknown = this.model.next(this.#draft(state), operation, result, client);
      if (Array.isArray(possible) && !possible.includes(undefined)) return possible as readonly Data[];
      throw new TypeError(
        `${this.name}: next returned ${printed(possible)} for ${canonical(operation)}; it must return a list of states`,
      );
    }
    const outcome = this.#apply(this.model, state, operation, client);
    if (outcome.result === undefined && "result" in outcome) this.#notice(state, this.kinds[kind]!);
    if (result !== undefined && outcome.result !== undefined && !sameData(outcome.result, result)) return [];
    if (outcome.state === undefined) throw this.#noOutcome(outcome, operation);
    return [frozenCopy(outcome.state, `${this.name}: state`)];
  }

  /** A writable copy of a state for the model, because a write to the frozen original could fail silently. */
  #draft(state: number): Data {
    return thawedCopy(this.states[state]!);
  }

  /** Calls the model's `apply`. If a read returns undefined, as for a missing key, its result counts as null. */
  #apply(
    model: DeterministicModel,
    state: number,
    operation: Data,
    client: NodeId,
  ): { readonly state?: Data; readonly result?: Data } {
    const outcome = model.apply(this.#draft(state), operation, client);
    if (typeof outcome !== "object" || outcome === null) throw this.#noOutcome(outcome, operation);
    const isNothing = "result" in outcome && outcome.result === undefined && mustAnswer(operation);
    return isNothing ? { ...outcome, result: null } : outcome;
  }

  #noOutcome(outcome: unknown, operation: Data): TypeError {
    return new TypeError(
      `${this.name}: apply returned ${printed(outcome)} for ${canonical(operation)}; it must return { state, result }`,
    );
  }

  /** Warns that another operation returned undefined, which allows every result and may be a mistake. */
  #notice(state: number, { operation, result }: Kind): void {
    if ((result ?? null) === null || mayBeSilent(operation)) return;
    this.remark ??=
      `the model answers undefined to ${canonical(operation)} in state ${canonical(this.states[state]!)}, so any ` +
      "result would do. If it should find nothing, let it answer null";
  }
}
