/**
 * Runtime support for coverage counters. They call the global `__ran`, which is undefined unless lines are being
 * recorded. All inserted code stands between two marker comments, so that it can be removed again.
 */
import { withCleanUp } from "../step/interrupt";

export const marked = (added: string): string => `/*<#*/${added}/*#>*/`;

/** The code without counters, including one that is cut off at the end of the text. */
export const withoutCounters = (code: string): string => code.replaceAll(/\/\*<#\*\/.*?(?:\/\*#>\*\/|$)/g, "");

function define(value: unknown): void {
  // An engine compiles idle counters to nothing while this global has never changed: so it is replaced, not assigned.
  Reflect.deleteProperty(globalThis, "__ran");
  Object.defineProperty(globalThis, "__ran", { value, writable: true, configurable: true });
}

/** Lets code with counters run in this realm, and makes its functions print as they were written. */
export function allowCounters(): void {
  if ("__ran" in globalThis) return;
  define(undefined);
  const written = new Proxy(Function.prototype.toString, {
    apply: (target, self) => withoutCounters(Reflect.apply(target, self, []) as string),
  });
  Reflect.defineProperty(Function.prototype, "toString", { value: written });
}

/** Does some work during which the counters call `count`. */
export function counting<File, Result>(
  count: (file: File, site: number, outcome?: 0 | 1) => void,
  work: () => Result,
): Result {
  define(count);
  return withCleanUp(work, () => define(undefined));
}
