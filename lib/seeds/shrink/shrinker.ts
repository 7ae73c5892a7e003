/**
 * Removes moves (`lines`) from a schedule as long as it still fails in the same way. It first removes moves that cannot
 * have caused the failure, then whole nodes and kinds of timers, then ever smaller chunks (delta debugging), then
 * ranges and pairs of moves, until none can be removed: a local minimum.
 */
import { fewest } from "../../verify/fewest";
import type { Participants } from "../participants";
import { nodeOf } from "../schedule";
import type { Line } from "../transcript";
import { Referee } from "./referee";
import type { Demands, Work } from "./referee";
import { weightOf } from "./trial";
import type { Failing, Orphans } from "./trial";

export class Shrinker {
  /** The size of the best schedule so far: its moves, plus the faults within them. */
  private weight: number;
  private readonly referee: Referee;
  /** The keys of the schedules tried since the last success. */
  private readonly tried = new Set<string>();
  private numbers = new Map<Line, number>();

  constructor(
    participants: Participants,
    private best: Failing,
    private readonly work: Work,
    conditions: Demands,
  ) {
    this.referee = new Referee(participants, best, work, conditions);
    this.weight = weightOf(best.lines);
  }

  /** Shrinks the schedule. With at most `maxMovesForPairs` moves, it also tries pairs, ranges and earlier crashes. */
  shrink(maxMovesForPairs: number): Failing {
    let previousWeight = Infinity;
    while (this.weight < previousWeight && !this.work.isSpent) {
      previousWeight = this.weight;
      this.try(causalPast(this.best.lines));
      this.leaveOutGroups();
      this.leaveOutParts();
      this.simplify();
      if (this.weight < previousWeight || this.best.lines.length > maxMovesForPairs) continue;
      this.leaveOutRuns();
      this.leaveOutTwo();
      this.crashEarlier();
    }
    return this.best;
  }

  private try(lines: readonly Line[], orphanPolicy: Orphans = "alike"): boolean {
    if (this.work.isSpent || weightOf(lines) >= this.weight) return false;
    const key = this.keyOf(lines) + orphanPolicy;
    if (this.tried.has(key)) return false;
    this.tried.add(key);
    const smallerSchedule = this.referee.try(lines, this.weight - 1, orphanPolicy);
    if (!smallerSchedule) return false;
    this.best = smallerSchedule;
    this.weight = weightOf(smallerSchedule.lines);
    this.tried.clear();
    this.numbers = new Map();
    return true;
  }

  private keyOf(lines: readonly Line[]): string {
    let key = "";
    for (const line of lines) {
      let lineId = this.numbers.get(line);
      if (lineId === undefined) this.numbers.set(line, (lineId = this.numbers.size));
      key += `${lineId},`;
    }
    return key;
  }

  private leaveOutGroups(): void {
    for (const group of new Set(this.best.lines.flatMap(groupsOf))) {
      if (!this.work.isSpent) this.try(this.best.lines.filter((line) => !groupsOf(line).includes(group)));
    }
  }

  /** Delta debugging, latest moves first, since that leaves the earlier part of the run unchanged. */
  private leaveOutParts(): void {
    const latestFirst = this.best.lines.map(({ origin }) => origin).toReversed();
    const fails = (remaining: readonly (Line | undefined)[]): boolean => {
      const remainingOrigins = new Set(remaining);
      const lines = this.best.lines.filter(({ origin }) => remainingOrigins.has(origin));
      if (lines.length === this.best.lines.length) return true;
      return this.try(lines) || (hasOrphans(lines, remainingOrigins) && this.try(lines, "skip"));
    };
    fewest(latestFirst, fails, this.work);
  }

  /** Removes ranges of consecutive moves, the longest first, such as rounds that only increment counters. */
  private leaveOutRuns(): void {
    for (let size = this.best.lines.length - 1; size > 2; size--) {
      for (let from = 0; from + size <= this.best.lines.length; from++) {
        this.try(this.best.lines.toSpliced(from, size));
      }
    }
  }

  private leaveOutTwo(): void {
    for (let first = 0; first < this.best.lines.length; first++) {
      for (let second = first + 1; second < this.best.lines.length; second++) {
        this.try(this.best.lines.toSpliced(second, 1).toSpliced(first, 1));
      }
    }
  }

  /** Moves a crash into an earlier step of its node, which may need fewer moves before it. */
  private crashEarlier(): void {
    for (let index = this.best.lines.length - 1; index >= 0; index--) {
      const line = this.best.lines[index];
      if (!line || !(line.move.kind === "crash" || "effectsKept" in line.move)) continue;
      for (let earlierIndex = 0; earlierIndex < index; earlierIndex++) {
        if (this.crashAt(earlierIndex, index)) return;
      }
    }
  }

  private crashAt(earlierIndex: number, index: number): boolean {
    const { lines } = this.best;
    const step = lines[earlierIndex]!;
    if (nodeOf(step.move) !== nodeOf(lines[index]!.move)) return false;
    for (let effectsKept = 0; effectsKept <= maxEffectsBeforeCrash; effectsKept++) {
      const crashLine = crashing(step, effectsKept);
      if (crashLine && this.try(lines.toSpliced(index, 1).with(earlierIndex, crashLine))) return true;
    }
    return false;
  }

  /** Removes each fault within a step, or replaces the step with a plain crash. */
  private simplify(): void {
    for (let index = this.best.lines.length - 1; index >= 0; index--) {
      const line = this.best.lines[index];
      for (const variant of line ? simplerVariantsOf(line) : []) this.try(this.best.lines.with(index, variant));
    }
  }
}

/** Whether a remaining move refers to a message whose sending step was removed. */
function hasOrphans(lines: readonly Line[], remainingOrigins: ReadonlySet<Line | undefined>): boolean {
  return lines.some(({ sentBy }) => sentBy && !remainingOrigins.has(sentBy));
}

/** The last move and its causal past: earlier steps of its node, the steps that sent their messages, and so on. */
function causalPast(lines: readonly Line[]): readonly Line[] {
  const nodes = new Set(lines.slice(-1).map(({ move }) => nodeOf(move)));
  const senders = new Set<Line | null | undefined>();
  const past = lines.toReversed().filter(({ move, origin, sentBy }) => {
    if (!nodes.has(nodeOf(move)) && !senders.has(origin)) return false;
    nodes.add(nodeOf(move));
    senders.add(sentBy);
    return true;
  });
  return past.toReversed();
}

/** A crash is tried after up to this many effects of a step. */
const maxEffectsBeforeCrash = 4;

/** The same step with a crash after `effectsKept` effects; undefined if the move calls no handler. */
export function crashing(line: Line, effectsKept: number): Line | undefined {
  const { move } = line;
  const isStep = move.kind === "deliver" || move.kind === "timer" || move.kind === "restart";
  return isStep ? { ...line, move: { ...move, effectsKept } } : undefined;
}

const timeOf = ({ atMs }: Line): Pick<Line, "atMs"> => (atMs === undefined ? {} : { atMs });

function simplerVariantsOf(line: Line): readonly Line[] {
  const { move } = line;
  const variants: Line[] = [];
  if ("effectsKept" in move) {
    const { effectsKept: _kept, saved, ...plainMove } = move;
    const node = move.kind === "deliver" ? move.to : move.node;
    variants.push(
      { ...timeOf(line), move: { kind: "crash", node, ...(saved ? { saved } : {}) } },
      { ...line, move: plainMove },
    );
  }
  if ("saves" in move) {
    const { saves: _saves, ...plainMove } = move;
    variants.push({ ...line, move: plainMove });
  }
  if ("corrupted" in move) {
    const { corrupted: _corrupted, ...plainMove } = move;
    variants.push({ ...line, move: plainMove });
  }
  if (move.kind === "crash" && move.saved) variants.push({ ...line, move: { kind: "crash", node: move.node } });
  return variants;
}

/** The groups of a move that may be removed as a whole: a node, a timer, a kind of fault, a link. */
function groupsOf({ move }: Line): readonly string[] {
  switch (move.kind) {
    case "deliver":
      return [`node ${move.from}`, `node ${move.to}`, `link ${move.from} ${move.to}`];
    case "drop":
    case "duplicate":
      return [move.kind, `node ${move.from}`, `node ${move.to}`, `link ${move.from} ${move.to}`];
    case "timer":
      return [`node ${move.node}`, `timer ${move.timer}`, `timer ${move.node} ${move.timer}`];
    case "restart":
    case "crash":
    case "wake":
      return [`node ${move.node}`, move.kind];
  }
}
