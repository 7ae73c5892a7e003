/** Whether a change to a run that fails has prevented the failure, or has only removed the node that would show it. */
import type { FutureVerdict } from "../draw/player/model";
import { timeText } from "../draw/words";
import { OptionError } from "../options/errors";
import type { Data, NodeId, Property, World } from "../protocol";
import type { Traced } from "../trace/replay";
import type { FailureEvent } from "../trace/trace";
import { isSimulation } from "./changes";
import { momentAt } from "./moment";

/** What a property remembers of one run. */
interface Memory {
  /** The state of every node that is up. */
  readonly running: Map<NodeId, Data>;
  /** The last state before each crash. */
  readonly crashed: (readonly [NodeId, Data])[];
}

function withState(world: World, node: NodeId, state: Data): World {
  const { nodes, messages, history } = world;
  const stateOf = (asked: NodeId): Data => (asked === node ? state : world.state(asked));
  return { nodes, messages, history, state: stateOf, saved: (asked) => world.saved(asked) };
}

/**
 * Wraps a property so that a crash cannot hide a violation: what a node had decided or committed still counts after the
 * node has forgotten it. It remembers the past of a run, so it is for `simulate` and not for `explore`.
 * @example
 * const system = { protocol: raft({ members: 3 }), untilMs: 500 };
 * simulate({ ...system, properties: safetyOf(system).map(despiteCrashes) }).violation; // → undefined
 */
export function despiteCrashes(property: Property): Property {
  if (property.kind !== "always") return property;
  // A simulation shows its properties the same world after every event.
  const memories = new WeakMap<World, Memory>();
  const holds = (world: World): boolean | string => {
    const memory: Memory = memories.get(world) ?? { running: new Map(), crashed: [] };
    memories.set(world, memory);
    for (const node of world.nodes) {
      const [before, now] = [memory.running.get(node) ?? null, world.state(node)];
      if (now === null && before !== null) memory.crashed.push([node, before]);
      memory.running.set(node, now);
    }
    const worlds = [world, ...memory.crashed.map(([node, state]) => withState(world, node, state))];
    return worlds.map((one) => property.holds(one)).find((verdict) => verdict !== true) ?? true;
  };
  return { ...property, holds };
}

/**
 * The nodes that a rescue must leave running and within reach of the other nodes, each with the consequence if it does
 * not: `{ dns: "no name is found" }`.
 */
export interface Witnesses {
  readonly [node: NodeId]: string;
}

export function failureOf(run: Traced): Pick<FailureEvent, "at" | "what"> | undefined {
  const event = run.trace.events.find((one): one is FailureEvent => one.kind === "violation" || one.kind === "fail");
  // The event begins with the property's name, which says the opposite of what has happened.
  const what = isSimulation(run) ? run.violation?.what : undefined;
  return event && { at: event.at, what: what ?? event.what };
}

/** The name of the property that fails, or `a handler`. */
function failingIn({ trace: { events } }: Traced): string | undefined {
  const event = events.find((one): one is FailureEvent => one.kind === "violation" || one.kind === "fail");
  return event?.kind === "fail" ? "a handler" : event?.what.split(": ")[0];
}

/** The first witness that is down or paused when the run ends, and since when. */
function missingWitness({ trace }: Traced, witnesses: Witnesses): Pick<FailureEvent, "at" | "what"> | undefined {
  const { conditions } = momentAt(trace, Infinity);
  const node = Object.keys(witnesses).find((name) => conditions.get(name) !== "up");
  if (node === undefined) return undefined;
  const condition = conditions.get(node)!;
  const kind = condition === "down" ? "crash" : "pause";
  const { at } = trace.events.findLast((event) => event.kind === kind && event.node === node)!;
  return { at, what: `${node} is ${condition}, so ${witnesses[node]!}` };
}

/** The first witness that is cut off from all non-witness nodes when the run ends. */
function isolatedWitness({ trace }: Traced, witnesses: Witnesses): Pick<FailureEvent, "at" | "what"> | undefined {
  const { cuts } = momentAt(trace, Infinity);
  const others = trace.nodes.filter((node) => !Object.hasOwn(witnesses, node));
  if (others.length === 0) return undefined;
  const cutSince = (one: NodeId, other: NodeId): number =>
    cuts.find(({ links }) => links.some((link) => link.includes(one) && link.includes(other)))?.at ?? Infinity;
  for (const [node, harm] of Object.entries(witnesses)) {
    const at = Math.max(...others.map((other) => cutSince(node, other)));
    if (at < Infinity) return { at, what: `${node} is cut off, so ${harm}` };
  }
  return undefined;
}

const counts = ["no change", "one change", "two changes", "three changes"];

/**
 * Judges the changes that a reader makes to a run that fails: the option `verdict` of `player`. A run that does not fail
 * gets no verdict.
 * @throws OptionError where a witness is not a node of the run
 * @example
 * const system = { protocol: fencedLease({ fencing: false }), faults: [pause("A", { atMs: 30, untilMs: 250 })] };
 * const run = simulate({ ...system, network: { latencyMs: 5 }, properties: safetyOf(system) });
 * const change = { kind: "crash", node: "A" } as const;
 * judgeRescue(run)(whatIf(run, 20, change).run, [change])?.text; // → "Prevented, with one change"
 */
export function judgeRescue(
  original: Traced,
  witnesses: Witnesses = {},
): (changed: Traced, changes: readonly unknown[]) => FutureVerdict | undefined {
  const { nodes, time } = original.trace;
  const stranger = Object.keys(witnesses).find((node) => !nodes.includes(node));
  if (stranger !== undefined) throw new OptionError("witness", stranger, `one of ${nodes.join(", ")}`);
  return (changed, { length }) => {
    if (failureOf(original) === undefined) return undefined;
    const failure = failureOf(changed) ?? missingWitness(changed, witnesses) ?? isolatedWitness(changed, witnesses);
    if (failure === undefined) return { text: `Prevented, with ${counts[length] ?? `${length} changes`}`, good: true };
    const when = timeText(time, Math.round(failure.at * 10) / 10);
    const how = failingIn(changed) === failingIn(original) ? "still fails" : "fails in another way";
    return { text: `It ${how}, at ${when}: ${failure.what}`, good: false };
  };
}
