/**
 * Looks for a smaller failing run near one from which nothing can be left out. Such a run is often long only because of
 * who does what, and in which order: two elections that could be one, a client that asks the wrong server first. The
 * search changes the run at random, lets it go on for a few moves where it no longer fails, and keeps each change that
 * still fails and is hardly longer. Its random seed is fixed.
 *
 * It adds no fault, and makes only such moves as the original run made: a link that never delivered stays silent.
 */
import { ownField } from "../../model/data";
import type { NodeId } from "../../protocol";
import { createRandom } from "../../sim/random";
import { nodeOf } from "../schedule";
import type { Move } from "../schedule";
import type { Line } from "../transcript";
import type { Referee } from "./referee";
import { crashing } from "./shrinker";
import { weightOf } from "./trial";
import type { Failing, Trial } from "./trial";

/** A line, or a wildcard for any move that is possible at that point. */
type Planned = Line | "any";

/** How much heavier than the best a run may be for the search to go on from it. */
const slack = 3;

export class Search {
  private readonly random = createRandom(1, "shrinking");
  /** The moves of the original run, by their shape. */
  private readonly seen = new Map<string, Move[]>();
  private readonly changes: readonly ((lines: readonly Planned[]) => readonly Planned[])[];

  /** @param isPinned whether moves must keep their times, because handlers read their clocks */
  constructor(
    private readonly referee: Referee,
    first: readonly Line[],
    private readonly isPinned: boolean,
  ) {
    for (const { move } of first) {
      for (const shape of shapesOf(move)) {
        if (!this.seen.has(shape)) this.seen.set(shape, []);
        this.seen.get(shape)!.push(move);
      }
    }
    const inPlace = [this.leaveOut, this.leaveOutRow, this.leaveOutAlike, this.takeAnother, this.chooseAnew];
    const others = [this.shift, this.insert, this.replace, this.rename, this.restartFrom, this.crashElsewhere];
    this.changes = [...inPlace, ...(isPinned ? [] : others)].map((change) => change.bind(this));
  }

  /** The lightest failing run found. The search gives up sooner on a short run, which has fewer neighbours. */
  from(failing: Failing): Failing {
    const { referee, random } = this;
    const { work } = referee;
    let [best, current] = [failing, failing];
    let foundAt = work.played;
    while (!work.isSpent && work.played - foundAt < patienceFor(best.lines.length)) {
      const [least, weight] = [weightOf(best.lines), weightOf(current.lines)];
      const weightMax = random.chance(0.3) ? Math.min(least + slack, weight + 2) : weight;
      let plan: readonly Planned[] = current.lines;
      do plan = random.pick(this.changes)(plan);
      while (plan.length > 0 && random.chance(0.4));
      if (plan === current.lines) work.played += 1;
      else current = this.play(plan, weightMax) ?? current;
      if (weightOf(current.lines) < least) [best, foundAt] = [current, work.played];
    }
    return best;
  }

  private play(plan: readonly Planned[], weightMax: number): Failing | undefined {
    const { referee, random } = this;
    const trial = referee.begin();
    const { replay, played } = trial;
    const orphans = random.chance(0.75) ? "alike" : "skip";
    for (const line of plan) {
      if (replay.wrong || played.length >= weightMax) break;
      if (line === "any") this.improvise(trial);
      else trial.follow(line, orphans);
    }
    if (!this.isPinned && random.chance(0.5)) {
      for (let left = weightMax - weightOf(played); left > 0 && !replay.wrong; left--) this.improvise(trial);
    }
    return referee.judge(trial, weightMax);
  }

  /** Plays a random move that is not a fault, usually the delivery of a recent message. */
  private improvise(trial: Trial): void {
    const { random } = this;
    const { replay } = trial;
    const moves: Move[] = [];
    if (random.chance(0.8)) {
      for (const { from, to, nth } of replay.inFlight.pending.toReversed()) {
        if (random.chance(0.4) && this.make(trial, { kind: "deliver", from, to, nth })) return;
      }
    }
    for (const node of replay.participants.nodes) {
      for (const timer of replay.timersOf(node)) moves.push({ kind: "timer", node, timer });
      if (replay.timeoutOf(node)) moves.push({ kind: "wake", node });
      if (!replay.isUp(node)) moves.push({ kind: "restart", node });
    }
    random.shuffled(moves).some((move) => this.make(trial, move));
  }

  private make(trial: Trial, move: Move): boolean {
    return this.seen.has(shapesOf(move)[0]!) && trial.follow({ move: this.withChoices(move) });
  }

  /** Gives the move the choices of a random move of the same shape in the original run. */
  private withChoices(move: Move): Move {
    const like = this.random.pick(this.seen.get(shapesOf(move)[0]!) ?? [move]);
    return "choices" in like ? ({ ...move, choices: like.choices } as Move) : move;
  }

  // The mutations of a plan.

  private leaveOut(plan: readonly Planned[]): readonly Planned[] {
    return plan.toSpliced(this.random.index(plan.length), 1);
  }

  private leaveOutRow(plan: readonly Planned[]): readonly Planned[] {
    const { random } = this;
    return plan.toSpliced(random.index(plan.length), 2 + random.index(1 + random.index(plan.length >> 1)));
  }

  /** Removes one firing of the same timer at each of several nodes, so that counters such as terms stay in step. */
  private leaveOutAlike(plan: readonly Planned[]): readonly Planned[] {
    const timers = this.random.shuffled(linesIn(plan).filter(({ move }) => move.kind === "timer"));
    const nameOf = ({ move }: Line): string => (move.kind === "timer" ? move.timer : "");
    const alike = timers.filter((line) => nameOf(line) === nameOf(timers[0]!));
    const gone = new Set<Planned>(new Map(alike.map((line) => [nodeOf(line.move), line])).values());
    return gone.size < 2 ? plan : plan.filter((line) => !gone.has(line));
  }

  /** Makes one delivery take another message of the same kind. */
  private takeAnother(plan: readonly Planned[]): readonly Planned[] {
    return this.changeOne(
      plan,
      ({ move }) => move.kind === "deliver",
      (line) => ({ ...line, sentBy: line }),
    );
  }

  private chooseAnew(plan: readonly Planned[]): readonly Planned[] {
    return this.changeOne(
      plan,
      ({ move }) => "choices" in move,
      (line) => ({ ...line, move: this.withChoices(line.move) }),
    );
  }

  private changeOne(plan: readonly Planned[], fits: (line: Line) => boolean, change: (line: Line) => Line) {
    const fitting = linesIn(plan).filter(fits);
    if (fitting.length === 0) return plan;
    const line = this.random.pick(fitting);
    return plan.with(plan.indexOf(line), change(line));
  }

  /** Moves a few consecutive moves to another position. */
  private shift(plan: readonly Planned[]): readonly Planned[] {
    const { random } = this;
    const [from, count] = [random.index(plan.length), 1 + random.index(3)];
    const rest = plan.toSpliced(from, count);
    return rest.toSpliced(random.index(rest.length + 1), 0, ...plan.slice(from, from + count));
  }

  private insert(plan: readonly Planned[]): readonly Planned[] {
    return plan.toSpliced(this.random.index(plan.length), 0, "any");
  }

  private replace(plan: readonly Planned[]): readonly Planned[] {
    const { random } = this;
    const count = 1 + random.index(4);
    return plan.toSpliced(random.index(plan.length), count, ...Array<Planned>(1 + random.index(count)).fill("any"));
  }

  /** Replaces a prefix of the plan with a few wildcards. */
  private restartFrom(plan: readonly Planned[]): readonly Planned[] {
    const from = this.random.index(plan.length);
    return [...Array<Planned>(this.random.index(Math.min(from, 6))).fill("any"), ...plan.slice(from)];
  }

  /** Swaps two nodes of the same protocol, or replaces one with the other, in all or part of the plan. */
  private rename(plan: readonly Planned[]): readonly Planned[] {
    const { random } = this;
    const { nodes, protocols } = this.referee.participants;
    const nameOf = (node: NodeId): string | undefined => ownField(protocols, node)?.name;
    const lines = linesIn(plan);
    if (lines.length === 0) return plan;
    const one = nodeOf(random.pick(lines).move);
    const others = nodes.filter((node) => node !== one && nameOf(node) === nameOf(one));
    if (others.length === 0) return plan;
    const [other, isSwap] = [random.pick(others), random.chance(0.7)];
    const renamed = (node: NodeId): NodeId => (node === one ? other : isSwap && node === other ? one : node);
    const from = random.chance(0.6) ? 0 : random.index(plan.length);
    const to = random.chance(0.6) ? plan.length : from + 1 + random.index(plan.length - from);
    return plan.flatMap((line, place): Planned[] => {
      if (line === "any" || place < from || place >= to) return [line];
      const { move: was } = line;
      const move =
        "node" in was ? { ...was, node: renamed(was.node) } : { ...was, from: renamed(was.from), to: renamed(was.to) };
      return shapesOf(move).every((shape) => this.seen.has(shape)) ? [{ ...line, move }] : [];
    });
  }

  /** A crash and its restart come at another step of their node. */
  private crashElsewhere(plan: readonly Planned[]): readonly Planned[] {
    const { random } = this;
    const lines = linesIn(plan);
    const crashes = lines.filter(({ move }) => move.kind === "crash" || "effectsKept" in move);
    if (crashes.length === 0) return plan;
    const crash = random.pick(crashes);
    const own = lines.filter(({ move }) => nodeOf(move) === nodeOf(crash.move));
    const restart = own.slice(own.indexOf(crash)).find(({ move }) => move.kind === "restart");
    const step = random.pick(own);
    const crashed = crash.move.kind === "crash" ? [step, crash] : [crashing(step, random.index(5))];
    if (!restart || step === crash || step === restart || !crashed[0]) return plan;
    return lines.flatMap((line) =>
      line === step ? [...(crashed as Line[]), restart] : line === crash || line === restart ? [] : [line],
    );
  }
}

const linesIn = (plan: readonly Planned[]): readonly Line[] => plan.filter((line) => line !== "any");

/** For how many moves the search goes on without finding a smaller run. */
function patienceFor(length: number): number {
  const over = Math.max(0, length - 5);
  return Math.min(100_000, 30 * over * over * over);
}

/** The keys that classify a move: its kind with its node or link, then one for each fault within it. */
function shapesOf(move: Move): readonly string[] {
  const where = "node" in move ? move.node : `${move.from} ${move.to}`;
  const shape = `${move.kind} ${where}${move.kind === "timer" ? ` ${move.timer}` : ""}`;
  const faults = ["effectsKept", "saved", "saves"].filter((fault) => fault in move);
  return [
    shape,
    ...faults.map((fault) => `${fault} ${nodeOf(move)}`),
    ...("corrupted" in move ? [`corrupted ${where}`] : []),
  ];
}
