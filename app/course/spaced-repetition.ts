/**
 * "Five minutes on return": which questions come back, and when. A miss comes back the next day, and each right answer
 * lengthens the interval. Everything follows from the stored answers, so there is no schedule to save or to merge.
 */
import type { PracticeAttempt, Prediction, SettledPrediction } from "./api-types";

const intervalsInDays = [1, 3, 7, 21];
const firstHourOfDay = 4;
const maxQuestions = 5;

/** A prediction to ask again, or the latest missed problem of a kind, to ask one like it. */
export type DueQuestion = { readonly prediction: SettledPrediction } | { readonly missed: PracticeAttempt };

export interface ReviewRecords {
  readonly settled: readonly SettledPrediction[];
  /** The first answers, for their times. */
  readonly predictions: readonly Prediction[];
  /** The oldest first. */
  readonly attempts: readonly PracticeAttempt[];
}

/** The number of the day in the reader's time zone. The hours after midnight still belong to the evening before. */
export const dayOf = (time: Date): number =>
  Date.UTC(time.getFullYear(), time.getMonth(), time.getDate() - Number(time.getHours() < firstHourOfDay)) / 86_400_000;

/** The day from which a question is due; Infinity if it was never missed, or is right after the longest interval. */
function dueDayOf(answers: readonly Pick<PracticeAttempt, "isRight" | "at">[]): number {
  let step = 0;
  let dueDay = Infinity;
  for (const { isRight, at } of answers) {
    const day = dayOf(new Date(at));
    // A right answer before its day shows nothing about remembering.
    if (isRight && day < dueDay) continue;
    step = isRight ? step + 1 : 0;
    dueDay = day + (intervalsInDays[step] ?? Infinity);
  }
  return dueDay;
}

/** Up to five questions that are due, those that have waited longest first. */
export function dueQuestions({ settled, predictions, attempts }: ReviewRecords, now: Date): readonly DueQuestion[] {
  const ofProblems = attempts.filter(({ given }) => given !== undefined);
  const missedPredictions = settled
    .filter(({ isRight, choices = [], right }) => !isRight && choices.includes(right))
    .map((prediction) => {
      // An answer that is written in the cell's code has no time, and is due at once.
      const at = predictions.find(({ id }) => id === prediction.id)?.at ?? new Date(0).toISOString();
      const later = attempts.filter((one) => one.id === prediction.id && one.given === undefined && one.at > at);
      return { question: { prediction }, dueDay: dueDayOf([{ isRight: false, at }, ...later]) };
    });
  const latestMisses = new Map(ofProblems.filter(({ isRight }) => !isRight).map((missed) => [missed.id, missed]));
  const missedKinds = [...latestMisses.values()].map((missed) => ({
    question: { missed },
    dueDay: dueDayOf(ofProblems.filter(({ id }) => id === missed.id)),
  }));
  return [...missedKinds, ...missedPredictions]
    .filter(({ dueDay }) => dueDay <= dayOf(now))
    .toSorted((left, right) => left.dueDay - right.dueDay)
    .slice(0, maxQuestions)
    .map(({ question }) => question);
}
