/**
 * Paints the symbols of events, such as crashes and timers, in a space-time diagram. Each kind has its own shape, so
 * that colour is never the only cue.
 */
import type { Shape } from "../element";
import { element, formatCoordinate } from "../element";
import type { Colour } from "../theme";
import { filled, stroked } from "../theme";
import type { PlacedMark } from "./layout";

/** Paints one mark. A violation of the whole system also gets a line from `left` to `right`. */
export function paintMark(mark: PlacedMark, colour: Colour, left: number, right: number): Shape {
  const shapes =
    mark.kind === "violation" && mark.lane < 0
      ? [paintViolationLine(mark.y, left, right), ...shapesOf(mark, colour)]
      : shapesOf(mark, colour);
  return element("g", {}, element("title", {}, mark.title), ...shapes);
}

function paintViolationLine(y: number, left: number, right: number): Shape {
  return element("path", {
    ...stroked("bad"),
    d: `M${left} ${formatCoordinate(y)}H${right}`,
    "stroke-dasharray": "5 3",
  });
}

/**
 * The shapes of a mark. `more` stands for a label that did not fit, `save` for a lost or torn save, `value` for a
 * node's displayed field values, and `condition` for a pause, a slowdown or a change of its clock.
 */
function shapesOf({ kind, x, y }: PlacedMark, colour: Colour): readonly Shape[] {
  const path = (paint: Shape["attributes"], d: string, width?: number): Shape =>
    element("path", { ...paint, d, "stroke-width": width });
  const ring = (radius: number): Shape =>
    element("circle", { ...filled("bg"), ...stroked(colour), cx: x, cy: y, r: radius, "stroke-width": 2.2 });
  const moveTo = (dx: number, dy: number): string => `M${formatCoordinate(x + dx)} ${formatCoordinate(y + dy)}`;
  switch (kind) {
    case "crash":
    case "fail":
      return [
        path({ ...stroked("bad"), fill: "none", "stroke-linecap": "round" }, `${moveTo(-7, -7)}l14 14m0-14l-14 14`, 3),
      ];
    case "violation":
      return [path(filled("bad"), `${moveTo(0, -9)}l9 16h-18z`), path(stroked("bg"), `${moveTo(0, -3)}v5m0 2v1.6`, 2)];
    case "restart":
      return [ring(6)];
    case "timer":
      return [ring(4.5)];
    case "decided":
      return [path({ ...filled(colour), ...stroked("bg") }, `${moveTo(0, -8)}l8 8l-8 8l-8-8z`, 1.5)];
    case "save":
      return [path({ ...filled("bg"), ...stroked("bad") }, `${moveTo(-5, -5)}h10v10h-10z`, 1.6)];
    case "condition":
      return [path(stroked(colour), `${moveTo(-7, 0)}h14`, 3)];
    case "more":
      return [element("circle", { ...filled(colour), ...stroked("bg"), cx: x, cy: y, r: 2.6, "stroke-width": 2.2 })];
    case "value":
      return [path(filled(colour), `${moveTo(-3, -3)}h6v6h-6z`)];
    case "role":
      return [];
  }
}
