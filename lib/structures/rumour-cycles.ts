/**
 * Rumour mongering (push gossip) in rounds: how many nodes an update never reaches, and how many messages it costs.
 *
 * In each cycle every node that is spreading the update calls another at random. The called node knows it from the next
 * cycle on. The rumour ends because callers lose interest: after `k` calls to nodes that knew already (*feedback,
 * counter*), or with probability 1/k after any call (*blind, coin*), or the other two combinations. The nodes that
 * never get the update are the *residue*; the calls per node are the *traffic*. The residue falls about as e^−traffic,
 * whichever way it is done: that is why rumours are followed by anti-entropy, which leaves nobody out.
 *
 * Source: Demers and others, "Epidemic algorithms for replicated database maintenance", PODC 1987, section 1.4 and
 * tables 1 and 2. As there, a call's usefulness is judged by what the called node knew when the cycle began, and a
 * useful call sets the counter back.
 */
import { checkCount } from "../options/errors";
import { option, readOptions } from "../options/table";
import type { OptionsOf } from "../options/table";
const rumourOptions = {
  /** How many nodes, 2 or more. Default 1000. */
  nodes: option.any<number>().by(checkCount, 2).default(1000),
  /** A node stops after `k` counted calls, or with probability 1/k after each. At least 1. */
  k: option.that<number>((k) => k >= 1, "1 or more"),
  /** Whether only calls to nodes that knew the rumour count ("feedback"), or all ("blind"). Default "feedback". */
  judging: option.any<"feedback" | "blind">().default("feedback"),
  /** Whether `k` calls are counted, or each of them stops it with probability 1/k. Default "counter". */
  stopping: option.any<"counter" | "coin">().default("counter"),
};

/** The options of `spreadRumour`: the number of nodes, and when a node stops spreading. */
export interface RumourOptions extends OptionsOf<typeof rumourOptions> {}

/** The result once all nodes have stopped spreading. */
export interface RumourOutcome {
  /** The share of the nodes that never heard. */
  readonly residue: number;
  /** Calls per node. */
  readonly traffic: number;
  /** The number of cycles until all nodes had stopped. */
  readonly cycles: number;
}

/**
 * Simulates one rumour, started by one node, until all nodes have stopped spreading it.
 * @param random numbers from 0 to below 1, for example `createRandom(1).next`
 * @throws RangeError where an option is not allowed
 */
export function spreadRumour(options: RumourOptions, random: () => number): RumourOutcome {
  const { nodes, k, judging, stopping } = readOptions(rumourOptions, options);
  const knew = new Uint8Array(nodes);
  const counts = new Float64Array(nodes);
  knew[0] = 1;
  let callers = [0];
  let known = 1;
  let calls = 0;
  let cycles = 0;
  while (callers.length > 0) {
    cycles += 1;
    const fresh: number[] = [];
    const staying: number[] = [];
    for (const caller of callers) {
      const other = Math.floor(random() * (nodes - 1));
      const called = other >= caller ? other + 1 : other;
      calls += 1;
      const isUseful = knew[called] === 0;
      if (isUseful) fresh.push(called);
      if (isUseful && judging === "feedback") counts[caller] = 0;
      else if (stopping === "coin" ? random() < 1 / k : ++counts[caller]! >= k) continue;
      staying.push(caller);
    }
    callers = staying;
    for (const node of fresh) {
      if (knew[node] === 1) continue;
      knew[node] = 1;
      known += 1;
      callers.push(node);
    }
  }
  return { residue: 1 - known / nodes, traffic: calls / nodes, cycles };
}

/** The mean outcome of many rumours. */
export function meanRumour(options: RumourOptions, runs: number, random: () => number): RumourOutcome {
  let sum = { residue: 0, traffic: 0, cycles: 0 };
  for (let run = 0; run < runs; run++) {
    const one = spreadRumour(options, random);
    sum = { residue: sum.residue + one.residue, traffic: sum.traffic + one.traffic, cycles: sum.cycles + one.cycles };
  }
  return { residue: sum.residue / runs, traffic: sum.traffic / runs, cycles: sum.cycles / runs };
}
