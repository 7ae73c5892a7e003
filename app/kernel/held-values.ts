/** The values that a page holds for the controls of a cell, and hands to the cell when it runs. */

/** A control as the page knows it from an earlier run: which one it is, and its value now. */
export interface HeldControl {
  readonly control: unknown;
  readonly label?: unknown;
  /** The initial value in the cell's code. */
  readonly initial: unknown;
  readonly value: unknown;
}

/** What an execute request's metadata says about controls. */
export interface ControlRequest {
  readonly held: readonly HeldControl[];
  /** The execution count of the run that a moved control repeats; undefined for a normal run. */
  readonly repeats: number | undefined;
}

/** The values of one run's controls, each given out once, so that a loop may make several that are alike. */
export class HeldValues {
  readonly #left: HeldControl[];

  constructor(held: readonly HeldControl[]) {
    this.#left = [...held];
  }

  /** Consumes the value of a matching control. Undefined if its code has changed: the initial value then applies. */
  take(asked: Omit<HeldControl, "value">): unknown {
    const at = this.#left.findIndex(
      ({ control, label, initial }) =>
        control === asked.control && label === asked.label && Object.is(initial, asked.initial),
    );
    return at < 0 ? undefined : this.#left.splice(at, 1)[0]!.value;
  }
}
