/**
 * The controls that a cell's outputs hold (`slider` and `choice` of the library). The reader's value stands in the
 * output itself: so it is saved with the notebook, it is there after a reload, and other tabs get it.
 */
import { controlMime } from "../../notebook/display";
import type { Ancestor } from "../../notebook/merge";
import type { Cell, Output } from "../../notebook/notebook";
import { isObject, type Json, type JsonObject } from "../../notebook/json";

interface Common {
  /** The default value, from the cell's code. */
  readonly initial: string | number | boolean;
  readonly label: string | null;
  readonly onRelease: boolean;
}

export interface Slider extends Common {
  readonly kind: "slider";
  readonly initial: number;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly unit: string;
}

export interface Choice extends Common {
  readonly kind: "choice";
  readonly value: string | number | boolean;
  readonly options: readonly (string | number | boolean)[];
}

export type Control = Slider | Choice;

const isPlain = (value: unknown): value is string | number | boolean =>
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
  if (control !== "choice" || !isPlain(initial) || !isPlain(value) || !Array.isArray(options)) return null;
  return options.every(isPlain) ? { kind: "choice", ...common, initial, value, options } : null;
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
export function movedControls(outputs: readonly Output[]): readonly JsonObject[] {
  const controls = controlsIn(outputs);
  return controls.some(({ initial, value }) => initial !== value) ? controls : [];
}

/** Controls as outputs of a cell that has not run yet: its first run gets them. */
export function asOutputs(controls: readonly JsonObject[]): readonly Output[] {
  return controls.map((json) => ({ kind: "display", data: { [controlMime]: json }, metadata: {} }));
}

/** The control in the output at position `at`, if there is one. */
export function controlAt(outputs: readonly Output[], at: number): Control | null {
  return readControl(controlIn(outputs[at]));
}

/** The outputs after the control at position `at` has moved. */
export function withValue(outputs: readonly Output[], at: number, value: Control["value"]): readonly Output[] {
  const output = outputs[at];
  const json = controlIn(output);
  if (json === null || output?.kind !== "display" || json["value"] === value) return outputs;
  return outputs.with(at, { ...output, data: { ...output.data, [controlMime]: { ...json, value } } });
}

/** A key for a control that ignores its value. Fields are sorted, since saving a notebook reorders them. */
const kindOf = (control: JsonObject): string =>
  JSON.stringify(Object.entries({ ...control, value: 0 }).toSorted(([one], [other]) => (one < other ? -1 : 1)));

/** Are these the same control, perhaps with another value? */
const isSame = (one: JsonObject | null, other: JsonObject | null): boolean =>
  one !== null && other !== null && kindOf(one) === kindOf(other);

/**
 * A cell's outputs during a rerun for a changed control. New outputs replace old ones by index, so nothing flickers,
 * and a control retains any value that the reader has set since.
 * @param given the outputs when the run began, to detect a kernel that ignored the controls' values
 */
export function redrawn(shown: readonly Output[], next: readonly Output[], given = shown): readonly Output[] {
  const replaced = next.map((output, at) => {
    const [now, before] = [controlIn(output), controlIn(given[at])];
    return now?.["value"] === before?.["value"] && isSame(now, controlIn(shown[at])) ? shown[at]! : output;
  });
  return [...replaced, ...shown.slice(next.length)];
}

/** The controls of a cell that have another value than they had in `before`. */
function movesIn({ outputs }: Cell, before: Ancestor | undefined): readonly JsonObject[] {
  const old = controlsIn(before?.outputs ?? []);
  return controlsIn(outputs).filter((now, at) => isSame(now, old[at] ?? null) && now["value"] !== old[at]!["value"]);
}

/**
 * Merges both sides' changes to controls, which taking the outputs from one side would lose. If both sides changed the
 * same control, `chosen` wins.
 */
export function withMovesOf(other: Cell, chosen: Cell, base: Ancestor | undefined): Cell {
  const [theirs, own] = [movesIn(other, base), movesIn(chosen, base)];
  if (theirs.length === 0) return chosen;
  if (own.length === 0 && other.source === chosen.source) {
    return { ...chosen, outputs: other.outputs, executionCount: other.executionCount };
  }
  const [controls, others] = [controlsIn(chosen.outputs), controlsIn(other.outputs)];
  let { outputs } = chosen;
  for (const [at, output] of chosen.outputs.entries()) {
    const control = controlIn(output);
    const moved = control === null || own.includes(control) ? undefined : others[controls.indexOf(control)];
    if (moved === undefined || !theirs.includes(moved) || !isSame(moved, control)) continue;
    outputs = withValue(outputs, at, moved["value"] as Control["value"]);
  }
  return outputs === chosen.outputs ? chosen : { ...chosen, outputs };
}
