/**
 * Detects handlers that use real randomness, clocks or timers, which would make a run nondeterministic. During a run
 * these built-ins are wrapped. They still work, so properties, scripts and other code are unaffected, but a handler
 * that has called one fails as soon as it returns.
 */
import { withCleanUp } from "./interrupt";

interface Machine {
  /** 0 outside handlers. 1 when one begins, and 1 more whenever `runningHandler` finds it still at work. */
  handling: number;
  /** The recorder of the handler that runs now, or ran last. */
  recorder: { readonly handler: string } | undefined;
  /** The error text for that handler's forbidden call. The wrappers write it, and the recorder reads it. */
  asked: string | undefined;
  /** Functions that cancel the real timers that the handler has set. */
  readonly cancels: (() => void)[];
}

export const machine: Machine = { handling: 0, recorder: undefined, asked: undefined, cancels: [] };

/**
 * The handler that is running, for a watchdog that interrupts the thread from time to time. `looks` says how many calls
 * of this function, this one included, have found the same call of that handler.
 */
export function runningHandler(): { readonly name: string; readonly looks: number } | undefined {
  return machine.handling === 0 ? undefined : { name: machine.recorder!.handler, looks: machine.handling++ };
}

type Callable = (...given: never[]) => unknown;

const chance = "use out.choose([…]) instead, which the seed decides";
const time = "use out.localTime, the node's own clock, or a timer instead";
const timer = "use out.setTimer and onTimer instead, which run in the simulation's time";
const network = "a handler reaches others only through out.send";

let isWatched = false;
/** The wrappers that `watchForGood` has installed. */
const watchedForGood = new WeakSet<Callable>();

/** Permanently wraps the built-ins that user code often aliases. Outside handlers, the wrappers only forward calls. */
export function watchForGood(): void {
  const { process: node } = globalThis as { readonly process?: { getBuiltinModule?(name: string): object } };
  const crypto = node?.getBuiltinModule?.("node:crypto");
  const watch = (owner: object | undefined, name: string, what: string, advice: string): void => {
    watchFunction(owner, name, what, advice);
    const watched: unknown = owner && Reflect.get(owner, name);
    if (typeof watched !== "function") return;
    watchedForGood.add(Object.defineProperty(watched as Callable, "name", { value: name }));
  };
  watch(Math, "random", "Math.random()", chance);
  watch(Date, "now", "Date.now()", time);
  for (const name of ["randomInt", "randomBytes", "randomFillSync", "randomUUID"]) {
    watch(crypto, name, `crypto.${name}()`, chance);
  }
  (
    node?.getBuiltinModule?.("node:module") as { syncBuiltinESMExports?(): void } | undefined
  )?.syncBuiltinESMExports?.();
}

/** Calls `run` with the nondeterministic built-ins wrapped. A nested call reuses the wrappers. */
export function watchingMachine<Result>(run: () => Result): Result {
  if (isWatched) return run();
  isWatched = true;
  const restore = [
    watchFunction(Math, "random", "Math.random()", chance),
    watchFunction(Date, "now", "Date.now()", time),
    watchFunction(performance, "now", "performance.now()", time),
    watchFunction(globalThis.crypto, "randomUUID", "crypto.randomUUID()", chance),
    watchFunction(globalThis.crypto, "getRandomValues", "crypto.getRandomValues()", chance),
    watchFunction(globalThis, "fetch", "fetch()", network),
    watchTimer("setTimeout", "clearTimeout"),
    watchTimer("setInterval", "clearInterval"),
    watchTimer("setImmediate", "clearImmediate"),
    watchTimer("queueMicrotask"),
    watchDate(),
    ...watchTemporal(),
  ];
  const { handling } = machine;
  return withCleanUp(run, () => {
    for (const undo of restore.toReversed()) undo();
    isWatched = false;
    machine.handling = handling;
    // The recorder references the whole run: release it for garbage collection.
    if (handling === 0) machine.recorder = undefined;
  });
}

/** @param instead replaces the original function when a handler calls it */
function watchFunction(
  owner: object | undefined,
  name: string,
  what: string,
  advice: string,
  instead?: (original: Callable, given: readonly unknown[]) => unknown,
): () => void {
  const own = owner !== undefined && Object.hasOwn(owner, name);
  const original = (owner as { readonly [name: string]: Callable } | undefined)?.[name];
  if (owner === undefined || typeof original !== "function" || watchedForGood.has(original)) return () => undefined;
  const watched = function (this: unknown, ...given: never[]): unknown {
    const isFoundOut = machine.handling > 0 && note(what, advice);
    return isFoundOut && instead ? instead(original, given) : Reflect.apply(original, this, given);
  };
  // A read-only built-in cannot be wrapped, and stays unchecked.
  if (!Reflect.set(owner, name, watched)) return () => undefined;
  return () => {
    if ((owner as { readonly [name: string]: unknown })[name] !== watched) return;
    if (own) Reflect.set(owner, name, original);
    else Reflect.deleteProperty(owner, name);
  };
}

/** Wraps a timer function. A handler's timer is still set, and the recorder cancels it. */
function watchTimer(name: string, clear?: string): () => void {
  return watchFunction(globalThis, name, `${name}()`, timer, (original, [work, ...rest]) => {
    let isOff = false;
    const unlessOff = (...given: never[]): unknown => isOff || (work as Callable)(...given);
    const handle: unknown = Reflect.apply(original, globalThis, [unlessOff, ...rest]);
    machine.cancels.push(() => {
      isOff = true;
      if (clear !== undefined) Reflect.apply(Reflect.get(globalThis, clear) as Callable, globalThis, [handle]);
    });
    return handle;
  });
}

/** `new Date()` and `Date()` read the clock; `new Date(0)` does not. */
function watchDate(): () => void {
  const original = Date;
  const watched: DateConstructor = new Proxy(original, {
    construct(target, given: unknown[], asked) {
      if (given.length === 0 && machine.handling > 0) note("new Date()", time);
      return Reflect.construct(target, given, asked === watched ? target : asked) as object;
    },
    apply(target, self, given) {
      if (machine.handling > 0) note("Date()", time);
      return Reflect.apply(target as unknown as Callable, self, given as never[]);
    },
  });
  if (!Reflect.set(globalThis, "Date", watched)) return () => undefined;
  return () => {
    if (globalThis.Date === watched) globalThis.Date = original;
  };
}

/** Wraps `Temporal.Now`, which exists from Node 26 on and in recent browsers. */
function watchTemporal(): (() => void)[] {
  const { Temporal } = globalThis as { readonly Temporal?: { readonly Now: object } };
  if (Temporal === undefined) return [];
  const { Now } = Temporal;
  return Object.getOwnPropertyNames(Now).map((name) => watchFunction(Now, name, `Temporal.Now.${name}()`, time));
}

/**
 * Records a handler's forbidden call. Calls from the console are exempt: `console.log` in a notebook reads the clock.
 * @returns whether the handler has made a forbidden call
 */
function note(what: string, advice: string): boolean {
  if (!isWatched) return false;
  if (machine.asked !== undefined) return true;
  // A V8 extension, which the browser's type definitions lack.
  const errors = Error as { stackTraceLimit?: number };
  const limit = errors.stackTraceLimit ?? 10;
  errors.stackTraceLimit = 50;
  const { stack = "" } = new Error(what);
  errors.stackTraceLimit = limit;
  if (stack.includes("node:internal/console")) return false;
  machine.cancels.length = 0;
  machine.asked = `used ${what}; ${advice}`;
  return true;
}
