/** The options of charts, and their validation. */
import { ownField } from "../../model/data";
import { checkWithin } from "../../options/errors";
import { option, readOptions } from "../../options/table";
import type { OptionsOf } from "../../options/table";
import { list } from "../words";
import { titleOf } from "../table";

const axisOptions = {
  /** The field of the rows. */
  field: option.any<string>(),
  /** Default: the field's name in words. */
  title: option.any<string>().optional(),
  /** The unit, shown in brackets after the title. */
  unit: option.any<string>().optional(),
  /** Default `linear`; a logarithmic axis shows only values above 0. */
  scale: option
    .any<"linear" | "log">()
    .where((scale) => scale === "linear" || scale === "log", "linear or log")
    .default("linear"),
  /** The axis range. Default: fitted to the values. Values outside are not drawn. */
  domain: option.any<readonly [least: number, most: number]>().optional(),
  /** Whether values are shares of 1, to be written in per cent. Default false. */
  percent: option.any<boolean>().or(false),
};

/** A column of the rows, and how its axis looks. */
export interface AxisOptions extends OptionsOf<typeof axisOptions> {}

/** A published value: a row with the same fields as the chart's own, and a `label`. */
export type PublishedRow = { readonly [field: string]: unknown };

const chartOptions = {
  /** The field along x, or the field with how its axis looks. */
  x: option.any<string | AxisOptions>(),
  /** The field along y. Default `value`. Histograms and distributions have none: they count. */
  y: option.any<string | AxisOptions>().optional(),
  /** The field that groups rows into series, each with its own colour and name. */
  series: option.any<string>().optional(),
  /**
   * Values to show beside the measured ones: rows with the fields of x, y and series, and `label` (default
   * `published`).
   */
  published: option.any<readonly PublishedRow[]>().optional(),
  /**
   * The error bars or band around each value. `true`: a 95% interval of the mean or median of the rows with the same x;
   * `quartiles` or `range` of them; or the two fields that hold the limits. Default: nothing.
   */
  limits: option.any<boolean | "interval" | "quartiles" | "range" | readonly [low: string, high: string]>().optional(),
  /** How rows with the same x (and series) become one value. Default `mean`. `chart.points` does not aggregate. */
  of: option.any<"mean" | "median">().optional(),
  /** The text under the chart. The seeds and the number of runs are appended. */
  caption: option.any<string>().optional(),
  /** The heading above the chart. Default: none. */
  title: option.any<string>().optional(),
  /** The plot's width in pixels, 160 to 1600. Default 560. */
  width: option.any<number>().by(checkWithin, 160, 1600).optional(),
  /** The plot's height in pixels, 80 to 1200. Default 280. */
  height: option.any<number>().by(checkWithin, 80, 1200).optional(),
  /** About how many bins a histogram has, 1 to 500. Default 30. */
  bins: option.any<number>().by(checkWithin, 1, 500).optional(),
};

/** A chart's options: which fields of the rows it draws, and how. */
export interface ChartOptions extends OptionsOf<typeof chartOptions> {}

/** One row of a chart's data. */
export type ChartRow = { readonly [field: string]: unknown };

/** An axis whose options are checked. */
export interface AxisChoice {
  readonly field: string;
  readonly title: string;
  readonly scale: "linear" | "log";
  readonly domain: readonly [number, number] | undefined;
  readonly percent: boolean;
}

/** Validates an axis's options, including that the rows have its field, and fills in the defaults. */
export function axisChoice(name: string, given: string | AxisOptions, rows: readonly ChartRow[]): AxisChoice {
  const options = typeof given === "string" ? { field: given } : given;
  const { domain, scale, percent } = readOptions(axisOptions, options, name);
  needField(name, options.field, rows);
  const title = options.title ?? titleOf(options.field, options.unit === undefined);
  const least = scale === "log" ? 0 : -Infinity;
  if (domain && !(domain[0] > least && domain[0] < domain[1] && domain[1] < Infinity)) {
    throw new RangeError(
      `${name}.domain is [${domain.join(", ")}]; it must be [least, most]${scale === "log" ? " above 0" : ""}, with least < most`,
    );
  }
  return {
    field: options.field,
    title: options.unit === undefined ? title : `${title} (${options.unit})`,
    scale,
    domain,
    percent,
  };
}

/** @throws RangeError where no row has `field` */
export function needField(name: string, field: string, rows: readonly ChartRow[]): void {
  if (rows.some((row) => ownField(row, field) !== undefined)) return;
  const known = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  throw new RangeError(`${name} is ${JSON.stringify(field)}; the rows have ${list(known)}`);
}

export function checkRows(rows: unknown): asserts rows is readonly ChartRow[] {
  if (!Array.isArray(rows))
    throw new TypeError(`rows is ${typeof rows}; it must be a list of objects, such as the result of sweep`);
  const at = rows.findIndex((row) => typeof row !== "object" || row === null);
  if (at >= 0)
    throw new TypeError(
      `rows[${at}] is ${JSON.stringify(rows[at])}; it must be an object with a field for each column`,
    );
  if (rows.length === 0) throw new RangeError("rows is an empty list; it must have at least one row");
}

export function checkSizes(options: ChartOptions): void {
  readOptions(chartOptions, options);
}

/** The number in a row; true and false are 1 and 0, and null is no value. */
export function numberIn(row: ChartRow, field: string, name: string): number | undefined {
  const value = ownField(row, field);
  if (value === undefined || value === null) return undefined;
  if (typeof value === "boolean") return value ? 1 : 0;
  if (typeof value !== "number" || Number.isNaN(value)) {
    throw new TypeError(
      `${name}: ${field} is ${JSON.stringify(value) ?? String(value)} in a row; it must be a number, true or false`,
    );
  }
  return value;
}
