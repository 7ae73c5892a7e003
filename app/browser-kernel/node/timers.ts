/** `node:timers` in a tab: the native timers, saved before they are wrapped for cells. */
const own =
  <Given extends readonly unknown[], Result>(timer: (...given: Given) => Result) =>
  (...given: Given): Result =>
    timer(...given);

export const setTimeout = own(globalThis.setTimeout);
export const setInterval = own(globalThis.setInterval);
export const clearTimeout = own(globalThis.clearTimeout);
export const clearInterval = own(globalThis.clearInterval);
export const setImmediate = (work: (...given: unknown[]) => void, ...given: unknown[]) =>
  setTimeout(() => work(...given), 0);
export const clearImmediate = clearTimeout;
