/**
 * Akidau, Chernyak and Lax, "Streaming Systems", 2018, chapter 2: nine scores, the two watermarks of the book's examples,
 * and the sums that its figures show.
 */
import { describe, expect, test } from "vitest";
import { windowSums } from "distlab";
import type { WindowPane, TimedValue, Watermark } from "distlab";

/** Seconds after noon, from `minutes:seconds`. */
function seconds(time: string): number {
  const [minutes, rest] = time.split(":").map(Number);
  return minutes! * 60 + rest!;
}

const values: readonly TimedValue[] = (
  [
    ["0:26", "4:59", 5],
    ["2:26", "5:39", 7],
    ["3:39", "6:13", 3],
    ["4:19", "6:39", 4],
    ["3:06", "7:06", 8],
    ["6:39", "7:19", 3],
    ["1:26", "8:19", 9],
    ["7:26", "8:39", 8],
    ["7:46", "9:00", 1],
  ] as const
).map(([happened, arrived, value]) => ({ happened: seconds(happened), arrived: seconds(arrived), value }));

const steps = (times: readonly (readonly [string, string])[]): readonly Watermark[] =>
  times.map(([happened, arrived]) => ({ happened: seconds(happened), arrived: seconds(arrived) }));
const perfect = steps([
  ["2:00", "8:39"],
  ["4:00", "9:00"],
  ["6:00", "9:10"],
  ["8:00", "9:20"],
]);
const heuristic = steps([
  ["2:00", "6:00"],
  ["4:00", "7:30"],
  ["6:00", "7:40"],
  ["8:00", "9:30"],
]);

/** `0: 5 early, 14 on time`: the minute at which each window begins, and its panes. */
function summary(panes: readonly WindowPane[]): readonly string[] {
  const windows = [...new Set(panes.map(({ window }) => window))];
  return windows.map((window) => {
    const own = panes.filter((pane) => pane.window === window);
    return `${window / 60}: ${own.map(({ sum, timing }) => `${sum} ${timing}`).join(", ")}`;
  });
}

const length = 120;

describe('windows of two minutes ("Streaming Systems", 2018)', () => {
  test("figure 2-5: a batch is a stream that has ended", () => {
    const watermark = [{ happened: Infinity, arrived: seconds("10:00") }];
    expect(windowSums(values, { length, watermark }).map(({ sum }) => sum)).toEqual([14, 18, 4, 12]);
  });

  test("figure 2-10: the heuristic watermark misses the 9, the perfect one waits for it", () => {
    expect(windowSums(values, { length, watermark: perfect }).map(({ sum }) => sum)).toEqual([14, 18, 4, 12]);
    expect(windowSums(values, { length, watermark: heuristic }).map(({ sum }) => sum)).toEqual([5, 18, 4, 12]);
  });

  test("figure 2-11: early, on-time and late panes", () => {
    const early = { length, earlyAfter: 60, late: "emit" } as const;
    expect(summary(windowSums(values, { ...early, watermark: perfect }))).toEqual([
      "0: 5 early, 14 on time",
      "2: 10 early, 18 early, 18 on time",
      "4: 4 early, 4 on time",
      "6: 3 early, 12 on time",
    ]);
    expect(summary(windowSums(values, { ...early, watermark: heuristic }))).toEqual([
      "0: 5 early, 5 on time, 14 late",
      "2: 10 early, 18 on time",
      "4: 4 early, 4 on time",
      "6: 3 early, 12 on time",
    ]);
  });

  test("figure 2-13: panes that discard what was emitted add up to the same sums", () => {
    const panes = windowSums(values, {
      length,
      earlyAfter: 60,
      late: "emit",
      panes: "discard",
      watermark: heuristic,
    });
    expect(summary(panes)).toEqual([
      "0: 5 early, 0 on time, 9 late",
      "2: 10 early, 8 on time",
      "4: 4 early, 0 on time",
      "6: 3 early, 9 on time",
    ]);
  });
});
