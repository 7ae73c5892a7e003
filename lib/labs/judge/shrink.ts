/**
 * Shrinks a lab's failing run. Fewer requests and fewer faults give another simulation, which the specification allows
 * as it allowed the first. Single steps are left out only where the broken rule does not depend on times.
 */
import { always } from "../../protocol";
import type { AnyProtocol, Property, World } from "../../protocol";
import { shrinkRun } from "../../seeds";
import type { KeptSchedule, ShrinkOptions } from "../../seeds";
import { simulate } from "../../sim";
import type { SimulateOptions } from "../../sim";
import type { Traced } from "../../trace/replay";
import { fewest } from "../../verify/fewest";
import type { LabRule, LabStall } from "../scene";
import type { Links } from "../story/cuts";
import { deadlineOf, errorRule, play, simulationOf } from "./play";
import type { Finding, Played, Staged } from "./play";

/** Scales a shrinking budget down: a step costs more in a run with a large backlog, which has many nodes. */
const scaled = (work: number, { run }: Played): number => Math.round(work * Math.min(1, 12 / run.nodes.length));

/** A shrinking budget in simulated events, so that the result is the same on every machine. */
class Effort {
  constructor(private left: number) {}

  get isSpent(): boolean {
    return this.left <= 0;
  }

  /** Whether the other run breaks the same rule in the same way. */
  failsAlike({ finding }: Played, other: Played | undefined): other is Played {
    this.left -= (other?.run.events ?? 0) + 50;
    return other?.finding?.kind === finding!.kind && other.finding.rule === finding!.rule;
  }
}

/** The failure, and a few like it among the next seeds of its trial: those with few servers and events first. */
export function similarFailures(first: Played, seedStep: number): readonly Played[] {
  const effort = new Effort(scaled(60_000, first));
  const found = [first];
  for (let later = 1; later <= Math.min(80, 4 * (first.trial.runs[1] - 1)); later++) {
    if (effort.isSpent || found.length === 8) break;
    const other = tryToPlay({ ...first, seed: first.seed + later * seedStep });
    if (effort.failsAlike(first, other)) found.push(other);
  }
  const size = ({ scene, run }: Played): number => scene.config.servers.length * 10_000 + run.events;
  return found.toSorted((one, other) => size(one) - size(other));
}

/**
 * Undefined if the variant cannot be played: a scene may name a client that was left out, and a restart may have lost
 * its crash. The failure that was found still stands.
 */
function tryToPlay(...variant: Parameters<typeof play>): Played | undefined {
  try {
    return play(...variant);
  } catch {
    return undefined;
  }
}

export function withLessWork(first: Played): Played {
  const effort = new Effort(scaled(50_000, first));
  const all = Array.from({ length: first.items }, (_, place) => place).toReversed();
  let best = first;
  const fails = (remaining: readonly number[]): boolean => {
    const kept = new Set(remaining);
    const omitted = all.filter((place) => !kept.has(place));
    if (kept.size === 0) return false;
    const other = tryToPlay({ ...first, omitted }, { eventsMax: Math.ceil(1.1 * first.run.events) + 20 });
    if (effort.failsAlike(first, other)) best = other;
    return best === other;
  };
  fewest(all, fails, effort);
  return best;
}

export function withFewerFaults(first: Played): Played {
  if (first.scene.script || first.scene.needsAllFaults === true) return first;
  const effort = new Effort(scaled(50_000, first));
  let best = first;
  // Remove the latest faults first, which leaves the earlier part of the run unchanged.
  fewest(
    (first.run.options.faults ?? []).toReversed(),
    (faults) => {
      const other = tryToPlay(first, { faults: faults.toReversed(), eventsMax: 2 * first.run.events + 20 });
      if (effort.failsAlike(first, other)) best = other;
      return best === other;
    },
    effort,
  );
  return best;
}

/** The run with its faults as plain data, and without its script. */
export function repeated(played: Played, server: AnyProtocol): SimulateOptions {
  const { options, endedAtMs } = played.run;
  const untilMs = (played.finding?.atMs ?? endedAtMs) + 0.001;
  return { ...simulationOf(played, server), faults: options.faults ?? [], untilMs };
}

/** A schedule with fewer steps. Undefined where the finding is about the whole run, or does not show in a replay. */
export function withFewerSteps(played: Played): KeptSchedule | undefined {
  const { scene, system, run } = played;
  const { kind, shownBy, stall } = played.finding!;
  if (kind !== "error" && (scene.needsAllFaults === true || (!shownBy && !stall))) return undefined;
  const untilMs = stall && Math.max(run.endedAtMs, stall.sinceMs + deadlineOf(scene));
  const simulation = { ...repeated(played, system.protocol), ...(untilMs !== undefined && { untilMs }) };
  const isUntimed =
    scene.isAsynchronous === true &&
    !simulate({ ...simulation, maxEvents: run.events + 1 }).trace.events.some((event) => "clockMs" in event);
  const how = {
    movesMax: scaled(isUntimed ? 150_000 : 60_000, played),
    ...(isUntimed && { time: "asynchronous" as const }),
    ...(scene.isAsynchronous !== true && { time: "as simulated" as const }),
  };
  const rules = new Rules(played, stall, played.finding);
  const sign = stall && scene.goalOf?.(stall).sign;
  const signed = sign && shrinkRun(simulation, { ...how, properties: rules.propertiesOf([scene.safety, sign]) });
  if (signed) {
    const fromMs = signed.schedule.moves.at(-1)?.atMs ?? 0;
    const schedule = { ...signed.schedule, calm: { fromMs, overdueMs: 250, seed: 1, down: [], cut: [], idle: [] } };
    if (shrinkRun(simulation, { ...rules.options, schedule, movesMax: 0 })?.kind === "stall") return schedule;
  }
  return shrinkRun(simulation, { ...rules.options, ...how })?.schedule;
}

/** A failing run with the servers' real states. */
export interface Replayed {
  readonly traced: Traced;
  readonly finding: Finding;
  /** The numbers of events and moves; for a stall, only those before the faults end. */
  readonly size?: number;
  readonly moves?: number;
  /** The links that stay cut after those moves. */
  readonly cut?: Links;
}

/** Replays a schedule. Undefined if it cannot be played, or no longer fails. */
export function replaySchedule(
  staged: Staged,
  schedule: KeptSchedule,
  stall: LabStall | undefined,
): Replayed | undefined {
  return replayOf(simulationOf(staged, staged.system.withStates), new Rules(staged, stall), { schedule });
}

/** Replays a run that an exhaustive search has found. */
export function replayCounterexample(staged: Staged, run: Traced): Replayed | undefined {
  return replayOf(run, new Rules(staged, undefined), {});
}

function replayOf(source: SimulateOptions | Traced, rules: Rules, more: ShrinkOptions): Replayed | undefined {
  const failure = shrinkRun(source, { ...rules.options, ...more, movesMax: 0 });
  if (failure === undefined) return undefined;
  const { kind, run, size, sentence } = failure;
  const finding: Finding | undefined =
    kind === "fail" ? { kind: "error", rule: errorRule, sentence } : rules.found(kind);
  return (
    finding && {
      traced: run,
      finding,
      size,
      moves: failure.schedule.moves.length,
      cut: failure.schedule.calm?.cut ?? [],
    }
  );
}

/**
 * A scene's rules as `shrinkRun` takes them. It remembers the last problem, of which `shrinkRun` knows only the
 * sentence.
 */
class Rules {
  readonly options: ShrinkOptions;
  private broken: ReturnType<LabRule>;
  private missing: () => ReturnType<LabRule> = () => undefined;
  private world: World | undefined;

  /** @param wanted the finding that a smaller run must show too */
  constructor(
    private readonly staged: Staged,
    stall: LabStall | undefined,
    private readonly wanted?: Finding,
  ) {
    const { scene, system } = staged;
    const isCostly = wanted ? wanted.shownBy === "costlySafety" : stall === undefined;
    const properties = this.propertiesOf([scene.safety, isCostly ? scene.costlySafety : undefined]);
    this.options = { properties };
    const goal = stall && scene.goalOf?.(stall);
    if (!goal) return;
    this.missing = () => goal.missing(this.world!, system);
    const until = (world: World): true | string => {
      const problem = goal.missing(world, system);
      this.missing = () => problem;
      return problem?.sentence ?? true;
    };
    const progress = { afterMs: stall.sinceMs, withinMs: deadlineOf(scene), ...(goal.isAnswers !== true && { until }) };
    this.options = { properties, stall: progress };
  }

  /** Shrinking keeps to the property that failed first, so the wanted rule has one of its own. */
  propertiesOf(rules: readonly (LabRule | undefined)[]): readonly Property[] {
    let problem: ReturnType<LabRule>;
    const holds = (world: World): true | string => {
      this.world = world;
      problem = undefined;
      for (const rule of rules) problem ??= rule?.(world, this.staged.system);
      if (problem?.isUndecided === true) problem = undefined;
      if (problem === undefined) return true;
      this.broken = problem;
      return problem.rule !== this.wanted?.rule || problem.sentence;
    };
    return [always("the same rule", holds), always("a rule is broken", () => problem?.sentence ?? true)];
  }

  found(kind: "violation" | "stall"): Finding | undefined {
    const problem = kind === "stall" ? this.missing() : this.broken;
    return problem && { ...problem, kind };
  }
}

/** How `shrinkRun` judges a replay of this scene. */
export const rulesOf = (staged: Staged, stall: LabStall | undefined): ShrinkOptions => new Rules(staged, stall).options;
