/** Shows the custom figure that a cell provides for each step of a run, in the player's side panel. */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { html } from "../../../lib/draw/player/view/dom";
import { pageEnvironment } from "../environment";
import { stepIndexOfEvent } from "./player-props";

export class StepFigure {
  readonly element = html("div", { class: "dlp-figure" });
  private currentSvg: string | undefined;

  /** @param unfolded the run's model with no steps collapsed, since figures are indexed by step */
  show(unfolded: PlayerModel, event: number): void {
    const { figures } = unfolded;
    const svg = figures?.svgs?.[figures.ofStep[stepIndexOfEvent(unfolded, event)]!];
    if (svg === this.currentSvg) return;
    this.currentSvg = svg;
    this.element.replaceChildren((svg && pageEnvironment.sanitizeSvg(svg)) ?? "");
  }
}
