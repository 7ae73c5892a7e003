/**
 * Reads and updates controls: the outputs of the library's `slider` and `choice`. The reader's value is stored in the
 * output itself, so it is saved with the notebook, survives a reload, and reaches other tabs.
 */
import { controlMime } from "../../notebook/display";
import type { AncestorCell } from "../../notebook/merge";
import type { Cell, Output } from "../../notebook/notebook";
import { isObject, type Json, type JsonObject } from "../../notebook/json";

interface ControlBase {
  /** The default value, from the cell's code. */
  readonly initial: string | number | boolean;
  readonly label: string | null;
  /** Whether cells rerun only when the reader lets go of the control, not while dragging. */
  readonly onRelease: boolean;
}

export interface Slider extends ControlBase {
  readonly kind: "slider";
  readonly initial: number;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly unit: string;
}

export interface Choice extends ControlBase {
  readonly kind: "choice";
  readonly value: string | number | boolean;
  readonly options: readonly (string | number | boolean)[];
}

export type Control = Slider | Choice;

const isPrimitive = (value: unknown): value is string | number | boolean =>
  ["string", "number", "boolean"].includes(typeof value);
const isNumber = (value: unknown): value is number => typeof value === "number" && Number.isFinite(value);

/** Validates a control's data, since notebooks are untrusted. Returns null if it is invalid. */
export function readControl(json: Json): Control | null {
  if (!isObject(json)) return null;
  const { control, initial, value, label, onRelease, min, max, step, unit, options } = json;
  const common = { label: typeof label === "string" ? label : null, onRelease: onRelease === true };
  if (control === "slider") {
    if (!isNumber(initial) || !isNumber(value) || !isNumber(min) || !isNumber(max) || !isNumber(step)) return null;
    if (min >= max || step <= 0) return null;
    return { kind: "slider", ...common, initial, value, min, max, step, unit: typeof unit === "string" ? unit : "" };
  }
  if (control !== "choice" || !isPrimitive(initial) || !isPrimitive(value) || !Array.isArray(options)) return null;
  return options.every(isPrimitive) ? { kind: "choice", ...common, initial, value, options } : null;
}

function controlIn(output: Output | undefined): JsonObject | null {
  const json = output?.kind === "display" ? output.data[controlMime] : undefined;
  return isObject(json) ? json : null;
}

/** The controls in a cell's outputs. They are sent to the kernel with the next run. */
export function controlsIn(outputs: readonly Output[]): readonly JsonObject[] {
  return outputs.map((output) => controlIn(output)).filter((json) => json !== null);
}

/** Like `controlsIn`, but empty if every control has its default value. */
export function changedControls(outputs: readonly Output[]): readonly JsonObject[] {
  const controls = controlsIn(outputs);
  return controls.some(({ initial, value }) => initial !== value) ? controls : [];
}

/** Wraps controls as the outputs of a cell that has not run yet, so that its first run receives their values. */
export function controlsAsOutputs(controls: readonly JsonObject[]): readonly Output[] {
  return controls.map((json) => ({ kind: "display", data: { [controlMime]: json }, metadata: {} }));
}

/** The control in the output at `index`, if there is one. */
export function controlAt(outputs: readonly Output[], index: number): Control | null {
  return readControl(controlIn(outputs[index]));
}

/** The outputs with a new value for the control at `index`. */
export function withControlValue(
  outputs: readonly Output[],
  index: number,
  value: Control["value"],
): readonly Output[] {
  const output = outputs[index];
  const json = controlIn(output);
  if (json === null || output?.kind !== "display" || json["value"] === value) return outputs;
  return outputs.with(index, { ...output, data: { ...output.data, [controlMime]: { ...json, value } } });
}

/** A key for a control that ignores its value. Fields are sorted, since saving a notebook reorders them. */
const controlKeyOf = (control: JsonObject): string =>
  JSON.stringify(Object.entries({ ...control, value: 0 }).toSorted(([first], [second]) => (first < second ? -1 : 1)));

/** Whether two controls are the same, apart from their values. */
const isSameControl = (first: JsonObject | null, second: JsonObject | null): boolean =>
  first !== null && second !== null && controlKeyOf(first) === controlKeyOf(second);

/** The values of the controls in `own` that differ from those of the same controls in `outputs`, by output index. */
export function differingValues(
  own: readonly Output[],
  outputs: readonly Output[],
): readonly (readonly [number, Control["value"]])[] {
  return own.flatMap((output, index) => {
    const value = controlAt(own, index)?.value;
    const isSame = isSameControl(controlIn(output), controlIn(outputs[index]));
    return isSame && value !== undefined && value !== controlAt(outputs, index)?.value ? [[index, value] as const] : [];
  });
}

/**
 * A cell's outputs during a rerun for a changed control. New outputs replace old ones by index, so nothing flickers,
 * and a control retains any value that the reader has set since.
 * @param initialOutputs the outputs when the run began, to detect a kernel that ignored the controls' values
 */
export function mergeRerunOutputs(
  current: readonly Output[],
  next: readonly Output[],
  initialOutputs = current,
): readonly Output[] {
  const replaced = next.map((output, index) => {
    const control = controlIn(output);
    const initialControl = controlIn(initialOutputs[index]);
    return control?.["value"] === initialControl?.["value"] && isSameControl(control, controlIn(current[index]))
      ? current[index]!
      : output;
  });
  return [...replaced, ...current.slice(next.length)];
}

/** The controls of a cell that have another value than they had in `before`. */
function controlChangesIn({ outputs }: Cell, before: AncestorCell | undefined): readonly JsonObject[] {
  const oldControls = controlsIn(before?.outputs ?? []);
  return controlsIn(outputs).filter(
    (control, index) =>
      isSameControl(control, oldControls[index] ?? null) && control["value"] !== oldControls[index]!["value"],
  );
}

/**
 * For a three-way merge of a cell: adds the control values that `other` has changed since `base` to `chosen`, the
 * version that the merge keeps. If both changed the same control, `chosen` wins.
 */
export function mergeControlChanges(other: Cell, chosen: Cell, base: AncestorCell | undefined): Cell {
  const otherChanges = controlChangesIn(other, base);
  const chosenChanges = controlChangesIn(chosen, base);
  if (otherChanges.length === 0) return chosen;
  if (chosenChanges.length === 0 && other.source === chosen.source) {
    return { ...chosen, outputs: other.outputs, executionCount: other.executionCount };
  }
  const controls = controlsIn(chosen.outputs);
  const otherControls = controlsIn(other.outputs);
  let { outputs } = chosen;
  for (const [index, output] of chosen.outputs.entries()) {
    const control = controlIn(output);
    const otherControl =
      control === null || chosenChanges.includes(control) ? undefined : otherControls[controls.indexOf(control)];
    if (otherControl === undefined || !otherChanges.includes(otherControl) || !isSameControl(otherControl, control))
      continue;
    outputs = withControlValue(outputs, index, otherControl["value"] as Control["value"]);
  }
  return outputs === chosen.outputs ? chosen : { ...chosen, outputs };
}
