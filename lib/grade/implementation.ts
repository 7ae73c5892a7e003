/** Judges functions that a notebook's cell declares: for `check`, and for `points`, which nbgrader's cells end with. */
import { performance } from "node:perf_hooks";
import { timeLimitMs } from "./check-answer";
import { directAnswer } from "./realm/direct";
import type { Exercise } from "./exercise";
import { withLimits } from "./realm/limited-checks";
import { graderParts } from "./parts";
import type { ExerciseResult } from "./result";
import { runChecks } from "./checks/run-checks";
import type { RunOptions } from "./checks/run-checks";
import { exerciseResult, notJudged, unjudgedBy } from "./score";
import { tookLonger } from "./processes/messages";

/** How functions of a cell are judged. */
export interface ImplementationOptions extends Pick<
  RunOptions,
  "drawings" | "only" | "seedOffset" | "isQuick" | "seed"
> {
  /** Milliseconds for all checks together. Default: as for an answer in a file. */
  readonly timeMsMax?: number;
}

/** The implementation's errors are never thrown. @param implementation what the answer's file would export */
export function judgeImplementation(
  exercise: Exercise,
  implementation: object,
  options: ImplementationOptions = {},
): ExerciseResult {
  const { timeMsMax = timeLimitMs(exercise), ...how } = options;
  const answer = directAnswer(implementation);
  const end = performance.now() + timeMsMax;
  const unfinished = new Map<string, string>();
  // A cell's steps are not counted, so an endless loop in one check uses up the time of all.
  const left = (): number => Math.max(1, Math.ceil(end - performance.now()));
  const limited = withLimits(
    exercise,
    (run) => graderParts().withTimeLimit(left(), run),
    (name, why) => unfinished.set(name, why),
  );
  const results = runChecks(limited, answer, { ...how, place: "cell" });
  const judged = results.filter(({ name }) => !unfinished.has(name));
  const [first] = unfinished;
  const what = first?.[1].includes("longer") === true ? tookLonger(timeMsMax) : first?.[1];
  const problems = first === undefined ? [] : [notJudged([`the answer ${what}`], first[0])];
  return exerciseResult(exercise, judged, {
    printed: answer.printed(),
    problems,
    ...unjudgedBy([...unfinished.values()]),
    ...(how.isQuick === true ? { isQuick: true } : {}),
  });
}
