/** Faults within bounds: so many of each, as for `explore`, at moments that the seed draws. Early ones are as likely as late ones. */
import { exp } from "../math";
import type { Bound, FaultBounds } from "../options/fault-bounds";
import type { Millis, NodeId } from "../protocol";
import { crash, drop, duplicate } from "./faults";
import type { Fault } from "./faults";
import { createRandom } from "./random";
import type { Random } from "./random";

/** So many stand for any number. */
const many = 5;
/** One of the first so many messages of a link is lost or copied, and one of a node's first so many steps cut short. */
const firstMessages = 10;
const firstSteps = 8;

/** Whom it befalls, and when. */
export interface Scope {
  readonly nodes: readonly NodeId[];
  /** Whose messages can be lost as well. */
  readonly clients: readonly NodeId[];
  readonly seed: number | string;
  readonly untilMs: Millis;
}

/** A schedule that keeps to the bounds. What would contradict an earlier fault is left out. */
export function drawnFaults(bounds: FaultBounds, scope: Scope): readonly Fault[] {
  const random = createRandom(scope.seed, "faults within bounds");
  return [...crashes(random, bounds, scope), ...messageFaults(random, bounds, scope)];
}

function crashes(random: Random, bounds: FaultBounds, { nodes, untilMs }: Scope): readonly Fault[] {
  const restarts = new Stock(bounds.restarts);
  const lostSaves = new Stock(bounds.lostSaves);
  /** From when on each node is up for certain. */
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

/** Whom the crashes befall, one after the other. */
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

/** A time up to `mostMs`: a tenth of it is as likely to be passed as a hundredth. */
function soon(random: Random, mostMs: Millis): Millis {
  return mostMs * exp(-7 * random.next());
}

/** What is left of a bound. */
class Stock {
  private readonly left: Map<NodeId, number> | number;
  private taken = 0;

  constructor(bound: Bound = 0) {
    this.left = typeof bound === "number" ? bound : new Map(Object.entries(bound));
  }

  /** Whether there is one more for the node; then it is used up. */
  take(node: NodeId): boolean {
    const { left } = this;
    if (typeof left === "number") return this.taken++ < left;
    const count = left.get(node) ?? 0;
    left.set(node, count - 1);
    return count > 0;
  }
}
