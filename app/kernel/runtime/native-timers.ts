/**
 * The original timer functions, for the kernel's own use. The global ones are wrapped so that they stop when a cell is
 * interrupted (async-context.ts). The functions are copied here, because imports of `node:timers` also switch to the
 * wrapped ones once the library calls `syncBuiltinESMExports`.
 */
import * as timers from "node:timers";

export const { clearTimeout, setImmediate, setTimeout } = timers;
