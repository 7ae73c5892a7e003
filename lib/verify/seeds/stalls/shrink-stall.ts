/**
 * Finds a stall (a lack of progress) in a simulation, and shrinks it to the fewest moves after which a fault-free
 * period (the calm) still makes no progress.
 */
import type { Millis, NodeId } from "../../../base/protocol";
import type { NetworkOptions, Run } from "../../../sim";
import type { TraceEvent } from "../../../base/trace/trace";
import { untimed } from "../participants";
import type { Participants, ReplayFailure } from "../participants";
import { nodeOf } from "../schedule";
import type { Beginning, Move } from "../schedule";
import type { ShrinkBudget } from "../shrink/oracle";
import { Shrinker } from "../shrink/shrinker";
import { ShrinkTrial } from "../shrink/trial";
import { transcribe } from "../transcript";
import type { TranscriptLine } from "../transcript";
import { playCalm } from "./fault-free-suffix";
import type { Calm, Stalled } from "./fault-free-suffix";
import { goalOf, openOperations } from "./stall";
import type { StallOptions } from "./stall";

/** A stalled run: `lines` are the moves up to the time `fromMs`, and `moves` are those that then make no progress. */
export interface Stall extends Stalled {
  /** The run's initial conditions. */
  readonly start: Beginning;
  readonly lines: readonly TranscriptLine[];
  readonly fromMs: Millis;
  /** The calm that reproduces the stall. Missing if none does; `moves` then come from the original simulation. */
  readonly calm?: Calm;
}

/** The settings shared by all attempts. */
export interface StallSetting {
  readonly participants: Participants;
  /** The progress that is required (`until`), from when (`afterMs`) and how soon (`withinMs`). */
  readonly stall: StallOptions;
  readonly network: NetworkOptions;
}

/** The failure that stands for any stall while shrinking. Its message is filled in for the report. */
export const noProgress: ReplayFailure = { kind: "stall", name: "progress", sentence: "" };
/** A stall may depend on random timing, so several seeds are tried. */
const calmSeeds = [1, 2, 3, 4, 5, 6];

/** Plays the recorded moves and then the calm. Undefined if a move is impossible, or the run does not stall. */
export function stallAfter(
  { participants, stall, network }: StallSetting,
  start: Beginning,
  recordedMoves: readonly TranscriptLine[],
  calm: Calm,
  budget: ShrinkBudget,
): Stall | undefined {
  // A `ShrinkTrial` replays moves; here without timing constraints (`untimed`).
  const trial = new ShrinkTrial(untimed(participants), start);
  const stalled = recordedMoves.every((move) => trial.follow(move)) ? playCalm(trial, calm, stall, network) : undefined;
  // The budget counts moves, and so does a replay's `now`.
  budget.played += trial.replay.now;
  return stalled && { ...stalled, start, lines: trial.lines(), fromMs: calm.fromMs, calm };
}

/**
 * Shrinks the run's stall. Undefined if the run does not stall.
 * @param respectsTiming whether the moves before the calm must respect the simulation's latencies and timers
 */
export function shrinkStall(
  run: Run,
  setting: StallSetting,
  budget: ShrinkBudget,
  respectsTiming: boolean,
): Stall | undefined {
  const originalStall = recordedStall(run, setting);
  if (!originalStall) return undefined;
  const { start, lines, fromMs } = originalStall;
  const calm = { fromMs, overdueMs: setting.stall.withinMs / 20, ...unhealedFaultsOf(run), idle: [] };
  let reproducedStall: Stall | undefined;
  for (const seed of calmSeeds) {
    reproducedStall ??= stallAfter(setting, start, lines, { ...calm, seed }, budget);
  }
  if (!reproducedStall) {
    // No calm reproduces the stall. Report it unshrunk, unless the run was stopped before `withinMs` had passed.
    const isOutOfEvents = run.why === "quiet";
    return isOutOfEvents || run.endedAtMs >= fromMs + setting.stall.withinMs ? originalStall : undefined;
  }
  const clients = setting.stall.until ? [] : [...new Set(run.history.map(({ client }) => client))];
  const participants = respectsTiming ? setting.participants : untimed(setting.participants);
  // Every attempt that stalls plays the whole calm, which is expensive. So shrink with a shorter calm first, and then
  // confirm the result with the full one.
  const shortCalmSetting = {
    ...setting,
    participants,
    stall: { ...setting.stall, withinMs: setting.stall.withinMs / 4 },
  };
  const roughStall = budget.share(0.5, () => minimiseStall(reproducedStall, shortCalmSetting, clients, budget));
  const confirmedStall = stallAfter(setting, start, roughStall.lines, roughStall.calm!, budget);
  return minimiseStall(confirmedStall ?? reproducedStall, { ...setting, participants }, clients, budget);
}

function minimiseStall(
  reproducedStall: Stall,
  setting: StallSetting,
  clients: readonly NodeId[],
  budget: ShrinkBudget,
): Stall {
  const { participants, stall, network } = setting;
  let best = reproducedStall;
  for (let previousBest; best !== previousBest && !budget.isSpent;) {
    previousBest = best;
    for (const simplify of simplerCalms(best, clients, stall)) {
      if (!budget.isSpent) best = stallAfter(setting, best.start, best.lines, simplify(best.calm!), budget) ?? best;
    }
    const calm: Calm = best.calm!;
    const failureOf = (trial: ShrinkTrial): ReplayFailure | undefined =>
      playCalm(trial, calm, stall, network) && noProgress;
    // With at most 16 moves, pairs and ranges of moves are removed too.
    const { lines } = new Shrinker(participants, { ...best, wrong: noProgress }, budget, { wrongOf: failureOf }).shrink(
      16,
    );
    if (lines !== best.lines) best = stallAfter(setting, best.start, lines, calm, budget) ?? best;
  }
  return best;
}

/**
 * Simplifications of the calm to try: healing the remaining cuts, and disabling each client that has not acted yet.
 * A goal in `until` keeps its cuts: "A or B leads" is required only while the old leader C is cut off.
 */
function simplerCalms(
  { calm, lines }: Stall,
  clients: readonly NodeId[],
  { until }: StallOptions,
): readonly ((calm: Calm) => Calm)[] {
  const excludedNodes = new Set([...calm!.idle, ...lines.map(({ move }) => nodeOf(move))]);
  return [
    ...(calm!.cut.length > 0 && !until ? [(current: Calm) => ({ ...current, cut: [] })] : []),
    ...clients
      .filter((node) => !excludedNodes.has(node))
      .map((node) => (current: Calm) => ({ ...current, idle: [...current.idle, node] })),
  ];
}

/** The original simulation, split where the wait for progress begins. Undefined if progress is made in time. */
function recordedStall(run: Run, { participants, stall }: StallSetting): Stall | undefined {
  const { start, lines: allLines } = transcribe(run.trace, participants, { withLossesAtDownNodes: true });
  const startTimes = stall.until ? [stall.afterMs] : longWaits(run, stall);
  for (const fromMs of startTimes) {
    const trial = new ShrinkTrial(untimed(participants), start);
    const lines = allLines.filter(({ atMs = 0 }) => atMs <= fromMs);
    for (const line of lines) trial.follow(line);
    if (!stall.until && openOperations(trial.replay).length === 0) continue;
    const checkProgress = goalOf(stall, trial.replay);
    const moves: Move[] = [];
    let missing = checkProgress();
    for (const { move, atMs = 0 } of allLines.slice(lines.length)) {
      if (missing === undefined || atMs > fromMs + stall.withinMs) break;
      if (trial.replay.play(move)) moves.push({ ...move, atMs });
      missing = checkProgress();
    }
    if (missing !== undefined) return { start, lines: trial.lines(), fromMs, missing, moves };
  }
  return undefined;
}

/** The first ten times at which a client begins to wait longer than `withinMs`. A wait counts from `afterMs` on. */
function longWaits({ history }: Run, { afterMs, withinMs }: StallOptions): readonly Millis[] {
  const lateOperations = history.filter(
    ({ invoked, returned = Infinity }) => returned > Math.max(afterMs, invoked) + withinMs,
  );
  return [...new Set(lateOperations.map(({ invoked }) => Math.max(afterMs, invoked)))].slice(0, 10);
}

function unhealedFaultsOf({ trace, nodes, states }: Run): Pick<Calm, "down" | "cut"> {
  const cuts = new Map<number, Extract<TraceEvent, { kind: "cut" | "heal" }>["links"]>();
  for (const event of trace.events) {
    if (event.kind === "cut") cuts.set(event.id, event.links);
    if (event.kind === "heal") cuts.delete(event.id);
  }
  return { down: nodes.filter((node) => states[node] === null), cut: [...cuts.values()].flat() };
}
