/** Replays a schedule, and generates the notebook cell that replays it. */
import type { Run, SimulateOptions } from "../sim";
import type { Traced } from "../trace/replay";
import { codeStyle, formatValue } from "../trace/brief";
import { participantsOf, safetyOf } from "./options";
import { prefixOf } from "./prefix";
import type { Beginning, Move, Schedule } from "./schedule";
import { ScheduledRun } from "./shrunk-run";

/**
 * Plays an exact schedule: nothing is left to chance, and the same run comes of it every time. The nodes and properties
 * come from a simulation's options, or from another run; faults, probabilities and times are ignored.
 * @param original options as for `simulate`, or any run: also a counterexample
 * @throws OptionError where the simulation's options are not allowed
 * @throws RangeError where a move is not possible at its place, naming it
 */
export function playSchedule(original: SimulateOptions | Traced, schedule: Schedule): ScheduledRun {
  const origin = "an exact schedule";
  if (isRun(original) && !("options" in original)) {
    const { participants, schedule: before } = prefixOf(original, 0);
    return new ScheduledRun(participants, { ...before, ...schedule }, origin);
  }
  const options = isRun(original) ? (original as Run).options : original;
  const properties = options.properties ?? safetyOf(options);
  return new ScheduledRun(participantsOf({ ...options, properties }, "asynchronous"), schedule, origin);
}

const isRun = (original: SimulateOptions | Traced): original is Traced => typeof original.trace === "object";

/** Formats moves as lines of code, with a run's `lines` or `headlines` as their comments. */
export function movesAsCode(moves: readonly Move[], words: readonly string[]): readonly string[] {
  return moves.map((move, index) => `${literal(move)}, // ${words[index]!}`);
}

/** A cell that plays the run again. `run` and `properties` are what `checkSeeds` was given. */
export function replayCell(smallest: ScheduledRun, seed: number): string {
  const { moves, ...start } = smallest.schedule;
  const lines = movesAsCode(moves, smallest.lines).map((line) => `    ${line}`);
  const beginning = isPlain(start) ? [] : [`  ...${literal(start)},`];
  return [
    `// Seed ${seed}, shrunk to ${smallest.size} events. ${smallest.sentence}`,
    `playSchedule({ ...run(${seed}), properties }, {`,
    ...beginning,
    "  moves: [",
    ...lines,
    "  ],",
    "});",
  ].join("\n");
}

/** A cell that simulates again, with the faults that are needed. `run` is what `checkSeeds` was given. */
export function simulationCell({ options }: Run, seed: number): string {
  const faults = (options.faults ?? []).map((fault) => `    ${literal(fault)},`);
  return [
    `// Seed ${seed}, with ${faults.length === 1 ? "the one fault" : `the ${faults.length} faults`} that it needs to fail.`,
    "simulate({",
    `  ...run(${seed}),`,
    `  seed: ${literal(options.seed ?? seed)},`,
    `  network: ${literal(options.network ?? {})},`,
    ...(faults.length === 0 ? ["  faults: [],"] : ["  faults: [", ...faults, "  ],"]),
    "});",
  ].join("\n");
}

function isPlain({ down = [], boots = {} }: Beginning): boolean {
  return down.length === 0 && Object.keys(boots).length === 0;
}

/** Formats a value as a TypeScript literal. */
const literal = (value: unknown): string => formatValue(value, codeStyle);
