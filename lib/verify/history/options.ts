/** The options and limits shared by all history checkers. */
import { option, readOptions, uncheckedOptions } from "../../options/table";
import type { OptionsOf } from "../../options/table";
import type { Operation } from "../../protocol";
import { wasRefused } from "./events";
import type { TimeUnit } from "./sentences";
import { assertHistory } from "./well-formed";

const historyOptions = {
  /**
   * After this time the answer is "unknown". From 1, default 10,000; `Infinity` waits. Shrinking a violation comes
   * after the verdict. It takes as long again at most, and a few seconds with a longer limit, but is counted in steps:
   * so every machine shows the same part.
   */
  timeLimitMs: option
    .any<number>()
    .where((limit) => limit >= 1, "1 or more")
    .default(10_000),
  /** The maximum number of stored search states. From 1, default 2,000,000; they take 50 to 200 MB. */
  configurationsMax: option
    .any<number>()
    .where((limit) => limit >= 1, "1 or more")
    .default(2_000_000),
  /** The unit of the history's times, for reports. Default "ms". */
  time: option
    .any<TimeUnit>()
    .where((unit) => ["ms", "steps", "order"].includes(unit), '"ms", "steps" or "order"')
    .default("ms"),
};

/** The options of a history checker. */
export interface HistoryOptions extends OptionsOf<typeof historyOptions> {}

export interface HistoryLimits {
  readonly timeLimitMs: number;
  readonly configurationsMax: number;
  readonly unit: TimeUnit;
}

/** Options of single checks that change nothing in the others: one record of options may serve them all. */
const ofOtherChecks = ["variant", "settleMs"];

/**
 * @param more names of further options that a check has
 * @throws RangeError that names the option, its value and what is allowed
 */
export function limitsOf(options: HistoryOptions, more: readonly string[] = []): HistoryLimits {
  const table = { ...historyOptions, ...uncheckedOptions([...more, ...ofOtherChecks]) };
  const { timeLimitMs, configurationsMax, time: unit } = readOptions(table, options);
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
