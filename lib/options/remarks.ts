/**
 * Remarks are warnings: why a passed check may mean less than it seems to, and how to fix that. `explore`, `simulate`
 * and `checkSeeds` make the same ones. A definite mistake is an error instead.
 */
import type { AnyProtocol } from "../protocol";
import { readFunction } from "./function-text";
import { nearest } from "./nearest";
import { reassignedText } from "./protocols";
import { userCode } from "./user-code";

export const noProperty = 'No property was checked. Add the option properties: [always("a claim", (world) => …)].';

export const nothingHappens =
  "Nothing happened after the nodes started: no message arrived and no timer fired. " +
  "Call out.send or out.setTimer in start, and check that no bound ends the run at once.";

/** A remark as a line of a result's text. */
export const remarkLine = (remark: string): string => `! ${remark}`;

/** Whether the remark says that something never happened, which one more run can refute. */
export const isOfAbsence = (remark: string): boolean => /^No(?:thing)? /.test(remark);

/** The remarks on two sets of runs together. */
export function remarksOfBoth(one: readonly string[], other: readonly string[]): readonly string[] {
  const stays = (remark: string): boolean => !isOfAbsence(remark) || (one.includes(remark) && other.includes(remark));
  return [...new Set([...one, ...other])].filter(stays);
}

/** Metadata about a protocol created by `withoutGuards`. */
export interface Weakening {
  readonly inner: AnyProtocol;
  readonly names: ReadonlySet<string>;
  /** The guards that handlers have reached since the run began, by all the names that they go by. */
  readonly reached: Set<string>;
}

/** Keyed by the protocol's `onMessage`, which a shallow copy of the protocol shares. */
export const weakenings = new WeakMap<object, Weakening>();

function weakeningsOf(protocol: AnyProtocol): readonly Weakening[] {
  const found = weakenings.get(protocol.onMessage);
  return found ? [found, ...weakeningsOf(found.inner)] : [];
}

/** Call before the protocols run. The returned function reports the names in `withoutGuards` that had no effect. */
export function watchGuards(protocols: Iterable<AnyProtocol>): () => readonly string[] {
  const watched = [...new Set(protocols)].flatMap(weakeningsOf);
  for (const { reached } of watched) reached.clear();
  return () => {
    const reached = watched.flatMap((each) => [...each.reached]);
    const unmet = [...new Set(watched.flatMap(({ names }) => [...names]))].filter((name) => !reached.includes(name));
    return unmet.map(
      (name) =>
        `No handler reached ${name === "save" ? "out.save" : `a guard "${name}"`}, so nothing changed without it. ` +
        "Check its name against those that the protocol gives to out.guard.",
    );
  };
}

/** @param isChecked whether a verdict depends on the run: a plain simulation may well collect figures in a variable */
export function remarksOnProtocols(protocols: Iterable<AnyProtocol>, isChecked: boolean): readonly string[] {
  const written = [...new Set(protocols)].map((protocol) => weakeningsOf(protocol).at(-1)?.inner ?? protocol);
  return [...new Set(written.flatMap((each) => [...onFields(each), ...onHandlers(each, isChecked)]))];
}

const handlers = ["start", "onMessage", "onTimer"] as const;

function onHandlers(protocol: AnyProtocol, isChecked: boolean): readonly string[] {
  const remarks: string[] = [];
  const written = Object.entries(userCode.get(protocol.onMessage) ?? {});
  for (const [handler, code] of [...handlers.map((name) => [name, protocol[name]] as const), ...written]) {
    if (typeof code !== "function") continue;
    const { reassigned, outside, defers } = readFunction(code);
    const who = `${protocol.name}: ${handler}`;
    const takesState =
      handler === "onMessage" || handler === "onTimer" || ("isService" in protocol && handler !== "start");
    if (reassigned && takesState) remarks.push(`${reassignedText(protocol, handler, reassigned.name)}.`);
    if (defers) remarks.push(`${who} leaves work for later, which no run waits for. Use out.setTimer instead.`);
    if (outside.length === 0 || !isChecked) continue;
    remarks.push(
      `${who} writes to \`${outside.join("`, `")}\`, outside the node's state. All nodes and all runs share that, and ` +
        "no crash erases it. Keep what a node remembers in its state, and use only the state and the out that each handler is given.",
    );
  }
  return remarks;
}

const otherFrameworks = /^on(?:start|init|boot|reboot|crash|restart|recover|recovery|tick|timeout)$/i;

/** Warns of protocol fields that look meaningful but are never used, such as `onCrash`. */
function onFields(protocol: AnyProtocol): readonly string[] {
  return Object.keys(protocol).flatMap((field) => {
    if (field === "properties") {
      return `${protocol.name}: its field properties is not read. Put properties beside the protocol: { protocol, properties }.`;
    }
    if (!/^on/i.test(field) || field === "onMessage" || field === "onTimer") return [];
    if (!otherFrameworks.test(field) && nearest(field, ["onTimer"]) === undefined) return [];
    if (handlers.some((handler) => String(protocol[handler]).includes(field))) return [];
    return `${protocol.name}: ${field} is never called. The handlers are start (after a crash too), onMessage and onTimer.`;
  });
}

export function remarksOnProperties(
  properties: readonly { readonly name: string; holds(given: never): unknown }[],
): readonly string[] {
  return properties
    .filter(({ holds }) => readFunction(holds).ignoresArguments)
    .map(
      ({ name }) =>
        `The property "${name}" does not look at its argument, so it says nothing about the state that is checked. ` +
        'Read what it needs from there: (world) => world.state("A")…',
    );
}
