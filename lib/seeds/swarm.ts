/**
 * Swarm testing: faults and a network drawn from a seed, for those who want to look for trouble rather than plan it.
 * Mild seeds and rough ones alternate, because different mistakes show under different faults (Groce and others 2012).
 */
import { exp } from "../math";
import type { Millis, NodeId } from "../protocol";
import { checkCount } from "../options/errors";
import { option, readOptions } from "../options/table";
import type { OptionsOf } from "../options/table";
import { crash, createRandom, partition, pause } from "../sim";
import type { Fault, LinkOptions, NetworkOptions, Random, SimulateOptions, Window } from "../sim";

const probability = option.that<number>((share) => share >= 0 && share <= 1, "a probability from 0 to 1");
const duration = option.that<Millis>((ms) => ms > 0 && ms < Infinity, "a time above 0 ms");
const swarmOptions = {
  /** The nodes that may fail, usually the protocol's members. */
  nodes: option.that<readonly NodeId[]>((nodes) => nodes.length !== 0, "a list of at least one node"),
  /** The maximum number of crashes. Default 0. */
  crashes: option.any<number>().by(checkCount, 0).optional(),
  /** Whether nodes that have crashed boot again after a while. Default true. */
  restarts: option.any<boolean>().optional(),
  /** The maximum number of partitions, all of which heal. Default 0. */
  partitions: option.any<number>().by(checkCount, 0).optional(),
  /** The maximum number of pauses. Default 0. */
  pauses: option.any<number>().by(checkCount, 0).optional(),
  /** The highest chance that a message is lost. Default 0.2. */
  loss: probability.optional(),
  /** The highest chance that a message arrives twice. Default 0. */
  duplication: probability.optional(),
  /**
   * The longest mean latency of a link; single messages may take much longer. A range bounds the latency of all links
   * instead, as a synchronous protocol requires. Default 300 ms.
   */
  latencyMs: option
    .any<Millis | readonly [min: Millis, max: Millis]>()
    .by((name, ms) => duration.read(longest(ms), name, {}))
    .optional(),
  /** The latest time at which a fault begins. Default 1500 ms. */
  untilMs: duration.optional(),
};

/** The options of `swarm`: upper limits on faults. */
export interface SwarmOptions extends OptionsOf<typeof swarmOptions> {}

/**
 * The faults and the network of a seed: `simulate({ protocol, seed, ...swarm(seed, { nodes: protocol.members, crashes: 1 }) })`.
 * Its partitions are often shorter than a timeout, or leave all nodes on one side, and its network never recovers. To
 * look for bugs, use `adversary`.
 * @throws OptionError where an option is not allowed
 */
export function swarm(
  seed: number | string,
  options: SwarmOptions,
): Required<Pick<SimulateOptions, "faults" | "network">> {
  readOptions(swarmOptions, options);
  // The name of the stream stays, so that a seed goes on giving the same run.
  const random = createRandom(seed, "weather");
  return { network: networkOf(random, options), faults: faultsOf(random, options) };
}

function longest(latencyMs: NonNullable<SwarmOptions["latencyMs"]>): Millis {
  return typeof latencyMs === "number" ? latencyMs : latencyMs[1];
}

/** Every link has its own latency, from a thousandth of the longest to the longest. */
function networkOf(random: Random, options: SwarmOptions): NetworkOptions {
  const { nodes, loss = 0.2, duplication = 0, latencyMs = 300 } = options;
  const chances = { loss: random.next() * loss, duplication: random.next() * duplication };
  if (typeof latencyMs !== "number") return { ...chances, latencyMs };
  const calm = random.next();
  const mean = (): Millis => latencyMs * exp(-7 * random.next() * calm);
  const links: { [link: string]: LinkOptions } = {};
  for (const from of nodes) {
    for (const to of nodes) {
      const meanMs = mean();
      if (from !== to) links[`${from}->${to}`] = { latencyMs: { kind: "exponential", meanMs, minMs: 0 } };
    }
  }
  return { ...chances, links };
}

function faultsOf(random: Random, options: SwarmOptions): readonly Fault[] {
  const { nodes, crashes = 0, partitions = 0, pauses = 0, untilMs = 1500 } = options;
  const window = (): Window => {
    // Start times and durations are log-uniform.
    const atMs = Math.round(untilMs * exp(-4 * random.next()));
    return { atMs, untilMs: atMs + 1 + Math.round(untilMs * exp(-7 * random.next())) };
  };
  const faults: Fault[] = [];
  for (let left = howMany(random, crashes); left > 0; left--) {
    const one = crashOf(random, options, window());
    // Skip a crash that contradicts an earlier one.
    if (!faults.some((other) => contradicts(one, other))) faults.push(one);
  }
  for (let left = howMany(random, partitions); left > 0; left--) {
    const { atMs, untilMs: healAtMs } = window();
    faults.push(partition([nodes.filter(() => random.chance(0.5))], { atMs, healAtMs }));
  }
  for (let left = howMany(random, pauses); left > 0; left--) faults.push(pause(random.pick(nodes), window()));
  return faults;
}

/** A node that crashes while it may be down, or twice in one step. */
function contradicts(one: Fault, other: Fault): boolean {
  if (one.kind === "crashInStep" && other.kind === "crashInStep") {
    return one.node === other.node && one.event === other.event;
  }
  if (one.kind !== "crash" || other.kind !== "crash" || one.node !== other.node) return false;
  return one.atMs <= (other.restartAtMs ?? Infinity) && other.atMs <= (one.restartAtMs ?? Infinity);
}

/** A random count from 1 to `most`, or 0 for one in five seeds. */
function howMany(random: Random, most: number): number {
  return most === 0 || random.chance(0.2) ? 0 : 1 + random.index(most);
}

/** A random crash: between two steps, or within one of the node's first steps. */
function crashOf(random: Random, { nodes, restarts = true }: SwarmOptions, when: Window): Fault {
  const node = random.pick(nodes);
  const { atMs, untilMs: restartAtMs } = when;
  if (random.chance(0.5)) return crash(node, restarts ? { atMs, restartAtMs } : { atMs });
  const step = { event: 1 + random.index(8), effects: random.index(4) };
  return crash(node, restarts ? { ...step, restartAfterMs: restartAtMs - atMs } : step);
}
