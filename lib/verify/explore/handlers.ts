/**
 * Memoised handler calls: each runs once per distinct state and input of a node. A handler that reads the clock,
 * mutates its input or is nondeterministic is reported.
 */
import { canonical, PlainDataError, thawedCopy } from "../../model/data";
import type { Data } from "../../model/data";
import { readFunction } from "../../options/function-text";
import { HandlerError, Recorder } from "../../step";
import type { Effect, Environment, Input } from "../../step";
import { Remarks } from "../../step/types";
import { truncate } from "../../text/truncate";
import { namesGuard, typoFor } from "./guards";
import { HiddenState } from "./hidden-state";
import type { LocalStep } from "./hidden-state";
import type { Setting } from "./options";
import { PairMap } from "./tables";
import type { Values } from "./values";

/** One way in which a handler's run can end. */
export interface Outcome {
  /** The number of the node's new state. */
  readonly state: number;
  readonly effects: readonly Effect[];
  readonly choices: readonly number[];
  /** Where the node crashes within the step: how many of the effects take place. */
  readonly effectsKept?: number;
  /** Whether that crash also loses what the node has saved. */
  readonly savedLost?: boolean;
}

/** The arguments of a handler call. */
export interface HandlerCall {
  readonly node: number;
  /** The number of the node's state; for a start, the number of null. */
  readonly state: number;
  readonly input: Input;
}

/** The determinism check repeats this many first calls, and afterwards one in `sampled`. */
const checkedAtFirst = 3000;
const sampled = 16;
/** The maximum number of calls that are repeated at the end of the search. */
const checkedAtLast = 256;

/** A recorder that notes the names of the guards that it meets. */
class GuardRecorder extends Recorder {
  constructor(
    environment: Environment,
    private readonly met: Set<string>,
  ) {
    super(environment);
  }

  override guard(name: string, condition: boolean): boolean {
    this.met.add(name);
    return super.guard(name, condition);
  }

  override save(saved: Data): void {
    this.met.add("save");
    super.save(saved);
  }

  inspectLocal(run: (...given: never[]) => unknown): void {
    const { outside } = readFunction(run);
    if (outside.length === 0) return;
    this.remark(
      `runs may have been left out: a function of node.local writes to \`${outside.join("`, `")}\`, and the checker's ` +
        "replays skip that function. Return the value instead: const value = yield* node.local(…).",
    );
  }
}

export class Handlers {
  /** The number of handler calls that missed the cache. */
  runs = 0;
  /** The guards that handlers have met, by name, and `save` if anything was saved. */
  readonly guards = new Set<string>();
  /** Warnings about handler code that had no effect. */
  readonly remarks = new Remarks();
  /** Whether a message has arrived or a timer has fired; and whether that changed a state, a disk or the history. */
  hasReacted = false;
  hasChanged = false;
  private readonly known: PairMap[];
  private readonly outcomes: (readonly Outcome[])[] = [];
  /** The call of each entry in `outcomes`. */
  private readonly calls: HandlerCall[] = [];
  private readonly hidden: readonly HiddenState[];
  private readonly samples: { readonly call: HandlerCall; readonly outcomes: number }[] = [];
  private sampleEvery = 1;
  /** Called with a sample of the new calls, for further checks such as symmetry. */
  onLearned: ((call: HandlerCall, outcomes: readonly Outcome[]) => void) | undefined;

  constructor(
    private readonly values: Values,
    private readonly setting: Setting,
    /** Whether the order of a handler's effects matters: it does where a node can crash between two of them. */
    readonly orderMatters: boolean,
  ) {
    this.known = setting.nodes.map(() => new PairMap());
    this.hidden = setting.nodes.map(() => new HiddenState());
  }

  /**
   * Every outcome of a call.
   * @param inputNumber names `call.input`, distinct for distinct inputs
   * @throws HandlerError where the handler throws or breaks a rule for handlers
   */
  run(call: HandlerCall, inputNumber: number): readonly Outcome[] {
    const remembered = this.known[call.node]!.get(call.state, inputNumber);
    if (remembered >= 0) return this.outcomes[remembered]!;
    const outcomes = this.runOnce(call, false, this.hidden[call.node]);
    this.runs++;
    if (!this.hasChanged && call.input.kind !== "start") this.noteReaction(call, outcomes);
    if (this.runs <= checkedAtFirst || this.runs % sampled === 0) {
      this.runAgain(call, outcomes);
      this.onLearned?.(call, outcomes);
    }
    const number = this.outcomes.push(outcomes) - 1;
    this.known[call.node]!.set(call.state, inputNumber, number);
    this.calls.push(call);
    this.sample(call, number);
    return outcomes;
  }

  private noteReaction(call: HandlerCall, outcomes: readonly Outcome[]): void {
    this.hasReacted = true;
    this.hasChanged = outcomes.some(
      ({ state, effects }) =>
        state !== call.state || effects.some(({ kind }) => kind === "save" || kind === "invoke" || kind === "complete"),
    );
  }

  /** Runs the handler for every sequence of choices, in lexicographic order. */
  runOnce(call: HandlerCall, reversed: boolean, hidden?: HiddenState): readonly Outcome[] {
    const found: Outcome[] = [];
    let prefix: readonly number[] | undefined = [];
    while (prefix !== undefined) {
      const given: readonly number[] = prefix;
      const widths: number[] = [];
      const choose = (options: number): number => {
        widths.push(options);
        return given[widths.length - 1] ?? 0;
      };
      const recorder = this.recorder(call, choose);
      const state = this.perform(recorder, call, reversed, hidden);
      found.push({ state, effects: recorder.effects, choices: recorder.choices });
      prefix = following(recorder.choices, widths);
    }
    return found;
  }

  private recorder(call: HandlerCall, choose: (options: number) => number): GuardRecorder {
    const localTime = (): never => {
      throw this.error(call, "read its clock (out.localTime), but the checker has no clocks: use timers");
    };
    const knockedOut = { has: (guard: string): boolean => namesGuard(this.setting.knockedOut, guard) };
    const remark = (text: string): void => void this.remarks.add(text);
    const withdrawRemark = (text: string): void => this.remarks.withdraw(text);
    return new GuardRecorder({ localTime, choose, knockedOut, remark, withdrawRemark }, this.guards);
  }

  private perform(recorder: Recorder, call: HandlerCall, reversed: boolean, hidden?: HiddenState): number {
    const { node } = call;
    const given = this.values.value(call.state);
    const draft = reversed ? reversedFields(given) : thawedCopy(given);
    const input = reversed ? reversedInput(call.input) : call.input;
    const guards = this.guards.size;
    const after = recorder.perform(this.setting.protocols[node]!, this.setting.nodes[node]!, draft, input, true);
    if (this.guards.size > guards) this.refuseTypos([...this.guards].slice(guards));
    try {
      const number = this.values.intern(after, "state");
      hidden?.add(number, after);
      return number;
    } catch (error) {
      if (!(error instanceof PlainDataError)) throw error;
      throw this.error(call, `left something in its state that is not plain data: ${error.message}`, error);
    }
  }

  private refuseTypos(met: readonly string[]): void {
    const typo = met.map((guard) => typoFor(guard, this.setting.knockedOut)).find((found) => found !== undefined);
    if (typo !== undefined) throw new RangeError(`knockedOut names ${typo}`);
  }

  error(call: HandlerCall, reason: string, cause?: unknown): HandlerError {
    const protocol = this.setting.protocols[call.node]!;
    const options = cause === undefined ? undefined : { cause };
    return new HandlerError(protocol.name, this.setting.nodes[call.node]!, call.input, reason, options);
  }

  /** Runs a call a second time, with every object's fields in reverse order, and compares. */
  private runAgain(call: HandlerCall, expected: readonly Outcome[]): void {
    const reversed = this.runOnce(call, true);
    if (this.same(expected, reversed)) return;
    // Field order is the cause only if each order repeats its own outcome. With a counter outside the state, it does
    // not.
    for (const isReversed of [false, false, true, true]) {
      this.refuseChance(call, isReversed ? reversed : expected, isReversed);
    }
    throw this.error(
      call,
      "depends on the order of an object's fields: two equal states behave differently. " +
        "Go through the nodes in a fixed order (the protocol's members) rather than through Object.keys of a state",
    );
  }

  private refuseChance(call: HandlerCall, expected: readonly Outcome[], reversed = false): void {
    const again = this.runOnce(call, reversed);
    if (this.same(expected, again, true)) return;
    const which = expected.findIndex((outcome, index) => !this.same([outcome], again.slice(index, index + 1), true));
    throw this.error(
      call,
      `is not deterministic: run twice on the same state it gave ${this.describe(expected[which])} and then ` +
        `${this.describe(again[which])}. Chance is out.choose; everything that a handler remembers must be in its state`,
    );
  }

  private same(left: readonly Outcome[], right: readonly Outcome[], strictly = this.orderMatters): boolean {
    return (
      left.length === right.length &&
      left.every((outcome, index) => {
        const other = right[index]!;
        return (
          outcome.state === other.state &&
          effectsText(outcome.effects, strictly) === effectsText(other.effects, strictly)
        );
      })
    );
  }

  private describe(outcome: Outcome | undefined): string {
    if (!outcome) return "nothing";
    const text = canonical([this.values.value(outcome.state), outcome.effects]);
    return truncate(text, 160);
  }

  private sample(call: HandlerCall, outcomes: number): void {
    if (this.runs % this.sampleEvery !== 0) return;
    this.samples.push({ call, outcomes });
    if (this.samples.length < checkedAtLast) return;
    const kept = this.samples.filter((_, index) => index % 2 === 1);
    this.samples.splice(0, this.samples.length, ...kept);
    this.sampleEvery *= 2;
  }

  /** Repeats a sample of all calls, to detect data that a handler stores outside its state. */
  checkSamples(): void {
    for (const { call, outcomes } of this.samples) this.refuseChance(call, this.outcomes[outcomes]!);
  }

  /** Remarks on each protocol that behaves differently when its state is not copied: see `HiddenState`. */
  checkHiddenState(): void {
    const { members, protocols } = this.setting;
    const steps = members.map((): LocalStep[] => []);
    for (const [number, call] of this.calls.entries()) {
      for (const outcome of this.outcomes[number]!) {
        const repeat = (state: Data): Data | undefined => this.repeat(call, outcome, state);
        steps[call.node]?.push({ before: call.state, input: call.input, after: outcome.state, repeat });
      }
    }
    const reported = new Set<string>();
    for (const [node, own] of steps.entries()) {
      const { name } = protocols[node]!;
      const remark = reported.has(name) ? undefined : this.hidden[node]!.remarkOn(own);
      if (remark === undefined) continue;
      reported.add(name);
      this.remarks.add(`${name}: ${remark}`);
    }
  }

  private repeat(call: HandlerCall, expected: Outcome, state: Data): Data | undefined {
    let chosen = 0;
    const recorder = this.recorder(call, () => expected.choices[chosen++] ?? 0);
    try {
      const after = recorder.perform(
        this.setting.protocols[call.node]!,
        this.setting.nodes[call.node]!,
        state,
        call.input,
      );
      const outcome = { state: this.values.intern(after), effects: recorder.effects, choices: recorder.choices };
      return this.same([expected], [outcome]) ? after : undefined;
    } catch (error) {
      if (error instanceof HandlerError || error instanceof PlainDataError) return undefined;
      throw error;
    }
  }
}

/** The next sequence of choices in lexicographic order, up to where it differs from this one. */
function following(choices: readonly number[], widths: readonly number[]): readonly number[] | undefined {
  for (let index = choices.length - 1; index >= 0; index--) {
    if (choices[index]! + 1 < widths[index]!) return [...choices.slice(0, index), choices[index]! + 1];
  }
  return undefined;
}

function effectsText(effects: readonly Effect[], strictly: boolean): string {
  const texts = effects.map((effect) => canonical(effect));
  return (strictly ? texts : texts.toSorted()).join(";");
}

function reversedInput(input: Input): Input {
  if (input.kind === "message") return { ...input, message: reversedFields(input.message) };
  return input.kind === "start" ? { ...input, saved: reversedFields(input.saved) } : input;
}

/** A copy that may be written to, with the fields of every object in reverse order. */
function reversedFields(value: Data): Data {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item: Data) => reversedFields(item));
  const copy: { [field: string]: Data } = {};
  for (const [field, item] of Object.entries(value).toReversed()) copy[field] = reversedFields(item as Data);
  return copy;
}
