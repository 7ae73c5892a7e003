// Calibration of predictions: of the answers given with 80%, 80% should be right.

/** A prediction's confidence and outcome. */
export interface Judged {
  /** 0 to 1; null if none was given. */
  readonly confidence: number | null;
  readonly isRight: boolean;
}

/** The answers that were given with about the same confidence. */
export interface Level {
  /** The confidence, from 0 to 1. */
  readonly sure: number;
  readonly answers: number;
  readonly right: number;
  /** The 90% Wilson score interval for the share of right answers, from 0 to 1. */
  readonly from: number;
  readonly to: number;
}

export interface Calibration {
  readonly levels: readonly Level[];
  readonly answers: number;
  readonly right: number;
  /** The expected number of right answers: the sum of the confidences. */
  readonly expected: number;
  readonly verdict: "too few" | "fits" | "too sure" | "not sure enough";
  /** The levels with enough answers for a point of a curve; empty until there are enough of them. */
  readonly curve: readonly Level[];
}

/** The levels by which answers are counted. The first three are guesses among four, three and two choices. */
export const confidences = [0.25, 0.33, 0.5, 0.6, 0.7, 0.8, 0.9, 0.99] as const;

/** The confidence levels offered for this number of choices, in per cent: from a guess to nearly certain. */
export function percentsFor(choices: number): readonly number[] {
  const guess = Math.floor(100 / choices);
  const steps = confidences.map((sure) => Math.round(sure * 100));
  return [guess, ...steps.filter((step) => step >= 50 && step > guess)];
}

const answersForVerdict = 10;
const answersForPoint = 5;
const pointsForCurve = 3;
/** The z-score of a 90% confidence interval. */
const z = 1.645;

const nearest = (confidence: number): number =>
  confidences.reduce((best, step) => (Math.abs(step - confidence) < Math.abs(best - confidence) ? step : best));

function levelOf(sure: number, outcomes: readonly boolean[]): Level {
  const [n, right] = [outcomes.length, outcomes.filter(Boolean).length];
  const share = right / n;
  const middle = (share + (z * z) / (2 * n)) / (1 + (z * z) / n);
  const half = (z * Math.sqrt((share * (1 - share)) / n + (z * z) / (4 * n * n))) / (1 + (z * z) / n);
  return { sure, answers: n, right, from: Math.max(0, middle - half), to: Math.min(1, middle + half) };
}

export function calibrationOf(judged: readonly Judged[]): Calibration {
  const said = judged.flatMap(({ confidence, isRight }) => (confidence === null ? [] : [{ confidence, isRight }]));
  const levels = confidences.flatMap((sure) => {
    const outcomes = said.filter(({ confidence }) => nearest(confidence) === sure).map(({ isRight }) => isRight);
    return outcomes.length === 0 ? [] : [levelOf(sure, outcomes)];
  });
  const expected = said.reduce((sum, { confidence }) => sum + confidence, 0);
  const right = said.filter(({ isRight }) => isRight).length;
  const chance = z * Math.sqrt(said.reduce((sum, { confidence }) => sum + confidence * (1 - confidence), 0));
  const enough = levels.filter(({ answers }) => answers >= answersForPoint);
  return {
    levels,
    answers: said.length,
    right,
    expected,
    verdict: verdictOf(said.length, right - expected, chance),
    curve: enough.length >= pointsForCurve ? enough : [],
  };
}

/** @param chance how far the actual and the expected count may differ by chance alone */
function verdictOf(answers: number, difference: number, chance: number): Calibration["verdict"] {
  if (answers < answersForVerdict) return "too few";
  if (Math.abs(difference) <= chance) return "fits";
  return difference < 0 ? "too sure" : "not sure enough";
}

/** What the calibration means, in one or two sentences for its reader. */
export function calibrationInWords({ answers, right, expected, verdict }: Calibration): string {
  if (answers === 0) return "The predictions that you make in the chapters are listed here.";
  const facts = `${right} of ${answers} ${answers === 1 ? "answer was" : "answers were"} right.`;
  if (verdict === "too few") {
    return `${facts} After ${answersForVerdict} answers you see here whether you are as often right as you are sure.`;
  }
  const hoped = `At your level of confidence, about ${Math.round(expected)} should be.`;
  const meaning = {
    fits: "Your confidence matches your results.",
    "too sure": "You are right less often than you think.",
    "not sure enough": "You are right more often than you think.",
  }[verdict];
  return `${facts} ${hoped} ${meaning}`;
}
