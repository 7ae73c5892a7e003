/** The phases of shrinking, and the budget of each. */
import { simulate } from "../../sim";
import type { SimulateOptions } from "../../sim";
import { participantsOf } from "../options";
import type { CheckSeedsOptions } from "../options";
import { untimed } from "../participants";
import type { Participants } from "../participants";
import { eventCount } from "../size";
import { transcribe } from "../transcript";
import type { Line } from "../transcript";
import { failsInTime } from "./in-time";
import { inReadingOrder } from "./reading-order";
import { Referee, Work } from "./referee";
import type { Demands } from "./referee";
import { Search } from "./search";
import { Shrinker } from "./shrinker";
import { attempt, weightOf } from "./trial";
import type { Failing } from "./trial";

/** The default budget for shrinking one run, in moves played. */
export const defaultMovesMax = 300_000;
/** A run of at most this many moves is readable even with the steps that only timing constraints require. */
const shortMax = 12;

/** One failing run while it is made smaller. */
export class Reduction {
  /** Whether no single move can be left out of `best`. */
  isMinimal = false;
  private readonly first: readonly Line[];
  private readonly isPinned: boolean;
  private participants: Participants;
  private demands: Demands = {};

  /** @param mayOmit whether a run may be shown without steps that only the simulation's times demand */
  constructor(
    participants: Participants,
    public best: Failing,
    private readonly work: Work,
    private readonly mayOmit: boolean,
  ) {
    this.participants = participants;
    this.first = best.lines;
    this.isPinned = best.lines.some(({ move }) => "clockMs" in move);
  }

  /** Removes every move that the failure does not need. */
  leaveOut(): void {
    const { work, best } = this;
    const { timing } = this.participants;
    if (!timing || !this.mayOmit) return this.shrink();
    work.share(0.1, () => this.shrink());
    if (this.isMinimal && this.best.lines.length <= shortMax) return;
    this.participants = untimed(this.participants);
    const referee = new Referee(this.participants, best, work);
    const promised = { timing, isPinned: this.isPinned, isLossy: this.first.some(({ move }) => move.kind === "drop") };
    const isPossible = (failing: Failing): boolean => failsInTime(referee, failing, promised);
    const timed = this.best;
    this.best = best;
    work.share(0.5, () => this.shrink());
    this.demands = { isPossible };
    if (weightOf(this.best.lines) < weightOf(timed.lines) && isPossible(this.best)) return;
    this.best = timed;
    this.shrink();
  }

  /** Looks for a smaller run that is not a subsequence of this one, and orders its moves for reading. */
  search(): void {
    const { work, best, participants, demands } = this;
    const search = new Search(new Referee(participants, best, work, demands), this.first, this.isPinned);
    this.best = work.share(0.9, () => search.from(best));
    if (this.best !== best) this.shrink(0);
    if (this.isPinned || work.tries === 0 || this.best.lines.length <= shortMax) return;
    this.best = inReadingOrder(new Referee(participants, best, work, demands), this.best);
  }

  private shrink(pairsMax = 20): void {
    this.best = new Shrinker(this.participants, this.best, this.work, this.demands).shrink(pairsMax);
    this.isMinimal = !this.work.isSpent;
  }
}

/**
 * Whether steps that only timing requires may be omitted: yes, unless `time` is given or a card is synchronous. Timing
 * then serves only to rule out false failures.
 */
export function mayOmitSteps({ protocols }: Participants, time: CheckSeedsOptions["time"]): boolean {
  return time === undefined && Object.values(protocols).every(({ contract }) => contract?.time !== "synchronous");
}

/** The smallest of several failing runs. */
export interface Smallest {
  /** The index of the simulation that the run came from. */
  readonly place: number;
  readonly participants: Participants;
  readonly failing: Failing;
  readonly effort: { readonly from: number; readonly tries: number; readonly isMinimal: boolean };
}

/**
 * Removes moves from each run, then searches on from the smallest. Undefined if no failure can be reproduced as an
 * exact schedule.
 * @param movesMax the budget for all runs together
 */
export function shrinkSmallest(
  simulations: readonly SimulateOptions[],
  time: CheckSeedsOptions["time"],
  movesMax: number,
): Smallest | undefined {
  const work = new Work(Math.min(movesMax, defaultMovesMax * (1 + simulations.length)));
  const reduced = simulations.flatMap((simulation, place) => {
    if (work.isSpent) return [];
    const { trace, options } = simulate({ ...simulation, trace: true });
    const participants = participantsOf(options, time);
    const { start, lines } = transcribe(trace, participants);
    const failing = attempt(participants, start, lines);
    if (!failing) return [];
    const reduction = new Reduction(participants, failing, work, mayOmitSteps(participants, time));
    reduction.leaveOut();
    return [{ place, participants, reduction, from: eventCount(trace) }];
  });
  const weight = ({ reduction }: (typeof reduced)[number]): number => weightOf(reduction.best.lines);
  const [smallest] = reduced.toSorted((one, other) => weight(one) - weight(other));
  if (!smallest) return undefined;
  const { place, participants, reduction, from } = smallest;
  work.movesMax = Math.min(work.movesMax, work.played + defaultMovesMax);
  reduction.search();
  const { best: failing, isMinimal } = reduction;
  return { place, participants, failing, effort: { from, tries: work.tries, isMinimal } };
}
