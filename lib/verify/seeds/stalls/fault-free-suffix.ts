/**
 * Tests a schedule for a stall (no progress) by playing a fault-free period, the calm, after it: nodes restart, and all
 * messages and timers are on time. Shrinking changes only the moves before the calm, so it cannot create a false stall
 * by withholding a message or a timer.
 */
import type { Millis, NodeId } from "../../../base/protocol";
import type { NetworkOptions } from "../../../sim";
import { distributionOf, samplerOf } from "../../../sim/latency";
import { createRandom } from "../../../sim/random";
import { Agenda, Clocks } from "../agenda";
import type { Deadlines } from "../agenda";
import { nodeOf } from "../schedule";
import type { Move } from "../schedule";
import type { ShrinkTrial } from "../shrink/trial";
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
  /** Clients whose timers never fire, because the stall occurs without them. */
  readonly idle: readonly NodeId[];
}

/** A calm in which no progress was made. */
export interface Stalled {
  /** Describes the progress that was not made, for example "no leader". */
  readonly missing: string;
  /** The calm's moves, with their times. */
  readonly moves: readonly Move[];
}

/** A calm is abandoned after this many moves, because its virtual time may have stopped advancing. */
const maxMoves = 50_000;

/**
 * Continues the trial's replay with the calm. Undefined if progress is made, or the run fails in another way. `trial`
 * is the replay of the moves before the calm, and `stall` says which progress is required, and how soon.
 */
export function playCalm(
  trial: ShrinkTrial,
  calm: Calm,
  stall: StallOptions,
  network: NetworkOptions,
): Stalled | undefined {
  const { replay, played } = trial;
  // `wrong` is the replay's failure, such as a violated property.
  if (replay.wrong) return undefined;
  const checkProgress = goalOf(stall, replay);
  const times = [0, ...played.map(({ atMs = 0 }) => atMs)];
  // The queue of pending messages and timers, by due time.
  const agenda = new Agenda(replay, deadlinesOf(calm, network), times);
  // Infers each node's clock offset from the moves so far. `shownIn` then adds the node's local time to a move.
  const clocks = new Clocks();
  for (const { move, atMs = 0 } of played) clocks.note(nodeOf(move), move, atMs);
  const moves: Move[] = [];
  const play = (dueMove: Move, atMs: Millis): void => {
    const isCut =
      dueMove.kind === "deliver" && calm.cut.some(([from, to]) => from === dueMove.from && to === dueMove.to);
    const move = isCut ? { ...dueMove, kind: "drop" as const } : clocks.shownIn(nodeOf(dueMove), dueMove, atMs);
    if (!replay.play(move)) return;
    times.push(atMs);
    moves.push({ ...(replay.readsClock || isCut ? move : dueMove), atMs });
  };
  let missing = checkProgress();
  let nowMs = calm.fromMs;
  for (const node of replay.world.nodes) if (!calm.down.includes(node)) play({ kind: "restart", node }, nowMs);
  for (let count = 0; missing !== undefined && !replay.wrong && count < maxMoves; count++) {
    const dueMove = agenda.next();
    if (!dueMove || dueMove.atMs > calm.fromMs + stall.withinMs) return { missing, moves };
    nowMs = Math.max(nowMs, dueMove.atMs);
    play(dueMove.move, nowMs);
    missing = checkProgress();
  }
  return undefined;
}

/** Samples when each message arrives and each timer fires during the calm. */
function deadlinesOf({ fromMs, overdueMs, seed, idle }: Calm, network: NetworkOptions): Deadlines {
  const latencyRandom = createRandom(seed, "calm latencies");
  const timerRandom = createRandom(seed, "calm timers");
  return {
    ofMessage({ from, to }, sentMs) {
      const linkLatency = network.links?.[`${from}->${to}`]?.latencyMs;
      const latency = linkLatency ?? (from === to ? 0 : (network.latencyMs ?? [5, 15]));
      return Math.max(fromMs, sentMs) + samplerOf(distributionOf(latency), latencyRandom)();
    },
    ofTimer(node, { range: [minMs, maxMs] }, setMs) {
      if (idle.includes(node)) return Infinity;
      const dueMs = setMs + timerRandom.between(minMs, maxMs);
      // Overdue timers fire soon, but not all at once.
      return dueMs >= fromMs ? dueMs : fromMs + timerRandom.between(0, Math.min(maxMs, overdueMs));
    },
  };
}
