/**
 * What the reader has made of a cell's controls (`slider` and `choice` in lib/draw/control.ts). The page sends it with
 * each run; the functions ask for it while the cell runs.
 */
import { currentCell } from "./context";
import type { HeldControl, ControlRequest } from "./held-values";

function isHeld(one: unknown): one is HeldControl {
  return typeof one === "object" && one !== null && "control" in one && "initial" in one && "value" in one;
}

export function readControls(metadata: { readonly [field: string]: unknown }): ControlRequest {
  const { controls, repeats } = metadata;
  return {
    held: Array.isArray(controls) ? controls.filter(isHeld) : [],
    repeats: typeof repeats === "number" && Number.isInteger(repeats) ? repeats : undefined,
  };
}

/** Leaves the function that the library asks; once, before the first cell runs. */
export function answerControls(): void {
  const answer = (asked: Omit<HeldControl, "value">): unknown => currentCell()?.heldValues.take(asked);
  Reflect.set(globalThis, Symbol.for("distlab.heldValue"), answer);
}
