/** The types that all kinds of figure share, and the form in which the course's page gets a figure. */
import type { Picture } from "../drawing";

/** `focus` marks the one thing to look at. A number is a hue of the nodes' palette: 0 is the colour of node A. */
export type Tone = "plain" | "focus" | "good" | "bad" | "warn" | "faded" | number;

/** A text in a figure. It is wrapped where necessary, and at each "\n". */
export type Words = string | number;

/** Fields that may be left out or be undefined, as in `tone: isNew ? "focus" : undefined`. */
export type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** The texts around a figure. */
export type FigureOptions = Optional<{
  /** The claim that the figure makes, below it. */
  caption: string;
  /** A heading, above it. */
  title: Words;
  /** A remark in small type, as the last part of the picture. */
  note: Words;
}>;

/** How an arrow looks. A `lost` one ends in a cross before it arrives. */
export type ArrowStyle = Optional<{ text: Words; tone: Tone; dashed: boolean; lost: boolean }>;

export const figureMimeType = "application/vnd.distlab.figure+json";

/** A figure as SVG without its caption, which a page sets as text. */
export interface FigureLayouts {
  readonly wide: string;
  /** For a phone. Missing if `wide` fits there too. */
  readonly narrow?: string;
  readonly caption?: string;
}

/** A picture of one idea. */
export interface Figure extends Picture {
  /** This figure and those that follow it in an animation, all of one size, so that nothing jumps between them. */
  toAnimation(following: readonly Figure[]): readonly FigureLayouts[];
}
