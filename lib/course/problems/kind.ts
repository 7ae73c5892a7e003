/**
 * `ProblemKind`: a question that can be asked again and again with other data, such as "Who can become the next
 * leader?". Every answer is a set of choices, which suits a click, a terminal and paper. See docs/problems.md.
 */
import type { Figure } from "../../draw/figure/types";
import type { Random } from "../../base/data/clients";
import type { Data } from "../../base/protocol";
import type { Traced } from "../../base/trace/replay";

/** What the reader sees before answering. All texts are plain. */
export interface Question {
  /** The question itself, in one line. */
  readonly title: string;
  /** Everything else that the answer depends on, and how to read the figure. */
  readonly setting: string;
  /** Ends the sentence that begins with "Choose" or "Tick": "every server that can win". */
  readonly pick: string;
  /** Items with a `choice` are ticked in the figure. The other choices are listed below it. */
  readonly figure: Figure;
}

/** Why one choice holds, or why it does not. */
export interface Explanation {
  /** A few words for a tab: "How D wins". */
  readonly title: string;
  /** One or two sentences, which are enough without the figure. */
  readonly why: string;
  /** The question's figure with the reason drawn into it, or the runs that are the reason. */
  readonly figure: Figure;
  /** A run of the real protocol that shows it, if there is one. */
  readonly run?: (() => Traced) | undefined;
}

/** A misconception, as a wrong rule. */
export interface Mistake<Given> {
  /** Shown if only this rule gives the reader's answer. That may be chance, so it asks: "Did you compare lengths? …" */
  readonly hint: string;
  /** Whether a reader who believes the rule ticks the choice. */
  holds(given: Given, choice: string): boolean;
  /** What else the problem for this mistake must have, so that every round contains its chapter's central case. */
  needs?(given: Given): boolean;
}

/** How a kind treats problems in which no choice holds. */
interface None<Given> {
  /** The answer in words: "No server can win." */
  readonly claim: string;
  /** The mistake whose problem sometimes has this answer. */
  readonly mistake: string;
  /** Whether it always has, because this is the chapter's central case. */
  readonly isCentral?: boolean;
  /** One reason for all choices. Default: the reason for the first, as an example. */
  explain?(given: Given): Omit<Explanation, "title">;
}

/** `Given` is the data of one problem. Links and saved attempts hold it, so later releases must still read it. */
export interface ProblemKind<Given extends Data = Data> {
  /** `NN-slug/name`, where `NN-slug` is the chapter. */
  readonly id: string;
  /** The heading of the chapter's section that teaches the rule. */
  readonly section: string;
  /** Whether exactly one choice holds in every problem, so that ticking one clears the others. */
  readonly hasOneAnswer?: boolean;
  /** The misconceptions, by name. A round has a problem for each. */
  readonly mistakes: { readonly [name: string]: Mistake<Given> };
  /** Adds the choice "none of these". Leave it out only if some choice holds in every possible problem. */
  readonly none?: None<Given> | undefined;
  /**
   * Draws a problem's data, or undefined to be asked again. It is called hundreds of times for one problem.
   * @param wantsNone whether the caller looks for a problem in which no choice holds
   * @param isOriginal whether it draws for `originalRoundOf`
   */
  generate(random: Random, wantsNone?: boolean, isOriginal?: boolean): Given | undefined;
  /** How many things there are to work through, if the number of choices does not tell. A round begins with few. */
  size?(given: Given): number;
  /**
   * Checks untrusted data, and returns a copy. It bounds every number and list, and accepts no free text.
   * @throws RangeError that names what is wrong
   */
  read(value: unknown): Given;
  choices(given: Given): readonly string[];
  ask(given: Given): Question;
  /** Whether the choice belongs to the right answer. */
  holds(given: Given, choice: string): boolean;
  /** States that one or more choices hold, or that they do not: "A and D can win." */
  claim(given: Given, choices: readonly string[], holds: boolean): string;
  explain(given: Given, choice: string): Explanation;
}

/** What marking and links need of a kind. The complaints of "On call" have this too, but no figures and no generator. */
export type MarkedKind<Given extends Data = Data> = Pick<
  ProblemKind<Given>,
  "id" | "hasOneAnswer" | "mistakes" | "read" | "choices" | "holds" | "claim"
>;
