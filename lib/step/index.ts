/**
 * `step`: one handler of a protocol as a pure function. The handler gets a private draft of the state and a recorder;
 * what comes back is the new state and the list of effects, in the order in which the handler asked for them. Like
 * the simulator, the checker and real processes, it calls the handler through `Recorder.perform`.
 */
import type { Data } from "../model/data";
import { cloneDraft } from "../model/data";
import type { AnyProtocol, NodeId } from "../protocol";
import { Recorder } from "./recorder";
import type { Effect, Environment, Input } from "./types";

export { runningHandler } from "./machine";
export { Recorder } from "./recorder";
export { HandlerError, handlerName, kindOf, Refusal } from "./types";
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
  const next = recorder.perform(protocol, self, cloneDraft(state), input);
  return { state: next, effects: recorder.effects, choices: recorder.choices };
}

/**
 * Every outcome of a step: the handler is run again for each prefix of choices, in lexicographic order.
 * @throws HandlerError with the handler's name where it throws or is not deterministic
 */
export function outcomes(
  protocol: AnyProtocol,
  self: NodeId,
  state: Data,
  input: Input,
  environment: Omit<Environment, "choose">,
): readonly Transition[] {
  const found: Transition[] = [];
  let prefix: number[] | undefined = [];
  while (prefix !== undefined) {
    const given: readonly number[] = prefix;
    const widths: number[] = [];
    const choose = (options: number): number => {
      widths.push(options);
      return given[widths.length - 1] ?? 0;
    };
    const transition = step(protocol, self, state, input, {
      ...environment,
      localTime: () => environment.localTime(),
      choose,
    });
    found.push(transition);
    prefix = nextPrefix(transition.choices, widths);
  }
  return found;
}

function nextPrefix(choices: readonly number[], widths: readonly number[]): number[] | undefined {
  for (let index = choices.length - 1; index >= 0; index--) {
    const choice = choices[index]!;
    if (choice + 1 < widths[index]!) return [...choices.slice(0, index), choice + 1];
  }
  return undefined;
}
