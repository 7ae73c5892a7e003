/** The types that all kinds of figure share, and the format in which a figure is sent to the course's page. */
import type { Picture } from "../drawing";
import type { Box } from "../space/labels";

/**
 * The colour of an item in a figure. `focus` highlights the item to look at. A number is an index into the nodes'
 * palette: 0 is the colour of node A.
 */
export type Tone = "plain" | "focus" | "good" | "bad" | "warn" | "faded" | number;

/** A text in a figure. It is wrapped where necessary, and at each "\n". */
export type FigureText = string | number;

/** Fields that may be left out or be undefined, as in `tone: isNew ? "focus" : undefined`. */
export type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** The texts around a figure. */
export type FigureOptions = Optional<{
  /** The sentence below the figure that states its point. */
  caption: string;
  /** A heading above the figure. */
  title: FigureText;
  /** A remark in small type, as the last part of the picture. */
  note: FigureText;
}>;

/** How an arrow looks. A `lost` one ends in a cross before it arrives. */
export type ArrowStyle = Optional<{ text: FigureText; tone: Tone; dashed: boolean; lost: boolean }>;

export const figureMimeType = "application/vnd.distlab.figure+json";

/** An item that answers a problem: the box to tick, and the larger area in which a click counts, in the SVG's pixels. */
export interface ChoiceTarget {
  readonly choice: string;
  readonly tick: Box;
  readonly area: Box;
}

/** A figure as SVGs for wide and narrow screens. The caption is separate, because the page renders it as HTML. */
export interface FigureLayouts {
  readonly wide: string;
  /** The SVG for a phone. Missing if `wide` fits there too. */
  readonly narrow?: string;
  readonly caption?: string;
  /** The items that have a `choice`, in each layout. Missing if there are none. */
  readonly targets?: { readonly wide: readonly ChoiceTarget[]; readonly narrow?: readonly ChoiceTarget[] };
}

/** An explanatory illustration, as the methods of `figure` return it. */
export interface Figure extends Picture {
  /** Renders this figure and the following ones as the steps of an animation, all of one size so that nothing jumps. */
  toAnimation(following: readonly Figure[]): readonly FigureLayouts[];
}
