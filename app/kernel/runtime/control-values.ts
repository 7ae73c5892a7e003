/** The current values of a cell's controls (sliders and choices), which the page sends with each run of the cell. */

/** A control's current value. `control`, `label` and `initial` together identify the control between runs. */
export interface CurrentControl {
  /** The kind of control: "slider" or "choice". */
  readonly control: unknown;
  readonly label?: unknown;
  /** The initial value in the cell's code. */
  readonly initial: unknown;
  readonly value: unknown;
}

/** The controls' part of an execute request's metadata. */
export interface ControlRequest {
  readonly controlValues: readonly CurrentControl[];
  /** If a changed control caused this rerun, the execution count of the original run. Otherwise undefined. */
  readonly rerunOf: number | undefined;
}

/** The control values for one run. Each is consumed once, so that a loop can create several identical controls. */
export class ControlValueQueue {
  readonly #remaining: CurrentControl[];

  constructor(controls: readonly CurrentControl[]) {
    this.#remaining = [...controls];
  }

  /** Consumes the value of a matching control. Undefined if its code has changed: the initial value then applies. */
  take(target: Omit<CurrentControl, "value">): unknown {
    const index = this.#remaining.findIndex(
      ({ control, label, initial }) =>
        control === target.control && label === target.label && Object.is(initial, target.initial),
    );
    return index < 0 ? undefined : this.#remaining.splice(index, 1)[0]!.value;
  }
}
