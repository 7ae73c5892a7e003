/**
 * Where steps and events are on a player's slider. The slider counts steps, unless only a part of a long run is drawn.
 * It then counts the events of the whole run, and `length` is their number.
 */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { stepOf } from "./runs";

/** An event at a node. */
export interface Marked {
  readonly event: number;
  readonly node: string;
}

export function sliderValue(index: number, { steps, beyond }: PlayerModel, length: number | undefined): number {
  if (length === undefined) return index;
  return index >= steps.length - 1 && beyond?.later !== true ? length - 1 : steps[index]!.event;
}

/** An event's slider position, from 0 to 1; undefined if it is out of range. */
export function shareOf(event: number, model: PlayerModel, length: number | undefined): number | undefined {
  const { steps, beyond } = model;
  if (length !== undefined) return event / Math.max(1, length - 1);
  const isBeyond = (beyond?.earlier && event < steps[0]!.event) || (beyond?.later && event > steps.at(-1)!.event);
  return isBeyond ? undefined : stepOf(model, event) / Math.max(1, steps.length - 1);
}

/** The steps of marked events in the folded diagram, and their places on the slider. */
export function placeMarks(
  marked: readonly Marked[],
  model: PlayerModel,
  unfolded: PlayerModel,
  length: number | undefined,
): { readonly steps: readonly (Marked & { readonly step: number })[]; readonly shares: readonly number[] } {
  const [first, last] = [unfolded.steps[0]!.event, unfolded.beyond?.later ? unfolded.steps.at(-1)!.event : Infinity];
  const steps = marked
    .filter(({ event }) => first <= event && event <= last)
    .map((one) => ({ ...one, step: stepOf(model, one.event) }));
  const shares =
    length === undefined
      ? steps.map(({ step }) => step / Math.max(1, model.steps.length - 1))
      : marked.map(({ event }) => event / (length - 1));
  return { steps, shares };
}
