/**
 * The shrinker's random local search, for a failing run from which no move can be removed. Such a run is often long
 * only because of which node does what, and in which order: two elections that could be one, a client that asks the
 * wrong server first. The search mutates the run, sometimes extends it by a few random moves, and accepts each mutation
 * that still fails and has little more weight (moves, plus faults within them). Its random seed is fixed.
 *
 * The search adds no fault, and uses only kinds of move from the original run: a link that never delivered stays
 * silent.
 */
import { ownField } from "../../../base/data/data";
import type { NodeId } from "../../../base/protocol";
import { createRandom } from "../../../sim/random";
import { nodeOf } from "../schedule";
import type { Move } from "../schedule";
import type { TranscriptLine } from "../transcript";
import type { Referee } from "./oracle";
import { withCrashInStep } from "./shrinker";
import { weightOf } from "./trial";
import type { FailingSchedule, ShrinkTrial } from "./trial";

/** A recorded move, or a wildcard for any move that is possible at that point. */
type PlannedMove = TranscriptLine | "any";

/** How far a run's weight may exceed the best so far for the search to continue from that run. */
const maxExtraWeight = 3;

export class Search {
  private readonly random = createRandom(1, "shrinking");
  /** The moves of the original run, by shape: the kind of move, with its node or link. */
  private readonly movesByShape = new Map<string, Move[]>();
  private readonly mutations: readonly ((lines: readonly PlannedMove[]) => readonly PlannedMove[])[];

  /** @param isPinned whether moves must keep their times, because handlers read their clocks */
  constructor(
    /** Replays candidates, tests them for the original failure, and holds the shrinking budget (`work`). */
    private readonly referee: Referee,
    originalLines: readonly TranscriptLine[],
    private readonly isPinned: boolean,
  ) {
    for (const { move } of originalLines) {
      for (const shape of shapesOf(move)) {
        if (!this.movesByShape.has(shape)) this.movesByShape.set(shape, []);
        this.movesByShape.get(shape)!.push(move);
      }
    }
    const timePreservingMutations = [
      this.removeMove,
      this.removeRange,
      this.removeTimerAcrossNodes,
      this.deliverOtherMessage,
      this.resampleChoices,
    ];
    const otherMutations = [
      this.moveRange,
      this.insertWildcard,
      this.replaceRange,
      this.swapNodes,
      this.replacePrefix,
      this.moveCrash,
    ];
    this.mutations = [...timePreservingMutations, ...(isPinned ? [] : otherMutations)].map((mutate) =>
      mutate.bind(this),
    );
  }

  /** Searches from a failing run, and returns the smallest found. It gives up sooner on a short run. */
  from(failing: FailingSchedule): FailingSchedule {
    const { referee, random } = this;
    const { work: budget } = referee;
    let best = failing;
    let current = failing;
    // The budget counts the moves `played` in all attempts.
    let lastImprovedAt = budget.played;
    while (!budget.isSpent && budget.played - lastImprovedAt < maxMovesWithoutProgress(best.lines.length)) {
      const bestWeight = weightOf(best.lines);
      const weight = weightOf(current.lines);
      // Sometimes accept a slightly heavier run, to leave a local minimum.
      const maxWeight = random.chance(0.3) ? Math.min(bestWeight + maxExtraWeight, weight + 2) : weight;
      let plan: readonly PlannedMove[] = current.lines;
      do plan = random.pick(this.mutations)(plan);
      while (plan.length > 0 && random.chance(0.4));
      if (plan === current.lines) budget.played += 1;
      else current = this.play(plan, maxWeight) ?? current;
      if (weightOf(current.lines) < bestWeight) [best, lastImprovedAt] = [current, budget.played];
    }
    return best;
  }

  /** Returns the plan's run if it has the original failure within `maxWeight`. A failure sets `replay.wrong`. */
  private play(plan: readonly PlannedMove[], maxWeight: number): FailingSchedule | undefined {
    const { referee, random } = this;
    const trial = referee.begin();
    const { replay, played } = trial;
    // A move whose message is no longer sent takes another of that kind (`alike`), or is skipped.
    const orphanPolicy = random.chance(0.75) ? "alike" : "skip";
    for (const line of plan) {
      if (replay.wrong || played.length >= maxWeight) break;
      if (line === "any") this.playRandomMove(trial);
      else trial.follow(line, orphanPolicy);
    }
    if (!this.isPinned && random.chance(0.5)) {
      for (let remaining = maxWeight - weightOf(played); remaining > 0 && !replay.wrong; remaining--)
        this.playRandomMove(trial);
    }
    return referee.judge(trial, maxWeight);
  }

  /** Plays a random move that is not a fault, usually the delivery of a recent message. */
  private playRandomMove(trial: ShrinkTrial): void {
    const { random } = this;
    const { replay } = trial;
    const moves: Move[] = [];
    if (random.chance(0.8)) {
      for (const { from, to, nth } of replay.inFlight.pending.toReversed()) {
        if (random.chance(0.4) && this.playIfKnownShape(trial, { kind: "deliver", from, to, nth })) return;
      }
    }
    for (const node of replay.participants.nodes) {
      for (const timer of replay.timersOf(node)) moves.push({ kind: "timer", node, timer });
      if (replay.timeoutOf(node)) moves.push({ kind: "wake", node });
      if (!replay.isUp(node)) moves.push({ kind: "restart", node });
    }
    random.shuffled(moves).some((move) => this.playIfKnownShape(trial, move));
  }

  /** Plays the move if the original run has one of its kind at the same node or link. Returns whether it did. */
  private playIfKnownShape(trial: ShrinkTrial, move: Move): boolean {
    return this.movesByShape.has(shapesOf(move)[0]!) && trial.follow({ move: this.withChoices(move) });
  }

  /** Gives the move the `out.choose` results of a random move of the same shape in the original run. */
  private withChoices(move: Move): Move {
    const sampleMove = this.random.pick(this.movesByShape.get(shapesOf(move)[0]!) ?? [move]);
    return "choices" in sampleMove ? ({ ...move, choices: sampleMove.choices } as Move) : move;
  }

  // The mutations of a plan.

  private removeMove(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    return plan.toSpliced(this.random.index(plan.length), 1);
  }

  private removeRange(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const { random } = this;
    return plan.toSpliced(random.index(plan.length), 2 + random.index(1 + random.index(plan.length >> 1)));
  }

  /** Removes one firing of the same timer at each of several nodes, so that counters such as terms stay in step. */
  private removeTimerAcrossNodes(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const timers = this.random.shuffled(linesIn(plan).filter(({ move }) => move.kind === "timer"));
    const nameOf = ({ move }: TranscriptLine): string => (move.kind === "timer" ? move.timer : "");
    const sameTimerLines = timers.filter((line) => nameOf(line) === nameOf(timers[0]!));
    const removedLines = new Set<PlannedMove>(
      new Map(sameTimerLines.map((line) => [nodeOf(line.move), line])).values(),
    );
    return removedLines.size < 2 ? plan : plan.filter((line) => !removedLines.has(line));
  }

  /** Lets one delivery take another message of the same kind: its new `sentBy` matches no step, so it is an orphan. */
  private deliverOtherMessage(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    return this.mutateOne(
      plan,
      ({ move }) => move.kind === "deliver",
      (line) => ({ ...line, sentBy: line }),
    );
  }

  private resampleChoices(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    return this.mutateOne(
      plan,
      ({ move }) => "choices" in move,
      (line) => ({ ...line, move: this.withChoices(line.move) }),
    );
  }

  private mutateOne(
    plan: readonly PlannedMove[],
    isEligible: (line: TranscriptLine) => boolean,
    mutate: (line: TranscriptLine) => TranscriptLine,
  ) {
    const candidates = linesIn(plan).filter(isEligible);
    if (candidates.length === 0) return plan;
    const line = this.random.pick(candidates);
    return plan.with(plan.indexOf(line), mutate(line));
  }

  /** Moves a few consecutive moves to another position. */
  private moveRange(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const { random } = this;
    const from = random.index(plan.length);
    const count = 1 + random.index(3);
    const rest = plan.toSpliced(from, count);
    return rest.toSpliced(random.index(rest.length + 1), 0, ...plan.slice(from, from + count));
  }

  private insertWildcard(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    return plan.toSpliced(this.random.index(plan.length), 0, "any");
  }

  private replaceRange(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const { random } = this;
    const count = 1 + random.index(4);
    return plan.toSpliced(random.index(plan.length), count, ...Array<PlannedMove>(1 + random.index(count)).fill("any"));
  }

  /** Replaces a prefix of the plan with a few wildcards. */
  private replacePrefix(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const from = this.random.index(plan.length);
    return [...Array<PlannedMove>(this.random.index(Math.min(from, 6))).fill("any"), ...plan.slice(from)];
  }

  /** Swaps two nodes of the same protocol, or replaces one with the other, in all or part of the plan. */
  private swapNodes(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const { random } = this;
    const { nodes, protocols } = this.referee.participants;
    const nameOf = (node: NodeId): string | undefined => ownField(protocols, node)?.name;
    const lines = linesIn(plan);
    if (lines.length === 0) return plan;
    const firstNode = nodeOf(random.pick(lines).move);
    const peers = nodes.filter((node) => node !== firstNode && nameOf(node) === nameOf(firstNode));
    if (peers.length === 0) return plan;
    const secondNode = random.pick(peers);
    const isSwap = random.chance(0.7);
    const mapNode = (node: NodeId): NodeId =>
      node === firstNode ? secondNode : isSwap && node === secondNode ? firstNode : node;
    const from = random.chance(0.6) ? 0 : random.index(plan.length);
    const to = random.chance(0.6) ? plan.length : from + 1 + random.index(plan.length - from);
    return plan.flatMap((line, index): PlannedMove[] => {
      if (line === "any" || index < from || index >= to) return [line];
      const { move: oldMove } = line;
      const move =
        "node" in oldMove
          ? { ...oldMove, node: mapNode(oldMove.node) }
          : { ...oldMove, from: mapNode(oldMove.from), to: mapNode(oldMove.to) };
      return shapesOf(move).every((shape) => this.movesByShape.has(shape)) ? [{ ...line, move }] : [];
    });
  }

  /** Moves a crash and its restart to another step of the same node. */
  private moveCrash(plan: readonly PlannedMove[]): readonly PlannedMove[] {
    const { random } = this;
    const lines = linesIn(plan);
    // A move with `effectsKept` crashes its node in the middle of the step.
    const crashes = lines.filter(({ move }) => move.kind === "crash" || "effectsKept" in move);
    if (crashes.length === 0) return plan;
    const crash = random.pick(crashes);
    const nodeLines = lines.filter(({ move }) => nodeOf(move) === nodeOf(crash.move));
    const restart = nodeLines.slice(nodeLines.indexOf(crash)).find(({ move }) => move.kind === "restart");
    const step = random.pick(nodeLines);
    const crashLines = crash.move.kind === "crash" ? [step, crash] : [withCrashInStep(step, random.index(5))];
    if (!restart || step === crash || step === restart || !crashLines[0]) return plan;
    return lines.flatMap((line) =>
      line === step ? [...(crashLines as TranscriptLine[]), restart] : line === crash || line === restart ? [] : [line],
    );
  }
}

/** The plan's recorded moves, without its wildcards. */
const linesIn = (plan: readonly PlannedMove[]): readonly TranscriptLine[] => plan.filter((line) => line !== "any");

/**
 * For how many played moves the search goes on without finding a smaller run, by the best run's `length`: 0 up to a
 * length of 5, 3,750 for 10, and 100,000 from 20 on.
 */
function maxMovesWithoutProgress(length: number): number {
  const excess = Math.max(0, length - 5);
  return Math.min(100_000, 30 * excess * excess * excess);
}

/** The keys that classify a move: its kind with its node or link, then one for each fault within it. */
function shapesOf(move: Move): readonly string[] {
  const location = "node" in move ? move.node : `${move.from} ${move.to}`;
  const shape = `${move.kind} ${location}${move.kind === "timer" ? ` ${move.timer}` : ""}`;
  const faults = ["effectsKept", "saved", "saves"].filter((fault) => fault in move);
  return [
    shape,
    ...faults.map((fault) => `${fault} ${nodeOf(move)}`),
    ...("corrupted" in move ? [`corrupted ${location}`] : []),
  ];
}
