/**
 * A player's drawing area, fitted to the available width. It shows one space-time diagram, the diagrams of the original
 * and the changed run side by side with synchronised scrolling, or the animated machines view.
 */
import type { MachinesModel } from "../../../lib/draw/machines/moment";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { stepAtHeight } from "../../../lib/draw/player/playback";
import { html } from "../../../lib/draw/player/view/dom";
import type { Side } from "../state/what-if";
import { without, withWidth } from "./fit";
import { folded, type Band, type Folded } from "./folding";
import type { Machines } from "./machines";
import { PageDiagram } from "./page-diagram";
import { otherThan, type Runs } from "./runs";

/** The y coordinate of a time in diagrams that share a scale; undefined if it is out of their range. */
function yOfTime(models: readonly PlayerModel[], at: number): number | undefined {
  const steps = models.flatMap((model) => model.steps).toSorted((left, right) => left.at - right.at);
  const [before, after] = [steps.findLast((step) => step.at <= at), steps.find((step) => step.at >= at)];
  if (!before || !after) return undefined;
  return before.at === after.at
    ? after.y
    : before.y + ((after.y - before.y) * (at - before.at)) / (after.at - before.at);
}

export class Panes {
  readonly element = html("div", { class: "dlp-panes" });
  /** The strips in the diagram that each replace a folded range of repetitive steps. */
  bands: readonly Band[] = [];
  /** A time whose steps are never folded. */
  pinned: number | undefined;
  private diagram: PageDiagram | undefined;
  /** The other run's diagram, where there is room for both. */
  private twin: PageDiagram | undefined;
  /** The width and zoom for which the diagrams were drawn. */
  private drawnFor = "";

  /** @param expandedTimes a time within each band that the reader has expanded */
  constructor(
    readonly opened: Set<number>,
    private readonly onClick: (side: Side, x: number, y: number, isTouch: boolean) => void,
  ) {}

  /** The diagram's zoom factor, from CSS. */
  get zoom(): number {
    return Number(getComputedStyle(this.element).getPropertyValue("--player-zoom")) || 1;
  }

  get isResized(): boolean {
    return this.drawnFor !== `${this.element.clientWidth} ${this.zoom}`;
  }

  bandAt(index: number): Band | undefined {
    return this.bands.find(({ step }) => step === index);
  }

  /** Redraws the area, and returns the diagram of the run on `side`: "before" or "after" the reader's change. */
  draw(
    { models, compared }: Runs,
    side: Side,
    filters: Parameters<typeof without>[1],
    machines: Machines | undefined,
  ): PageDiagram {
    for (const old of [this.diagram, this.twin]) old?.empty();
    const { zoom } = this;
    const [unfolded, other] = [models[side]!, models[otherThan(side)]];
    const foldedRun: Folded = machines
      ? { model: unfolded, bands: [] }
      : folded(unfolded, { opened: this.opened, kept: this.pinned, other });
    const width = this.element.clientWidth;
    const isSideBySide =
      foldedRun.other && width / zoom >= 2 * Math.max(300, 70 + foldedRun.model.layout.lanes.length * 56);
    // A player that is not laid out yet has no width, so use the model's. Otherwise leave 11 pixels for a scroll bar.
    const diagramWidth = width === 0 ? foldedRun.model.layout.width : ((isSideBySide ? width / 2 : width) - 11) / zoom;
    const foldedModels = foldedRun.other ? [foldedRun.model, foldedRun.other] : [foldedRun.model];
    const comparison = compared && {
      parting: yOfTime(foldedModels, compared.partsAt + (foldedRun.model.time === "steps" ? 0.5 : 0)),
      differences: compared.differences.flatMap((at) => yOfTime(foldedModels, at) ?? []),
    };
    const diagramOf = (model: PlayerModel): PageDiagram =>
      new PageDiagram(withWidth(without(model, filters), diagramWidth), comparison);
    this.diagram = diagramOf(foldedRun.model);
    this.twin = isSideBySide ? diagramOf(foldedRun.other) : undefined;
    [this.bands, this.drawnFor] = [foldedRun.bands, `${width} ${zoom}`];
    const panes = [this.paneOf(this.diagram, side), ...(this.twin ? [this.paneOf(this.twin, otherThan(side))] : [])];
    if (!machines) this.element.replaceChildren(...(side === "before" ? panes : panes.toReversed()));
    // Do not reattach the view: its sliders would lose the focus and any drag in progress.
    else if (!machines.element.isConnected) this.element.replaceChildren(machines.element);
    machines?.draw(unfolded as MachinesModel, without(unfolded, filters).layout.arrows, diagramWidth, zoom);
    return this.diagram;
  }

  /** Shows the same moment in the other run's diagram. */
  showTwin(y: number, showsWholeRun: boolean): void {
    const { twin: otherDiagram } = this;
    if (!otherDiagram) return;
    otherDiagram.show({ index: stepAtHeight(otherDiagram.drawn, y), y, whole: showsWholeRun }, false);
    otherDiagram.element.scrollTop = this.diagram!.element.scrollTop;
  }

  private paneOf(diagram: PageDiagram, side: Side): HTMLElement {
    const { element } = diagram;
    const pane = html("div", { class: diagram === this.diagram ? "dlp-pane is-chosen" : "dlp-pane" }, element);
    element.querySelector(".dlp-main")!.addEventListener("click", (event) => {
      const { x, y } = diagram.pointAt(event as MouseEvent);
      this.onClick(side, x, y, (event as PointerEvent).pointerType === "touch");
    });
    if (!this.twin) return pane;
    const name = side === "before" ? "Before" : "After";
    pane.prepend(html("h4", { role: "presentation" }, name));
    element.setAttribute("aria-label", `Diagram: ${name}`);
    element.addEventListener("scroll", () => {
      const other = (diagram === this.diagram ? this.twin : this.diagram)?.element;
      if (other && Math.abs(other.scrollTop - element.scrollTop) >= 1) other.scrollTop = element.scrollTop;
    });
    return pane;
  }
}
