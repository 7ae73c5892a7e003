/** Formats an answer's metrics, with their par and the learner's earlier attempts, as text and as chart data. */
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
  // Several stages may report the same figure; the last one counts.
  const latest = new Map(checks.flatMap(({ measures = [] }) => measures).map((measure) => [measure.name, measure]));
  return [...latest.values()].map((measure) => {
    const values = attempts?.flatMap(
      ({ measures }) => measures.findLast(({ name }) => name === measure.name)?.value ?? [],
    );
    return { ...measure, values: values?.length ? values : [measure.value] };
  });
}

const figure = (value: number): string => String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
const earlierMost = 5;

/** `messages per operation: 24.1 (par 20); before: 80, 31` */
export function measureText({ name, value, unit, par, values }: MeasureHistory): string {
  const earlier = values.slice(-1 - earlierMost, -1).map((one) => figure(one));
  const counted = unit === "" || name.includes(unit) ? "" : ` ${unit}`;
  const now = `${name}: ${figure(value)}${counted} (par ${figure(par)}${value <= par ? ", reached" : ""})`;
  return earlier.length === 0 ? now : `${now}; before: ${earlier.join(", ")}`;
}

const drawnMost = 12;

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
  const all = values.map((value, at) => ({ attempt: at === values.length - 1 ? "now" : `no. ${at + 1}`, value }));
  const rows = all.slice(-drawnMost);
  const published = rows.map(({ attempt }) => ({ attempt, value: par, label: "par" }));
  // With room for the figures above the bars.
  const domain = [0, 1.2 * Math.max(par, ...rows.map(({ value }) => value)) || 1] as const;
  const y = { field: "value", title: name, domain, ...(unit === "" || name.includes(unit) ? {} : { unit }) };
  return [rows, { x: "attempt", y, published, height: 160 }];
}
