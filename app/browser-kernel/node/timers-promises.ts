/** `node:timers/promises` in a tab. `soon` and `later` are the callback forms of the two timers. */
import { setImmediate as soon, setTimeout as later } from "./timers";

export const setTimeout = <Value>(milliseconds?: number, value?: Value) =>
  new Promise((resolve) => void later(() => resolve(value), milliseconds));
export const setImmediate = <Value>(value?: Value) => new Promise((resolve) => void soon(() => resolve(value)));
