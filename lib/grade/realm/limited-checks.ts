/** Applies time limits to checks, and reports those that run out of time or memory. */
import { OutOfMemory } from "../../verify/counted";
import type { Exercise, Outcome, SmallCase } from "../exercise";
import { TakesTooLong } from "./realm";

/**
 * The same exercise, with a time limit on each of its checks.
 * @param limited runs one check under its limit
 * @param onUnfinished receives the name of an aborted check, and why: "took longer than 10 s". Discard its result
 */
export function withLimits(
  exercise: Exercise,
  limited: <Result>(run: () => Result) => Result,
  onUnfinished: (name: string, why: string) => void,
): Exercise {
  function reporting<Result>(name: string, run: () => Result): Result {
    try {
      return limited(run);
    } catch (error) {
      if (error instanceof TakesTooLong || error instanceof OutOfMemory) onUnfinished(name, error.message);
      throw error;
    }
  }
  const checks = exercise.checks.map((check): Exercise["checks"][number] => ({
    ...check,
    ...(check.smallCase && { smallCase: withinLimit(check.smallCase, limited) }),
    ...(check.again && { again: (answer, kept) => limited(() => check.again!(answer, kept)) }),
    ...(check.largeCase && { largeCase: (answer) => reporting(check.name, () => check.largeCase!(answer)) }),
    run: (answer, setting) => reporting(check.name, () => check.run(answer, setting)),
  }));
  return { ...exercise, checks };
}

/** A small case that takes too long shows nothing: its check has been judged already. */
function withinLimit(smallCase: SmallCase, limited: (run: () => Outcome) => Outcome): SmallCase {
  return {
    ...smallCase,
    run(answer) {
      try {
        limited(() => {
          smallCase.run(answer);
          return { passed: true, message: "as expected" };
        });
      } catch (error) {
        if (!(error instanceof TakesTooLong)) throw error;
      }
    },
  };
}
