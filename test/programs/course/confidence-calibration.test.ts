/** "When you say 80% sure, how often are you right?", told fairly. */
import { expect, test } from "vitest";
import { describeCalibration, calibrationOf, confidencePercentsFor } from "../../../app/course/confidence-calibration";

const answers = (confidence: number | null, right: number, all: number) =>
  Array.from({ length: all }, (_, at) => ({ confidence, isRight: at < right }));

test("a stored confidence that has no button keeps its number", () => {
  const { levels, expected } = calibrationOf([...answers(0.8, 1, 1), ...answers(0.99, 1, 1)]);
  expect([levels.map(({ confidence }) => confidence), expected]).toEqual([[0.8, 0.99], 0.8 + 0.99]);
});

test("the scale begins with a guess, which is not counted as an even chance", () => {
  expect(confidencePercentsFor(4)).toEqual([25, 70, 90]);
  expect(confidencePercentsFor(2)).toEqual([50, 70, 90]);
  const { levels } = calibrationOf([...answers(0.25, 1, 4), ...answers(0.5, 1, 2)]);
  expect(levels.map(({ confidence: sure }) => sure)).toEqual([0.25, 0.5]);
});

test("counts by how sure one was, also for answers between the page's steps", () => {
  const { levels } = calibrationOf([...answers(0.8, 3, 4), ...answers(0.78, 0, 1), ...answers(1, 2, 2)]);
  expect(levels.map(({ confidence: sure, answers: all, right }) => [sure, right, all])).toEqual([
    [0.8, 3, 5],
    [0.99, 2, 2],
  ]);
});

test("no verdict from few answers, and no curve from two points", () => {
  const few = calibrationOf(answers(0.9, 0, 9));
  expect(few.verdict).toBe("too few");
  expect(describeCalibration(few)).toContain("0 of 9 answers were right");
  expect(calibrationOf([...answers(0.8, 30, 40), ...answers(0.9, 30, 40)]).curve).toEqual([]);
  const three = [...answers(0.5, 3, 5), ...answers(0.8, 4, 5), ...answers(0.9, 4, 5), ...answers(0.7, 1, 4)];
  expect(calibrationOf(three).curve.map(({ confidence: sure }) => sure)).toEqual([0.5, 0.8, 0.9]);
});

test("a verdict only where the difference is more than chance", () => {
  expect(calibrationOf(answers(0.8, 7, 10)).verdict).toBe("fits");
  expect(calibrationOf(answers(0.9, 5, 10)).verdict).toBe("too sure");
  expect(calibrationOf(answers(0.5, 19, 20)).verdict).toBe("not sure enough");
});

test("an answer without a confidence is no evidence of calibration", () => {
  expect(calibrationOf(answers(null, 5, 20))).toMatchObject({ answers: 0, levels: [] });
});

test("the interval holds the share, and is narrower with more answers", () => {
  const [few, many] = [answers(0.8, 4, 5), answers(0.8, 80, 100)].map((some) => calibrationOf(some).levels[0]!);
  expect(few!.from).toBeLessThan(0.8);
  expect(few!.to).toBeLessThanOrEqual(1);
  expect(many!.to - many!.from).toBeLessThan((few!.to - few!.from) / 2);
});

test("the interval is Wilson's, at 90%", () => {
  const [level] = calibrationOf(answers(0.8, 8, 10)).levels;
  expect([level!.from.toFixed(3), level!.to.toFixed(3)]).toEqual(["0.541", "0.931"]);
});

// Of 21 answers at 70%, chance makes 14.7 ± 3.45 right.
test.each([
  [11, "You are right less often than you think."],
  [12, "Your confidence matches your results."],
  [18, "Your confidence matches your results."],
  [19, "You are right more often than you think."],
])("%i right answers of 21: %s", (right, meaning) => {
  expect(describeCalibration(calibrationOf(answers(0.7, right, 21)))).toBe(
    `${right} of 21 answers were right. At your level of confidence, about 15 should be. ${meaning}`,
  );
});
