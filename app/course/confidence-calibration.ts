// Measures how well the reader's confidence in predictions matches the results: of the answers given with 70%
// confidence, 70% should be right.

/** A prediction's confidence and outcome. */
export interface PredictionOutcome {
  /** The reader's confidence, from 0 to 1; null if none was given. */
  readonly confidence: number | null;
  readonly isRight: boolean;
}

/** The answers that were given with about the same confidence. */
export interface ConfidenceLevel {
  /** The confidence, from 0 to 1. */
  readonly confidence: number;
  /** The number of answers at this level. `right` is the number of correct ones. */
  readonly answers: number;
  readonly right: number;
  /** The 90% Wilson score interval for the share of right answers, from 0 to 1. */
  readonly from: number;
  readonly to: number;
}

export interface Calibration {
  readonly levels: readonly ConfidenceLevel[];
  /** The number of answers that were given with a confidence. `right` is the number of correct ones. */
  readonly answers: number;
  readonly right: number;
  /** The expected number of right answers: the sum of the confidences. */
  readonly expected: number;
  /** How the confidence compares with the results; "too few" if there are not enough answers to say. */
  readonly verdict: "too few" | "fits" | "too sure" | "not sure enough";
  /** The levels that have enough answers to be plotted; empty if there are too few such levels for a curve. */
  readonly curve: readonly ConfidenceLevel[];
}

/**
 * The levels by which answers are grouped. The first three are guesses among four, three and two choices. An answer
 * that is stored or written in code may have any confidence, so there are more levels than buttons.
 */
export const confidenceLevels = [0.25, 0.33, 0.5, 0.6, 0.7, 0.8, 0.9, 0.99] as const;

/** The confidence levels offered for this number of choices, in per cent: a guess, 70 and 90. */
export const confidencePercentsFor = (choiceCount: number): readonly number[] => [
  Math.floor(100 / choiceCount),
  70,
  90,
];

const minAnswersForVerdict = 10;
const minAnswersPerPoint = 5;
const minCurvePoints = 3;
/** The z-score of a 90% confidence interval. */
const z = 1.645;

const nearestLevel = (confidence: number): number =>
  confidenceLevels.reduce((best, step) => (Math.abs(step - confidence) < Math.abs(best - confidence) ? step : best));

function summariseLevel(level: number, outcomes: readonly boolean[]): ConfidenceLevel {
  const n = outcomes.length;
  const right = outcomes.filter(Boolean).length;
  const accuracy = right / n;
  const middle = (accuracy + (z * z) / (2 * n)) / (1 + (z * z) / n);
  const halfWidth = (z * Math.sqrt((accuracy * (1 - accuracy)) / n + (z * z) / (4 * n * n))) / (1 + (z * z) / n);
  return {
    confidence: level,
    answers: n,
    right,
    from: Math.max(0, middle - halfWidth),
    to: Math.min(1, middle + halfWidth),
  };
}

export function calibrationOf(predictions: readonly PredictionOutcome[]): Calibration {
  const ratedAnswers = predictions.flatMap(({ confidence, isRight }) =>
    confidence === null ? [] : [{ confidence, isRight }],
  );
  const levels = confidenceLevels.flatMap((level) => {
    const outcomes = ratedAnswers
      .filter(({ confidence }) => nearestLevel(confidence) === level)
      .map(({ isRight }) => isRight);
    return outcomes.length === 0 ? [] : [summariseLevel(level, outcomes)];
  });
  const expected = ratedAnswers.reduce((sum, { confidence }) => sum + confidence, 0);
  const right = ratedAnswers.filter(({ isRight }) => isRight).length;
  const margin = z * Math.sqrt(ratedAnswers.reduce((sum, { confidence }) => sum + confidence * (1 - confidence), 0));
  const curvePoints = levels.filter(({ answers }) => answers >= minAnswersPerPoint);
  return {
    levels,
    answers: ratedAnswers.length,
    right,
    expected,
    verdict: verdictOf(ratedAnswers.length, right - expected, margin),
    curve: curvePoints.length >= minCurvePoints ? curvePoints : [],
  };
}

/** @param margin how far the actual and the expected count may differ by chance alone */
function verdictOf(answers: number, difference: number, margin: number): Calibration["verdict"] {
  if (answers < minAnswersForVerdict) return "too few";
  if (Math.abs(difference) <= margin) return "fits";
  return difference < 0 ? "too sure" : "not sure enough";
}

/** Summarises the calibration for the reader, in a few sentences. */
export function describeCalibration({ answers, right, expected, verdict }: Calibration): string {
  if (answers === 0) return "The predictions that you make in the chapters are listed here.";
  const tally = `${right} of ${answers} ${answers === 1 ? "answer was" : "answers were"} right.`;
  if (verdict === "too few") {
    return `${tally} After ${minAnswersForVerdict} answers you see here whether you are as often right as you are sure.`;
  }
  const expectation = `At your level of confidence, about ${Math.round(expected)} should be.`;
  const meaning = {
    fits: "Your confidence matches your results.",
    "too sure": "You are right less often than you think.",
    "not sure enough": "You are right more often than you think.",
  }[verdict];
  return `${tally} ${expectation} ${meaning}`;
}
