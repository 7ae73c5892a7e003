/**
 * Gives an answer in a notebook cell the same globals as a sandboxed one. While a check runs, clocks, timers and random
 * sources are wrapped: they throw for the answer, and work normally for all other code.
 */
import { reasons, timerFunctions, unsteadyFunctions, watchFormats } from "./clocks";
import type { Unsteady } from "./clocks";
import type { Guest } from "./guest";
import { withCleanUp } from "../../step/interrupt";

type Callable = (...given: unknown[]) => unknown;
type Owner = { [name: string]: unknown };
type Whose = { guest: Guest | undefined };

/** The forbidden APIs of Node and browsers, by their owner; "" is the global scope. */
const ofTheMachine: readonly (readonly [owner: string, names: readonly string[], why: keyof typeof reasons])[] = [
  ["", timerFunctions, "timer"],
  ["", ["setImmediate", "queueMicrotask", "fetch"], "once"],
  // Both constructors record the current time.
  ["", ["Event", "File"], "time"],
  ["performance", ["now", "mark", "measure", "toJSON"], "time"],
  ["process", ["hrtime", "uptime"], "time"],
  ["crypto", ["getRandomValues", "randomUUID"], "chance"],
];

function notForAnswers(): readonly Unsteady[] {
  const here = globalThis as unknown as Owner;
  return ofTheMachine.flatMap(([place, names, why]) => {
    const owner = (place === "" ? here : here[place]) as object | undefined;
    if (owner === undefined) return [];
    return names.map((name) => ({ owner, name, what: place === "" ? name : `${place}.${name}`, why }));
  });
}

/** Runs `run` with the globals wrapped. @param whose holds the guest whose answer is running, if any */
export function lentTo<Result>(whose: Whose, run: () => Result): Result {
  const refuse = (what: string, why: keyof typeof reasons): void => {
    if (whose.guest !== undefined) throw new TypeError(`${what} is not available in an answer: ${reasons[why]}`);
  };
  const restore = [
    ...[...unsteadyFunctions(), ...notForAnswers()].map(({ owner, name, what, why }) =>
      replaced(owner as Owner, name, (real) => watched(real, () => refuse(what, why))),
    ),
    watchFormats((what) => refuse(what, "time")),
    ...["log", "info", "warn", "error", "debug", "table", "trace"].map((way) =>
      replaced(console as unknown as Owner, way, (real) => (...given) => {
        const { guest } = whose;
        return guest === undefined ? Reflect.apply(real, console, given) : guest.console[way]!(...given);
      }),
    ),
    // `new Date()` and `Date()` read the clock, `new Date(0)` does not.
    replaced(globalThis as unknown as Owner, "Date", (real) =>
      watched(real, (given, isNew) => {
        if (given.length === 0 || !isNew) refuse(isNew ? "new Date()" : "Date()", "time");
      }),
    ),
  ];
  return withCleanUp(run, () => {
    whose.guest = undefined;
    for (const undo of restore.toReversed()) undo();
  });
}

/** Wraps a function or class so that `look` runs before each call. */
function watched(real: Callable, look: (given: readonly unknown[], isNew: boolean) => void): Callable {
  const made: Callable = new Proxy(real, {
    apply(target, self, given: unknown[]) {
      look(given, false);
      return Reflect.apply(target, self, given);
    },
    construct(target, given: unknown[], asked) {
      look(given, true);
      return Reflect.construct(target, given, asked === made ? target : asked) as object;
    },
    // `process.hrtime.bigint` is a clock, too.
    get(target, name) {
      const value = Reflect.get(target, name) as unknown;
      if (name === "bigint") look([], false);
      return value;
    },
  });
  return made;
}

function replaced(owner: Owner, name: string, make: (real: Callable) => Callable): () => void {
  const real = owner[name];
  if (typeof real !== "function") return () => undefined;
  const before = Object.getOwnPropertyDescriptor(owner, name);
  const made = make(real as Callable);
  if (!Reflect.set(owner, name, made)) return () => undefined;
  return () => {
    if (owner[name] !== made) return;
    if (before === undefined) Reflect.deleteProperty(owner, name);
    else Object.defineProperty(owner, name, before);
  };
}
