/**
 * The checks of an answer that is a schedule: a list of moves that is to break a protocol. Its moves must be possible,
 * they must break the protocol with the mistake and no correct one, and a short schedule may earn more points.
 */
import type { Data } from "../../model/data";
import { always } from "../../protocol";
import { playSchedule } from "../../seeds";
import type { Move, ScheduledRun } from "../../seeds";
import type { SimulateOptions } from "../../sim";
import { dataText as shortText } from "../../trace/brief";
import type { Answer } from "../realm/answer";
import { example, expectTrue, shown } from "./kinds";
import type { CheckOptions } from "./kinds";
import { dataText } from "../feedback/difference";
import { Wrong } from "../exercise";
import type { Check, Outcome } from "../exercise";
import { impossibleCase, longCase, scheduleText } from "../feedback/schedule-text";
import { counted } from "../../text/plural";

/** The check of an answer that is a schedule. */
export interface ScheduleOptions extends CheckOptions {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system: the moves must be possible, and a property must fail. */
  readonly wrong: SimulateOptions;
  /** The correct system, which the same moves must not break. */
  readonly correct: SimulateOptions;
  /** How many events the shortest such run has. */
  readonly par: number;
  /** For moves that break nothing: which part of the goal has not happened, such as "nothing was committed". */
  readonly missed?: (end: ScheduleEnd) => string;
}

/** The node states and client operations at the end of a schedule. */
export interface ScheduleEnd {
  /** Each node's state; null if it is down. */
  readonly states: { readonly [node: string]: unknown };
  /** The clients' operations, in order, with the numbers of the moves that began and ended each. */
  readonly operations: readonly { client: string; began: number; ended?: number; result?: Data }[];
}

/** Checks that the schedule breaks the faulty system and not the correct one. Reports its length beside par. */
export function breaks({ exported = "schedule", wrong, correct, par, missed, ...check }: ScheduleOptions): Check {
  return {
    ...check,
    kind: "schedule",
    schedule: { wrong },
    run(answer) {
      const moves = movesOf(answer, exported);
      const played = playToItsEnd(wrong, moves, exported);
      if (played.property === undefined) throw new Wrong(harmless(wrong, moves, missed));
      const twin = playPossible(correct, moves);
      expectTrue(twin?.property === undefined, "the same moves also break the correct protocol", {
        expected: "only the protocol with the mistake fails",
        note: "Your moves do not need the mistake. The run below shows them on the correct protocol.",
        ...(twin ? { happened: twin.sentence, run: shown(twin) } : {}),
      });
      return { passed: true, message: `yours ${events(played.size)}, par ${par}`, run: shown(played) };
    },
  };
}

/** The feedback for moves that break nothing: what is missing, and how each node ends. */
function harmless(
  wrong: SimulateOptions,
  moves: readonly Move[],
  missed: ScheduleOptions["missed"],
): Omit<Outcome, "passed"> {
  let states: ScheduleEnd["states"] = {};
  const watching = always("the states are noted", (world) => {
    states = Object.fromEntries(world.nodes.map((node) => [node, world.state(node)]));
    return true;
  });
  const played = playSchedule({ ...wrong, properties: [watching] }, { moves });
  const nodes = Object.entries(states).flatMap(([node, state]) => {
    if (state === null) return [`${node} is down`];
    const { role, fields = {} } = played.protocols[node]?.view?.(state as never) ?? {};
    const parts = Object.entries(fields).map(([name, value]) => `${name} ${fieldText(value)}`);
    return parts.length === 0 ? [] : [`${node}${role === undefined ? "" : ` (${role})`}: ${parts.join(", ")}`];
  });
  const { lines, onTheirWay } = scheduleText(wrong, moves);
  const ends = nodes.length === 0 ? "" : `After your last move: ${nodes.join("; ")}. `;
  const why = missed?.({ states, operations: operationsIn(played) });
  const message = `all moves are possible, but ${why ?? `nothing goes wrong${answersIn(played)}`}`;
  return {
    message,
    note: `${ends}Messages still on their way: ${onTheirWay}.`,
    run: { ...shown(played), lines, size: lines.length, sentence: message },
  };
}

/** Formats a field, without quoting a string that already contains quotes. */
const fieldText = (value: Data): string =>
  typeof value === "string" && value.includes('"') ? value : shortText(value);

function operationsIn({ trace: { events: all } }: ScheduledRun): ScheduleEnd["operations"] {
  return all.flatMap((event) => {
    if (event.kind !== "invoke") return [];
    const end = all.find((other) => other.kind === "complete" && other.node === event.node && other.op === event.op);
    const begun = { client: event.node, began: event.at };
    return [end?.kind === "complete" ? { ...begun, ended: end.at, result: end.result } : begun];
  });
}

/** The check that a schedule can be played. */
export interface PossibleOptions extends CheckOptions {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system that the schedule must break. */
  readonly wrong: SimulateOptions;
  /** The kinds of moves that the task allows. Default: all. */
  readonly kinds?: readonly Move["kind"][];
  /** What is wrong with a move that the task forbids, such as "crosses the split". Default: none is forbidden. */
  readonly forbidden?: (move: Move) => string | undefined;
}

/** Checks that the task allows every move of the schedule, and each is possible when its turn comes. */
export function possible({ exported = "schedule", wrong, kinds, forbidden, ...check }: PossibleOptions): Check {
  return example({
    ...check,
    run(answer) {
      const moves = movesOf(answer, exported);
      for (const [index, move] of moves.entries()) {
        const isAllowed = kinds === undefined || kinds.includes(move.kind);
        expectTrue(
          isAllowed,
          `${exported}[${index}].kind is ${dataText(move.kind)}; it must be ${kinds?.join(" or ")}`,
        );
        const fault = forbidden?.(move);
        expectTrue(fault === undefined, `${exported}[${index}] ${fault}`);
      }
      // Without properties the run does not end where something goes wrong.
      play({ ...wrong, properties: [] }, moves, exported);
      return counted(moves.length, "move");
    },
  });
}

/** The check that a schedule is short. */
export interface ShortOptions extends Omit<CheckOptions, "name"> {
  /** The name under which the answer exports its moves. Default "schedule". */
  readonly exported?: string;
  /** The faulty system. A schedule's length counts only if it breaks this system. */
  readonly wrong: SimulateOptions;
  /** How many moves it may have. The stub must say so. */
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
 * For points that a short schedule earns: a schedule that breaks nothing is not short, it is unfinished.
 * @param wrong the faulty system, as for `breaks`
 * @param exported the name under which the answer exports its moves. Default "schedule"
 * @throws Wrong unless the moves can be played and a property fails
 */
export function expectBroken(answer: Answer, wrong: SimulateOptions, exported = "schedule"): void {
  const moves = movesOf(answer, exported);
  const message = `the length of ${exported} counts only if the moves break the protocol`;
  let played: ScheduledRun;
  try {
    played = playToItsEnd(wrong, moves, exported);
  } catch {
    throw new Wrong({ message, happened: "some of its moves are not possible" });
  }
  expectTrue(played.property !== undefined, message, { happened: "nothing goes wrong" });
}

/**
 * As `expectBroken`, with at most `most` moves.
 * @throws Wrong that shows a longer schedule move by move
 */
export function expectShort(answer: Answer, wrong: SimulateOptions, most: number, exported = "schedule"): void {
  expectBroken(answer, wrong, exported);
  const moves = movesOf(answer, exported);
  if (moves.length <= most) return;
  const texts = { expected: `from 1 to ${most}`, happened: String(moves.length) };
  const what = `the number of moves${exported === "schedule" ? "" : ` in ${exported}`}`;
  const message = `${what}: expected ${texts.expected}, got ${texts.happened}`;
  throw new Wrong({ message, ...texts, ...longCase(wrong, moves) });
}

/** The moves that an answer exports. @throws Wrong that names an invalid item */
function movesOf(answer: Answer, exported: string): readonly Move[] {
  const moves = answer.value(exported);
  if (!Array.isArray(moves)) throw notAllowed(exported, moves, "a list of moves");
  expectTrue(moves.length > 0, `the ${exported} is empty`);
  for (const [index, move] of (moves as readonly Data[]).entries()) {
    const { kind } = (move ?? {}) as { readonly kind?: Data };
    if (typeof kind !== "string") throw notAllowed(`${exported}[${index}]`, move, "a move");
  }
  return moves as unknown as readonly Move[];
}

const notAllowed = (place: string, value: Data, allowed: string): Wrong =>
  new Wrong({ message: `${place} is ${dataText(value)}; it must be ${allowed}` });

const events = (count: number): string => counted(count, "event");

/**
 * Formats the clients' latest results and unfinished operations, to help a learner who is looking for a wrong result.
 */
function answersIn({ trace }: ScheduledRun): string {
  const open = new Map<string, Data>();
  const told: string[] = [];
  for (const event of trace.events) {
    if (event.kind === "invoke") open.set(event.node, event.operation);
    if (event.kind !== "complete") continue;
    open.delete(event.node);
    told.push(`${event.node} gets ${dataText(event.result)}`);
  }
  for (const [node, operation] of open) told.push(`${node}'s last operation, ${dataText(operation)}, has not ended`);
  return told.length === 0 ? "" : `; ${told.slice(-6).join(", ")}`;
}

function play(options: SimulateOptions, moves: readonly Move[], exported: string): ScheduledRun {
  try {
    return playSchedule(options, { moves });
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const shownCase = message.startsWith("schedule.moves[") ? impossibleCase(options, moves) : {};
    throw new Wrong({ message: message.replace("schedule.moves", exported), ...shownCase });
  }
}

/**
 * A run ends where a property fails. Moves may follow, as long as they are possible: they change nothing.
 * @throws Wrong that names a move that is not possible
 */
function playToItsEnd(options: SimulateOptions, moves: readonly Move[], exported: string): ScheduledRun {
  const whole = play({ ...options, properties: [] }, moves, exported);
  return playPossible(options, moves) ?? whole;
}

/** Plays the longest possible prefix of the moves: the correct protocol may not allow all of them. */
function playPossible(options: SimulateOptions, moves: readonly Move[]): ScheduledRun | undefined {
  for (let length = moves.length; length > 0; length--) {
    try {
      return playSchedule(options, { moves: moves.slice(0, length) });
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  }
  return undefined;
}
