/** Paints the machines at one moment: the still picture and the moving one are the same shapes. */
import { letters } from "../canvas";
import type { Shape } from "../element";
import { element, written } from "../element";
import { fitted, textWidth } from "../measure";
import type { ShownField } from "../player/playback";
import { weightOf } from "../space/story";
import type { Colour } from "../theme";
import { filled, nodeColour, stroked } from "../theme";
import { spaced } from "../words";
import type { Link, Machine, Point, Stack } from "./moment";
import type { Box, Places, Spot } from "./places";
import { between, room } from "./places";
import { namedItemsMost } from "./scene";

const line = (from: Spot, to: Spot): string =>
  `M${written(from.x)} ${written(from.y)}L${written(to.x)} ${written(to.y)}`;

function cross({ x, y }: Spot, size: number): Shape {
  const d = `M${written(x - size)} ${written(y - size)}l${2 * size} ${2 * size}m0 ${-2 * size}l${-2 * size} ${2 * size}`;
  return element("path", { ...stroked("bad"), d, "stroke-width": 2.5, "stroke-linecap": "round" });
}

/** Truncates a text to a width, allowing for the fact that `fitted` assumes a wider font than most readers have. */
const within = (text: string, width: number, size = 11.5): string => fitted(text, width, size * 0.9);

/** The lines between the machines. A cut is a red wall across one; where messages still pass one way, half a wall. */
export function paintLinks(links: readonly Link[], { boxes }: Places): readonly Shape[] {
  return links.flatMap(({ ends, there, back }) => {
    const [from, to] = [boxes[ends[0]]!, boxes[ends[1]]!];
    const d = line(from, to);
    if (there.length + back.length === 0)
      return element("path", { ...stroked("soft"), d, opacity: links.length > 12 ? 0.15 : 0.3, "stroke-width": 1.5 });
    const wall = line(
      between(from, to, 0.5, there.length > 0 ? 13 : 0),
      between(from, to, 0.5, back.length > 0 ? -13 : 0),
    );
    return element(
      "g",
      { ...stroked("bad"), "data-cut": ends.join(" ") },
      element("path", { d, opacity: 0.6, "stroke-width": 1.5, "stroke-dasharray": "3 5" }),
      element("path", { d: wall, "stroke-width": 4, "stroke-linecap": "round" }),
    );
  });
}

/** The most layers drawn in a stack; beyond that, only its count grows. */
const layersMost = 30;

/** A list as a pile in a tray, with its name and length below. */
function paintStack(stack: Stack, colour: Colour, { x, y }: Spot, width: number, height: number): Shape {
  const { name, length, items, isNew } = stack;
  const layers = Math.min(length, layersMost);
  const each = Math.min(15, height / Math.max(layers, height >= 60 ? namedItemsMost : 2));
  const pile = Array.from({ length: layers }, (_, at) => {
    const top = y - (at + 1) * each;
    const box = { x: x - width / 2 + 3, y: top, width: width - 6, height: each - Math.min(2, each / 4), rx: 2 };
    const text = {
      ...filled("panel"),
      ...letters.strong,
      x,
      y: top + 10.3,
      "font-size": 10.5,
      "text-anchor": "middle",
    };
    const item = each >= 15 ? items[at] : undefined;
    return [
      element("rect", { ...filled(colour), ...box }),
      item !== undefined && element("text", text, within(item, width - 10)),
    ];
  });
  const tray = `M${written(x - width / 2)} ${written(y - height)}v${height + 1}h${written(width)}v${-height - 1}`;
  const number = String(length);
  return element(
    "g",
    { "data-stack": name },
    element("path", { ...stroked("soft"), d: tray, fill: "none", opacity: 0.45, "stroke-linejoin": "round" }),
    ...pile.flat(),
    element(
      "text",
      { ...filled("soft"), x, y: y + 15, "text-anchor": "middle" },
      `${within(spaced(name), width + 4 - textWidth(`: ${number}`, 10.5, true))}: `,
      element("tspan", { ...filled(isNew ? "accent" : "ink"), ...letters.strong }, number),
    ),
  );
}

function paintField({ name, value, isNew }: ShownField, { x, width }: Box, y: number): readonly Shape[] {
  const inner = width - 18;
  const shown = within(value, Math.max(inner / 2, inner - textWidth(spaced(name), 10.5) - 8));
  const label = within(spaced(name), inner - textWidth(shown, 10.5, true) - 4);
  return [
    element("text", { ...filled("soft"), x: x - inner / 2, y }, label),
    element(
      "text",
      { ...filled(isNew ? "accent" : "ink"), ...letters.strong, x: x + inner / 2, y, "text-anchor": "end" },
      shown,
    ),
  ];
}

function paintContents({ role, fields, stacks, colour }: Machine, box: Box): readonly Shape[] {
  const { x, y, width, height } = box;
  const top = y - height / 2 + room.name;
  // Show `decided` first: it is the most important field.
  const chosen = fields.toSorted((one, other) => Number(other.name === "decided") - Number(one.name === "decided"));
  const each = (width - 24) / Math.max(1, box.stacks);
  return [
    element("text", { ...filled("soft"), x, y: top + 7, "text-anchor": "middle" }, within(role, width - 10)),
    ...chosen
      .slice(0, box.fields)
      .flatMap((field, at) => paintField(field, box, top + (box.hasRole ? room.role : 0) + at * room.field + 11)),
    ...stacks.slice(0, box.stacks).map((stack, at) => {
      const foot = {
        x: x + (at - (box.stacks - 1) / 2) * (each + 4),
        y: y + height / 2 - room.below - room.caption + 3,
      };
      return paintStack(stack, nodeColour(colour), foot, each - 4, box.stackHeight);
    }),
  ];
}

/** A box in its node's colour: thick for a leader, dashed for a candidate, red and empty while it is down. */
export function paintMachine(machine: Machine, box: Box): Shape {
  const { name, role, condition, isCurrent } = machine;
  const { x, y, width, height } = box;
  const colour = condition === "down" ? "bad" : condition === "paused" ? "soft" : nodeColour(machine.colour);
  const weight = weightOf(role || name);
  const frame = (more: number): Shape["attributes"] => ({
    x: x - width / 2 - more,
    y: y - height / 2 - more,
    width: width + 2 * more,
    height: height + 2 * more,
    rx: 10 + more,
  });
  const isBare = !box.hasRole && box.fields + box.stacks === 0 && condition === "up";
  const middle = { ...letters.strong, x, "text-anchor": "middle" };
  const word = (text: string, at: number): Shape =>
    element("text", { ...filled(colour), ...middle, class: "halo", y: at }, text);
  const top = y - height / 2;
  const isLow = height < 76;
  return element(
    "g",
    { "data-machine": name },
    isCurrent && element("rect", { ...filled(colour), ...frame(6), opacity: 0.16 }),
    element("rect", {
      ...filled(condition === "up" ? "panel" : "bg"),
      ...stroked(colour),
      ...frame(0),
      "stroke-width": weight === "thick" ? 4 : 1.75,
      "stroke-dasharray": condition === "paused" ? "2 4" : weight === "dashed" ? "7 4" : undefined,
    }),
    element(
      "text",
      { ...filled(colour), ...middle, y: isBare ? y + 5 : top + 20, "font-size": 14 },
      within(name, width - 12, 15),
    ),
    ...(condition === "down"
      ? [
          cross(isLow ? { x: x - 21, y: top + 35 } : { x, y: y + 2 }, isLow ? 4 : 8),
          word("down", isLow ? top + 39 : y + 28),
        ]
      : paintContents(machine, box)),
    condition === "paused" && word("paused", top + height + 4),
  );
}

/** Messages keep to the right of their link, so that two that meet are both seen. */
const lane = 7;

/** The coordinates of a message's dot. */
export function spotOf({ arrow, share }: Point, { boxes }: Places): Spot {
  return between(boxes[arrow.from]!, boxes[arrow.to]!, share, lane);
}

type Rectangle = Spot & { readonly width: number; readonly height: number };

const overlap = (one: Rectangle, other: Rectangle): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2;

/**
 * Positions a message's label beside its dot, and as near to it as the boxes allow. A label for which there is no room
 * is left out.
 */
function labelPlace(point: Point, text: string, places: Places, taken: readonly Rectangle[]): Rectangle | undefined {
  const [from, to] = [places.boxes[point.arrow.from]!, places.boxes[point.arrow.to]!];
  const size = { width: textWidth(text, 10.5, true) + 6, height: 15 };
  const [dx, dy] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)];
  const aside = lane + 7 + (dy * size.width + dx * size.height) / (2 * Math.sqrt(dx * dx + dy * dy));
  const beside = Array.from({ length: 41 }, (_, nearer) =>
    between(from, to, point.share + (nearer / 40) * (0.5 - point.share), aside),
  );
  // Between two boxes that stand close together, it goes above or below them.
  const clear = dy === 0 ? [between(from, to, 0.5, Math.max(from.height, to.height) / 2 + 16)] : [];
  for (const spot of [...beside, ...clear]) {
    const place = { ...spot, ...size };
    const isInside = place.x > size.width / 2 && place.x < places.width - size.width / 2;
    if (!isInside || places.boxes.some((box) => overlap(box, { ...place, width: size.width + 8 }))) continue;
    return taken.some((other) => overlap(other, place)) ? undefined : place;
  }
  return undefined;
}

/** Each message as a point in its sender's colour, with a trail; a lost one as a red cross. */
export function paintPoints(points: readonly Point[], machines: readonly Machine[], places: Places): readonly Shape[] {
  const taken: Rectangle[] = [];
  const byImportance = points.toSorted(
    (one, other) => Number(one.state === "on its way") - Number(other.state === "on its way"),
  );
  const painted = byImportance.map((point) => {
    const { arrow, label, state } = point;
    const colour = state === "lost" ? "bad" : nodeColour(machines[arrow.from]!.colour);
    const spot = spotOf(point, places);
    const text = state === "lost" ? `${label} is lost`.trim() : label;
    const place = labelPlace(point, text, places, taken);
    if (place) taken.push(place);
    const trail = {
      d: line(spotOf({ ...point, share: 0 }, places), spot),
      "stroke-width": 2,
      "stroke-linecap": "round",
    };
    const dot = { cx: spot.x, cy: spot.y, r: 6.5, "stroke-width": 1.5 };
    const words = { ...filled(colour), ...letters.strong, class: "halo", "text-anchor": "middle" };
    return {
      way: element(
        "g",
        { "data-point": state },
        element("path", { ...stroked(colour), ...trail, opacity: state === "arrives" ? 0.9 : 0.35 }),
        state === "lost" ? cross(spot, 5.5) : element("circle", { ...filled(colour), ...stroked("bg"), ...dot }),
      ),
      label: place ? [element("text", { ...words, x: place.x, y: place.y + 4 }, text)] : [],
    };
  });
  return [...painted.map(({ way }) => way), ...painted.flatMap(({ label }) => label)];
}
