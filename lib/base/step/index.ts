/**
 * `step`: one handler of a protocol as a pure function. It runs the handler on a copy of the state, and returns the new
 * state and the effects, in the order in which the handler requested them. Like the simulator, the model checker and
 * real processes, it calls the handler through `Recorder.perform`.
 */
import type { Data } from "../data/data";
import { cloneDraft } from "../data/data";
import type { AnyProtocol, NodeId } from "../protocol";
import { Recorder } from "./recorder";
import type { Effect, Environment, Input } from "./types";

export { runningHandler } from "./nondeterminism";
export { Recorder } from "./recorder";
export { HandlerError, handlerName, kindOf, Refusal, thrownText } from "./types";
export type { Effect, EffectSink, Environment, Input } from "./types";

/** The result of one step. */
export interface Transition {
  readonly state: Data;
  readonly effects: readonly Effect[];
  /** The indices that `choose` picked, in order. */
  readonly choices: readonly number[];
}

/** One run of the handler for `input` on a copy of `state` (which is null for a `start`). Pure, if the protocol is. */
export function step(
  protocol: AnyProtocol,
  self: NodeId,
  state: Data,
  input: Input,
  environment: Environment,
): Transition {
  const recorder = new Recorder(environment);
  const nextState = recorder.perform(protocol, self, cloneDraft(state), input);
  return { state: nextState, effects: recorder.effects, choices: recorder.choices };
}

/**
 * Every possible outcome of a step: runs the handler for each combination of `out.choose` results, in lexicographic
 * order.
 * @throws HandlerError with the handler's name where it throws or is not deterministic
 */
export function outcomes(
  protocol: AnyProtocol,
  self: NodeId,
  state: Data,
  input: Input,
  environment: Omit<Environment, "choose">,
): readonly Transition[] {
  const transitions: Transition[] = [];
  let prefix: number[] | undefined = [];
  while (prefix !== undefined) {
    const fixedChoices: readonly number[] = prefix;
    const optionCounts: number[] = [];
    const choose = (options: number): number => {
      optionCounts.push(options);
      return fixedChoices[optionCounts.length - 1] ?? 0;
    };
    const transition = step(protocol, self, state, input, {
      ...environment,
      localTime: () => environment.localTime(),
      choose,
    });
    transitions.push(transition);
    prefix = nextPrefix(transition.choices, optionCounts);
  }
  return transitions;
}

/**
 * The choices with which the next combination begins: `[0, 1]`, with two options each, is followed by `[1]`. Undefined
 * after the last combination.
 */
function nextPrefix(choices: readonly number[], optionCounts: readonly number[]): number[] | undefined {
  for (let index = choices.length - 1; index >= 0; index--) {
    const choice = choices[index]!;
    if (choice + 1 < optionCounts[index]!) return [...choices.slice(0, index), choice + 1];
  }
  return undefined;
}
