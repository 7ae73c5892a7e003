/**
 * An exercise whose answer is a schedule, as a run that its reader plays by hand. A page asks for it and takes the run
 * further like any other (`lib/what-if`).
 */
import { playSchedule } from "../seeds";
import type { Move } from "../seeds";
import { shownByHand } from "../what-if/requests";
import type { WhatIfAnswer } from "../what-if/messages";
import { courseRoot, loadExercise } from "./loader";

/**
 * The run that an exercise's schedule is to break, after the moves of the answer so far. Never throws: an error is
 * returned as `refused`.
 */
export function beginExercise({
  exercise: id,
  moves = [],
}: {
  readonly exercise: string;
  readonly moves?: readonly Move[];
}): WhatIfAnswer {
  try {
    const { checks } = loadExercise(courseRoot(), id);
    const played = checks.find((check) => check.schedule !== undefined)?.schedule;
    if (!played) return { kind: "refused", reason: "The answer to this exercise is not a list of moves." };
    return shownByHand(playSchedule(played.wrong, { moves: [] }), moves);
  } catch (error) {
    return { kind: "refused", reason: error instanceof Error ? error.message : String(error) };
  }
}

/** The global key under which a kernel finds the function. */
const hook = Symbol.for("distlab.beginExercise");

(globalThis as { [hook]?: typeof beginExercise })[hook] = beginExercise;
