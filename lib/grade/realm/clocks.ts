/**
 * By what JavaScript itself tells the time and draws numbers. Where an answer is sandboxed in a realm of its own, these
 * functions are set up from their source text, so they need nothing from around them.
 */

/** Why an answer cannot use something, and what to write instead. */
export const reasons = {
  chance:
    "a run must come out the same each time. In a handler, use out.choose([…]), or out.setTimer(name, [minMs, maxMs]) for a random timeout; other tasks say where chance comes from",
  time: "a run must not depend on the machine's clock. In a handler, read out.localTime",
  once: "everything happens at once, without async. Remove async and await; in a handler, call out.send and handle the reply in onMessage",
  timer:
    "a handler runs to its end, without async. Call out.setTimer(name, [minMs, maxMs]) or out.cancelTimer(name), and do the work in onTimer",
};

export const timerFunctions = ["setTimeout", "setInterval", "clearTimeout", "clearInterval"];

/** A function that gives something else in each run. */
export interface Unsteady {
  readonly owner: object;
  readonly name: string;
  /** How messages call it. */
  readonly what: string;
  readonly why: keyof typeof reasons;
}

/** What is there in every realm. `Date` itself is not among them: `new Date(0)` does not read the clock. */
export function unsteadyFunctions(): Unsteady[] {
  const found: Unsteady[] = [
    { owner: Math, name: "random", what: "Math.random", why: "chance" },
    { owner: Date, name: "now", what: "Date.now", why: "time" },
  ];
  // Node has it from version 26 on, and so do new browsers.
  const { Temporal } = globalThis as { readonly Temporal?: { readonly Now: object } };
  for (const name of Temporal === undefined ? [] : Object.getOwnPropertyNames(Temporal.Now)) {
    found.push({ owner: Temporal!.Now, name, what: `Temporal.Now.${name}`, why: "time" });
  }
  return found;
}

/**
 * To format no date is to format the present.
 * @param refuse called with what was asked for; it may throw
 * @returns takes all of it back
 */
export function watchFormats(refuse: (what: string) => void): () => void {
  const { defineProperty, getOwnPropertyDescriptor } = Object;
  const { apply } = Reflect;
  const dates = Intl.DateTimeFormat.prototype;
  const one = getOwnPropertyDescriptor(dates, "format")!;
  const parts = getOwnPropertyDescriptor(dates, "formatToParts")!;
  const looked = (real: (date: unknown) => unknown, self: unknown, name: string) => (date: unknown) => {
    if (date === undefined) refuse(`Intl.DateTimeFormat().${name}()`);
    return apply(real, self, [date]);
  };
  defineProperty(dates, "format", {
    ...one,
    get(this: unknown) {
      return looked(apply(one.get!, this, []) as (date: unknown) => unknown, undefined, "format");
    },
  });
  defineProperty(dates, "formatToParts", {
    ...parts,
    value(this: unknown, date: unknown) {
      return looked(parts.value as (date: unknown) => unknown, this, "formatToParts")(date);
    },
  });
  return () => {
    defineProperty(dates, "format", one);
    defineProperty(dates, "formatToParts", parts);
  };
}
