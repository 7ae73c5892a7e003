/** An author's annotations of a run: a figure for each step, and a sentence about its outcome. */
import { OptionError } from "../../options/errors";
import { endOfStep, momentsOf } from "../../trace/moments";
import type { RunMoment } from "../../trace/moments";
import type { Traced } from "../../trace/replay";
import type { Figure } from "../figure/types";
import type { PlayerModel } from "./model";

/** The options of a player or a diagram that say what its run means. They take effect in the course's page. */
export interface RunMeaning<Run = Traced> {
  /** Draws a moment of the run. The figure appears in the player and follows its steps. */
  figure?(moment: RunMoment<Run>): Figure;
  /**
   * The run's outcome, as a clause about its last moment: "20 customers get their bicycle". When a reader changes the
   * run, the change is reported in these words.
   */
  outcome?(end: RunMoment<Run>): string;
}

/** Checks both options on the author's own run, so that a mistake shows in the cell and not after a reader's change. */
export function checkMeaning(run: Traced, meaning: RunMeaning): void {
  for (const name of ["figure", "outcome"] as const)
    if (meaning[name] !== undefined && typeof meaning[name] !== "function")
      throw new OptionError(name, meaning[name], "a function");
  outcomeOf(run, meaning);
}

export function outcomeOf(run: Traced, meaning: RunMeaning): string | undefined {
  if (meaning.outcome === undefined) return undefined;
  const text: unknown = meaning.outcome(momentsOf(run)(run.trace.events.length - 1));
  if (typeof text !== "string" || text === "") throw new OptionError("the result of outcome", text, "a text");
  return text.replace(/\.$/, "");
}

/** Adds the figure of each step to a model. Steps with the same figure share it. */
export function withFigures(model: PlayerModel, run: Traced, meaning: RunMeaning): PlayerModel {
  if (meaning.figure === undefined || model.steps.length === 0) return model;
  const momentAt = momentsOf(run);
  const [first, ...following] = model.steps.map(({ event }) => meaning.figure!(momentAt(endOfStep(run, event))));
  if (typeof first?.toAnimation !== "function")
    throw new OptionError("the result of figure", first, "a figure, such as figure.logs({ … })");
  // The figure stands beside the diagram, where there is as much room as on a phone.
  const all = first.toAnimation(following).map(({ wide, narrow = wide }) => narrow);
  const svgs = [...new Set(all)];
  return { ...model, figures: { svgs, ofStep: all.map((one) => svgs.indexOf(one)) } };
}

/** A reader's change can lead to a state that the author's figure does not expect. The run is then shown without it. */
export function withFiguresIfPossible(model: PlayerModel, run: Traced, meaning: RunMeaning): PlayerModel {
  try {
    return withFigures(model, run, meaning);
  } catch (error) {
    const note = { text: `The figure cannot be drawn for this run: ${String(error)}` };
    return { ...model, layout: { ...model.layout, notes: [...model.layout.notes, note] } };
  }
}
