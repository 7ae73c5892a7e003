/** `node:util` in a tab, with a standalone copy of Node's `inspect`. */
import { inspect } from "node-inspect-extracted";

export { format, formatWithOptions, inspect, stripVTControlCharacters } from "node-inspect-extracted";

type Callback = (error: unknown, value?: unknown) => void;

export const promisify = Object.assign(
  (original: (...args: unknown[]) => void) =>
    (...args: unknown[]) =>
      new Promise((resolve, reject) => {
        const done: Callback = (error, value) => (error ? reject(error) : resolve(value));
        original(...args, done);
      }),
  { custom: Symbol.for("nodejs.util.promisify.custom") },
);

const inspectFully = (value: unknown, customInspect: boolean): string =>
  inspect(value, { depth: null, sorted: true, maxArrayLength: null, maxStringLength: null, customInspect });

/** Compares with and without custom inspectors, which may show private state but may also truncate, as Buffer's does. */
export const isDeepStrictEqual = (left: unknown, right: unknown): boolean =>
  [true, false].every((customInspect) => inspectFully(left, customInspect) === inspectFully(right, customInspect));

export const types = { isNativeError: (value: unknown) => Object.prototype.toString.call(value) === "[object Error]" };
