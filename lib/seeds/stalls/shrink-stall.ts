/** Finds the stall in a simulation, and the fewest moves after which a fault-free period (the calm) stalls too. */
import type { Millis, NodeId } from "../../protocol";
import type { NetworkOptions, Run } from "../../sim";
import type { TraceEvent } from "../../trace/trace";
import { untimed } from "../participants";
import type { Participants, Wrong } from "../participants";
import { nodeOf } from "../schedule";
import type { Beginning, Move } from "../schedule";
import type { Work } from "../shrink/referee";
import { Shrinker } from "../shrink/shrinker";
import { Trial } from "../shrink/trial";
import { transcribe } from "../transcript";
import type { Line } from "../transcript";
import { playCalm } from "./calm";
import type { Calm, Stalled } from "./calm";
import { goalOf, openOperations } from "./stall";
import type { StallOptions } from "./stall";

/** A run that stalls: what leads there, and what happens then. */
export interface Stall extends Stalled {
  readonly start: Beginning;
  readonly lines: readonly Line[];
  readonly fromMs: Millis;
  /** Missing where only the simulation's own ending shows the stall. */
  readonly calm?: Calm;
}

/** The settings shared by all attempts. */
export interface StallSetting {
  readonly participants: Participants;
  readonly stall: StallOptions;
  readonly network: NetworkOptions;
}

export const noProgress: Wrong = { kind: "stall", name: "progress", sentence: "" };
/** A stall may depend on random timing, so several seeds are tried. */
const calmSeeds = [1, 2, 3, 4, 5, 6];

/** Plays lines and then the calm; undefined unless all are possible, and it stalls. */
export function stallAfter(
  { participants, stall, network }: StallSetting,
  start: Beginning,
  lines: readonly Line[],
  calm: Calm,
  work: Work,
): Stall | undefined {
  const trial = new Trial(untimed(participants), start);
  const stalled = lines.every((line) => trial.follow(line)) ? playCalm(trial, calm, stall, network) : undefined;
  work.played += trial.replay.now;
  return stalled && { ...stalled, start, lines: trial.lines(), fromMs: calm.fromMs, calm };
}

/**
 * Undefined where the run does not stall.
 * @param keepsTime whether what comes before the calm must be possible in the simulation's time
 */
export function shrinkStall(run: Run, setting: StallSetting, work: Work, keepsTime: boolean): Stall | undefined {
  const recorded = recordedStall(run, setting);
  if (!recorded) return undefined;
  const { start, lines, fromMs } = recorded;
  const calm = { fromMs, overdueMs: setting.stall.withinMs / 20, ...lastingFaults(run), idle: [] };
  let found: Stall | undefined;
  for (const seed of calmSeeds) {
    found ??= stallAfter(setting, start, lines, { ...calm, seed }, work);
  }
  if (!found) return run.why === "quiet" || run.endedAtMs >= fromMs + setting.stall.withinMs ? recorded : undefined;
  const clients = setting.stall.until ? [] : [...new Set(run.history.map(({ client }) => client))];
  const participants = keepsTime ? setting.participants : untimed(setting.participants);
  // Each try that stalls plays the whole calm, so a shorter one does the rough work. Only the whole one counts.
  const hasty = { ...setting, participants, stall: { ...setting.stall, withinMs: setting.stall.withinMs / 4 } };
  const rough = work.share(0.5, () => smallest(found, hasty, clients, work));
  const confirmed = stallAfter(setting, start, rough.lines, rough.calm!, work);
  return smallest(confirmed ?? found, { ...setting, participants }, clients, work);
}

function smallest(found: Stall, setting: StallSetting, clients: readonly NodeId[], work: Work): Stall {
  const { participants, stall, network } = setting;
  let best = found;
  for (let before; best !== before && !work.isSpent;) {
    before = best;
    for (const simpler of simplerCalms(best, clients)) {
      if (!work.isSpent) best = stallAfter(setting, best.start, best.lines, simpler(best.calm!), work) ?? best;
    }
    const calm: Calm = best.calm!;
    const wrongOf = (trial: Trial): Wrong | undefined => playCalm(trial, calm, stall, network) && noProgress;
    const { lines } = new Shrinker(participants, { ...best, wrong: noProgress }, work, { wrongOf }).shrink(16);
    if (lines !== best.lines) best = stallAfter(setting, best.start, lines, calm, work) ?? best;
  }
  return best;
}

/** Simplifications of the calm to try: healing the remaining cuts, and disabling each client that has not acted yet. */
function simplerCalms({ calm, lines }: Stall, clients: readonly NodeId[]): readonly ((calm: Calm) => Calm)[] {
  const busy = new Set([...calm!.idle, ...lines.map(({ move }) => nodeOf(move))]);
  return [
    ...(calm!.cut.length > 0 ? [(one: Calm) => ({ ...one, cut: [] })] : []),
    ...clients.filter((node) => !busy.has(node)).map((node) => (one: Calm) => ({ ...one, idle: [...one.idle, node] })),
  ];
}

/** The original simulation, split where the wait begins. Undefined if progress is made in time. */
function recordedStall(run: Run, { participants, stall }: StallSetting): Stall | undefined {
  const { start, lines: all } = transcribe(run.trace, participants, { withLossesAtDownNodes: true });
  const beginnings = stall.until ? [stall.afterMs] : longWaits(run, stall);
  for (const fromMs of beginnings) {
    const trial = new Trial(untimed(participants), start);
    const lines = all.filter(({ atMs = 0 }) => atMs <= fromMs);
    for (const line of lines) trial.follow(line);
    if (!stall.until && openOperations(trial.replay).length === 0) continue;
    const goal = goalOf(stall, trial.replay);
    const moves: Move[] = [];
    let missing = goal();
    for (const { move, atMs = 0 } of all.slice(lines.length)) {
      if (missing === undefined || atMs > fromMs + stall.withinMs) break;
      if (trial.replay.play(move)) moves.push({ ...move, atMs });
      missing = goal();
    }
    if (missing !== undefined) return { start, lines: trial.lines(), fromMs, missing, moves };
  }
  return undefined;
}

/** The start times of the waits that exceed `withinMs`, earliest first. */
function longWaits({ history }: Run, { afterMs, withinMs }: StallOptions): readonly Millis[] {
  const late = history.filter(({ invoked, returned = Infinity }) => returned > Math.max(afterMs, invoked) + withinMs);
  return [...new Set(late.map(({ invoked }) => Math.max(afterMs, invoked)))].slice(0, 10);
}

function lastingFaults({ trace, nodes, states }: Run): Pick<Calm, "down" | "cut"> {
  const cuts = new Map<number, Extract<TraceEvent, { kind: "cut" | "heal" }>["links"]>();
  for (const event of trace.events) {
    if (event.kind === "cut") cuts.set(event.id, event.links);
    if (event.kind === "heal") cuts.delete(event.id);
  }
  return { down: nodes.filter((node) => states[node] === null), cut: [...cuts.values()].flat() };
}
