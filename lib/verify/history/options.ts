/** The options and limits shared by all history checkers. */
import { optionNames, refuseUnknown } from "../../options/errors";
import type { Operation } from "../../protocol";
import { wasRefused } from "./events";
import type { TimeUnit } from "./sentences";
import { assertHistory } from "./well-formed";

/** The options of a history checker. */
export interface HistoryOptions {
  /**
   * After this time the answer is "unknown". From 1, default 10,000; `Infinity` waits. Shrinking a violation comes
   * after the verdict. It takes as long again at most, and a few seconds with a longer limit, but is counted in steps:
   * so every machine shows the same part.
   */
  readonly timeLimitMs?: number;
  /** The maximum number of stored search states. From 1, default 2,000,000; they take 50 to 200 MB. */
  readonly configurationsMax?: number;
  /** The unit of the history's times, for reports. Default "ms". */
  readonly time?: TimeUnit;
}

export interface HistoryLimits {
  readonly timeLimitMs: number;
  readonly configurationsMax: number;
  readonly unit: TimeUnit;
}

const knownOptions = optionNames<HistoryOptions>({ timeLimitMs: true, configurationsMax: true, time: true });
/** Options of single checks that change nothing in the others: one record of options may serve them all. */
const ofOtherChecks = ["variant", "settleMs"];

/**
 * @param more names of further options that a check has
 * @throws RangeError that names the option, its value and what is allowed
 */
export function limitsOf(options: HistoryOptions, more: readonly string[] = []): HistoryLimits {
  refuseUnknown("", options, [...knownOptions, ...more, ...ofOtherChecks]);
  const { timeLimitMs = 10_000, configurationsMax = 2_000_000, time: unit = "ms" } = options;
  for (const [name, value] of Object.entries({ timeLimitMs, configurationsMax })) {
    if (!(value >= 1)) throw new RangeError(`${name} is ${value}; it must be 1 or more`);
  }
  if (!["ms", "steps", "order"].includes(unit)) {
    throw new RangeError(`time is ${unit}; it must be "ms", "steps" or "order"`);
  }
  return { timeLimitMs, configurationsMax, unit };
}

/** Which operations are judged: all but those that were refused. */
export function judgedOf(history: readonly Operation[]): readonly number[] {
  assertHistory(history);
  return history.map((_, index) => index).filter((index) => !wasRefused(history[index]!));
}

/** Why an answer is "unknown". */
export function whyUnknown(outOfTime: boolean, { timeLimitMs, configurationsMax }: HistoryLimits): string {
  const reached = outOfTime
    ? `timeLimitMs (${timeLimitMs}) was reached`
    : `there were more than configurationsMax (${configurationsMax}) configurations`;
  return `the search ended without a result because ${reached}`;
}
