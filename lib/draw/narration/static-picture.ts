/** A narrated run without scripts: one picture with a numbered row for each stop, and the same as text. */
import { canvas, fontStyles } from "../canvas";
import type { Shape } from "../element";
import { element, markup } from "../element";
import { linksAt, machinesAt } from "../machines/moment";
import { paintCross } from "../machines/paint";
import type { MachinesSnapshot } from "../machines/still";
import { textWidth, truncateToWidth, wrapped } from "../measure";
import { weightOf } from "../space/items";
import { drawnColours, filled, stroked } from "../theme";
import { timeText } from "../words";
import type { NarratedModel } from "./node-labels";
import { splitAtBrokenRule } from "./model";
import type { Stop } from "./model";
import { paintStraightArrow } from "./paint";
import { machineColour, messageStyle, tokenOf } from "./value-colours";

const width = 780;

/** A stop's piece of a space-time diagram: the nodes' lines, the cuts between them, and the stop's messages. */
function paintRow(
  model: NarratedModel,
  stop: Stop,
  xOf: (lane: number) => number,
  top: number,
  height: number,
): Shape[] {
  const machines = machinesAt(model, stop.step);
  const lines = machines.flatMap(({ condition, role }, lane) => {
    const x = xOf(lane);
    const y = top + 14;
    const colour = machineColour(model, lane);
    if (condition === "down") return paintCross({ x, y }, 4);
    const line = element("path", {
      ...stroked(colour),
      d: `M${x} ${top}v${height}`,
      "stroke-width": weightOf(role) === "thick" ? 4 : undefined,
      "stroke-dasharray": condition === "paused" ? "2 4" : undefined,
    });
    return stop.lanes.includes(lane) ? [line, element("circle", { ...filled(colour), cx: x, cy: y, r: 5 })] : line;
  });
  const cuts = linksAt(model, stop.step)
    .filter(({ ends, there, back }) => ends[1] === ends[0] + 1 && there.length + back.length > 0)
    .map(({ ends }) =>
      element("path", { ...stroked("bad"), d: `M${xOf(ends[0] + 0.5)} ${top}v${height}`, "stroke-dasharray": "4 3" }),
    );
  const arrows = stop.arrows.flatMap((index, row) => {
    const { from, to, end, ended } = model.layout.arrows[index]!;
    const y = top + 25 + 8 * row;
    const isLost = end === "lost" && ended <= stop.step;
    const tip = { x: xOf(isLost ? to + 0.3 * Math.sign(from - to) : to), y };
    if (from === to) return [];
    const { colour, shape } = messageStyle(model, index);
    const arrow = paintStraightArrow({ x: xOf(from), y }, tip, colour, isLost, 3);
    if (!shape) return arrow;
    const place = { x: (xOf(from) + tip.x) / 2, y: y + 3, "text-anchor": "middle", "font-size": 10 };
    return [arrow, element("text", { ...filled(colour), ...place }, shape)];
  });
  return [...lines, ...cuts, ...arrows];
}

/** Each value after its shape, in a row. */
function paintLegend(model: NarratedModel, left: number, y: number): Shape[] {
  const values = model.narration.values?.names ?? [];
  const pitch = 30 + Math.max(...values.map((value) => textWidth(value, 12)));
  return values.map((value, index) => {
    const { colour, shape } = tokenOf(model, value)!;
    return element(
      "text",
      { ...filled(colour), ...fontStyles.strong, x: left + index * pitch, y },
      `${shape} ${value}`,
    );
  });
}

/** @param until the time after which no stop is shown */
export function renderStops(model: NarratedModel, until: number): MachinesSnapshot {
  const { names } = model.narration;
  // Only the course's page knows whether the code has been edited.
  const rules = model.narration.rules.map((rule, index) =>
    index === 0 ? `Rules of the unedited code: ${rule}` : rule,
  );
  const stops = model.narration.stops.filter(({ at }) => at <= until);
  const laneWidth = Math.floor(
    Math.min(360 / names.length, Math.max(44, ...names.map((name) => textWidth(name, 12) + 8))),
  );
  const xOf = (lane: number): number => Math.round(70 + (lane + 0.5) * laneWidth);
  const textLeft = 110 + names.length * laneWidth;
  const timeOf = ({ at }: Stop): string => timeText(model.time, Math.round(at));
  const ruleLines = rules.flatMap((rule) => wrapped(rule, width - 24, 11.5));
  let top = 34 + 17 * ruleLines.length;
  const shapes = [
    ...ruleLines.map((line, index) => element("text", { ...filled("soft"), x: 12, y: 20 + 17 * index }, line)),
    ...names.map((name, lane) => {
      const style = {
        ...filled(machineColour(model, lane)),
        ...fontStyles.strong,
        "text-anchor": "middle",
      };
      return element("text", { ...style, x: xOf(lane), y: top - 7 }, truncateToWidth(name, laneWidth, 11.5));
    }),
  ];
  shapes.push(...paintLegend(model, textLeft, top - 7));
  for (const [index, stop] of stops.entries()) {
    const [facts, rule] = splitAtBrokenRule(stop);
    const factLines = wrapped(facts.trimEnd(), width - textLeft - 12, 13);
    const lines = rule === "" ? factLines : [...factLines, ...wrapped(rule, width - textLeft - 12, 13)];
    const height = Math.max(18 * lines.length + 14, 8 * stop.arrows.length + 26);
    const letters = { ...filled("ink"), "font-size": 13.5 };
    shapes.push(
      element("path", { ...stroked("line"), d: `M12 ${top}H${width - 12}` }),
      element("text", { ...filled("soft"), x: 12, y: top + 19 }, timeOf(stop)),
      ...paintRow(model, stop, xOf, top, height),
      element(
        "text",
        { ...letters, ...fontStyles.strong, x: textLeft - 8, y: top + 19, "text-anchor": "end" },
        `${index + 1}.`,
      ),
      ...lines.map((line, row) => {
        const colour = filled(row < factLines.length ? "ink" : "bad");
        return element("text", { ...letters, ...colour, x: textLeft, y: top + 19 + 18 * row }, line);
      }),
    );
    top += height;
  }
  const title = "The run, stop by stop";
  const sentences = [...rules, ...stops.map((stop, index) => `${index + 1}. (${timeOf(stop)}) ${stop.text}`)];
  const picture = canvas(
    { width, height: top + 10 },
    { title, description: sentences.join(" ") },
    new Set(drawnColours),
    shapes,
  );
  return { svg: markup(picture), words: [`${title}.`, ...sentences].join("\n") };
}
