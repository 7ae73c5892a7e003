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

export const isDeepStrictEqual = (left: unknown, right: unknown): boolean =>
  inspect(left, { depth: null, sorted: true }) === inspect(right, { depth: null, sorted: true });

export const types = { isNativeError: (value: unknown) => Object.prototype.toString.call(value) === "[object Error]" };
