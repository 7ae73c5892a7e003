/** Turns fault bounds, as given to `explore`, into a seeded random schedule. Times are drawn on a log scale. */
import { exp } from "../math";
import type { Bound, FaultBounds } from "../options/fault-bounds";
import type { Millis, NodeId } from "../protocol";
import { crash, drop, duplicate } from "./faults";
import type { Fault } from "./faults";
import { createRandom } from "./random";
import type { Random } from "./random";

/** The maximum number of faults drawn for one bound, even if it is Infinity. */
const many = 5;
/** Drops and duplicates hit only a link's first messages; crashes within a step hit only a node's first steps. */
const firstMessages = 10;
const firstSteps = 8;

/** The nodes and the time span in which faults may occur. */
export interface Scope {
  readonly nodes: readonly NodeId[];
  /** Clients do not crash, but their messages can be dropped or duplicated. */
  readonly clients: readonly NodeId[];
  readonly seed: number | string;
  readonly untilMs: Millis;
}

/** A schedule within the bounds. A fault that would contradict an earlier one is omitted. */
export function drawnFaults(bounds: FaultBounds, scope: Scope): readonly Fault[] {
  const random = createRandom(scope.seed, "faults within bounds");
  return [...crashes(random, bounds, scope), ...messageFaults(random, bounds, scope)];
}

function crashes(random: Random, bounds: FaultBounds, { nodes, untilMs }: Scope): readonly Fault[] {
  const restarts = new Stock(bounds.restarts);
  const lostSaves = new Stock(bounds.lostSaves);
  /** The time from which each node is certain to be up. */
  const upFrom = new Map<NodeId, Millis>();
  return victims(random, bounds.crashes, nodes).flatMap((node) => {
    const from = upFrom.get(node) ?? 0;
    const left = untilMs - from;
    if (left <= 0) return [];
    const saved = lostSaves.take(node) ? { saved: "lost" as const } : {};
    const downMs = restarts.take(node) ? 1 + Math.round(soon(random, left)) : Infinity;
    if (from === 0 && random.chance(0.5)) {
      upFrom.set(node, Infinity);
      const step = { event: 1 + random.index(firstSteps), effects: random.index(4), ...saved };
      return crash(node, downMs === Infinity ? step : { ...step, restartAfterMs: downMs });
    }
    const atMs = from + Math.round(soon(random, left));
    upFrom.set(node, atMs + downMs + 1);
    return crash(node, { atMs, ...saved, ...(downMs === Infinity ? {} : { restartAtMs: atMs + downMs }) });
  });
}

/** The nodes to crash, in order. */
function victims(random: Random, bound: Bound = 0, nodes: readonly NodeId[]): readonly NodeId[] {
  if (typeof bound === "number") return Array.from({ length: Math.min(bound, many) }, () => random.pick(nodes));
  const named = Object.entries(bound).flatMap(([node, most]) => Array<NodeId>(Math.min(most, many)).fill(node));
  return random.shuffled(named);
}

function messageFaults(random: Random, bounds: FaultBounds, { nodes, clients }: Scope): readonly Fault[] {
  const ends = [...nodes, ...clients];
  if (ends.length < 2) return [];
  const taken = new Set<string>();
  const draw = (most = 0, make: typeof drop): readonly Fault[] =>
    Array.from({ length: Math.min(most, many) }).flatMap(() => {
      const [from, to] = random.shuffled(ends) as [NodeId, NodeId];
      const nth = 1 + random.index(firstMessages);
      const key = JSON.stringify([from, to, nth]);
      if (taken.has(key)) return [];
      taken.add(key);
      return make({ from, to, nth });
    });
  return [...draw(bounds.drops, drop), ...draw(bounds.duplicates, duplicate)];
}

/** A log-uniform random time, from about a thousandth of `mostMs` to `mostMs`. */
function soon(random: Random, mostMs: Millis): Millis {
  return mostMs * exp(-7 * random.next());
}

/** The remaining budget of a bound. */
class Stock {
  private readonly left: Map<NodeId, number> | number;
  private taken = 0;

  constructor(bound: Bound = 0) {
    this.left = typeof bound === "number" ? bound : new Map(Object.entries(bound));
  }

  /** Takes one from the node's budget. Returns false if none is left. */
  take(node: NodeId): boolean {
    const { left } = this;
    if (typeof left === "number") return this.taken++ < left;
    const count = left.get(node) ?? 0;
    left.set(node, count - 1);
    return count > 0;
  }
}
