/**
 * Maps steps and events to positions on a player's slider. The slider normally counts steps, and `eventCount` is
 * undefined. If only a part of a long run is drawn, the slider counts all `eventCount` events of the run. A model's
 * `beyond` then says whether the run has earlier or later steps.
 */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { stepIndexOfEvent } from "./player-props";

/** A trace event to highlight, with the name of its node. */
export interface MarkedEvent {
  readonly event: number;
  readonly node: string;
}

/** The slider's value for the step at `index`. */
export function sliderValue(index: number, { steps, beyond }: PlayerModel, eventCount: number | undefined): number {
  if (eventCount === undefined) return index;
  return index >= steps.length - 1 && beyond?.later !== true ? eventCount - 1 : steps[index]!.event;
}

/** An event's slider position, from 0 to 1; undefined if it is out of range. */
export function sliderFractionOf(
  event: number,
  model: PlayerModel,
  eventCount: number | undefined,
): number | undefined {
  const { steps, beyond } = model;
  if (eventCount !== undefined) return event / Math.max(1, eventCount - 1);
  const isOutOfRange = (beyond?.earlier && event < steps[0]!.event) || (beyond?.later && event > steps.at(-1)!.event);
  return isOutOfRange ? undefined : stepIndexOfEvent(model, event) / Math.max(1, steps.length - 1);
}

/** Finds the marked events' steps in the drawn diagram, and their slider positions from 0 to 1. */
export function locateMarkedEvents(
  markedEvents: readonly MarkedEvent[],
  model: PlayerModel,
  unfolded: PlayerModel,
  eventCount: number | undefined,
): { readonly steps: readonly (MarkedEvent & { readonly step: number })[]; readonly fractions: readonly number[] } {
  const first = unfolded.steps[0]!.event;
  const last = unfolded.beyond?.later ? unfolded.steps.at(-1)!.event : Infinity;
  const steps = markedEvents
    .filter(({ event }) => first <= event && event <= last)
    .map((mark) => ({ ...mark, step: stepIndexOfEvent(model, mark.event) }));
  const fractions =
    eventCount === undefined
      ? steps.map(({ step }) => step / Math.max(1, model.steps.length - 1))
      : markedEvents.map(({ event }) => event / (eventCount - 1));
  return { steps, fractions };
}
