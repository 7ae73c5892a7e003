/** Removes the library's bookkeeping fields from a state, for reports. */
import type { Data } from "./data";

const hasField = (value: Data, field: string): boolean => typeof value === "object" && value !== null && field in value;

/**
 * The state without the fields that `sequential` and `service` add. These are recognised by their shape, because the
 * grader cannot inspect how a learner's protocol was built.
 */
export function ownFields(state: Data): Data {
  if (typeof state !== "object" || state === null || Array.isArray(state)) return state;
  if (!("running" in state || "serving" in state)) return state;
  const isLibraryField = ([name, value]: [string, Data]): boolean =>
    (name === "running" && hasField(value, "waits")) || (name === "serving" && hasField(value, "held"));
  return Object.fromEntries(Object.entries(state).filter((field) => !isLibraryField(field)));
}
