/**
 * The current values of a cell's controls (`slider` and `choice` in lib/draw/control.ts). The page sends them with each
 * run; the library reads them while the cell runs.
 */
import { currentCell } from "./async-context";
import type { CurrentControl, ControlRequest } from "./control-values";

function isControlValue(item: unknown): item is CurrentControl {
  return typeof item === "object" && item !== null && "control" in item && "initial" in item && "value" in item;
}

/**
 * Reads an execute request's metadata. If a changed control caused the run, `repeats` is the original's execution
 * count.
 */
export function readControls(metadata: { readonly [field: string]: unknown }): ControlRequest {
  const { controls, repeats } = metadata;
  return {
    controlValues: Array.isArray(controls) ? controls.filter(isControlValue) : [],
    rerunOf: typeof repeats === "number" && Number.isInteger(repeats) ? repeats : undefined,
  };
}

/** Registers the global hook from which the library reads control values. Call it once, before the first cell runs. */
export function installControlHook(): void {
  const takeValue = (control: Omit<CurrentControl, "value">): unknown => currentCell()?.controlValues.take(control);
  Reflect.set(globalThis, Symbol.for("distlab.heldValue"), takeValue);
}
