/** Remarks to the right of the rows of `figure.logs`, and the arrows that lead to them from another row. */
import type { Colour } from "../theme";
import { curveBetween, point, xy } from "./geometry";
import * as is from "./option-validators";
import { colourOf, drawArrow } from "./marks";
import type { Sheet } from "./drawing-surface";
import { largest, textBlock } from "./text";
import type { TextBlock } from "./text";
import type { FigureText, Optional, Tone } from "./types";

/** A word or two beside a row. `detail` is left out where it does not fit. An arrow comes from the row `from`. */
export type Aside = { readonly text: FigureText } & Optional<{ detail: FigureText; tone: Tone; from: string }>;

type Row = { readonly name: string; readonly aside?: Aside | undefined };

export const checkAside = is.record({ text: is.displayText }, { detail: is.displayText, tone: is.tone, from: is.name });

/** The room for the arrows, between the rows and the texts. */
const gutter = 30;

const textOf = ({ text, tone }: Aside): TextBlock =>
  textBlock(text, tone === "faded" ? "label" : "strong", colourOf(tone), 90);

/** The width that the rows' asides need, without their details. */
export function asidesWidth(rows: readonly Row[]): number {
  return largest(rows.map(({ aside }) => (aside ? gutter + textOf(aside).width : 0)));
}

/** Draws the asides from `x` on. @param middles the y coordinate of each row */
export function drawAsides(
  sheet: Sheet,
  rows: readonly Row[],
  x: number,
  middles: readonly number[],
  palette: (name: string) => Colour,
): void {
  const detailX = x + asidesWidth(rows) + 12;
  for (const [index, { aside }] of rows.entries()) {
    if (aside === undefined) continue;
    const y = middles[index]!;
    sheet.write(textOf(aside), x + gutter, y - textOf(aside).height / 2, "start");
    const detail = textBlock(aside.detail, "label", "soft", sheet.widthMax - detailX);
    // The estimate of a text's width is tight, and a detail is long enough to exceed the figure's margin.
    const padded = { ...detail, width: Math.min(detail.width * 1.06, sheet.widthMax - detailX) };
    if (sheet.widthMax - detailX >= 150) sheet.write(padded, detailX, y - detail.height / 2, "start");
    if (aside.from === undefined) continue;
    const start = point(x + 9, middles[rows.findIndex(({ name }) => name === aside.from)]!);
    const colour = palette(aside.from);
    const bend = 6 * Math.sign(start.y - y);
    sheet.path(`M${xy(start)}L${xy(point(start.x, y + bend))}q0 ${-bend} 6 ${-bend}`, { stroke: colour, weight: 1.5 });
    drawArrow(sheet, curveBetween(point(start.x + 6, y), point(x + gutter - 4, y)), {}, colour);
    sheet.dot(start, 3.5, { fill: "bg", stroke: colour });
  }
}
