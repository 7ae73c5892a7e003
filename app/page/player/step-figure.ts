/** The author's figure in a player, which follows the step. */
import type { PlayerModel } from "../../../lib/draw/player/model";
import { html } from "../../../lib/draw/player/view/dom";
import { surroundings } from "../surroundings";
import { stepOf } from "./runs";

export class StepFigure {
  readonly element = html("div", { class: "dlp-figure" });
  private shown: string | undefined;

  /** @param unfolded the model with all its steps */
  show(unfolded: PlayerModel, event: number): void {
    const { figures } = unfolded;
    const svg = figures?.svgs?.[figures.ofStep[stepOf(unfolded, event)]!];
    if (svg === this.shown) return;
    this.shown = svg;
    this.element.replaceChildren((svg && surroundings.safeSvg(svg)) ?? "");
  }
}
