/** `node:timers/promises` in a tab. */
import { setImmediate as callImmediately, setTimeout as callAfterDelay } from "./timers";

export const setTimeout = <Value>(milliseconds?: number, value?: Value) =>
  new Promise((resolve) => void callAfterDelay(() => resolve(value), milliseconds));
export const setImmediate = <Value>(value?: Value) =>
  new Promise((resolve) => void callImmediately(() => resolve(value)));
