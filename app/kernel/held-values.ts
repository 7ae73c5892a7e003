/** The values that a page holds for the controls of a cell, and hands to the cell when it runs. */

/** A control as the page knows it from an earlier run: which one it is, and its value now. */
export interface HeldControl {
  readonly control: unknown;
  readonly label?: unknown;
  /** What stood in the code. */
  readonly initial: unknown;
  readonly value: unknown;
}

/** What an execute request's metadata says about controls. */
export interface ControlRequest {
  readonly held: readonly HeldControl[];
  /** The number of the run that is repeated because a control has moved; undefined for a run of its own. */
  readonly repeats: number | undefined;
}

/** The values of one run's controls, each given out once, so that a loop may make several that are alike. */
export class HeldValues {
  readonly #left: HeldControl[];

  constructor(held: readonly HeldControl[]) {
    this.#left = [...held];
  }

  /** The value of the control that the cell makes now. None when its code was changed: then the code counts. */
  take(asked: Omit<HeldControl, "value">): unknown {
    const at = this.#left.findIndex(
      ({ control, label, initial }) =>
        control === asked.control && label === asked.label && Object.is(initial, asked.initial),
    );
    return at < 0 ? undefined : this.#left.splice(at, 1)[0]!.value;
  }
}
