/**
 * The shrinker's test oracle: `Referee` replays a candidate schedule (a trial), decides whether it still has the
 * original failure, and charges the moves to the shrinking budget.
 */
import type { Participants, ReplayFailure } from "../participants";
import type { TranscriptLine } from "../transcript";
import { ShrinkTrial, weightOf } from "./trial";
import type { FailingSchedule, OrphanPolicy } from "./trial";

/** The shrinking budget. It counts moves, not real time, so that the result is the same on every machine. */
export class ShrinkBudget {
  /** How many moves have been played, boots included. */
  played = 0;
  /** How many schedules have been tried. */
  tries = 0;

  constructor(public movesMax: number) {}

  get isSpent(): boolean {
    return this.played >= this.movesMax;
  }

  /** Runs `task` with at most this fraction of the remaining budget. */
  share<Result>(fraction: number, task: () => Result): Result {
    const { movesMax, played } = this;
    this.movesMax = played + (movesMax - played) * fraction;
    const result = task();
    this.movesMax = movesMax;
    return result;
  }
}

/** Extra conditions that a shrunk run must meet. */
export interface ShrinkConditions {
  /** Finds a trial's failure, and may play further moves to do so. Default: the failed property or handler. */
  readonly wrongOf?: (trial: ShrinkTrial) => ReplayFailure | undefined;
  /** Whether this run could occur in the simulation. */
  readonly isPossible?: (failing: FailingSchedule) => boolean;
}

export class Referee {
  constructor(
    readonly participants: Participants,
    /** The initial conditions and the failure (`wrong`) of the run that is being shrunk. */
    private readonly original: Pick<FailingSchedule, "start" | "wrong">,
    /** The budget to which replayed moves are charged. */
    readonly work: ShrinkBudget,
    private readonly conditions: ShrinkConditions = {},
  ) {}

  /**
   * Replays the recorded moves, skipping impossible ones, and judges the result. An orphan is a move whose message was
   * sent by a step that has been removed; with `alike` it takes another message of the same kind.
   */
  try(
    lines: readonly TranscriptLine[],
    maxWeight: number,
    orphanPolicy: OrphanPolicy = "alike",
  ): FailingSchedule | undefined {
    const trial = this.begin();
    for (const line of lines) {
      if (trial.replay.wrong) break;
      trial.follow(line, orphanPolicy);
    }
    // A skipped move is charged as an eighth of a played one.
    this.work.played += (lines.length - trial.played.length) >> 3;
    return this.judge(trial, maxWeight);
  }

  /** Starts an empty trial from the original run's initial conditions. */
  begin(): ShrinkTrial {
    return new ShrinkTrial(this.participants, this.original.start);
  }

  /** The trial's schedule, if it has the original failure and its weight (moves plus their faults) is allowed. */
  judge(trial: ShrinkTrial, maxWeight: number): FailingSchedule | undefined {
    const { original, work: budget, conditions } = this;
    const { replay } = trial;
    replay.judgeHistory();
    // `isInTime`: the order of the moves satisfies the timing constraints.
    const isCandidate = (conditions.wrongOf ?? replay.wrong) && weightOf(trial.played) <= maxWeight && replay.isInTime;
    const failure = !isCandidate ? undefined : conditions.wrongOf ? conditions.wrongOf(trial) : replay.wrong;
    budget.tries += 1;
    budget.played += replay.now + this.participants.nodes.length;
    if (failure?.kind !== original.wrong.kind || failure.name !== original.wrong.name) return undefined;
    const failing = { start: original.start, lines: trial.lines(), wrong: failure };
    return (conditions.isPossible?.(failing) ?? true) ? failing : undefined;
  }
}
