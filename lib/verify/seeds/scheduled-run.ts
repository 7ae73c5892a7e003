/** `ScheduledRun`, the result of shrinking and of `playSchedule`. It can be drawn, printed and replayed. */
import type { AnyProtocol, NodeId } from "../../base/protocol";
import type { HandlerError } from "../../base/step";
import type { BrokenProperty } from "../../sim/properties";
import type { Traced } from "../../base/trace/replay";
import type { Trace } from "../../base/trace/trace";
import { explainImpossibleMove } from "./refusal";
import type { Move, Schedule } from "./schedule";
import { eventCount } from "./size";
import { ScheduleReplayer } from "./replayer";
import type { Participants, ReplayFailure } from "./participants";
import type { Transcript } from "./transcript";
import { describeMove, textsOf } from "../../base/trace/describe";
import { callLinesOf, hasSequentialCode, numberedSteps } from "../call-lines";
import { numberedLines, DescribedReplay, wrapReportText } from "./described-replay";
import type { Detail, StepDescription } from "./described-replay";

/** A run that follows an exact schedule. */
export class ScheduledRun implements Traced {
  readonly trace: Trace;
  readonly protocols: { readonly [node: NodeId]: AnyProtocol };
  /** The moves as plain data, for `playSchedule`. */
  readonly schedule: Schedule;
  /** The property that failed last, or the handler; undefined if nothing went wrong. */
  readonly property?: string;
  /** The failure at the end of the run, in one sentence. */
  readonly sentence: string;
  /** The number of events in the run: messages handled, timers fired, and faults. */
  readonly size: number;
  /** The run's description, with a line for each move. */
  readonly lines: readonly string[];
  /** A short description of each move, without its effects. */
  readonly headlines: readonly string[];

  readonly #participants: Participants;
  readonly #error: HandlerError | undefined;
  readonly #steps: readonly StepDescription[];
  /** `sentence`, but with the failing step's number in place of its message. */
  readonly #sentenceByNumber: string;

  /**
   * @param detail whether steps list changes of whole states, or of displayed fields
   * @param deadlock the goal that the schedule refutes, which no single move shows
   */
  constructor(
    participants: Participants,
    schedule: Schedule,
    caption: string,
    detail: Detail = "views",
    deadlock?: ReplayFailure,
  ) {
    this.#participants = participants;
    const describedReplay = new DescribedReplay(participants, schedule, detail);
    const { replay } = describedReplay;
    // A node that is down from the start has a crash in the trace, but no move.
    const downCount = replay.events.filter(
      (event) => event.kind === "crash" && schedule.down?.includes(event.node),
    ).length;
    let failure = replay.wrong;
    let failingStep: StepDescription | undefined;
    const steps = schedule.moves.map((move, index) => {
      // A stored schedule plays whole, even under properties that fail earlier than those it was made with.
      replay.resume();
      const step = describedReplay.play(move);
      if (!step) throw impossibleMoveError(explainImpossibleMove(replay, move), move, index);
      if (replay.wrong) [failure, failingStep] = [replay.wrong, step];
      return step;
    });
    this.#steps = steps;
    replay.judgeHistory();
    if (deadlock) replay.endInDeadlock(deadlock);
    this.trace = traceOf(replay, schedule.moves, caption);
    this.protocols = participants.protocols;
    this.schedule = schedule;
    failure = replay.wrong ?? failure;
    if (failure) this.property = failure.name;
    this.#error = failure?.error;
    const lastStep = replay.wrong ? steps.at(-1) : failingStep;
    this.sentence = describeFailure(failure, lastStep && `when ${lastStep.event}`);
    this.#sentenceByNumber = describeFailure(failure, lastStep && `in step ${steps.indexOf(lastStep) + 1}`);
    this.size = eventCount(this.trace) - downCount;
    this.lines = steps.map(({ line }) => line);
    this.headlines = steps.map(({ event }) => event);
  }

  /** The failure, in the same form as a simulation's `violation`. */
  get violation(): BrokenProperty | undefined {
    return this.property === undefined ? undefined : { property: this.property, what: this.sentence };
  }

  /** The error of the handler that failed last, if that is the run's failure. */
  get error(): HandlerError | undefined {
    return this.#error;
  }

  /** The run's nodes, protocols and properties, for continuing it. */
  get participants(): Participants {
    return this.#participants;
  }

  /** Each move's description, split into event, state changes and effects. */
  get steps(): readonly StepDescription[] {
    return this.#steps;
  }

  toString(): string {
    const width = String(this.lines.length).length;
    if (hasSequentialCode(this)) {
      const lines = callLinesOf(
        this,
        (_, index) => this.#steps.findLastIndex(({ firstEvent }) => firstEvent <= index) + 1,
      );
      return [...numberedSteps(lines, [0, Infinity], width), `  ${"".padStart(width)}  ${this.#sentenceByNumber}`].join(
        "\n",
      );
    }
    const stepLines = this.#steps.flatMap((step, index) => numberedLines(step, index + 1, width));
    return [...bootCrashLines(this), ...stepLines, `  ${"".padStart(width)}  ${this.sentence}`].join("\n");
  }

  /** The text for `console.log` and notebook output. */
  [Symbol.for("nodejs.util.inspect.custom")](): string {
    return this.toString();
  }
}

/** A crash within a node's first start is not a move, so it gets a line before the numbered steps. */
export function bootCrashLines({ schedule, trace: { events } }: ScheduledRun): readonly string[] {
  return Object.entries(schedule.boots ?? {}).flatMap(([node, { effectsKept }]) => {
    // `effectsKept` is the number of effects before the crash, if there was one.
    const firstIndexOf = (kind: "start" | "crash"): number =>
      events.findIndex((event) => event.kind === kind && event.node === node);
    if (effectsKept === undefined || firstIndexOf("crash") < 0) return [];
    const { effects } = describeMove(events.slice(firstIndexOf("start"), firstIndexOf("crash") + 1));
    return wrapReportText([`${node} starts`, ...textsOf(effects)].join(", "), "     ");
  });
}

/** Describes the failure, and `when` a property broke. */
function describeFailure(failure: ReplayFailure | undefined, when = "from the beginning"): string {
  if (!failure) return "Nothing went wrong.";
  if (failure.kind === "fail") return failure.sentence;
  if (failure.kind === "stall") return `From here ${failure.sentence}`;
  return `"${failure.name}" is violated ${when}: ${failure.sentence}`;
}

/** The replay's trace. Its timestamps are milliseconds if every move has a time, and move numbers otherwise. */
function traceOf(replay: ScheduleReplayer, moves: readonly Move[], origin: string): Trace {
  const { nodes } = replay.participants;
  const isTimed = moves.length > 0 && moves.every((move) => move.atMs !== undefined);
  if (!isTimed) return { nodes, time: "steps", events: replay.events, origin };
  const events = replay.events.map((event) => ({ ...event, at: moves[event.at - 1]?.atMs ?? 0 }));
  return { nodes, time: "ms", events, origin };
}

function impossibleMoveError(reason: string, move: Move, index: number): RangeError {
  return new RangeError(`schedule.moves[${index}] is ${JSON.stringify(move)}; ${reason}`);
}

/** The schedule of a run. Its moves have times if there are timing constraints and they can be met. */
export function scheduleOf(participants: Participants, { start, lines }: Transcript): Schedule {
  const moves = lines.map(({ move }) => move);
  if (!participants.timing) return { ...start, moves };
  const replay = new ScheduleReplayer(participants, start, { trace: false });
  for (const line of lines) replay.play(line.move, line);
  const times = replay.times();
  if (!times) return { ...start, moves };
  return {
    ...start,
    moves: moves.map((move, index) => ({ ...move, atMs: Math.round(times[index + 1]! * 100) / 100 })),
  };
}

/**
 * Shrinking gives the moves new times, but keeps what the nodes read from their clocks. Where the two differ, the run is
 * shown in steps, because its times would contradict the protocol's decisions.
 */
export function withoutContradictingTimes(schedule: Schedule): Schedule {
  const contradicts = (move: Move): boolean =>
    "clockMs" in move && move.atMs !== undefined && Math.abs(move.clockMs! - move.atMs) > 0.01;
  if (!schedule.moves.some(contradicts)) return schedule;
  return { ...schedule, moves: schedule.moves.map(({ atMs: _atMs, ...move }) => move) };
}
