/**
 * Doubts about the user's code that no run shows: guesses from its source text, and guards that were switched off in
 * vain. A guess may be wrong, so it never refuses a program.
 */
import type { AnyProtocol, Property } from "../protocol";
import { readFunction } from "../options/function-text";
import { nearest } from "../options/nearest";
import { reassignedText } from "../options/protocols";
import { absence, doubt } from "./doubts";
import type { Doubt } from "./doubts";
import { userCode } from "./user-function-registry";
import { atEndOf, stepOf } from "./step-and-end-properties";
import { lostVerdict } from "./vacuity";

/** Metadata about a protocol created by `withoutGuards`, which disables named conditions (guards) in its handlers. */
export interface Weakening {
  /** The original protocol. */
  readonly inner: AnyProtocol;
  /** The names of the disabled guards. */
  readonly names: ReadonlySet<string>;
  /** The guards that handlers have reached since the run began, each under all its names. */
  readonly reached: Set<string>;
}

/** The metadata of each protocol from `withoutGuards`, keyed by its `onMessage`, which a shallow copy shares. */
export const weakenings = new WeakMap<object, Weakening>();

/** The metadata of each `withoutGuards` call that wraps this protocol, outermost first. */
function weakeningsOf(protocol: AnyProtocol): readonly Weakening[] {
  const weakening = weakenings.get(protocol.onMessage);
  return weakening ? [weakening, ...weakeningsOf(weakening.inner)] : [];
}

/** Call before the protocols run. The returned function reports the names in `withoutGuards` that had no effect. */
export function watchGuards(protocols: Iterable<AnyProtocol>): () => readonly Doubt[] {
  const activeWeakenings = [...new Set(protocols)].flatMap(weakeningsOf);
  for (const { reached } of activeWeakenings) reached.clear();
  return () => {
    const reached = activeWeakenings.flatMap((weakening) => [...weakening.reached]);
    const unreachedGuards = [...new Set(activeWeakenings.flatMap(({ names }) => [...names]))].filter(
      (name) => !reached.includes(name),
    );
    return unreachedGuards.map(unreachedGuard);
  };
}

/** The doubt about a guard that was switched off, but that no handler has reached. */
export const unreachedGuard = (name: string): Doubt =>
  absence(
    `No handler reached ${name === "save" ? "out.save" : `a guard "${name}"`}, so nothing changed without it. ` +
      "Check its name against those that the protocol gives to out.guard, and that the bounds let a run reach it.",
  );

type UserFunction = (...args: never[]) => unknown;

/** One of the user's functions that a protocol runs, with the name under which it was given. */
interface Handler {
  readonly protocol: AnyProtocol;
  readonly name: string;
  readonly code: UserFunction;
}

const handlerNames = ["start", "onMessage", "onTimer"] as const;

function handlersOf(protocol: AnyProtocol): readonly Handler[] {
  const userFunctions = Object.entries(userCode.get(protocol.onMessage) ?? {});
  return [...handlerNames.map((name) => [name, protocol[name]] as const), ...userFunctions].flatMap(([name, code]) =>
    typeof code === "function" ? { protocol, name, code } : [],
  );
}

/** What the source text suggests. A suspicion that rests only on a method's name is a warning, and costs no tick. */
export interface Suspicions {
  readonly doubts: readonly Doubt[];
  readonly warnings: readonly string[];
}

const originalsOf = (protocols: Iterable<AnyProtocol>): readonly AnyProtocol[] =>
  [...new Set(protocols)].map((protocol) => weakeningsOf(protocol).at(-1)?.inner ?? protocol);

/**
 * Reads the protocols' code for handlers that are never called, work that is lost, and variables that nodes share.
 * @param properties undefined if nothing is judged. A handler may then keep anything in an outer variable.
 */
export function suspicionsOnCode(protocols: Iterable<AnyProtocol>, properties?: readonly Property[]): Suspicions {
  const originals = originalsOf(protocols);
  const handlers = originals.flatMap(handlersOf);
  const ofHandlers = [...originals.flatMap(uncalledHandlers), ...handlers.flatMap(lostWork)].map(doubt);
  const warnings = handlers.filter(({ code }) => readFunction(code).defers === "by name").map(callsThenText);
  if (!properties) return { doubts: ofHandlers, warnings };
  const ofProperties = [...blindProperties(properties), ...lostVerdicts(properties)].map(doubt);
  const shared = sharedVariables(handlers, properties);
  return { doubts: [...ofHandlers, ...shared.doubts, ...ofProperties], warnings: [...warnings, ...shared.warnings] };
}

const callsThenText = ({ protocol, name }: Handler): string =>
  `${protocol.name}: ${name} calls a method then. If that is a promise, no run waits for it. Use out.setTimer instead.`;

function lostWork({ protocol, name, code }: Handler): readonly string[] {
  const { reassigned, defers } = readFunction(code);
  const takesState = name === "onMessage" || name === "onTimer" || ("isService" in protocol && name !== "start");
  return [
    ...(reassigned && takesState ? [`${reassignedText(protocol, name, reassigned.name)}.`] : []),
    ...(defers === "certainly"
      ? [`${protocol.name}: ${name} leaves work for later, which no run waits for. Use out.setTimer instead.`]
      : []),
  ];
}

/** A reloaded program shares these with the first one. */
const globalNames = ["globalThis", "global", "process"];

const sharingAdvice =
  "All nodes and all runs share that, and no crash erases it. Keep what a node remembers in its state, and use only " +
  "the state and the out that each handler is given.";

/** Whether a remark suggests a shared variable, which a replay in a reloaded program can rule out. */
export const guessesSharing = (remark: string): boolean => remark.endsWith(sharingAdvice);

/** The outer variables that a handler's source text writes to. */
function outerWritesOf({ protocol, code }: Handler, handlers: readonly Handler[]): readonly string[] {
  const { outside, onlyCalled } = readFunction(code);
  // In sequential code, `queue.pop()` may be a call of a node that serves such requests.
  if (!userCode.has(protocol.onMessage) || "isService" in protocol) return outside;
  const isRequest = (method: string): boolean => handlers.some((handler) => handler.name === method);
  return outside.filter((variable) => !onlyCalled.get(variable)?.every(isRequest));
}

function readsVariable(property: Property, variable: string): boolean {
  const step = stepOf(property);
  return [property.holds, atEndOf(property), step?.read, step?.allows].some(
    (code) => code && readFunction(code).reads.has(variable),
  );
}

/**
 * While `areJudged` is true, `withoutSharedReads` replaces no property. An exercise's checks set it, because they read
 * no doubts, so a replaced property would pass every answer.
 */
export const sharedReads = { areJudged: false };

/**
 * The properties, with one that always holds in place of each that reads a variable which a handler writes to. Such a
 * variable also counts the steps of other runs, so a counterexample could be false. `suspicionsOnCode` has the doubt.
 */
export function withoutSharedReads(
  protocols: Iterable<AnyProtocol>,
  properties: readonly Property[],
): readonly Property[] {
  if (sharedReads.areJudged) return properties;
  const handlers = originalsOf(protocols).flatMap(handlersOf);
  const written = handlers.flatMap((handler) => outerWritesOf(handler, handlers));
  return properties.map((property) =>
    written.some((variable) => readsVariable(property, variable))
      ? { kind: property.kind, name: property.name, holds: () => true }
      : property,
  );
}

/** The outer variables that handlers write to. A log or a counter that no handler or property reads changes no run. */
function sharedVariables(handlers: readonly Handler[], properties: readonly Property[]): Suspicions {
  const isJudged = (variable: string): boolean => properties.some((property) => readsVariable(property, variable));
  const isRead = (variable: string): boolean =>
    isJudged(variable) || handlers.some(({ code }) => readFunction(code).reads.has(variable));
  const doubts: Doubt[] = [];
  const warnings: string[] = [];
  for (const handler of handlers) {
    const shared = outerWritesOf(handler, handlers).filter(isRead);
    if (shared.length === 0) continue;
    const isCertain = shared.some((one) => isJudged(one) || readFunction(handler.code).assigned.includes(one));
    const verb = isCertain ? "writes to" : "calls a method that may change";
    const text = `${handler.protocol.name}: ${handler.name} ${verb} \`${shared.join("`, `")}\`, outside the node's state. ${sharingAdvice}`;
    // A replay compares only what the nodes do, and not what a property reads.
    const isObservable = shared.every((one) => !isJudged(one) && !globalNames.includes(one));
    if (isCertain) doubts.push(isObservable ? { text, guessesSharing: true } : { text });
    else warnings.push(text);
  }
  return { doubts, warnings };
}

/** Handler names that other frameworks call, but distlab does not. */
const foreignHandlerPattern = /^on(?:start|init|boot|reboot|crash|restart|recover|recovery|tick|timeout)$/i;
/** A name that is put together, as in `this["on" + message.kind]`. */
const computedHandlerPattern = /["'`]on(?:["'`]|\$\{)/;

/** The fields that look like handlers but are never used, such as `onCrash`. */
function uncalledHandlers(protocol: AnyProtocol): readonly string[] {
  return Object.keys(protocol).flatMap((field) => {
    if (!/^on/i.test(field) || field === "onMessage" || field === "onTimer") return [];
    if (!foreignHandlerPattern.test(field) && nearest(field, ["onTimer"]) === undefined) return [];
    const source = Object.entries(protocol).flatMap(([name, value]) =>
      name !== field && typeof value === "function" ? String(value) : [],
    );
    if (source.some((text) => text.includes(field) || computedHandlerPattern.test(text))) return [];
    return `${protocol.name}: ${field} is never called. The handlers are start (after a crash too), onMessage and onTimer: move its code into one of them.`;
  });
}

/** The properties that ignore their argument, and so check nothing about the system. */
function blindProperties(properties: readonly Property[]): readonly string[] {
  return properties
    .filter((property) => !stepOf(property) && readFunction(property.holds).ignoresArguments)
    .map(
      ({ name }) =>
        `The property "${name}" does not look at its argument, so it says nothing about the state that is checked. ` +
        'Read what it needs from there: (world) => world.state("A")…',
    );
}

function lostVerdicts(properties: readonly Property[]): readonly string[] {
  return properties.flatMap(
    (property) => lostVerdict(`The property "${property.name}"`, stepOf(property)?.allows ?? property.holds) ?? [],
  );
}
