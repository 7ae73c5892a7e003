/** A cell of a table that says whether something holds, and may have the run that shows it. */
import { OptionError } from "../options/errors";
import { option, readOptions } from "../options/table";
import type { OptionsOf } from "../options/table";
import type { Traced } from "../trace/replay";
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
};

/** A verdict's text, and the run that a click on it plays. */
export interface VerdictOptions extends OptionsOf<typeof verdictOptions> {}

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
  readOptions(verdictOptions, options);
  return new TableVerdict(holds, options);
}
