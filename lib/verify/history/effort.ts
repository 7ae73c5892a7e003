/**
 * Search budgets.
 *
 * Deciding a history is limited by the caller's time limit, after which the verdict is "unknown". Shrinking a violation
 * is limited by a number of steps instead, so that a slow machine, or a busy one, shows the same part as a fast one.
 */
import { isCountedOnly } from "../counted";
import { noticeInterrupt } from "../../step/interrupt";

/** A search's budget, in time or in steps. */
export interface Effort {
  /** Whether the budget is exhausted. */
  readonly isSpent: boolean;
  /** How many steps are left; Infinity where steps do not count. */
  readonly left: number;
  spend(steps: number): void;
}

/** The step budget during grading: about ten seconds on an ordinary machine. */
const judgedSteps = 30_000_000;

/** @param deadlineMs a time of `performance.now()`; during grading, a step budget replaces it */
export function untilTime(deadlineMs: number): Effort {
  if (isCountedOnly()) return new Steps(judgedSteps);
  return {
    get isSpent() {
      noticeInterrupt();
      return performance.now() > deadlineMs;
    },
    left: Infinity,
    spend: () => undefined,
  };
}

/** The cost of one call of the model, in steps. */
export const stepsOfAsking = 20;

/** The approximate speed of an ordinary machine. */
const stepsPerMs = 3_000;

/** The minimum budget for explaining a violation, however short the time limit is. */
const stepsLeast = 100_000;

/** The budget for explaining a violation: `most` steps, or as many as fit in the time limit on an ordinary machine. */
export function explaining(timeLimitMs: number, most: number): Steps {
  return new Steps(Math.min(most, Math.max(stepsLeast, stepsPerMs * timeLimitMs)));
}

/** A budget of steps, which is the same on every machine. */
export class Steps implements Effort {
  #left: number;
  readonly #whole: Effort | undefined;

  /** @param whole a parent budget, which is charged too, and whose exhaustion also ends this one */
  constructor(steps: number, whole?: Effort) {
    this.#left = steps;
    this.#whole = whole;
  }

  get isSpent(): boolean {
    return this.#left <= 0 || (this.#whole?.isSpent ?? false);
  }

  get left(): number {
    return Math.min(this.#left, this.#whole?.left ?? Infinity);
  }

  spend(steps: number): void {
    this.#left -= steps;
    this.#whole?.spend(steps);
  }
}

/** A sub-budget: the fraction `part` of what is left, and at most `most` steps. */
export function share(part: number, whole: Effort, most = Infinity): Steps {
  return new Steps(Math.min(most, part * whole.left), whole);
}
