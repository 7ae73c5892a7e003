/**
 * The hints that a learner can open. An exercise without stages has one list, a lab or a design has one for each stage,
 * and a repair one for each complaint. The record's `openHints` says which are open.
 */
import type { LadderStep } from "../../lib/course/grading/result";
import type { Stage } from "../../lib/course/grading/stages";
import type { AttemptRecord } from "./attempt-record";

export interface HintList {
  /** The hints that are open, in the order in which they are shown. */
  readonly open: readonly string[];
  /** The number of hints, open or not. */
  readonly count: number;
  /**
   * The change to the record that opens one more hint, or all.
   * @param fitting the numbers of the hints that fit the answer's failure, which open first
   */
  opening(amount: "next" | "all", fitting?: readonly number[]): Pick<AttemptRecord, "openHints">;
}

/**
 * @param name the list's key in `openHints`
 * @param alreadyRead hints that were opened in another list, and stay open in this one
 */
function hintList(
  name: string,
  hints: readonly string[],
  { openHints }: AttemptRecord,
  alreadyRead: readonly string[] = [],
): HintList {
  const numbers = hints.map((_, index) => index + 1);
  const distinct = (list: readonly number[]): number[] => [...new Set(list)].filter((one) => numbers.includes(one));
  const lastRead = hints.findLastIndex((hint) => alreadyRead.includes(hint)) + 1;
  const opened = distinct([...numbers.slice(0, lastRead), ...(openHints[name] ?? [])]);
  const inherited = alreadyRead.filter((hint) => !hints.includes(hint));
  return {
    open: [...inherited, ...opened.map((number) => hints[number - 1]!)],
    count: inherited.length + hints.length,
    opening(amount, fitting = []) {
      const next = distinct([...opened, ...fitting, ...numbers]).slice(0, opened.length + 1);
      return { openHints: { ...openHints, [name]: amount === "all" ? distinct([...opened, ...numbers]) : next } };
    },
  };
}

export const hintsOfExercise = (hints: readonly string[], record: AttemptRecord): HintList =>
  hintList("exercise", hints, record);

export const hintsOfStage = (number: number, { hints }: Stage, record: AttemptRecord): HintList =>
  hintList(`stage ${number}`, hints, record);

/** @param stage the complaint's stage. If the course has turned a lab into this repair, the stage's open hints stay open */
export const hintsOfComplaint = (complaint: LadderStep, record: AttemptRecord, stage?: Stage): HintList =>
  hintList(
    `complaint ${complaint.number}`,
    complaint.hints,
    record,
    stage && hintsOfStage(complaint.stage, stage, record).open,
  );
