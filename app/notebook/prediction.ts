/** A question that a chapter asks before a run, as its cell's output carries it. */
import { inTodaysForm, isSameChoice } from "../../lib/draw/units";
import { predictMime } from "./display";
import { type Cell } from "./notebook";
import { isObject } from "./json";

export interface Question {
  /** "14-raft-election/no-randomness". */
  readonly id: string;
  readonly question: string;
  readonly choices: readonly string[];
  /** The answer that the cell itself gives; null when it gives none. */
  readonly mine: string | null;
  /** How sure the cell says its answer is, from 0 to 1; null when it does not say. */
  readonly confidence: number | null;
}

/** Parses a prediction's output. Null if it is invalid: the output's text is then shown instead. */
export function readPrediction(value: unknown): Question | null {
  if (!isObject(value)) return null;
  const { id, question, choices, mine, confidence } = value;
  if (typeof id !== "string" || typeof question !== "string" || !Array.isArray(choices)) return null;
  const words = choices.filter((choice) => typeof choice === "string" || typeof choice === "number").map(String);
  if (words.length < 2) return null;
  const answer = typeof mine === "string" ? mine : null;
  return { id, question, choices: words, mine: answer, confidence: typeof confidence === "number" ? confidence : null };
}

/** The question that a cell has asked, if any. */
export function questionOf(cell: Cell): Question | null {
  for (const output of cell.outputs) {
    if (output.kind !== "display" && output.kind !== "result") continue;
    const question = readPrediction(output.data[predictMime]);
    if (question !== null) return question;
  }
  return null;
}

/**
 * A prediction's correct answer and explanation. They are in the cell's metadata, where the reader does not see them
 * beforehand. A site has them as JSON.
 */
export interface Settlement {
  /** The choice that the run confirms. */
  readonly right: string;
  readonly why: string;
  /** Earlier texts of the choices, each with today's text; null where no choice means the same. */
  readonly formerly: { readonly [old: string]: string | null };
}

export function settlementOf(cell: Cell): Settlement | null {
  const own = cell.metadata["distlab"];
  const settled = isObject(own) ? own["prediction"] : undefined;
  if (!isObject(settled)) return null;
  const { right, why, formerly } = settled;
  if (typeof right !== "string" || typeof why !== "string") return null;
  const renamed = Object.entries(isObject(formerly) ? formerly : {});
  const today = renamed.map(([old, now]) => [old, typeof now === "string" ? now : null] as const);
  return { right, why, formerly: Object.fromEntries(today) };
}

/** Maps a stored answer to the current wording of its choice. */
export function todaysWords(answer: string, settlement: Settlement | null): string {
  if (settlement === null) return inTodaysForm(answer);
  const renamed = Object.entries(settlement.formerly).find(([old]) => isSameChoice(answer, old))?.[1] ?? answer;
  // A reader's own copy of the chapter may have the choice in its earlier form.
  return isSameChoice(renamed, settlement.right) ? settlement.right : inTodaysForm(renamed);
}

/** The label shown instead of a folded cell's code; null if the cell is not folded. */
export function foldedLine(cell: Cell): string | null {
  const own = cell.metadata["distlab"];
  const line = isObject(own) ? own["fold"] : undefined;
  return typeof line === "string" && line !== "" ? line : null;
}

/** Whether a cell's only output is a prediction. Its code is then folded by default. */
export function onlyAsks(cell: Cell): boolean {
  return cell.kind === "code" && cell.outputs.length === 1 && questionOf(cell) !== null;
}
