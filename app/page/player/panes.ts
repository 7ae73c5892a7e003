/**
 * A player's drawing: one diagram, two side by side that scroll together, or the machines. It fits the room that it
 * has.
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
function heightOf(models: readonly PlayerModel[], at: number): number | undefined {
  const steps = models.flatMap((model) => model.steps).toSorted((one, other) => one.at - other.at);
  const [before, after] = [steps.findLast((step) => step.at <= at), steps.find((step) => step.at >= at)];
  if (!before || !after) return undefined;
  return before.at === after.at
    ? after.y
    : before.y + ((after.y - before.y) * (at - before.at)) / (after.at - before.at);
}

export class Panes {
  readonly element = html("div", { class: "dlp-panes" });
  /** The folded periods of the diagram, in which nothing new happens. */
  bands: readonly Band[] = [];
  /** A time that no band may hide. */
  pinned: number | undefined;
  private diagram: PageDiagram | undefined;
  /** The other run's diagram, where there is room for both. */
  private twin: PageDiagram | undefined;
  /** The width and zoom for which the diagrams were drawn. */
  private drawnFor = "";

  /** @param opened times within the bands that the reader has opened */
  constructor(
    readonly opened: Set<number>,
    private readonly onClick: (side: Side, x: number, y: number, byFinger: boolean) => void,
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

  /** @returns the diagram of the run on this side */
  draw(
    { models, compared }: Runs,
    side: Side,
    hidden: Parameters<typeof without>[1],
    machines: Machines | undefined,
  ): PageDiagram {
    for (const old of [this.diagram, this.twin]) old?.empty();
    const { zoom } = this;
    const [unfolded, other] = [models[side]!, models[otherThan(side)]];
    const short: Folded = machines
      ? { model: unfolded, bands: [] }
      : folded(unfolded, { opened: this.opened, kept: this.pinned, other });
    const width = this.element.clientWidth;
    const isTwin = short.other && width / zoom >= 2 * Math.max(300, 70 + short.model.layout.lanes.length * 56);
    // A player that is not in the window yet has no width. A scroll bar takes some of it.
    const room = width === 0 ? short.model.layout.width : ((isTwin ? width / 2 : width) - 11) / zoom;
    const both = short.other ? [short.model, short.other] : [short.model];
    const comparison = compared && {
      parting: heightOf(both, compared.partsAt + (short.model.time === "steps" ? 0.5 : 0)),
      differences: compared.differences.flatMap((at) => heightOf(both, at) ?? []),
    };
    const diagramOf = (model: PlayerModel): PageDiagram =>
      new PageDiagram(withWidth(without(model, hidden), room), comparison);
    this.diagram = diagramOf(short.model);
    this.twin = isTwin ? diagramOf(short.other) : undefined;
    [this.bands, this.drawnFor] = [short.bands, `${width} ${zoom}`];
    const panes = [this.paneOf(this.diagram, side), ...(this.twin ? [this.paneOf(this.twin, otherThan(side))] : [])];
    if (!machines) this.element.replaceChildren(...(side === "before" ? panes : panes.toReversed()));
    // Do not reattach the view: its sliders would lose the focus and any drag in progress.
    else if (!machines.element.isConnected) this.element.replaceChildren(machines.element);
    machines?.draw(unfolded as MachinesModel, without(unfolded, hidden).layout.arrows, room, zoom);
    return this.diagram;
  }

  /** Shows the same moment in the other run's diagram. */
  showTwin(y: number, whole: boolean): void {
    const { twin } = this;
    if (!twin) return;
    twin.show({ index: stepAtHeight(twin.drawn, y), y, whole }, false);
    twin.element.scrollTop = this.diagram!.element.scrollTop;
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
