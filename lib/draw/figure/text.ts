/** Blocks of text in a figure: their fonts, line breaks and sizes. */
import { textWidth, wrapped } from "../measure";
import type { Colour } from "../theme";
import type { FigureText } from "./types";

const fonts = {
  name: { size: 14, isBold: true },
  strong: { size: 13, isBold: true },
  label: { size: 13, isBold: false },
  small: { size: 12, isBold: false },
} as const;

export type Font = keyof typeof fonts;

interface Line {
  readonly text: string;
  /** The font size, in pixels. */
  readonly size: number;
  readonly isBold: boolean;
  readonly colour: Colour;
}

export interface TextBlock {
  readonly lines: readonly Line[];
  readonly width: number;
  readonly height: number;
}

/** Scales down `textWidth`, which is an upper bound. Texts in figures have padding, so a tighter estimate is safe. */
export const widthFactor = 0.93;
/** The gap between two lines of text, in pixels. */
export const leading = 3;

export const largest = (values: readonly number[], lowerBound = 0): number =>
  values.reduce((max, value) => Math.max(max, value), lowerBound);
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Wraps a text into lines of similar length. An undefined or empty text gives an empty block. */
export function textBlock(content: FigureText | undefined, font: Font, colour: Colour, maxWidth = Infinity): TextBlock {
  const { size, isBold } = fonts[font];
  const wrap = (text: string, width: number): readonly string[] => wrapped(text, width, size * widthFactor, isBold);
  const wrapEvenly = (text: string): readonly string[] => {
    const lineCount = wrap(text, maxWidth).length;
    const widthFraction =
      [0.6, 0.7, 0.8, 0.9].find((fraction) => wrap(text, maxWidth * fraction).length === lineCount) ?? 1;
    return wrap(text, maxWidth * widthFraction);
  };
  const texts = content === undefined || content === "" ? [] : String(content).split("\n").flatMap(wrapEvenly);
  return {
    lines: texts.map((text) => ({ text, size, isBold, colour })),
    width: Math.ceil(largest(texts.map((text) => textWidth(text, size * widthFactor, isBold)))),
    height: texts.length * (size + leading),
  };
}

/** Joins blocks vertically into one. */
export function stackBlocks(...blocks: readonly TextBlock[]): TextBlock {
  return {
    lines: blocks.flatMap(({ lines }) => lines),
    width: largest(blocks.map(({ width }) => width)),
    height: sum(blocks.map(({ height }) => height)),
  };
}

/** Appends the non-empty details in brackets, for a figure's plain text: `A (leader, down)`. */
export function withDetails(subject: FigureText, ...details: readonly (FigureText | false | undefined)[]): string {
  const nonEmptyDetails = details.filter((detail) => detail !== undefined && detail !== false && detail !== "");
  return `${subject}${nonEmptyDetails.length === 0 ? "" : ` (${nonEmptyDetails.join(", ")})`}`.replaceAll("\n", " ");
}
