/**
 * What a handler returns is ignored. An arrow function returns whatever its expression gives, which is fine; but a new
 * state, a promise or a generator shows that the handler's work was never done.
 */
import type { Data } from "../model/data";
import { sameData } from "../model/data";

type Fields = { readonly [field: string]: unknown };

const isContainer = (value: unknown): value is Fields => typeof value === "object" && value !== null;

/** Why a handler that returns this has not finished; it goes on after the handler's name. */
export function unfinished(returned: unknown): string | undefined {
  if (!isContainer(returned)) return undefined;
  if (typeof returned["then"] === "function") {
    // What becomes of the promise is of no interest: it must not end the process by being rejected later.
    void Promise.resolve(returned).catch(() => undefined);
    return "is async, but a handler must finish at once: set a timer or send a message instead";
  }
  if (typeof returned["next"] !== "function" || typeof returned["throw"] !== "function") return undefined;
  return "is a generator, so its body never ran: remove the *, and wait by setting a timer or for the next message";
}

/** Why the returned value is a next state that the node would never get; it goes on after the handler's name. */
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

/** Whether it has only fields of the state, or all of them. */
function looksLike(returned: Fields, state: Fields): boolean {
  if (Array.isArray(returned) || Array.isArray(state)) return Array.isArray(returned) && Array.isArray(state);
  const fields = Object.keys(returned);
  if (fields.length === 0) return false;
  if (fields.every((field) => Object.hasOwn(state, field))) return true;
  // An empty record that gets its first entry; a reply has a kind.
  if (Object.hasOwn(returned, "kind") && !Object.hasOwn(state, "kind")) return false;
  for (const field in state) if (!Object.hasOwn(returned, field)) return false;
  return true;
}

/** Whether it is plain data that says something the state does not hold, and that was not just taken out of it. */
export function isAstray(returned: object, state: Data, handler: unknown): boolean {
  if (contains(state, returned)) return false;
  const entries = Object.entries(returned);
  try {
    if (sameData(returned, state)) return false;
    const held = (isContainer(state) ? state : {}) as Fields;
    const isKnown = ([field, value]: [string, unknown]): boolean => field in held && sameData(held[field], value);
    if (!(Array.isArray(returned) && Array.isArray(state)) && entries.every(isKnown)) return false;
  } catch {
    // What `forEach`, `map` or a Set's `add` give is no plain data, and so no state.
    return false;
  }
  return !/(?:=>|\breturn)\s*[\w$.?[\]]+\.(?:pop|shift|splice)\(/.test(String(handler));
}

/** Level by level and from the end, where what a handler has just put in mostly is. */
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
