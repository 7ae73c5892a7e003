/**
 * JavaScript's built-in clocks and random numbers, which answers may not use. These functions are evaluated from their
 * source text in the answer's realm, so they must be self-contained.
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

/** A nondeterministic built-in function. */
export interface Unsteady {
  readonly owner: object;
  readonly name: string;
  /** Its name in error messages. */
  readonly what: string;
  readonly why: keyof typeof reasons;
}

/**
 * The nondeterministic functions that every realm has. `Date` itself is not among them: `new Date(0)` does not read the
 * clock.
 */
export function unsteadyFunctions(): Unsteady[] {
  const found: Unsteady[] = [
    { owner: Math, name: "random", what: "Math.random", why: "chance" },
    { owner: Date, name: "now", what: "Date.now", why: "time" },
  ];
  // Node has Temporal from version 26 on, and so do new browsers.
  const { Temporal } = globalThis as { readonly Temporal?: { readonly Now: object } };
  for (const name of Temporal === undefined ? [] : Object.getOwnPropertyNames(Temporal.Now)) {
    found.push({ owner: Temporal!.Now, name, what: `Temporal.Now.${name}`, why: "time" });
  }
  return found;
}

/**
 * Intercepts `Intl.DateTimeFormat` calls without a date, which read the clock.
 * @param refuse called with the name of the call; it may throw
 * @returns a function that restores the originals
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
