/** Switches a player between the diagram and the machines view, which is loaded on demand. */
import type { MachinesModel } from "../../../lib/draw/machines/moment";
import type { PlayerModel } from "../../../lib/draw/player/model";
import { html } from "../../../lib/draw/player/view/dom";
import type { Machines, MachinesActions } from "./machines";

let loaded: typeof Machines | undefined;

export async function loadMachines(): Promise<void> {
  loaded = (await import("./machines")).Machines;
}

export class PictureSwitch {
  readonly element = html("button", { type: "button" });
  /** Undefined while the diagram is shown. */
  machines: Machines | undefined;

  /** @param isOn whether to start with the machines view, which must already be loaded */
  constructor(
    private readonly original: PlayerModel,
    isOn: boolean,
    private readonly actions: MachinesActions & { redraw(): void },
  ) {
    this.element.hidden = original.machines === undefined;
    this.element.addEventListener("click", () => void this.#toggle());
    this.#turn(isOn);
  }

  async #toggle(): Promise<void> {
    const isOn = this.machines === undefined;
    await loadMachines();
    this.#turn(isOn);
    this.actions.redraw();
  }

  #turn(isOn: boolean): void {
    const View = isOn && this.original.machines ? loaded : undefined;
    this.machines = View && new View(this.original as MachinesModel, this.actions);
    this.element.textContent = View ? "Diagram" : "Machines";
    this.element.title = View ? "Show the run as a space-time diagram" : "Show the machines and their messages";
  }
}
