/** Lists and adds the reader's answers to generated problems, and to predictions that were asked again. */
import type { PracticeAttempt } from "../course/api-types";

type Practice = Readonly<Record<string, PracticeAttempt>>;

/** The attempts in a record, the oldest first. If two tabs have answered one problem of a round, the first counts. */
export function attemptsIn(practice: Practice): PracticeAttempt[] {
  const answered = new Set<string>();
  const isFirstAnswer = ({ id, place, given }: PracticeAttempt): boolean => {
    const problem = JSON.stringify([id, place, given]);
    const isFirst = place === undefined || !answered.has(problem);
    answered.add(problem);
    return isFirst;
  };
  return Object.values(practice)
    .toSorted((left, right) => Date.parse(left.at) - Date.parse(right.at))
    .filter(isFirstAnswer);
}

/** The record with this attempt too. An attempt's key is its time and id, so adding it twice changes nothing. */
export const withAttempt = (practice: Practice, attempt: PracticeAttempt): Practice => ({
  [`${attempt.at} ${attempt.id}`]: attempt,
  ...practice,
});
