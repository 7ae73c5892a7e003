/**
 * Checks for exercises whose answer is a schedule: a list of moves, such as deliveries and crashes. The moves must be
 * possible, and must break a faulty protocol but not the correct one. A short schedule may earn more points.
 */
import { messageOf } from "../../../base/text/error-message";
import type { Data } from "../../../base/data/data";
import { always } from "../../../base/protocol";
import { playSchedule } from "../../../verify/seeds";
import type { Move, ScheduledRun } from "../../../verify/seeds";
import { ScheduleReplayer } from "../../../verify/seeds/replayer";
import type { SimulateOptions } from "../../../sim";
import { dataText as shortText } from "../../../base/trace/format-value";
import type { Answer } from "../realm/answer";
import { example, expectTrue, toFailingRun } from "./kinds";
import type { CheckOptions } from "./kinds";
import { comparisonText } from "../feedback/comparison-text";
import { dataText } from "../feedback/difference";
import { Wrong } from "../exercise";
import type { Check, Outcome } from "../exercise";
import { impossibleCase, longCase, scheduleText } from "../feedback/schedule-text";
import { counted } from "../../../base/text/plural";

/** Options of `breaks`. */
export interface ScheduleOptions extends CheckOptions {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system: the moves must be possible, and a property must fail. */
  readonly wrong: SimulateOptions;
  /** The correct system, which the same moves must not break. */
  readonly correct: SimulateOptions;
  /** The number of events in the shortest run that breaks the faulty system. */
  readonly par: number;
  /** For a schedule that breaks nothing: describes what is still missing, such as "nothing was committed". */
  readonly missed?: (end: ScheduleEnd) => string;
}

/** The node states and client operations at the end of a schedule. */
export interface ScheduleEnd {
  /** Each node's state; null if it is down. */
  readonly states: { readonly [node: string]: unknown };
  /** The clients' operations, in order, with the numbers of the moves that began and ended each. */
  readonly operations: readonly { client: string; began: number; ended?: number; result?: Data }[];
}

/** Checks that the schedule breaks the faulty system and not the correct one. Reports its length and `par`. */
export function breaks({ exported = "schedule", wrong, correct, par, missed, ...check }: ScheduleOptions): Check {
  return {
    ...check,
    kind: "schedule",
    schedule: { wrong },
    run(answer) {
      const moves = movesOf(answer, exported);
      const playedRun = playUntilViolation(wrong, moves, exported);
      // `property` names the violated property. Throwing `Wrong` fails the check with this feedback.
      if (playedRun.property === undefined) throw new Wrong(noViolationFeedback(wrong, moves, missed));
      const correctRun = playLongestPrefix(correct, moves);
      expectTrue(correctRun?.property === undefined, "the same moves also break the correct protocol", {
        expected: "only the protocol with the mistake fails",
        note: "Your moves do not need the mistake. The run below shows them on the correct protocol.",
        ...(correctRun ? { happened: correctRun.sentence, run: toFailingRun(correctRun) } : {}),
      });
      return {
        passed: true,
        message: `yours ${formatEventCount(playedRun.size)}, par ${par}`,
        run: toFailingRun(playedRun),
      };
    },
  };
}

/** The feedback for moves that break nothing: what is missing, and how each node ends. */
function noViolationFeedback(
  faultySystem: SimulateOptions,
  moves: readonly Move[],
  missed: ScheduleOptions["missed"],
): Omit<Outcome, "passed"> {
  let states: ScheduleEnd["states"] = {};
  const stateRecorder = always("the states are noted", (world) => {
    states = Object.fromEntries(world.nodes.map((node) => [node, world.state(node)]));
    return true;
  });
  const playedRun = playSchedule({ ...faultySystem, properties: [stateRecorder] }, { moves });
  const nodes = Object.entries(states).flatMap(([node, state]) => {
    if (state === null) return [`${node} is down`];
    const { role, fields = {} } = playedRun.protocols[node]?.view?.(state as never) ?? {};
    const parts = Object.entries(fields).map(([name, value]) => `${name} ${fieldText(value)}`);
    return parts.length === 0 ? [] : [`${node}${role === undefined ? "" : ` (${role})`}: ${parts.join(", ")}`];
  });
  const { lines, onTheirWay } = scheduleText(faultySystem, moves);
  const endStateText = nodes.length === 0 ? "" : `After your last move: ${nodes.join("; ")}. `;
  const reason = missed?.({ states, operations: operationsIn(playedRun) });
  const message = `all moves are possible, but ${reason ?? `nothing goes wrong${formatClientResults(playedRun)}`}`;
  return {
    message,
    note: `${endStateText}Messages still on their way: ${onTheirWay}.`,
    run: { ...toFailingRun(playedRun), lines, size: lines.length, sentence: message },
  };
}

/** Formats a field, without quoting a string that already contains quotes. */
const fieldText = (value: Data): string =>
  typeof value === "string" && value.includes('"') ? value : shortText(value);

function operationsIn({ trace: { events: allEvents } }: ScheduledRun): ScheduleEnd["operations"] {
  return allEvents.flatMap((event) => {
    if (event.kind !== "invoke") return [];
    const end = allEvents.find(
      (other) => other.kind === "complete" && other.node === event.node && other.op === event.op,
    );
    const operation = { client: event.node, began: event.at };
    return [end?.kind === "complete" ? { ...operation, ended: end.at, result: end.result } : operation];
  });
}

/** Options of `possible`. */
export interface PossibleOptions extends CheckOptions {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system that the schedule must break. */
  readonly wrong: SimulateOptions;
  /** The kinds of moves that the task allows. Default: all. */
  readonly kinds?: readonly Move["kind"][];
  /** Returns why the task forbids a move, such as "crosses the split", or undefined. Default: all are allowed. */
  readonly forbidden?: (move: Move) => string | undefined;
}

/** Checks that the task allows every move of the schedule, and each is possible when its turn comes. */
export function possible({ exported = "schedule", wrong, kinds, forbidden, ...check }: PossibleOptions): Check {
  const replayed = example({
    ...check,
    run(answer) {
      const moves = movesOf(answer, exported);
      for (const [index, move] of moves.entries()) {
        const isAllowed = kinds === undefined || kinds.includes(move.kind);
        expectTrue(
          isAllowed,
          `${exported}[${index}].kind is ${dataText(move.kind)}; it must be ${kinds?.join(" or ")}`,
        );
        const problem = forbidden?.(move);
        expectTrue(problem === undefined, `${exported}[${index}] ${problem}`);
      }
      // Remove the properties, so that a violation does not end the run before all moves are tried.
      playOrExplain({ ...wrong, properties: [] }, moves, exported);
      return counted(moves.length, "move");
    },
  });
  return { ...replayed, ...(kinds && { moveKinds: kinds }) };
}

/** Options of `short`. */
export interface ShortOptions extends Omit<CheckOptions, "name"> {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system. A schedule's length counts only if it breaks this system. */
  readonly wrong: SimulateOptions;
  /** The maximum number of moves. The exercise's task text must state this limit. */
  readonly most: number;
}

/** Checks that the schedule breaks the protocol in at most `most` moves. */
export function short({ exported = "schedule", wrong, most, ...check }: ShortOptions): Check {
  return example({
    ...check,
    name: `the schedule has at most ${most} moves`,
    run(answer) {
      expectShort(answer, wrong, most, exported);
    },
  });
}

/**
 * Asserts that the answer's schedule breaks the faulty system. Call this before awarding points for its length.
 * @param faultySystem the faulty system, as for `breaks`
 * @param exported the name under which the answer exports its moves. Default "schedule"
 * @throws Wrong unless the moves can be played and a property fails
 */
export function expectBroken(answer: Answer, faultySystem: SimulateOptions, exported = "schedule"): void {
  const moves = movesOf(answer, exported);
  const message = `was not checked, because the length of ${exported} counts only if the moves break the protocol`;
  let playedRun: ScheduledRun;
  try {
    playedRun = playUntilViolation(faultySystem, moves, exported);
  } catch {
    throw new Wrong({ message, unchecked: true, happened: "some of its moves are not possible" });
  }
  if (playedRun.property === undefined) throw new Wrong({ message, unchecked: true, happened: "nothing goes wrong" });
}

/**
 * As `expectBroken`, with at most `maxMoves` moves.
 * @throws Wrong that shows a longer schedule move by move
 */
export function expectShort(answer: Answer, wrong: SimulateOptions, maxMoves: number, exported = "schedule"): void {
  expectBroken(answer, wrong, exported);
  const moves = movesOf(answer, exported);
  if (moves.length <= maxMoves) return;
  const texts = { expected: `from 1 to ${maxMoves}`, happened: String(moves.length) };
  const label = `the number of moves${exported === "schedule" ? "" : ` in ${exported}`}`;
  const message = `${label}: ${comparisonText(texts)}`;
  // `longCase` lists the moves, and marks those that can be removed.
  throw new Wrong({ message, ...texts, ...longCase(wrong, moves) });
}

/** The moves that an answer exports. @throws Wrong that names an invalid item */
function movesOf(answer: Answer, exported: string): readonly Move[] {
  const moves = answer.value(exported);
  if (!Array.isArray(moves)) throw invalidValueError(exported, moves, "a list of moves");
  expectTrue(moves.length > 0, `the ${exported} is empty`);
  for (const [index, move] of (moves as readonly Data[]).entries()) {
    const { kind } = (move ?? {}) as { readonly kind?: Data };
    if (typeof kind !== "string") throw invalidValueError(`${exported}[${index}]`, move, "a move");
  }
  return moves as unknown as readonly Move[];
}

const invalidValueError = (path: string, value: Data, allowed: string): Wrong =>
  new Wrong({ message: `${path} is ${dataText(value)}; it must be ${allowed}` });

const formatEventCount = (count: number): string => counted(count, "event");

/**
 * Formats the clients' latest results and unfinished operations, to help a learner who is looking for a wrong result.
 */
function formatClientResults({ trace }: ScheduledRun): string {
  const pending = new Map<string, Data>();
  const phrases: string[] = [];
  for (const event of trace.events) {
    if (event.kind === "invoke") pending.set(event.node, event.operation);
    if (event.kind !== "complete") continue;
    pending.delete(event.node);
    phrases.push(`${event.node} gets ${dataText(event.result)}`);
  }
  for (const [node, operation] of pending)
    phrases.push(`${node}'s last operation, ${dataText(operation)}, has not ended`);
  return phrases.length === 0 ? "" : `; ${phrases.slice(-6).join(", ")}`;
}

/** Plays the moves. @throws Wrong that explains why they cannot be played */
function playOrExplain(options: SimulateOptions, moves: readonly Move[], exported: string): ScheduledRun {
  try {
    return playSchedule(options, { moves });
  } catch (error) {
    const message = messageOf(error);
    const moveListing = message.startsWith("schedule.moves[") ? impossibleCase(options, moves) : {};
    throw new Wrong({ message: message.replace("schedule.moves", exported), ...moveListing });
  }
}

/**
 * Checks that all moves are possible, then returns the run up to its first violation. Later moves are ignored.
 * @throws Wrong that names a move that is not possible
 */
function playUntilViolation(options: SimulateOptions, moves: readonly Move[], exported: string): ScheduledRun {
  const fullRun = playOrExplain({ ...options, properties: [] }, moves, exported);
  return playLongestPrefix(options, moves) ?? fullRun;
}

/** Plays the moves up to the first violation, as far as they are possible: the correct protocol may not allow all. */
function playLongestPrefix(options: SimulateOptions, moves: readonly Move[]): ScheduledRun | undefined {
  const replay = new ScheduleReplayer(playSchedule(options, { moves: [] }).participants, {}, { trace: false });
  for (const move of moves) if (!replay.play(move)) break;
  return replay.now === 0 ? undefined : playSchedule(options, { moves: moves.slice(0, replay.now) });
}
