/** A cell of a table that says whether something holds, and may have the run that shows it. */
import { OptionError, optionNames, refuseUnknown } from "../options/errors";
import type { Traced } from "../trace/replay";
import type { SpaceTimeOptions } from "./space/options";

/** A verdict's text, and the run that a click on it plays. */
export interface VerdictOptions {
  /** The text after the ✓ or ✗. */
  readonly text?: string;
  /** A run of `simulate`, or a counterexample of `explore`. */
  readonly run?: Traced | undefined;
  /** How the run is drawn: as for `spaceTime`. */
  readonly drawn?: SpaceTimeOptions;
}

const known = optionNames<VerdictOptions>({ text: true, run: true, drawn: true });

/** A table cell made by `verdict`. */
export class TableVerdict {
  constructor(
    readonly holds: boolean,
    readonly options: VerdictOptions,
  ) {}

  toString(): string {
    return `${this.holds ? "✓" : "✗"} ${this.options.text ?? ""}`.trim();
  }
}

/**
 * A cell for `table`: green with a ✓, or red with a ✗. In the course's page, a click on it plays its run.
 * @throws OptionError where `holds` is no boolean, or `run` has no trace
 * @example
 * const run = simulate({ protocol: changRoberts({ members: 3 }) });
 * table([{ ring: 3, leader: verdict(true, { text: "one", run }) }]).toString().includes("✓ one"); // → true
 */
export function verdict(holds: boolean, options: VerdictOptions = {}): TableVerdict {
  if (typeof holds !== "boolean") throw new OptionError("holds", holds, "true or false");
  refuseUnknown("", options, known);
  if (options.run !== undefined && !Array.isArray(options.run?.trace?.events))
    throw new OptionError("run", options.run, "a run of simulate, or a counterexample of explore");
  return new TableVerdict(holds, options);
}
