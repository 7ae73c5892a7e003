/** Keeps the values of a reader's sliders and choices, which their outputs hold, when the course changes the cell. */
import { controlMime } from "../notebook/display";
import { isObject, type JsonObject } from "../notebook/json";
import type { Cell, Output } from "../notebook/notebook";

function controlIn(output: Output): JsonObject[] {
  const control = output.kind === "display" ? output.data[controlMime] : undefined;
  return isObject(control) ? [control] : [];
}

/** The fields by which the kernel recognises a control. */
const identityOf = ({ control, label, initial }: JsonObject): string => JSON.stringify([control, label, initial]);

function allows({ min, max, options }: JsonObject, value: unknown): boolean {
  if (Array.isArray(options)) return options.includes(value);
  return typeof value === "number" && value >= Number(min) && value <= Number(max);
}

/** The course's cell, with the reader's value in each control that is still there and allows that value. */
export function withMovedControls(courseCell: Cell, readersCell: Cell): Cell {
  const readersControls = readersCell.outputs.flatMap((output) => controlIn(output));
  if (readersControls.every(({ initial, value }) => initial === value)) return courseCell;
  const outputs = courseCell.outputs.map((output) => {
    const [control] = controlIn(output);
    if (control === undefined || output.kind !== "display") return output;
    const index = readersControls.findIndex((candidate) => identityOf(candidate) === identityOf(control));
    const value = index < 0 ? undefined : readersControls.splice(index, 1)[0]!["value"];
    if (value === undefined || !allows(control, value)) return output;
    return { ...output, data: { ...output.data, [controlMime]: { ...control, value } } };
  });
  return { ...courseCell, outputs };
}
