/**
 * Checks a handler's return value, which is otherwise ignored. An arrow function returns whatever its expression gives,
 * which is fine; but a new state, a promise or a generator shows that the handler's work was never done.
 */
import type { Data } from "../model/data";
import { sameData } from "../model/data";

type Fields = { readonly [field: string]: unknown };

const isContainer = (value: unknown): value is Fields => typeof value === "object" && value !== null;

/** The error text if a handler returned a promise or a generator. It follows the handler's name. */
export function unfinished(returned: unknown): string | undefined {
  if (!isContainer(returned)) return undefined;
  if (typeof returned["then"] === "function") {
    // Prevent an unhandled rejection from ending the process.
    void Promise.resolve(returned).catch(() => undefined);
    return "is async, but a handler must finish at once: set a timer or send a message instead";
  }
  if (typeof returned["next"] !== "function" || typeof returned["throw"] !== "function") return undefined;
  return "is a generator, so its body never ran: remove the *, and wait by setting a timer or for the next message";
}

/** The error text if a handler returned a new state, which would be ignored. It follows the handler's name. */
export function lostState(returned: unknown, state: Data, handler: unknown): string | undefined {
  if (returned === state) return undefined;
  if (!isContainer(state)) {
    if (state === null || typeof returned !== typeof state) return undefined;
    const value = JSON.stringify(state);
    return (
      `returned a new state, which is ignored, and a ${typeof state} cannot be changed in place. ` +
      `Keep it in an object, { value: ${value} }, and assign to state.value`
    );
  }
  if (!isContainer(returned) || !looksLike(returned, state) || !isAstray(returned, state, handler)) return undefined;
  const changed = Object.keys(returned).find((field) => returned[field] !== (state as Fields)[field]);
  const example = Array.isArray(state) ? "state.push(…)" : `state.${changed} = …`;
  return `returned a new state, which is ignored. Change the state in place instead (${example}), and return nothing`;
}

/** Whether the returned object's fields are a subset or a superset of the state's. */
function looksLike(returned: Fields, state: Fields): boolean {
  if (Array.isArray(returned) || Array.isArray(state)) return Array.isArray(returned) && Array.isArray(state);
  const fields = Object.keys(returned);
  if (fields.length === 0) return false;
  if (fields.every((field) => Object.hasOwn(state, field))) return true;
  // A superset may be a record with a new entry. An object with a `kind` is a reply instead.
  if (Object.hasOwn(returned, "kind") && !Object.hasOwn(state, "kind")) return false;
  for (const field in state) if (!Object.hasOwn(returned, field)) return false;
  return true;
}

/** Whether `returned` is plain data that the state lacks, and that the handler has not just removed from it. */
export function isAstray(returned: object, state: Data, handler: unknown): boolean {
  if (contains(state, returned)) return false;
  const entries = Object.entries(returned);
  try {
    if (sameData(returned, state)) return false;
    const held = (isContainer(state) ? state : {}) as Fields;
    const isKnown = ([field, value]: [string, unknown]): boolean => field in held && sameData(held[field], value);
    if (!(Array.isArray(returned) && Array.isArray(state)) && entries.every(isKnown)) return false;
  } catch {
    // A value that is not plain data, such as the result of a Set's `add`, cannot be a state.
    return false;
  }
  return !/(?:=>|\breturn)\s*[\w$.?[\]]+\.(?:pop|shift|splice)\(/.test(String(handler));
}

/** A breadth-first search for `part`. Lists are scanned from the end, where handlers usually append. */
function contains(state: unknown, part: object): boolean {
  const seen = new Set([state]);
  for (const value of seen) {
    if (!isContainer(value)) continue;
    const items: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    if (items.lastIndexOf(part) >= 0) return true;
    for (const item of items) if (isContainer(item)) seen.add(item);
  }
  return false;
}
