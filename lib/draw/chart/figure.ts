/** A chart's model before rendering: axes, series, limits, published values and texts. */

export interface Axis {
  readonly title: string;
  readonly scale: "linear" | "log" | "category";
  /** The range of a linear or logarithmic axis. */
  readonly domain: readonly [number, number];
  /** The categories of a categorical axis, in order. */
  readonly categories: readonly string[];
  /** Numbers are shares, and written in per cent. */
  readonly percent: boolean;
}

export interface Point {
  /** A number, or the name of a category. */
  readonly x: number | string;
  /** The right end, of a histogram's bin. */
  readonly x2?: number;
  readonly y: number;
  readonly low?: number;
  readonly high?: number;
}

export interface Series {
  /** Empty if the chart has only one series. */
  readonly name: string;
  /** Index of its colour. */
  readonly colour: number;
  readonly points: readonly Point[];
}

/** A value that somebody else has published, shown beside what was measured. */
export interface PublishedPoint {
  readonly x: number | string;
  /** Missing for a value along x alone: a rule across the chart. */
  readonly y?: number;
  /** The series that it belongs to, or -1. */
  readonly series: number;
  readonly label: string;
}

export type ChartKind = "line" | "points" | "bar" | "histogram" | "cdf";

export interface Figure {
  readonly kind: ChartKind;
  readonly x: Axis;
  readonly y: Axis;
  readonly series: readonly Series[];
  readonly published: readonly PublishedPoint[];
  /** Whether points have `low` and `high`. */
  readonly limits: boolean;
  readonly title: string | undefined;
  readonly caption: string;
  /** The alt text. */
  readonly description: string;
  /** The plot area's size in pixels, without axes and titles. */
  readonly width: number;
  readonly height: number;
}
