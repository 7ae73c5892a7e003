/** Validates a protocol passed to `simulate`, `explore` or `checkSeeds`, before anything runs. */
import type { AnyProtocol } from "../protocol";
import { OptionError } from "./errors";
import { readFunction } from "./function-text";
import { nearest } from "./nearest";

const signatures = { start: "start(self, saved, out)", onMessage: "onMessage(state, message, from, out)" } as const;

/**
 * Whether this is meant as one protocol, even a faulty one, and not as a record with one for each node: such a record
 * holds neither a function nor a text.
 */
export function isOneProtocol(given: object): given is AnyProtocol {
  const { start, onMessage, onTimer, name } = given as Partial<AnyProtocol>;
  return [start, onMessage, onTimer].some((handler) => typeof handler === "function") || typeof name === "string";
}

/** @throws OptionError where a handler is missing, or assigns a new state to its parameter */
export function checkHandlers(path: string, protocol: AnyProtocol): void {
  for (const handler of ["start", "onMessage"] as const) {
    if (typeof protocol[handler] === "function") continue;
    const others = Object.keys(protocol).filter((field) => field !== "onTimer");
    const typo = nearest(handler, others);
    const advice = typo === undefined || typo === handler ? `write ${signatures[handler]} { … }` : `rename ${typo}`;
    throw new OptionError(
      path,
      protocol,
      `a protocol: { name, start, onMessage, … }. ${handler} is missing; ${advice}`,
    );
  }
  for (const handler of ["onMessage", "onTimer"] as const) {
    const code = protocol[handler];
    const reassigned = typeof code === "function" ? readFunction(code).reassigned : undefined;
    if (reassigned?.isNewValue !== true) continue;
    throw new OptionError(`${path}.${handler}`, code, "", reassignedText(protocol, handler, reassigned.name));
  }
}

export const reassignedText = ({ name }: AnyProtocol, handler: string, parameter: string): string =>
  `${name}: ${handler} assigns to its parameter \`${parameter}\`, which does not change the node's state. ` +
  "Keep the state in an object, and change its fields in place: state.count += 1";
