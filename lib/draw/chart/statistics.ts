/** The few statistics that charts need: means, medians, quantiles and confidence intervals of samples. */

import { extent, roundUp, tidyMultiple } from "../round";

/** A mean or median (`y`), with the ends of its error bar. */
export interface Summary {
  readonly y: number;
  readonly low: number;
  readonly high: number;
  /** The sample size. */
  readonly runs: number;
}

/** How values with the same x are aggregated. */
export type Middle = "mean" | "median";
/** The range that an error bar shows: a 95% confidence interval, the quartiles, or minimum to maximum. */
export type Limits = "interval" | "quartiles" | "range";

/** The z-score of a 95% confidence interval: 97.5% of a standard normal distribution lies below it. */
const z = 1.959964;

/** Computes a sample's mean or median, and an error bar of the kind that `limits` names. */
export function summarise(values: readonly number[], statistic: Middle, limits: Limits): Summary {
  const sorted = values.toSorted((a, b) => a - b);
  const runs = sorted.length;
  const mean = sorted.reduce((sum, value) => sum + value, 0) / runs;
  const y = statistic === "mean" ? mean : quantile(sorted, 0.5);
  const [low, high] = errorRangeOf(sorted, mean, statistic, limits);
  return { y, low: Math.min(low, y), high: Math.max(high, y), runs };
}

function errorRangeOf(
  sorted: readonly number[],
  mean: number,
  statistic: Middle,
  limits: Limits,
): readonly [number, number] {
  if (limits === "range") return [sorted[0]!, sorted.at(-1)!];
  if (limits === "quartiles") return [quantile(sorted, 0.25), quantile(sorted, 0.75)];
  if (statistic === "median") return medianInterval(sorted);
  return sorted.every((value) => value === 0 || value === 1) ? wilson(mean, sorted.length) : meanInterval(sorted, mean);
}

/** The quantile of sorted values, interpolated as R's default (type 7) does. */
export function quantile(sorted: readonly number[], proportion: number): number {
  const position = (sorted.length - 1) * proportion;
  const lowerIndex = Math.floor(position);
  const low = sorted[lowerIndex]!;
  const high = sorted[Math.min(lowerIndex + 1, sorted.length - 1)]!;
  // Interpolation towards Infinity would give NaN.
  if (position === lowerIndex || low === high) return low;
  return low + (high - low) * (position - lowerIndex);
}

/** The 97.5% quantiles of Student's t, from one degree of freedom on. */
const firstTQuantiles = [12.7062, 4.3027, 3.1824, 2.7764, 2.5706, 2.4469, 2.3646, 2.306, 2.2622];

/** Beyond the table, the Cornish-Fisher expansion is right to three decimals. */
const tQuantile = (degrees: number): number =>
  firstTQuantiles[degrees - 1] ?? z + (2.3723 + (2.8225 + 2.5558 / degrees) / degrees) / degrees;

/** The 95% interval of a mean, by Student's t. */
function meanInterval(sorted: readonly number[], mean: number): readonly [number, number] {
  if (sorted.length < 2) return [mean, mean];
  const sumOfSquares = sorted.reduce((sum, value) => sum + (value - mean) * (value - mean), 0);
  const error = tQuantile(sorted.length - 1) * Math.sqrt(sumOfSquares / (sorted.length - 1) / sorted.length);
  return [mean - error, mean + error];
}

/** The 95% Wilson score interval of a proportion (Wilson, 1927), which is valid near 0 and 1 too. */
export function wilson(proportion: number, sampleSize: number): readonly [number, number] {
  const scale = 1 + (z * z) / sampleSize;
  const centre = (proportion + (z * z) / (2 * sampleSize)) / scale;
  const halfWidth =
    (z / scale) * Math.sqrt((proportion * (1 - proportion)) / sampleSize + (z * z) / (4 * sampleSize * sampleSize));
  return [Math.max(0, centre - halfWidth), Math.min(1, centre + halfWidth)];
}

/** The 95% confidence interval of a median, from order statistics, with the normal approximation of the binomial. */
function medianInterval(sorted: readonly number[]): readonly [number, number] {
  const halfWidth = (z * Math.sqrt(sorted.length)) / 2;
  const low = Math.max(0, Math.floor(sorted.length / 2 - halfWidth));
  const high = Math.min(sorted.length - 1, Math.ceil(sorted.length / 2 + halfWidth) - 1);
  return [sorted[low]!, sorted[Math.max(low, high)]!];
}

export interface Bin {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/** Counts values in bins of equal, round width. Integers in a small range get one bin each, centred on the integer. */
export function binned(
  values: readonly number[],
  targetBinCount: number,
  domain?: readonly [number, number],
): readonly Bin[] {
  const [min, max] = domain ?? extent(values);
  const step = binWidth(values, min, max, targetBinCount);
  const firstEdge =
    Number.isInteger(step) && step === 1 && values.every(Number.isInteger)
      ? min - 0.5
      : Math.floor(min / step + 1e-9) * step;
  const binCount = Math.max(1, Math.floor((max - firstEdge) / step + 1e-9) + 1);
  const counts = Array.from({ length: binCount }, () => 0);
  for (const value of values) {
    const index = Math.floor((value - firstEdge) / step + 1e-9);
    if (index >= 0 && index < binCount) counts[index] = counts[index]! + 1;
  }
  return counts.map((count, index) => ({
    from: tidyMultiple(firstEdge + index * step, step),
    to: tidyMultiple(firstEdge + (index + 1) * step, step),
    count,
  }));
}

function binWidth(values: readonly number[], min: number, max: number, targetBinCount: number): number {
  if (values.every(Number.isInteger) && max - min < targetBinCount * 1.6) return 1;
  return roundUp((max - min || 1) / targetBinCount);
}
