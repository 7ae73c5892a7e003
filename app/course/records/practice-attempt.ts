/** Describes an entry of .distlab/practice.json: an answer to a generated problem, or to a prediction that was asked again. */
import * as is from "./fields";

export const practiceAttempt = is.record({
  /** The id of the kind of problem, or of the prediction. */
  id: is.required(is.id),
  /** The problem's own data, which is not validated, so that a later release's problem stays. Missing for a prediction. */
  given: is.optional(is.kind<unknown>("any data", () => true)),
  /** The chosen choices. Empty if the reader asked to be shown the answer. */
  answer: is.required(is.listOf(is.text)),
  isRight: is.required(is.flag),
  /** Whether the problem was one of a round in its chapter, and not from a review, a link or "Another like this". */
  isInRound: is.required(is.flag),
  /** In a round in the page: how many problems of the kind's rounds came before this one. */
  place: is.optional(is.count),
  at: is.required(is.time),
});

export type PracticeAttempt = is.ValueOf<typeof practiceAttempt>;
