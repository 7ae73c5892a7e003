/**
 * A realm that an answer is sandboxed in: a `vm` context into which and out of which only strings go.
 *
 * Its defences, each against a known sandbox escape:
 * - the global object has no prototype of ours, and no object or function of ours ever enters;
 * - errors carry no stack: writing a stack calls into Node's own code, which an answer could hook
 *   (`prepareStackTrace`) or make run out of stack, to catch an error of ours with all that it references;
 * - there are no promises: the bundler turns `async` and `import()` into calls of a `Promise` that says why there is
 *   none, so that nothing runs later and nothing is loaded;
 * - text cannot become code, and what comes back is believed to be a string and nothing else.
 *
 * A `vm` context is not a security boundary: to grade untrusted answers, also put the process into a sandbox.
 */
import { createContext, Script } from "node:vm";
import type { Context } from "node:vm";
import { AnswerError } from "./answer";
import { reasons, timerFunctions, unsteadyFunctions, watchFormats } from "./clocks";
import { plainClone } from "./clone";
import { guestSource } from "./guest";
import { guestAnswer } from "./guest-answer";
import type { JudgedAnswer, Place } from "./guest-answer";
import { tookLonger } from "../processes/messages";
import { withCleanUp } from "../../step/interrupt";

/** How an answer is sandboxed. */
export interface RealmOptions {
  /** How many steps the answer may take in one check. */
  readonly steps?: number;
  /** How long one request may take, in milliseconds, where no `withTimeLimit` is around it. Default 20,000. */
  readonly millisecondsMax?: number;
  /** How long a reply may be, in characters. Default 8,000,000. */
  readonly replyMax?: number;
}

/** Locks down the realm's globals, before any of the answer's code runs. */
const lockSource = `"use strict"; (() => {
  const refuse = (what, reason) => function () { throw new TypeError(what + " is not available in an answer: " + reason); };
  const fix = (target, name, value) =>
    Object.defineProperty(target, name, { value, writable: false, configurable: false, enumerable: false });
  fix(Error, "stackTraceLimit", undefined);
  delete Error.captureStackTrace;
  fix(globalThis, "Error", Error);
  const why = ${JSON.stringify(reasons)};
  const { once, time } = why;
  const NoPromise = refuse("Promise", once);
  for (const name of ["resolve", "reject", "all", "race", "any", "allSettled"]) fix(NoPromise, name, NoPromise);
  fix(globalThis, "Promise", NoPromise);
  for (const name of ${JSON.stringify(timerFunctions)}) fix(globalThis, name, refuse(name, why.timer));
  for (const name of ["setImmediate", "queueMicrotask", "fetch"]) {
    fix(globalThis, name, refuse(name, once));
  }
  delete Array.fromAsync;
  for (const one of (${unsteadyFunctions.toString()})()) fix(one.owner, one.name, refuse(one.what, why[one.why]));
  (${watchFormats.toString()})((what) => refuse(what, time)());
  globalThis.structuredClone = (${plainClone.toString()})();
  const RealDate = Date;
  const LockedDate = function (...given) {
    if (given.length === 0) throw new TypeError("new Date() is not available in an answer: " + time);
    return new RealDate(...given);
  };
  fix(LockedDate, "now", RealDate.now);
  LockedDate.UTC = RealDate.UTC;
  LockedDate.parse = RealDate.parse;
  LockedDate.prototype = RealDate.prototype;
  fix(RealDate.prototype, "constructor", LockedDate);
  fix(globalThis, "Date", LockedDate);
  for (const name of ["WebAssembly", "SharedArrayBuffer", "Atomics", "WeakRef", "FinalizationRegistry", "ShadowRealm"]) {
    delete globalThis[name];
  }
})();`;

/** The `vm` context that enforces time limits. It holds only the body that is running. */
let bench: { readonly place: Context; readonly runBody: Script } | undefined;
let limited = false;

/**
 * Thrown when a check exceeds its wall-clock limit. This says nothing of the answer, whose steps are counted: the
 * machine may have been busy. Only work inside built-ins is uncounted, such as a regular expression that backtracks.
 */
export class TakesTooLong extends Error {
  override readonly name = "TakesTooLong";
}

/**
 * Runs `body` and stops it, wherever in it the time goes, when it has taken longer than it may. Inside of another
 * limit it runs under that one.
 * @param millisecondsMax from 1
 * @throws TakesTooLong, and whatever `body` throws
 */
export function withTimeLimit<Result>(millisecondsMax: number, body: () => Result): Result {
  if (limited) return body();
  bench ??= { place: createContext(Object.create(null) as object), runBody: new Script("body()") };
  const { place, runBody } = bench;
  let result: { readonly value: Result } | undefined;
  // `result` and `thrown` distinguish a body that throws from one that times out.
  let thrown: { readonly error: unknown } | undefined;
  place["body"] = (): void => {
    try {
      result = { value: body() };
    } catch (error) {
      thrown = { error };
    }
  };
  limited = true;
  try {
    withCleanUp(
      () => runBody.runInContext(place, { timeout: millisecondsMax, displayErrors: false }),
      () => {
        limited = false;
        place["body"] = undefined;
      },
    );
  } catch {
    throw new TakesTooLong(tookLonger(millisecondsMax));
  }
  if (thrown) throw thrown.error;
  return result!.value;
}

/**
 * Loads an answer into a realm of its own.
 * @param script an expression that makes a `Program`. Only the compiler may make it
 * @throws AnswerError when it fails or does not end while it is loaded
 */
export function realmAnswer(script: string, options: RealmOptions = {}): JudgedAnswer {
  return guestAnswer(openRealm(script, options), options.steps);
}

/**
 * Opens a realm. The answer does not run yet: the guest's first request that needs it runs it.
 * @throws AnswerError with the fault `does not load` when the script has a syntax error
 */
function openRealm(script: string, { millisecondsMax = 20_000, replyMax = 8e6 }: RealmOptions): Place {
  const context = createContext(Object.create(null) as object, {
    name: "answer",
    codeGeneration: { strings: false, wasm: false },
    microtaskMode: "afterEvaluate",
  });
  evaluate(lockSource, context);
  const codes = evaluate("[]", context);
  const program = evaluate(`(${script}\n)`, context);
  const make = evaluate(`(${guestSource})`, context) as (...given: unknown[]) => unknown;
  // Both arguments were created in the realm, so no host object leaks in.
  const request = make(program, codes) as (text: string) => unknown;
  let defined = 0;
  return {
    send: (text) => withTimeLimit(millisecondsMax, () => reply(request, text, replyMax)),
    define(source) {
      const add = evaluate(`(function (codes, index) { codes[index] = ${source}; })`, context);
      (add as (list: unknown, index: number) => void)(codes, defined);
      defined += 1;
      return defined - 1;
    },
  };
}

function evaluate(source: string, context: Context): unknown {
  let script: Script;
  try {
    script = new Script(source, { filename: "answer.js" });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new AnswerError("does not load", `the answer is no program: ${message}`);
  }
  return script.runInContext(context, { displayErrors: false });
}

/**
 * Calls the guest. Its result is only tested with `typeof`, and its errors are ignored: any other access could run its
 * code here.
 */
function reply(request: (text: string) => unknown, text: string, replyMax: number): string {
  let said: unknown;
  try {
    said = request(text);
  } catch {
    throw new AnswerError("threw", "the answer ran out of stack, or broke what it runs on");
  }
  if (typeof said !== "string") throw new AnswerError("not plain data", "the answer broke what it runs on");
  if (said.length > replyMax) {
    throw new AnswerError("not plain data", `the answer returned ${said.length} characters; the limit is ${replyMax}`);
  }
  return said;
}
