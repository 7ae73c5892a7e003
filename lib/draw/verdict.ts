/** A line, or a cell of a table, that says whether something holds, and may have the run that shows it. */
import { OptionError } from "../base/options/errors";
import { option, readOptions } from "../base/options/table";
import type { OptionsOf } from "../base/options/table";
import type { RunMoment } from "../base/trace/moments";
import type { Traced } from "../base/trace/replay";
import type { TraceEvent } from "../base/trace/trace";
import type { Drawing, MimeBundle } from "./drawing";
import { escaped } from "./element";
import { checkNarrator } from "./narration/narrate";
import type { Narrator } from "./narration/narrator";
import { checkMeaning } from "./player/annotations";
import { fingerprint } from "./player/fingerprint";
import { tableMimeType } from "./player/model";
import { measuredOutcomes, rememberRun } from "./player/recent";
import type { SpaceTimeOptions } from "./space/options";

const verdictOptions = {
  /** The text after the ✓ or ✗. */
  text: option.any<string>().optional(),
  /** A run of `simulate`, or a counterexample of `explore`. */
  run: option
    .that<Traced | undefined>(
      (run) => Array.isArray(run?.trace?.events),
      "a run of simulate, or a counterexample of explore",
    )
    .optional(),
  /** The options for drawing the run, as for `spaceTime`. */
  drawn: option.any<SpaceTimeOptions>().optional(),
  /** Tells the run when it is clicked, as in `player`. Default: `failureNarrator(run)` for a ✗, and none for a ✓. */
  narrator: option.any<Narrator | undefined>().optional(),
  /** What the clients saw, as a clause, as in `player`. The run behind a ✗ ends with these words. */
  outcome: option.any<((end: RunMoment) => string) | undefined>().optional(),
};

/** A verdict's text, and the run that a click on it plays. */
export interface VerdictOptions extends OptionsOf<typeof verdictOptions> {}

/**
 * The CSS for cells that begin with ✓ or ✗. The course's page defines the variables; the fallback colours are legible
 * on white and on black.
 */
export const verdictStyles: { readonly [sign: string]: string } = {
  "✓": ";color:var(--good,#1f8a55)",
  "✗": ";color:var(--bad,#dc3b32)",
};

/** What `verdict` makes: a cell for a table, or a drawing of one line. */
export class TableVerdict implements Drawing {
  constructor(
    readonly holds: boolean,
    readonly options: VerdictOptions,
  ) {}

  toString(): string {
    return `${this.holds ? "✓" : "✗"} ${this.options.text ?? ""}`.trim();
  }

  /** For the page, the line is a table of one cell without headers. */
  toMimeBundle(): MimeBundle {
    const text = this.toString();
    return {
      [tableMimeType]: { heads: [], numeric: [false], cells: [[text]], caption: "", runs: playableRuns(this, 0, 0) },
      "text/html": `<p style="text-align:left${verdictStyles[text.charAt(0)] ?? ""}">${escaped(text)}</p>`,
      "text/plain": text,
    };
  }
}

/** A verdict's place in its table, and the name by which the page asks the kernel for its run. */
export interface PlayableRun {
  readonly row: number;
  readonly column: number;
  readonly name: string;
}

/**
 * Drops the fields of an event that repeat its text, before `playableRuns` hashes the events into a name. Stored
 * tables have such names, which must not depend on these fields.
 */
function withoutDetails(event: TraceEvent): TraceEvent {
  if (event.kind === "condition") {
    const { jumpMs: _jumpMs, losesDisk: _losesDisk, ...rest } = event;
    return rest;
  }
  if (event.kind !== "violation") return event;
  const { property: _property, reason: _reason, isGoal: _isGoal, ...rest } = event;
  return rest;
}

/** Caches a verdict's run, so that the page can ask for it by name. Returns one item, or none if there is no run. */
export function playableRuns({ holds, options }: TableVerdict, row: number, column: number): readonly PlayableRun[] {
  const { run, narrator } = options;
  if (run === undefined) return [];
  const outcome = options.outcome ?? measuredOutcomes.get(run);
  const drawn = { ...(outcome && { outcome }), ...options.drawn };
  const name = fingerprint(JSON.stringify([row, column, run.trace.events.map(withoutDetails)]));
  rememberRun(name, narrator ? { run, options: { ...drawn, narrator } } : { run, options: drawn, isFailure: !holds });
  return [{ row, column, name }];
}

/**
 * A cell for `table`, or one line for `show`: green with a ✓, or red with a ✗. In the course's page, a click on it
 * plays its run.
 * @throws OptionError where `holds` is no boolean, or `run` has no trace
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }) });
 * table([{ ring: 3, leader: verdict(true, { text: "one", run }) }]).toString().includes("✓ one"); // → true
 */
export function verdict(holds: boolean, options: VerdictOptions = {}): TableVerdict {
  if (typeof holds !== "boolean") throw new OptionError("holds", holds, "true or false");
  readOptions(verdictOptions, options);
  if (options.narrator !== undefined) checkNarrator(options.narrator);
  if (options.run && options.outcome !== undefined) checkMeaning(options.run, { outcome: options.outcome });
  return new TableVerdict(holds, options);
}
