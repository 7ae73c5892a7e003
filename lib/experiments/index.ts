/** Experiments on a system that take one call each. */
export { crashEverywhere } from "./crash-everywhere";
export type { Crashes, CrashEverywhereOptions, CrashRun } from "./crash-everywhere";
export { endings } from "./endings";
export type { Endings, EndingsOptions } from "./endings";
export type { StatesMeasure } from "./measure";
export { overTime } from "./over-time";
