/** Judges `06-failure-detection/phi-accrual` by values from tables of the normal distribution, and by the definition. */
import { grading, logNormalTail } from "distlab";
import type { SilenceOptions } from "distlab";

const usual: SilenceOptions = { window: 100, minStdDevMs: 1 };

/** A detector that has had heartbeats at `firstMs` and after each of these intervals, and when the last one came. */
function after(answer: grading.Answer, options: SilenceOptions, intervals: readonly number[], firstMs = 5000) {
  const made = answer.create("createDetector", options);
  let nowMs = firstMs;
  made.call("heartbeat", nowMs);
  for (const interval of intervals) {
    made.call("phi", nowMs);
    made.call("heartbeat", (nowMs += interval));
  }
  return (silenceMs: number): number => made.call("phi", nowMs + silenceMs) as number;
}

const afterRestless = "window 100, 40 intervals of 900 and 1100 ms in turn: phi after a silence of";

/** Twenty times 900 and 1100 ms: the mean is 1000, the deviation 100. */
const restless = Array.from({ length: 40 }, (_, index) => (index % 2 === 0 ? 900 : 1100));

/**
 * The definition, with the tail from the library.
 * @param spare 1 divides the squares by n − 1, as is usual for samples
 */
function phiOf(
  { window, minStdDevMs }: SilenceOptions,
  intervals: readonly number[],
  silenceMs: number,
  spare: 0 | 1 = 0,
): number {
  const last = intervals.slice(-window);
  if (last.length === 0) return 0;
  const sumOf = (values: readonly number[]): number => values.reduce((sum, one) => sum + one, 0);
  const mean = sumOf(last) / last.length;
  const squares = sumOf(last.map((one) => (one - mean) ** 2));
  const deviation = Math.max(minStdDevMs, Math.sqrt(squares / Math.max(1, last.length - spare)));
  return -logNormalTail((silenceMs - mean) / deviation) / Math.LN10;
}

/** 6%, and a little: there are good approximations of the normal tail. */
const slackOf = (phi: number): number => 0.06 * phi + 0.03;

function expectNear(happened: number, expected: number, what: string): void {
  const slack = slackOf(expected);
  const rounded = (value: number) => Math.round(value * 1000) / 1000;
  grading.expectBetween(happened, rounded(Math.max(0, expected - slack)), rounded(expected + slack), what);
}

/** Whether phi is right with either way of computing the deviation. Farther out than 3, approximations of the tail differ. */
const isNearEither = (phi: number, options: SilenceOptions, intervals: readonly number[], silenceMs: number): boolean =>
  ([0, 1] as const).some((spare) => {
    const right = Math.min(phiOf(options, intervals, silenceMs, spare), 3);
    return Math.abs(Math.min(phi, 3) - right) <= slackOf(right);
  });

/** Forty intervals cannot be followed by hand. An answer that fails with them is shown with few, if it fails there too. */
function withFewIntervals(
  options: SilenceOptions,
  intervals: readonly number[],
  silences: readonly number[],
  run: (answer: grading.Answer) => string | void,
) {
  return (answer: grading.Answer): string | void => {
    try {
      return run(answer);
    } catch (error) {
      if (error instanceof grading.AnswerError && error.fault === "out of time") throw error;
      grading.beginCase();
      const phiAfter = after(answer, options, intervals);
      for (const silenceMs of silences) {
        const phi = phiAfter(silenceMs);
        if (isNearEither(phi, options, intervals, silenceMs)) continue;
        const what = `window ${options.window}, intervals of ${intervals.join(", ")} ms: phi after a silence of ${silenceMs} ms`;
        expectNear(phi, phiOf(options, intervals, silenceMs), what);
      }
      grading.beginCase();
      throw error;
    }
  };
}

export default grading.exercise({
  kind: "write",
  stateless: true,
  exports: ["createDetector"],
  imports: ["logNormalTail"],
  hints: [
    {
      text: "Remember the time of the last heartbeat and the last intervals. The first heartbeat does not end an interval.",
      checks: ["without any", "only the last", "counts from"],
    },
    {
      text: "How many standard deviations is the current silence above the mean? That is z.",
      checks: ["1, 2 and 3", "shorter than", "any heartbeats"],
    },
    {
      text: "phi is `-logNormalTail(z) / Math.LN10`: dividing by `Math.LN10` converts a natural logarithm to base 10.",
      checks: ["stays finite", "1, 2 and 3"],
    },
    {
      text: "Very regular heartbeats have a deviation near 0. Use `minStdDevMs` whenever the measured deviation is smaller.",
      checks: ["at least minStdDevMs"],
    },
  ],
  difference:
    "The reference solution works only with the logarithm of the probability, so that a very small probability is never rounded to 0.",
  checks: [
    grading.example({
      name: "without any interval, phi is 0",
      points: 1,
      hint: "How many intervals has the detector seen when it is asked?",
      run(answer) {
        const made = answer.create("createDetector", usual);
        const never = made.call("phi", 9000);
        made.call("heartbeat", 10_000);
        grading.expectEqual([never, made.call("phi", 40_000)], [0, 0], "phi before the first heartbeat, and after one");
      },
    }),
    grading.example({
      name: "phi is 1, 2 and 3 for a silence that is reached once in 10, 100 and 1,000 times",
      points: 2,
      hint: "The intervals have mean 1000 and standard deviation 100. Print each step of your computation: where does it leave the task's definition?",
      run: withFewIntervals(usual, [900, 1100], [1000, 1200], (answer) => {
        const phi = after(answer, usual, restless);
        for (const [silence, expected] of [
          [1000, 0.30103],
          [1128.16, 1],
          [1232.63, 2],
          [1309.02, 3],
        ] as const) {
          expectNear(phi(silence), expected, `${afterRestless} ${silence} ms`);
        }
        return "4 silences";
      }),
    }),
    grading.example({
      name: "a silence shorter than usual gives a phi near 0",
      points: 1,
      hint: "How likely is it that a silence lasts longer than this one?",
      run: withFewIntervals(usual, [900, 1100], [900, 300], (answer) => {
        const phi = after(answer, usual, restless);
        expectNear(phi(900), 0.07503, `${afterRestless} 900 ms`);
        expectNear(phi(300), 0, `${afterRestless} 300 ms`);
      }),
    }),
    grading.example({
      name: "only the last intervals are used",
      points: 2,
      hint: "Which intervals does your detector use for this result?",
      run: withFewIntervals({ ...usual, window: 2 }, [5000, 900, 1100], [1200], (answer) => {
        const phi = after(answer, { ...usual, window: 40 }, [...Array.from({ length: 60 }, () => 5000), ...restless]);
        expectNear(
          phi(1232.63),
          2,
          "window 40, 60 intervals of 5000 ms, then 40 of 900 and 1100 ms in turn: phi after a silence of 1232.63 ms",
        );
        const slow = after(answer, { ...usual, window: 40 }, [...restless, ...restless.map((one) => one + 4000)]);
        expectNear(
          slow(5232.63),
          2,
          "window 40, 40 intervals of 900 and 1100 ms in turn, then 40 of 4900 and 5100 ms: phi after a silence of 5232.63 ms",
        );
      }),
      largeCase(answer) {
        const detector = answer.create("createDetector", { window: 1200, minStdDevMs: 1 });
        for (let beat = 0; beat <= 1200; beat++) detector.call("heartbeat", 100 * beat + 1200 * Math.min(beat, 100));
        grading.expectBetween(
          detector.call("phi", 240_200),
          0.28,
          0.32,
          "phi after a silence of 200 ms, with window 1200, after 100 intervals of 1300 ms and 1100 of 100 ms",
        );
      },
    }),
    grading.example({
      name: "the deviation is at least minStdDevMs",
      points: 2,
      hint: "What is the deviation of these intervals, and which deviation does your code use?",
      run(answer) {
        const phi = after(
          answer,
          { window: 100, minStdDevMs: 20 },
          Array.from({ length: 3 }, () => 100),
        );
        expectNear(phi(125.63), 1, "phi after 125.63 ms, heartbeats every 100 ms, at least 20 ms deviation");
        expectNear(phi(161.8), 3, "phi after 161.8 ms, heartbeats every 100 ms, at least 20 ms deviation");
        const once = after(answer, { window: 100, minStdDevMs: 20 }, [100]);
        expectNear(once(125.63), 1, "phi after 125.63 ms, when a single interval of 100 ms is known");
      },
    }),
    grading.example({
      name: "phi counts from the last heartbeat, and asking for it changes nothing",
      points: 1,
      hint: "Which of these calls may change what the detector remembers?",
      run(answer) {
        const phi = after(answer, usual, restless);
        grading.expectEqual(phi(1200), phi(1200), `${afterRestless} 1200 ms, asked for the second time`);
        const again = after(answer, usual, [...restless, 1000]);
        expectNear(again(100), 0, "phi 100 ms after a heartbeat");
        after(answer, { window: 2, minStdDevMs: 500 }, [9000, 9000]);
        expectNear(phi(1232.63), 2, "phi after 1232.63 ms, when another detector has had heartbeats in the meantime");
      },
    }),
    grading.example({
      name: "phi keeps growing and stays finite during a very long silence",
      points: 2,
      hint: "Print each step of your computation for the longest silence. Where does the number get lost?",
      run: withFewIntervals(usual, [900, 1100], [2000, 10_000, 86_400_000], (answer) => {
        const phi = after(answer, usual, restless);
        const values = [1500, 2000, 5000, 10_000, 86_400_000, 172_800_000].map(phi);
        grading.expectTrue(
          values.every((value) => Number.isFinite(value)),
          `${afterRestless} 1.5, 2, 5 and 10 s and of one and two days is ${values.join(", ")}`,
        );
        grading.expectTrue(
          values[0]! > 6,
          `phi five deviations above the mean: expected more than 6, got ${values[0]}`,
        );
        grading.expectTrue(
          values.every((value, index) => index === 0 || value > values[index - 1]!),
          `${afterRestless} 1.5, 2, 5 and 10 s and of one and two days does not grow: ${values.join(", ")}`,
        );
      }),
    }),
    grading.generated({
      name: "phi is right for any heartbeats",
      points: 1,
      hint: "What are the mean and the deviation of the last intervals, and which phi follows from them?",
      count: 400,
      input: (random) => {
        // Heartbeats every few milliseconds, or every few seconds; regular or not.
        const unit = random.pick([1, 1, 0.01]);
        const options = {
          window: 1 + random.index(random.pick([5, 15])),
          minStdDevMs: random.pick([50, 10, 200]) * unit,
        };
        const usualMs = random.pick([100, 99.9, 33.3, 100 + random.index(2000)]);
        const spread = random.pick([1, 100, 1000]);
        const intervals = Array.from({ length: random.index(random.pick([9, 20])) }, () =>
          random.chance(0.1) ? 0 : (usualMs + random.index(spread)) * unit,
        );
        const silenceMs = random.pick([usualMs + random.index(300), 100 + random.index(4000)]) * unit;
        return [options, random.pick([0, 0, 7, 1_760_000_000_000]), intervals, silenceMs] as const;
      },
      call(answer, [options, firstMs, intervals, silenceMs]) {
        const phi = after(answer, options, intervals, firstMs)(silenceMs);
        return isNearEither(phi, options, intervals, silenceMs) ? phiOf(options, intervals, silenceMs) : phi;
      },
      expected: (options, _firstMs, intervals, silenceMs) => phiOf(options, intervals, silenceMs),
      describe: ([{ window, minStdDevMs }, firstMs, intervals, silenceMs]) =>
        `window ${window}, minStdDevMs ${minStdDevMs}, first heartbeat at ${firstMs} ms, then intervals of ${JSON.stringify(intervals)} ms: phi ${silenceMs} ms after the last one`,
    }),
  ],
});
