/** Blocks of text in a figure: their fonts, line breaks and sizes. */
import { textWidth, wrapped } from "../measure";
import type { Colour } from "../theme";
import type { Words } from "./types";

const fonts = {
  name: { size: 14, isBold: true },
  strong: { size: 13, isBold: true },
  label: { size: 13, isBold: false },
  small: { size: 12, isBold: false },
} as const;

export type Font = keyof typeof fonts;

interface Line {
  readonly text: string;
  readonly size: number;
  readonly isBold: boolean;
  readonly colour: Colour;
}

export interface TextBlock {
  readonly lines: readonly Line[];
  readonly width: number;
  readonly height: number;
}

/** `textWidth` is an upper bound. Texts in figures have padding around them, so a closer estimate is safe. */
const closer = 0.93;
export const leading = 3;

export const largest = (values: readonly number[], least = 0): number =>
  values.reduce((most, value) => Math.max(most, value), least);
export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Wraps a text into lines of similar length. No text makes an empty block. */
export function block(words: Words | undefined, font: Font, colour: Colour, widthMax = Infinity): TextBlock {
  const { size, isBold } = fonts[font];
  const wrap = (text: string, width: number): readonly string[] => wrapped(text, width, size * closer, isBold);
  const balanced = (text: string): readonly string[] => {
    const count = wrap(text, widthMax).length;
    const share = [0.6, 0.7, 0.8, 0.9].find((one) => wrap(text, widthMax * one).length === count) ?? 1;
    return wrap(text, widthMax * share);
  };
  const texts = words === undefined || words === "" ? [] : String(words).split("\n").flatMap(balanced);
  return {
    lines: texts.map((text) => ({ text, size, isBold, colour })),
    width: Math.ceil(largest(texts.map((text) => textWidth(text, size * closer, isBold)))),
    height: texts.length * (size + leading),
  };
}

/** Blocks one below the other. */
export function stacked(...blocks: readonly TextBlock[]): TextBlock {
  return {
    lines: blocks.flatMap(({ lines }) => lines),
    width: largest(blocks.map(({ width }) => width)),
    height: sum(blocks.map(({ height }) => height)),
  };
}

/** For the text form: `A (leader, down)`. */
export function withDetails(subject: Words, ...details: readonly (Words | false | undefined)[]): string {
  const given = details.filter((one) => one !== undefined && one !== false && one !== "");
  return `${subject}${given.length === 0 ? "" : ` (${given.join(", ")})`}`.replaceAll("\n", " ");
}
