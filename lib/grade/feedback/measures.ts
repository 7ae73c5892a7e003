/** Formats an answer's metrics as text and chart data, with their par (target value) and earlier attempts. */
import type { ChartOptions, ChartRow } from "../../draw/chart/options";
import type { ExerciseResult, Measure } from "../result";

/** One metric with its value in each attempt. The last value is the current one. */
export interface MeasureHistory extends Measure {
  readonly values: readonly number[];
}

export function measureHistories({
  checks,
  attempts,
}: Pick<ExerciseResult, "checks" | "attempts">): readonly MeasureHistory[] {
  // Several stages may report the same metric; the last one counts.
  const latest = new Map(checks.flatMap(({ measures = [] }) => measures).map((measure) => [measure.name, measure]));
  return [...latest.values()].map((measure) => {
    const values = attempts?.flatMap(
      ({ measures }) => measures.findLast(({ name }) => name === measure.name)?.value ?? [],
    );
    return { ...measure, values: values?.length ? values : [measure.value] };
  });
}

const formatNumber = (value: number): string => String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
const maxPreviousValues = 5;

/** Formats a metric, as in `messages per operation: 24.1 (par 20); before: 80, 31`. */
export function measureText({ name, value, unit, par, values }: MeasureHistory): string {
  const previousValues = values.slice(-1 - maxPreviousValues, -1).map((previous) => formatNumber(previous));
  const unitSuffix = unit === "" || name.includes(unit) ? "" : ` ${unit}`;
  const currentText = `${name}: ${formatNumber(value)}${unitSuffix} (par ${formatNumber(par)}${value <= par ? ", reached" : ""})`;
  return previousValues.length === 0 ? currentText : `${currentText}; before: ${previousValues.join(", ")}`;
}

const maxBars = 12;

/**
 * The arguments for `chart.bar`: a bar for each of the last attempts, and the par as a mark on each.
 * @public
 */
export function measureChart({
  name,
  unit,
  par,
  values,
}: MeasureHistory): readonly [rows: readonly ChartRow[], options: ChartOptions] {
  const allRows = values.map((value, index) => ({
    attempt: index === values.length - 1 ? "now" : `no. ${index + 1}`,
    value,
  }));
  const rows = allRows.slice(-maxBars);
  const parMarks = rows.map(({ attempt }) => ({ attempt, value: par, label: "par" }));
  // Leave room for the value labels above the bars.
  const domain = [0, 1.2 * Math.max(par, ...rows.map(({ value }) => value)) || 1] as const;
  const y = { field: "value", title: name, domain, ...(unit === "" || name.includes(unit) ? {} : { unit }) };
  // `published` is the chart's option for reference values.
  return [rows, { x: "attempt", y, published: parMarks, height: 160 }];
}
