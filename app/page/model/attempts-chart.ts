/** A challenge's attempts as points in one Vega-Lite chart of cost against time, with the region that reaches par. */
import type { ExerciseResult, Measure } from "../../../lib/grade/result";
import type { JsonObject } from "../../notebook/json";

/** An axis for a measure. It is logarithmic if an outlier would squeeze the other attempts into a corner. */
function axisOf(
  field: string,
  { name, unit, par }: Measure,
  values: readonly number[],
): { least: number; encoding: JsonObject } {
  const [low, high] = [Math.min(par, ...values), Math.max(par, ...values)];
  const isLog = low > 0 && high > 10 * low;
  const domain = isLog ? [low / 2, high * 2] : [0, high * 1.15 || 1];
  const title = unit === "" || name.includes(unit) ? name : `${name} (${unit})`;
  const scale = { type: isLog ? "log" : "linear", domain, nice: false };
  return {
    least: domain[0]!,
    encoding: { field, type: "quantitative", title, scale, axis: { tickCount: 5, grid: false } },
  };
}

/** Without both a cost and a time, the first figure is drawn against the attempt's number. Null without any. */
export function attemptsChart({ checks, attempts }: Pick<ExerciseResult, "checks" | "attempts">): JsonObject | null {
  const now = checks.flatMap(({ measures = [] }) => measures);
  // If several stages report a figure, the last one has the par to aim for.
  const latest = (all: readonly Measure[], like?: Measure): Measure | undefined =>
    all.findLast(({ name }) => name === like?.name);
  // A figure that misses par comes first: a failing attempt must not lie in the green area.
  const ranked = [...now.filter(({ value, par }) => value > par), ...now];
  const cost = latest(now, ranked.find(({ unit }) => unit !== "ms") ?? ranked[0]);
  if (cost === undefined) return null;
  const time = latest(
    now,
    ranked.find(({ unit, name }) => unit === "ms" && name !== cost.name),
  );
  const points = (attempts ?? [{ measures: now }]).flatMap(({ measures }, at, all) => {
    const [x, y] = [time ? latest(measures, time)?.value : at + 1, latest(measures, cost)?.value];
    return x === undefined || y === undefined ? [] : [{ x, y, attempt: at === all.length - 1 ? "now" : `${at + 1}` }];
  });
  const across = time ?? { name: "attempt", unit: "", value: 0, par: points.length + 1 };
  const x = axisOf(
    "x",
    across,
    points.map((point) => point.x),
  );
  const y = axisOf(
    "y",
    cost,
    points.map((point) => point.y),
  );
  const par = { values: [{ x: across.par, y: cost.par, x2: x.least, y2: y.least }] };
  const opacity = { condition: { test: { field: "attempt", equal: "now" }, value: 1 }, value: 0.4 };
  return {
    width: 560,
    height: 240,
    data: { values: points },
    encoding: {
      x: time ? x.encoding : { ...x.encoding, axis: { tickMinStep: 1, format: "d", grid: false } },
      y: y.encoding,
    },
    layer: [
      {
        data: par,
        mark: { type: "rect", color: "seagreen", opacity: 0.16 },
        encoding: { x2: { field: "x2" }, y2: { field: "y2" } },
      },
      { data: par, mark: { type: "text", text: "par", align: "right", baseline: "bottom", dy: -3 } },
      { mark: { type: "circle", size: 90, tooltip: true }, encoding: { opacity } },
      { mark: { type: "text", align: "left", dx: 8 }, encoding: { text: { field: "attempt" } } },
    ],
  };
}
