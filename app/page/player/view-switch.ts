/**
 * The button that switches a player between the space-time diagram and the machines view (nodes as boxes, messages as
 * moving dots). The machines view's code is loaded on demand.
 */
import type { MachinesModel } from "../../../lib/draw/machines/moment";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { html } from "../../../lib/draw/player/view/dom";
import type { MachinesView, MachinesActions } from "./machines-view";

let machinesViewClass: typeof MachinesView | undefined;

export async function loadMachinesView(): Promise<void> {
  machinesViewClass = (await import("./machines-view")).MachinesView;
}

export class ViewSwitch {
  readonly element = html("button", { type: "button" });
  /** The machines view; undefined while the diagram is shown. */
  machines: MachinesView | undefined;

  /** @param showsMachines whether to start with the machines view, which must already be loaded */
  constructor(
    private readonly original: PlayerModel,
    showsMachines: boolean,
    private readonly actions: MachinesActions & { redraw(): void },
  ) {
    this.element.hidden = original.machines === undefined;
    this.element.addEventListener("click", () => void this.switchTo(this.machines === undefined));
    this.#setView(showsMachines);
  }

  async switchTo(showsMachines: boolean): Promise<void> {
    await loadMachinesView();
    this.#setView(showsMachines);
    this.actions.redraw();
  }

  #setView(showsMachines: boolean): void {
    const View = showsMachines && this.original.machines ? machinesViewClass : undefined;
    this.machines = View && new View(this.original as MachinesModel, this.actions);
    this.element.textContent = View ? "Diagram" : "Machines";
    this.element.title = View ? "Show the run as a space-time diagram" : "Show the machines and their messages";
  }
}
