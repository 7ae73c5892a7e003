/** `node:timers` in a tab: the native timers, saved before they are wrapped for cells. */

/** Wraps a timer so that it is called without `this`. Browsers throw if it is called as a method of another object. */
const unbound =
  <Args extends readonly unknown[], Result>(timer: (...args: Args) => Result) =>
  (...args: Args): Result =>
    timer(...args);

export const setTimeout = unbound(globalThis.setTimeout);
export const setInterval = unbound(globalThis.setInterval);
export const clearTimeout = unbound(globalThis.clearTimeout);
export const clearInterval = unbound(globalThis.clearInterval);
export const setImmediate = (callback: (...args: unknown[]) => void, ...args: unknown[]) =>
  setTimeout(() => callback(...args), 0);
export const clearImmediate = clearTimeout;
