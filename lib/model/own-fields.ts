/** Removes the library's bookkeeping fields from a state, for reports. */
import type { Data } from "./data";

const has = (value: Data, field: string): boolean => typeof value === "object" && value !== null && field in value;

/**
 * Omits the fields that `sequential` and `service` add. They are recognised by shape, since an answer's protocol is
 * opaque.
 */
export function ownFields(state: Data): Data {
  if (typeof state !== "object" || state === null || Array.isArray(state)) return state;
  if (!("running" in state || "serving" in state)) return state;
  const isAdded = ([name, value]: [string, Data]): boolean =>
    (name === "running" && has(value, "waits")) || (name === "serving" && has(value, "held"));
  return Object.fromEntries(Object.entries(state).filter((field) => !isAdded(field)));
}
