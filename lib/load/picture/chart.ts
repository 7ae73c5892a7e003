/** The chart below the diagram, which is revealed up to the shown second, and that second's one or two numbers. */
import type { Shape } from "../../draw/element";
import { roundUp } from "../../draw/round";
import type { Colour } from "../../draw/theme";
import type { ServiceEvent, ServiceResult } from "../result";
import { clamp } from "./geometry";
import type { Area } from "./geometry";
import { queueOf, secondsOf, sumOf, usersAt } from "./aggregate-results";
import type { UserCount } from "./aggregate-results";
import { headlineAt } from "./headline-metrics";
import { paintNotes } from "./label-placement";
import type { Note } from "./label-placement";
import { bold, fromLeft, fromRight, label, line, panel, path, widthOf } from "./shapes";
import type { Panel } from "./shapes";
import type { AnimationStage } from "./animation";
import { amount } from "./words";

const barsHeight = 42;
const floor = barsHeight + 18;
/** In a longer run, a bar is the mean of several seconds. */
const mostBars = 120;
const headlineWidth = 190;
/** The baselines of the times and of the bars' names, below the axis. */
const timesAt = floor + 17;
const namesAt = floor + 33;
const leastTimeDistance = 60;

interface Bars {
  readonly name: string;
  readonly colour: Colour;
  readonly opacity: number;
  readonly values: readonly number[];
  /** Whether the next series covers it, instead of standing on it. */
  readonly isBehind?: boolean;
}

const outcomes: readonly (Omit<Bars, "values"> & { readonly count: UserCount })[] = [
  { count: "inTime", name: "in time", colour: "good", opacity: 0.5 },
  { count: "late", name: "late", colour: "soft", opacity: 0.5 },
  { count: "refused", name: "rejected", colour: "n2", opacity: 0.55 },
  { count: "timedOut", name: "gave up", colour: "bad", opacity: 0.85 },
  { count: "wrong", name: "wrong", colour: "n6", opacity: 0.8 },
];

/** The label of each kind of event that the chart marks with a vertical line. */
const flags: { readonly [Kind in ServiceEvent["kind"]]?: string } = {
  crash: "crash",
  restart: "restart",
  pause: "pause",
  slow: "slow",
  break: "broken",
  failover: "failover",
  rush: "spike",
};

/** How the users fared or, if nearly all get a reply in time while jobs pile up, the backlog. */
function contentOf({ result, before, compared, mostUsers }: AnimationStage): {
  title: string;
  most: number;
  series: readonly Bars[];
} {
  const backlogOf = (run: ServiceResult | undefined): readonly number[] => (run && queueOf(run)?.waiting) ?? [];
  const most = Math.max(0, ...compared.flatMap(backlogOf));
  const kinds = Object.values(result.requests);
  const isPrompt = sumOf(kinds, ({ late, timedOut }) => late + timedOut) < 0.02 * sumOf(kinds, ({ users }) => users);
  if (most >= 10 && isPrompt && compared.every(queueOf)) {
    const series: readonly Bars[] = [
      { name: "before the change", colour: "soft", opacity: 0.22, values: backlogOf(before), isBehind: true },
      { name: "jobs waiting", colour: "n1", opacity: 0.9, values: backlogOf(result) },
    ];
    return { title: "Backlog", most, series };
  }
  const valuesOf = (count: UserCount): number[] => secondsOf(result).map((second) => usersAt(result, count, second));
  const series = outcomes.map((outcome) => ({ ...outcome, values: valuesOf(outcome.count) }));
  return { title: "Users", most: mostUsers, series };
}

const lengthOf = ({ width, flow }: AnimationStage): number => width - 4 - (flow.isDown ? 0 : headlineWidth);
const secondsIn = ({ compared }: AnimationStage): number => Math.max(...compared.map(({ seconds }) => seconds));
const xOf = (stage: AnimationStage, second: number): number => 2 + (second / secondsIn(stage)) * lengthOf(stage);

/** The second at a distance from the chart's left edge. */
export const secondAt = (stage: AnimationStage, x: number): number =>
  clamp(Math.floor(((x - 2) / lengthOf(stage)) * secondsIn(stage)), 0, stage.result.seconds - 1);

function paintBars(stage: AnimationStage, revealed: number): readonly Shape[] {
  const { title, most, series } = contentOf(stage);
  const size = Math.ceil(secondsIn(stage) / mostBars);
  const step = xOf(stage, size) - xOf(stage, 0);
  const stacks = secondsOf(stage.result)
    .filter((second) => second % size === 0 && second <= revealed)
    .map((start) => ({ start, top: floor }));
  const shapes = [label(2, namesAt, title, "soft", fromLeft)];
  let x = widthOf(title) + 10;
  for (const { name, colour, opacity, values, isBehind } of series) {
    const bars = stacks.map((stack) => {
      const own = values.slice(stack.start, Math.min(stack.start + size, revealed + 1));
      const length = (barsHeight * sumOf(own, Number)) / Math.max(1, own.length) / most;
      const bar = path`M${xOf(stage, stack.start) + step / 2} ${stack.top}v${-length}`;
      if (!isBehind) stack.top -= length;
      return length > 0 ? bar : "";
    });
    if (!bars.some(Boolean)) continue;
    shapes.push(line(bars.join(""), colour, { opacity, "stroke-width": step - Math.min(1.5, step / 8) }));
    if (x + 12 + widthOf(name) > lengthOf(stage)) continue;
    shapes.push(
      line(path`M${x} ${namesAt - 4}h9`, colour, { opacity, "stroke-width": 9 }),
      label(x + 12, namesAt, name, "soft", fromLeft),
    );
    x += widthOf(name) + 20;
  }
  return shapes;
}

/**
 * The label for what a bar of full height stands for, such as "top of scale: 120 per second". The bars are scaled to
 * fit, so without it more traffic would look the same. A bare number would read as the present rate.
 */
function scaleOf(stage: AnimationStage): { readonly text: string; readonly area: Area } {
  const { title, most } = contentOf(stage);
  // A narrow chart needs the room for the names of its events.
  const [name, rate] = stage.flow.isDown ? ["scale", "/s"] : ["top of scale", " per second"];
  const text = `${name}: ${amount(most)}${title === "Users" ? rate : " jobs"}`;
  return { text, area: { x: lengthOf(stage) + 2 - widthOf(text), y: 2, width: widthOf(text), height: 14 } };
}

function paintEvents(stage: AnimationStage, revealed: number): readonly Shape[] {
  const events = stage.result.events.filter(({ kind, atMs }) => flags[kind] && atMs < 1000 * (revealed + 1));
  const notes = [...new Map(events.map((event) => [event.atMs, event])).values()].map(({ kind, atMs }): Note => ({
    wordings: [flags[kind]!],
    colour: "soft",
    beside: { x: xOf(stage, atMs / 1000), y: 17, width: 0, height: 0 },
    sides: ["above"],
  }));
  const scale = scaleOf(stage);
  return [
    line(notes.map(({ beside }) => path`M${beside.x} 16V${floor}`).join(""), "ink", { opacity: 0.6 }),
    line(path`M2 ${floor - barsHeight}h${lengthOf(stage)}`, "line", { "stroke-dasharray": "2 3" }),
    label(lengthOf(stage) + 2, floor - barsHeight - 4, scale.text, "soft", fromRight),
    ...paintNotes(notes, [scale.area], { width: lengthOf(stage), height: floor }),
  ];
}

function paintTimes(stage: AnimationStage): readonly Shape[] {
  const step = Math.max(1, roundUp((secondsIn(stage) * leastTimeDistance) / lengthOf(stage)));
  const seconds = Array.from({ length: Math.floor(secondsIn(stage) / step) + 1 }, (_, index) => index * step);
  const labels = seconds.map((second) => {
    const text = `${amount(second)} s`;
    const half = widthOf(text) / 2;
    return label(clamp(xOf(stage, second), half + 1, lengthOf(stage) + 2 - half), timesAt, text, "soft");
  });
  return [line(seconds.map((second) => path`M${xOf(stage, second)} ${floor}v6`).join(""), "soft"), ...labels];
}

/** Beside the chart or, in a narrow picture, in rows below it. The first place always says how the users fare. */
function paintHeadline({ result, flow, width }: AnimationStage, second: number): readonly Shape[] {
  return headlineAt(result, second).flatMap(({ value, name, tone }, index) => {
    const y = flow.isDown ? namesAt + 26 * (index + 1) : 28 + 46 * index;
    const style = { ...fromRight, ...bold, "font-size": flow.isDown ? 21 : 24 };
    return flow.isDown
      ? [label(88, y, value, tone, style), label(96, y, name, "soft", fromLeft)]
      : [label(width - 2, y, value, tone, style), label(width - 2, y + 17, name, "soft", fromRight)];
  });
}

/**
 * @param revealed the last second that has a bar. Default: `second`, or the run's last if a verdict tells its ending
 */
export function paintChart(
  stage: AnimationStage,
  second: number,
  revealed = stage.hasMetrics ? stage.result.seconds - 1 : second,
): Panel {
  return panel(namesAt + (stage.flow.isDown ? 58 : 5), [
    ...paintBars(stage, revealed),
    ...paintEvents(stage, revealed),
    ...paintTimes(stage),
    line(path`M2 ${floor + 1}h${lengthOf(stage)}`, "line", { "stroke-width": 2 }),
    line(path`M2 ${floor + 1}H${xOf(stage, second + 1)}`, "accent", { "stroke-width": 2 }),
    line(path`M${xOf(stage, second + 1)} ${floor + 1}h.1`, "accent", { "stroke-width": 9, "stroke-linecap": "round" }),
    ...paintHeadline(stage, second),
  ]);
}
