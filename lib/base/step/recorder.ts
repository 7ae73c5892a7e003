/**
 * Calls a protocol's handlers for every host (simulator, model checker, real process, grader), and implements their
 * `out` argument, which validates and freezes effects.
 */
import type { Data } from "../data/data";
import { checkPlain, frozenCopy, PlainDataError, thawedCopy } from "../data/data";
import type { AnyProtocol, Millis, NodeId, Out } from "../protocol";
import { messageOf } from "../text/error-message";
import { currentStep } from "./current-out";
import { handlerMonitor } from "./nondeterminism";
import { isDiscardedData, returnedStateProblem, asyncHandlerProblem } from "./returned";
import { HandlerError, handlerName, Refusal, thrownText } from "./types";
import type { Effect, EffectSink, Environment, Input, RemarkWeight } from "./types";

/** A handler that sends more than this in one step is taken to be in an infinite loop. */
const maxSendsPerStep = 1_000_000;

/** A sink that collects effects in a list. */
class EffectList implements EffectSink {
  constructor(private readonly list: () => Effect[]) {}

  send(to: NodeId, message: Data): void {
    this.list().push({ kind: "send", to, message });
  }

  setTimer(timer: string, minMs: Millis, maxMs: Millis): void {
    this.list().push({ kind: "setTimer", timer, minMs, maxMs });
  }

  cancelTimer(timer: string): void {
    this.list().push({ kind: "cancelTimer", timer });
  }

  save(saved: Data): void {
    this.list().push({ kind: "save", saved });
  }

  invoke(operation: Data): void {
    this.list().push({ kind: "invoke", operation });
  }

  complete(result: Data): void {
    this.list().push({ kind: "complete", result });
  }
}

/**
 * The `out` of a step: validates and freezes the handler's effects and passes them to a sink. Code that may mutate its
 * states, as the simulator does, reuses one recorder and calls `perform`, which avoids a copy. Other code calls `step`.
 */
export class Recorder implements Out<Data, string, Data> {
  /** The effects of this step, unless the host has its own sink. */
  effects: Effect[] = [];
  /** The indices that `choose` picked in this step. */
  choices: number[] = [];
  /** Whether the handler read its clock. */
  readClock = false;
  /** The input of the last handler call. */
  input: Input | undefined;
  private protocol: AnyProtocol | undefined;
  /** The node whose handler is running, or ran last. */
  private self: NodeId = "";
  private running = false;
  /** How many messages this step has sent. */
  private sentCount = 0;
  /** How many times a handler has returned an object. */
  private returnedObjectCount = 0;
  /** The first error that `out` threw in this step. It fails the step even if the handler catches it. */
  private readonly firstFailure: { error: unknown } = { error: undefined };

  constructor(
    private readonly environment: Environment,
    private readonly sink: EffectSink = new EffectList(() => this.effects),
  ) {}

  /**
   * Runs the handler for `input` on `draft`, which it may change, and returns the node's new state.
   * @param checkMutation also checks that the handler leaves its message unchanged. Notebook cells do not run in strict
   *   mode, so a write to a frozen message fails silently, and freezing alone would not show it.
   * @throws HandlerError if the handler throws, changes the message, or returns a new state, a promise or a generator
   */
  perform(protocol: AnyProtocol, self: NodeId, draft: Data, input: Input, checkMutation = false): Data {
    if (this.effects.length > 0) this.effects = [];
    if (this.choices.length > 0) this.choices = [];
    this.readClock = false;
    this.input = input;
    this.protocol = protocol;
    this.self = self;
    this.running = true;
    this.sentCount = 0;
    this.firstFailure.error = undefined;
    // While `handling` is non-zero, a call of a forbidden built-in such as `Math.random` puts an error text in `asked`.
    handlerMonitor.handling = 1;
    if (handlerMonitor.recorder !== this) handlerMonitor.recorder = this;
    handlerMonitor.asked = undefined;
    currentStep.out = this;
    try {
      const state = this.dispatch(protocol, self, draft, checkMutation ? unfrozenCopyOf(input) : input, input);
      if (this.firstFailure.error !== undefined) throw this.firstFailure.error;
      if (handlerMonitor.asked !== undefined) throw this.failure(handlerMonitor.asked);
      return state;
    } catch (error) {
      throw this.toHandlerError(error);
    } finally {
      this.running = false;
      currentStep.out = undefined;
      handlerMonitor.handling = 0;
    }
  }

  /** The handler that runs now, or ran last: `raft: onTimer(election) on node A`. */
  get handler(): string {
    return `${this.protocol!.name}: ${handlerName(this.input!)} on node ${this.self}`;
  }

  /**
   * Checks that `state` is plain data, which a host that never copies its states would otherwise not find out.
   * @throws HandlerError that names the handler that ran last, and the field
   */
  checkState(state: Data): void {
    try {
      checkPlain(state, "state");
    } catch (error) {
      throw this.failure(`left something in its state that is not plain data: ${(error as Error).message}`, error);
    }
  }

  /** Calls the handler for `input`, which is either `original` or an unfrozen copy that is checked for changes. */
  private dispatch(protocol: AnyProtocol, self: NodeId, draft: Data, input: Input, original: Input): Data {
    let returnValue: unknown;
    let state = draft;
    if (input.kind === "message") returnValue = protocol.onMessage(draft, input.message, input.from, this);
    else if (input.kind === "timer") returnValue = this.fire(protocol, draft, input.timer);
    else state = protocol.start(self, thawedCopy(input.saved), this);
    if (returnValue !== undefined) this.checkReturned(returnValue, draft, input);
    if (input !== original) this.checkInputUnchanged(input, original);
    if (original.kind === "start") this.checkStart(state);
    return state;
  }

  private fire(protocol: AnyProtocol, draft: Data, timer: string): unknown {
    if (!protocol.onTimer) {
      throw this.failure("was called, but the protocol has no onTimer handler; write onTimer(state, timer, out) { … }");
    }
    return protocol.onTimer(draft, timer, this);
  }

  /**
   * Rejects a return value that was meant to have an effect. Other values are fine: arrow functions often return one.
   */
  private checkReturned(returnValue: unknown, state: Data, input: Input): void {
    if (!isObject(returnValue) && typeof state === "object") return;
    // Allow a handler with an empty state to return its message, as `(_, message) => (last = message)` does.
    if (input.kind === "message" && returnValue === input.message && isObject(state) && Object.keys(state).length === 0)
      return;
    const name = input.kind === "timer" ? "onTimer" : "onMessage";
    const handler = this.protocol![name];
    const reason = asyncHandlerProblem(returnValue) ?? returnedStateProblem(returnValue, state, handler);
    if (reason !== undefined) throw this.failure(reason);
    if (!isObject(returnValue) || returnValue === state) return;
    // Searching the state is slow: check the first 64 returned objects, then only at powers of two.
    const count = ++this.returnedObjectCount;
    if ((count > 64 && (count & (count - 1)) !== 0) || !isDiscardedData(returnValue, state, handler)) return;
    this.remark(
      `${name} returns an object, which is ignored. Change the state in place, and send a reply with out.send(from, …).`,
      "doubt",
    );
  }

  private checkStart(state: unknown): void {
    if (state === undefined) throw this.failure("returned nothing; start must return the node's whole state");
    const reason = asyncHandlerProblem(state);
    if (reason !== undefined) throw this.failure(reason);
    this.checkState(state as Data);
  }

  private checkInputUnchanged(input: Input, original: Input): void {
    if (input.kind !== "message" || original.kind !== "message") return;
    const difference = firstDifference(original.message, input.message, "message");
    if (difference) throw this.failure(`changed ${difference}, which it shares with other nodes: copy it first`);
    deepFreeze(input.message);
  }

  private toHandlerError(error: unknown): HandlerError {
    // Cancel any real timers that the handler has set.
    if (handlerMonitor.asked !== undefined) for (const cancel of handlerMonitor.cancels.splice(0)) cancel();
    return error instanceof HandlerError ? error : this.failure(reasonOf(error), error);
  }

  /** Creates the error for the current handler, and records it so that the step fails even if it is caught. */
  private failure(reason: string, cause?: unknown): HandlerError {
    const { protocol, self, input } = this;
    return this.recordError(
      new HandlerError(protocol!.name, self, input!, reason, cause === undefined ? undefined : { cause }),
    );
  }

  private recordError<Thrown>(error: Thrown): Thrown {
    this.firstFailure.error ??= error;
    return error;
  }

  /** Reports a warning about the protocol's code to the host. */
  remark(text: string, weight?: RemarkWeight): void {
    this.environment.remark?.(`${this.protocol!.name}: ${text}`, weight);
  }

  /** Removes a warning that has turned out to be unfounded. */
  withdrawRemark(text: string): void {
    this.environment.withdrawRemark?.(`${this.protocol!.name}: ${text}`);
  }

  private freezeArgument<T>(value: T, call: string, path: string): T {
    try {
      return frozenCopy(value, path);
    } catch (error) {
      throw this.failure(`called ${call}: ${(error as Error).message}`, error);
    }
  }

  /** Throws if no handler is running: calling a stored `out` later would change the run from outside a step. */
  private assertRunning(call: string): void {
    if (this.running) return;
    throw new Error(`out.${call} was called after its handler had returned; use the out that each handler is given`);
  }

  get localTime(): Millis {
    this.assertRunning("localTime");
    this.readClock = true;
    try {
      return this.environment.localTime();
    } catch (error) {
      throw this.recordError(error);
    }
  }

  send(to: NodeId, message: Data): void {
    if (!this) return latestRecorder().send(to, message);
    this.assertRunning("send");
    if (typeof to !== "string") throw this.failure(`called send: to is ${String(to)}; it must be a node's name`);
    if (++this.sentCount > maxSendsPerStep)
      throw this.failure("sent more than 1,000,000 messages in one step: end its loop");
    try {
      this.sink.send(to, this.freezeArgument(message, "send", "message"));
    } catch (error) {
      throw this.recordError(error);
    }
  }

  setTimer(timer: string, after: readonly [min: Millis, max: Millis]): void {
    if (!this) return latestRecorder().setTimer(timer, after);
    this.assertRunning("setTimer");
    if (typeof timer !== "string") throw this.failure(`called setTimer: timer is ${String(timer)}; it must be a name`);
    const minMs = Array.isArray(after) ? after[0] : undefined;
    const maxMs = Array.isArray(after) ? after[1] : undefined;
    if (typeof minMs !== "number" || typeof maxMs !== "number" || !(minMs >= 0 && minMs <= maxMs && maxMs < Infinity)) {
      const example =
        typeof after === "number" && after >= 0 && after < Infinity ? `, such as [${after}, ${after}]` : "";
      throw this.failure(
        `called setTimer(${timer}): after is ${formatDelay(after)}; it must be [min, max] in milliseconds with 0 <= min <= max${example}`,
      );
    }
    this.sink.setTimer(timer, minMs, maxMs);
  }

  cancelTimer(timer: string): void {
    if (!this) return latestRecorder().cancelTimer(timer);
    this.assertRunning("cancelTimer");
    this.sink.cancelTimer(timer);
  }

  save(saved: Data): void {
    if (!this) return latestRecorder().save(saved);
    this.assertRunning("save");
    if (this.environment.knockedOut?.has("save")) return;
    this.sink.save(this.freezeArgument(saved, "save", "saved"));
  }

  choose<Option>(options: readonly Option[]): Option {
    if (!this) return latestRecorder().choose(options);
    this.assertRunning("choose");
    if (options.length === 0) throw this.failure("called choose with an empty list");
    const index = this.environment.choose(options.length);
    this.choices.push(index);
    return options[index]!;
  }

  /** Returns `condition`, or true if the host has disabled (`knockedOut`) the condition of this name. */
  guard(name: string, condition: boolean): boolean {
    if (!this) return latestRecorder().guard(name, condition);
    return condition || this.environment.knockedOut?.has(name) === true;
  }

  invoke(operation: Data): void {
    if (!this) return latestRecorder().invoke(operation);
    this.assertRunning("invoke");
    this.sink.invoke(this.freezeArgument(operation, "invoke", "operation"));
  }

  complete(result: Data): void {
    if (!this) return latestRecorder().complete(result);
    this.assertRunning("complete");
    try {
      this.sink.complete(this.freezeArgument(result, "complete", "result"));
    } catch (error) {
      throw this.recordError(error);
    }
  }
}

/**
 * The `out` of the handler that runs now, or ran last. A handler that takes `{ send }` out of its `out` calls the method
 * without `this`, which then comes from here. Binding the methods instead would cost every step time.
 */
export const latestRecorder = (): Recorder => handlerMonitor.recorder as Recorder;

function unfrozenCopyOf(input: Input): Input {
  if (input.kind === "message") return { kind: "message", from: input.from, message: thawedCopy(input.message) };
  return input;
}

function reasonOf(error: unknown): string {
  if (error instanceof PlainDataError) return `: ${error.message}`;
  // A `Refusal` is an effect that the host rejected.
  if (error instanceof Refusal) return `called ${error.message}`;
  const text = messageOf(error);
  if (error instanceof TypeError && /read only|not extensible|Cannot delete|Cannot add/.test(text)) {
    return `wrote to something that it shares with others (${text}): messages are frozen, so copy them first`;
  }
  return thrownText(error);
}

/** Formats a timer's delay, preserving NaN and Infinity, which JSON would turn into null. */
function formatDelay(value: unknown): string {
  return Array.isArray(value) ? `[${value.map(String).join(", ")}]` : String(value);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}

/** The path and the two values of the first difference, or undefined where there is none. */
function firstDifference(before: unknown, after: unknown, path: string): string | undefined {
  if (!isObject(before) || !isObject(after) || Array.isArray(before) !== Array.isArray(after)) {
    return before === after ? undefined : `${path} from ${JSON.stringify(before)} to ${JSON.stringify(after)}`;
  }
  for (const field of new Set([...Object.keys(before), ...Object.keys(after)])) {
    if (before[field] === after[field]) continue;
    const difference = firstDifference(
      before[field],
      after[field],
      Array.isArray(before) ? `${path}[${field}]` : `${path}.${field}`,
    );
    if (difference) return difference;
  }
  return undefined;
}

function deepFreeze(value: unknown): void {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return;
  for (const item of Object.values(value)) deepFreeze(item);
  Object.freeze(value);
}
