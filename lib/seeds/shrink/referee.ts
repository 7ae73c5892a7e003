/** Says whether a changed schedule still goes wrong in the same way, and counts the work that all tries take. */
import type { Participants, Wrong } from "../participants";
import type { Line } from "../transcript";
import { Trial, weightOf } from "./trial";
import type { Failing, Orphans } from "./trial";

/** The shrinking budget. It counts moves, not real time, so that the result is the same on every machine. */
export class Work {
  /** How many moves have been played, boots included. */
  played = 0;
  /** How many schedules have been tried. */
  tries = 0;

  constructor(public movesMax: number) {}

  get isSpent(): boolean {
    return this.played >= this.movesMax;
  }

  /** Runs `task` with at most the fraction `part` of the remaining budget. */
  share<Result>(part: number, task: () => Result): Result {
    const { movesMax, played } = this;
    this.movesMax = played + (movesMax - played) * part;
    const result = task();
    this.movesMax = movesMax;
    return result;
  }
}

/** Extra conditions that a shrunk run must meet. */
export interface Demands {
  /** Finds a trial's failure, and may play further moves to do so. Default: the failed property or handler. */
  readonly wrongOf?: (trial: Trial) => Wrong | undefined;
  /** Whether this run could occur in the simulation. */
  readonly isPossible?: (failing: Failing) => boolean;
}

export class Referee {
  constructor(
    readonly participants: Participants,
    private readonly like: Pick<Failing, "start" | "wrong">,
    readonly work: Work,
    private readonly demands: Demands = {},
  ) {}

  /** Plays lines, leaving out those that are not possible; undefined unless it fails, with at most that weight. */
  try(lines: readonly Line[], weightMax: number, orphans: Orphans = "alike"): Failing | undefined {
    const trial = this.begin();
    for (const line of lines) {
      if (trial.replay.wrong) break;
      trial.follow(line, orphans);
    }
    // A line that is not possible costs less than a move, but not nothing.
    this.work.played += (lines.length - trial.played.length) >> 3;
    return this.judge(trial, weightMax);
  }

  begin(): Trial {
    return new Trial(this.participants, this.like.start);
  }

  judge(trial: Trial, weightMax: number): Failing | undefined {
    const { like, work, demands } = this;
    const { replay } = trial;
    const isWanted = (demands.wrongOf ?? replay.wrong) && weightOf(trial.played) <= weightMax && replay.isInTime;
    const wrong = !isWanted ? undefined : demands.wrongOf ? demands.wrongOf(trial) : replay.wrong;
    work.tries += 1;
    work.played += replay.now + this.participants.nodes.length;
    if (wrong?.kind !== like.wrong.kind || wrong.name !== like.wrong.name) return undefined;
    const failing = { start: like.start, lines: trial.lines(), wrong };
    return (demands.isPossible?.(failing) ?? true) ? failing : undefined;
  }
}
