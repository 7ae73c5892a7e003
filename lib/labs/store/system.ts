/** A store's servers as the judge runs them. An exercise hands in the same shape, with the states kept in its realm. */
import type { AnyProtocol, Data, NodeView } from "../../protocol";
import { cached } from "../judge/stage";
import type { LabSystem } from "../scene";
import type { Store, StoreCommand, StoreConfig, StoreView } from "./types";

/** The servers of one configuration. */
export type StoreSystem = LabSystem;

/** Makes the servers of each configuration that the judge asks for. */
export type StoreSystems = (config: StoreConfig) => StoreSystem;

/** Computes the view once per step, inside the step: a view that throws is then reported like a handler that throws. */
export function systemOf(store: Store, config: StoreConfig): StoreSystem {
  const inner = store.server(config);
  const views = new WeakMap<object, StoreView>();
  const viewed = (state: Data): Data => {
    if (typeof state === "object" && state !== null) views.set(state, store.view(state as never));
    return state;
  };
  const after = (state: Data, returned: void): void => {
    viewed(state);
    return returned;
  };
  const protocol: AnyProtocol = {
    ...inner,
    start: (self, saved, out) => viewed(inner.start(self, saved, out)),
    onMessage: (state, message, from, out) => after(state, inner.onMessage(state, message, from, out)),
    ...(inner.onTimer && { onTimer: (state, timer, out) => after(state, inner.onTimer!(state, timer, out)) }),
  };
  return {
    protocol,
    withStates: protocol,
    viewOf: (state) => views.get(state as object) ?? store.view(state as never),
    sizeOf: (saved) => JSON.stringify(saved).length,
  };
}

/** The same servers, drawn with the store's view. */
export function preparedSystems(make: StoreSystems): StoreSystems {
  const prepare = (system: StoreSystem): StoreSystem => {
    const drawn = (protocol: AnyProtocol): AnyProtocol => ({
      ...protocol,
      view: (state) => nodeView(system.viewOf(state)),
    });
    return {
      protocol: drawn(system.protocol),
      withStates: drawn(system.withStates),
      viewOf: (state) => system.viewOf(state),
      sizeOf: (saved) => system.sizeOf(saved),
    };
  };
  return cached((config) => prepare(make(config as StoreConfig)));
}

function nodeView(view: unknown): NodeView {
  if (faultOfView(view) !== undefined) return {};
  const { leads, compacted, committed } = view as StoreView;
  const fields = { leads, compacted, committed: compacted + committed.length };
  return { role: leads === null ? "follower" : "leader", fields };
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

/** Validates a view's shape, apart from its commands. Returns the problem, if there is one. */
export function faultOfView(view: unknown): string | undefined {
  if (typeof view !== "object" || view === null) return `is ${shown(view)}; it must be { leads, compacted, committed }`;
  const { leads, compacted, committed } = view as Partial<StoreView>;
  if (leads !== null && !isCount(leads)) return `has leads: ${shown(leads)}; it must be null, or a whole number from 0`;
  if (!isCount(compacted)) return `has compacted: ${shown(compacted)}; it must be a whole number from 0`;
  return Array.isArray(committed) ? undefined : `has committed: ${shown(committed)}; it must be a list`;
}

export function shown(value: unknown): string {
  const text = JSON.stringify(value) ?? "undefined";
  return text.length > 120 ? `${text.slice(0, 120)}…` : text;
}

/** For example `ann's command 2 (append "a2;" to x)`. */
export function commandText(command: StoreCommand | null): string {
  if (command === null) return "a no-op";
  const { client, seq, operation } = command;
  const what =
    operation.kind === "get"
      ? `get ${operation.key}`
      : `${operation.kind} "${operation.value}" ${operation.kind === "put" ? "into" : "to"} ${operation.key}`;
  return `${client}'s command ${seq} (${what})`;
}
