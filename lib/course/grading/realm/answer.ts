/**
 * The interface through which checks call an answer, whether it runs in a cell (`directAnswer`) or in a realm, an
 * isolated JavaScript context (`realmAnswer`). Only plain data crosses the boundary: arguments, results and a handler's
 * state are copied, and calls of `out` are reported in order. So an answer never holds one of the grader's objects.
 */
import type { Data } from "../../../base/data/data";
import type { AnyProtocol, NodeId, Out } from "../../../base/protocol";
import { Misstep } from "../../../base/step/types";

/** An answer to an exercise. */
export interface Answer {
  /** The names that the answer exports. */
  readonly exports: readonly string[];
  /** An exported value that is plain data: a schedule, a number. @throws AnswerError */
  value(name: string): Data;
  /** Calls an exported function. Its result is plain data; undefined comes back as null. @throws AnswerError */
  call(name: string, ...args: readonly Argument[]): Data;
  /** As `call`, for a function that must not mutate its arguments. @throws AnswerError also if it does */
  callPure(name: string, ...args: readonly Argument[]): Data;
  /** Calls an exported factory, which returns an object with methods or a function. @throws AnswerError */
  create(name: string, ...args: readonly Argument[]): Handle;
  /**
   * Wraps an exported handler so that it can replace one of a protocol's own. Its first argument may be a mutable
   * state, and any other argument may be an `out`; the rest must be plain data.
   * @throws AnswerError when the answer exports no such function, and when the returned handler is called and fails
   */
  handler<Handler extends AnyHandler>(name: string): Handler;
  /**
   * Runs one check on a fresh budget of steps (loop iterations and calls). Absent if the answer needs no limit.
   * @throws AnswerError if the answer exceeds the budget, and whatever `run` throws
   */
  inOneCheck?<Result>(run: () => Result): Result;
  /** Sends a raw request to the nodes that the answer implements, and returns the reply. Used by `systemFrom`. */
  readonly askNodes?: (request: string) => string;
  /**
   * Installs a function beside the answer, from its source text, and returns a way to call it. It gets the compiled
   * program, the exports, the console's mode and the request. Its replies are as untrusted as the answer's own.
   */
  readonly driver?: (source: string) => (request: object) => unknown;
}

/** A handle to an object that an answer's function returned, for calling its methods. */
export interface Handle {
  /** Calls a method. The name "" calls the object itself, if it is a function. @throws AnswerError */
  call(method: string, ...args: readonly Argument[]): Data;
  /**
   * Calls several methods in order, each given as `[name, ...args]`, and reads their results only at the end. This
   * exposes an answer that mutates an object it has already returned. @throws AnswerError
   */
  callAll(calls: readonly (readonly [method: string, ...args: Argument[]])[]): readonly Data[];
  /** Wraps a method as a handler, like `Answer.handler`. @throws AnswerError if there is no such method */
  handler<Handler extends AnyHandler>(method: string): Handler;
  /** Whether the object has a method of this name. */
  has(method: string): boolean;
}

/** Any handler of a protocol. `never[]` makes every parameter list assignable. */
export type AnyHandler = (...args: never[]) => unknown;

/** An argument for an answer's function: plain data or `Code`, which may also be nested in arrays and objects. */
export type Argument = Data | Code | undefined | readonly Argument[] | { readonly [field: string]: Argument };

/** A function that is given to an answer: it is sent as source text, and evaluated in the answer's realm. */
export interface Code {
  /** A self-contained JavaScript expression. */
  readonly $code: string;
}

/**
 * Creates an argument, such as a callback, by running `factory(data)` in the answer's realm. `factory` is sent as
 * source text, so it must use no outer variables.
 * @example
 * grading.code((offset: number) => (value: number) => value + offset, 3).$code; // → "((offset) => (value) => value + offset)(3)"
 */
export function code<Input extends Data>(factory: (data: Input) => unknown, data: Input): Code {
  return { $code: `(${factory.toString()})(${JSON.stringify(data)})` };
}

/** An argument for a `random: () => number` parameter. The same seed gives the same numbers on every machine. */
export function randomFrom(seed: number): Code {
  return code(mulberry, seed);
}

/** Source: Tommy Ettinger's mulberry32 (public domain). Not for cryptography; small enough to send as text. */
function mulberry(seed: number): () => number {
  let state = seed | 0;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  };
}

/** Whether a value is a `Code` argument. */
export function isCode(value: unknown): value is Code {
  return typeof (value as Partial<Code> | null | undefined)?.$code === "string";
}

/** The kind of an `AnswerError`. */
export type AnswerFault =
  /** A required export is missing, or has the wrong type. */
  | "missing"
  | "threw"
  /** The answer mutated an argument that it must not change. */
  | "changed an argument"
  /** A result or a state contains a value that is not plain data. */
  | "not plain data"
  /** The answer exceeded its budget of steps or calls. */
  | "out of time"
  /** The answer has a forbidden import or a syntax error, or throws while loading. */
  | "does not load";

/** Thrown when an answer fails or breaks a rule of the sandbox. The message is written for the learner. */
export class AnswerError extends Misstep {
  override readonly name = "AnswerError";
  constructor(
    readonly fault: AnswerFault,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }

  override get reason(): string {
    return `failed: ${this.message}`;
  }
}

/**
 * Builds a protocol from the answer's handlers. `name` is an exported protocol factory, like `raft(options)`.
 * @param extraFields protocol fields that the check supplies, such as the view and the contract
 */
export function protocolFrom(
  answer: Answer,
  name: string,
  args: readonly Argument[],
  extraFields: Partial<Pick<AnyProtocol, "view" | "contract" | "members">> & { readonly name?: string } = {},
): AnyProtocol {
  const handle = answer.create(name, ...args);
  const start = handle.handler<(self: NodeId, saved: Data | null, out: Out<Data, string, Data>) => Data>("start");
  const onMessage = handle.handler<AnyProtocol["onMessage"]>("onMessage");
  const protocol: AnyProtocol = { name, ...extraFields, start, onMessage };
  if (!handle.has("onTimer")) return protocol;
  return { ...protocol, onTimer: handle.handler<NonNullable<AnyProtocol["onTimer"]>>("onTimer") };
}
