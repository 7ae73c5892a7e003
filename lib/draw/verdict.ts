/** A line, or a cell of a table, that says whether something holds, and may have the run that shows it. */
import { OptionError } from "../base/options/errors";
import { option, readOptions } from "../base/options/table";
import type { OptionsOf } from "../base/options/table";
import type { RunMoment } from "../base/trace/moments";
import type { Traced } from "../base/trace/replay";
import type { Drawing, MimeBundle } from "./drawing";
import { escaped } from "./element";
import { checkNarrator } from "./narration/narrate";
import type { Narrator } from "./narration/narrator";
import { checkMeaning } from "./player/annotations";
import { tableMimeType } from "./player/model";
import { offerRuns } from "./player/offered-runs";
import { measuredOutcomes } from "./player/recent";
import type { ShownRun } from "./player/recent";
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
    const runs = offerRuns([{ row: 0, column: 0, shown: runBehind(this) }]);
    return {
      [tableMimeType]: { heads: [], numeric: [false], cells: [[text]], caption: "", runs },
      "text/html": `<p style="text-align:left${verdictStyles[text.charAt(0)] ?? ""}">${escaped(text)}</p>`,
      "text/plain": text,
    };
  }
}

/** The run that a click on a verdict plays, and how it is drawn. Undefined if the verdict has no run. */
export function runBehind({ holds, options }: TableVerdict): ShownRun | undefined {
  const { run, narrator } = options;
  if (run === undefined) return undefined;
  const outcome = options.outcome ?? measuredOutcomes.get(run);
  const drawn = { ...(outcome && { outcome }), ...options.drawn };
  return narrator ? { run, options: { ...drawn, narrator } } : { run, options: drawn, isFailure: !holds };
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
