/**
 * The calm is the fault-free period after a schedule: nodes restart, every message arrives in the network's time, and
 * every timer fires in its own. Shrinking changes only what comes before, so it cannot make a stall by withholding a
 * message or a timer.
 */
import type { Millis, NodeId } from "../../protocol";
import type { NetworkOptions } from "../../sim";
import { distributionOf, samplerOf } from "../../sim/latency";
import { createRandom } from "../../sim/random";
import { Agenda, Clocks } from "../agenda";
import type { Deadlines } from "../agenda";
import { nodeOf } from "../schedule";
import type { Move } from "../schedule";
import type { Trial } from "../shrink/trial";
import { goalOf } from "./stall";
import type { StallOptions } from "./stall";

/** The parameters of a fault-free period, as plain data. */
export interface Calm {
  /** The start of the period. */
  readonly fromMs: Millis;
  /** Timers that are overdue at the start fire within this time. */
  readonly overdueMs: Millis;
  /** The seed for latencies and timer durations. */
  readonly seed: number;
  /** Nodes that stay down and links that stay cut, as at the end of the original run. */
  readonly down: readonly NodeId[];
  readonly cut: readonly (readonly [from: NodeId, to: NodeId])[];
  /** Clients that do not begin: the stall does not need them. */
  readonly idle: readonly NodeId[];
}

/** A calm in which no progress was made. */
export interface Stalled {
  readonly missing: string;
  /** The calm's moves, with their times. */
  readonly moves: readonly Move[];
}

/** A calm with more moves is not judged: its time may never pass. */
const movesMax = 50_000;

/** Plays the calm after what has been played; undefined where progress is made, or something else goes wrong. */
export function playCalm(trial: Trial, calm: Calm, stall: StallOptions, network: NetworkOptions): Stalled | undefined {
  const { replay, played } = trial;
  if (replay.wrong) return undefined;
  const goal = goalOf(stall, replay);
  const times = [0, ...played.map(({ atMs = 0 }) => atMs)];
  const agenda = new Agenda(replay, deadlinesOf(calm, network), times);
  const clocks = new Clocks();
  for (const { move, atMs = 0 } of played) clocks.note(nodeOf(move), move, atMs);
  const moves: Move[] = [];
  const play = (due: Move, atMs: Millis): void => {
    const isCut = due.kind === "deliver" && calm.cut.some(([from, to]) => from === due.from && to === due.to);
    const move = isCut ? { ...due, kind: "drop" as const } : clocks.shownIn(nodeOf(due), due, atMs);
    if (!replay.play(move)) return;
    times.push(atMs);
    moves.push({ ...(replay.readsClock || isCut ? move : due), atMs });
  };
  let missing = goal();
  let nowMs = calm.fromMs;
  for (const node of replay.world.nodes) if (!calm.down.includes(node)) play({ kind: "restart", node }, nowMs);
  for (let count = 0; missing !== undefined && !replay.wrong && count < movesMax; count++) {
    const due = agenda.next();
    if (!due || due.atMs > calm.fromMs + stall.withinMs) return { missing, moves };
    nowMs = Math.max(nowMs, due.atMs);
    play(due.move, nowMs);
    missing = goal();
  }
  return undefined;
}

function deadlinesOf({ fromMs, overdueMs, seed, idle }: Calm, network: NetworkOptions): Deadlines {
  const [latencies, timers] = [createRandom(seed, "calm latencies"), createRandom(seed, "calm timers")];
  return {
    ofMessage({ from, to }, sentMs) {
      const own = network.links?.[`${from}->${to}`]?.latencyMs;
      const latency = own ?? (from === to ? 0 : (network.latencyMs ?? [5, 15]));
      return Math.max(fromMs, sentMs) + samplerOf(distributionOf(latency), latencies)();
    },
    ofTimer(node, { range: [minMs, maxMs] }, setMs) {
      if (idle.includes(node)) return Infinity;
      const dueMs = setMs + timers.between(minMs, maxMs);
      // Overdue timers fire soon, but not all at once.
      return dueMs >= fromMs ? dueMs : fromMs + timers.between(0, Math.min(maxMs, overdueMs));
    },
  };
}
