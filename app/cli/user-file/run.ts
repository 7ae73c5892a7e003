/** Runs `distlab run` and `distlab explore` on a user's file. */
import { resolve } from "node:path";
import { explore, safetyOf, simulate, spaceTime } from "distlab";
import type { Counterexample, Exploration, HandlerError, Progress } from "distlab";
import type { Context } from "../context";
import { exitCodes, UsageError } from "../errors";
import { withBundledFile } from "./bundle";
import {
  withFileInErrors,
  loadUserFile,
  formatWarnings,
  exploreOptionsOf,
  seedOptionsOf,
  messageWithLine,
} from "./load";
import { reportTypeErrors } from "./type-errors";
import { watchMainThread } from "./watchdog";
import type { RunFlags } from "../run/run";

export interface ExploreFlags {
  readonly json?: true;
  /** False with `--no-types`. */
  readonly types?: boolean;
  /** Opens the file's notebook in the browser instead. */
  readonly open?: true;
}

/**
 * Simulates the file's protocol once, and draws the run. An ordinary script is only executed. @returns the exit code
 */
export async function runFile(
  [file, ...scriptArgs]: readonly [string, ...string[]],
  { seed = 1, open }: RunFlags,
  context: Context,
): Promise<number> {
  if (open === true) return (await import("./notebook")).openInPage(file, context).then(() => exitCodes.done);
  process.argv = [process.execPath, resolve(context.cwd, file), ...scriptArgs];
  // Exits with an error if a handler never returns.
  watchMainThread(file, context);
  return withFileInErrors(file, async () => {
    const userFile = await withBundledFile(file, context, loadUserFile);
    if (!userFile.exportsSystem) return exitCodes.done;
    if (scriptArgs.length > 0)
      throw new UsageError(`${file} runs alone: name only one file`, "Only a program takes arguments.");
    const { run: optionsOf, properties, check } = seedOptionsOf(userFile);
    const options = optionsOf(seed);
    const explicitProperties = [...(options.properties ?? []), ...(properties ?? [])];
    const hasExplicitChecks = options.properties !== undefined || properties !== undefined || check !== undefined;
    const run = simulate({
      seed,
      ...options,
      properties: hasExplicitChecks ? explicitProperties : safetyOf(options),
      trace: true,
      onFailure: "report",
    });
    // `timeStopped` is set if endless events at one instant kept virtual time from advancing.
    const hasFailed = run.violation !== undefined || run.failure !== undefined || run.timeStopped !== undefined;
    const drawing =
      run.timeStopped === undefined ? `${spaceTime(run, { part: hasFailed ? "end" : "beginning" })}\n\n` : "";
    // `faults` is a list, or a budget of random faults such as `{ crashes: 1 }`. A random fault need not happen, so
    // the note that it never began is hidden.
    const hiddenNotes = Array.isArray(options.faults)
      ? []
      : run.notes.filter((note) => note.includes(" never began: "));
    const lines = String(run)
      .split("\n")
      .filter((line) => !hiddenNotes.includes(line));
    const summary = addErrorLine(lines.join("\n"), run.failure).replaceAll(
      /^to (?:replay it|see the run): .*\n?/gm,
      "",
    );
    context.out.line(`${drawing}${summary.trimEnd()}`);
    const isChecked = check !== undefined || (run.options.properties ?? []).length > 0;
    for (const line of formatWarnings([...(isChecked ? [] : [noPropertyWarning]), ...userFile.remarks]))
      context.out.line(line);
    const verdict = hasFailed ? true : (check?.(run) ?? true);
    if (verdict !== true) context.out.line(`✗ check: ${verdict}`);
    return hasFailed || verdict !== true ? exitCodes.failed : exitCodes.done;
  });
}

const noPropertyWarning = "No property was checked. Write export default { protocol, properties: [always(…)] }.";

const unknownVerdictHelp = `
"?" means that some runs were cut short by firings or within, so the checker cannot
tell how they go on. For an answer, remove that bound and let the runs end by
themselves, for example by counting the retries in the node's state.`;

const persistentNetworkHelp = `Or use network: "persistent" (and no drops or duplicates, which it includes): there any
message may be late or lost, and sending it again adds no state.`;

/** @returns the exit code */
export async function exploreFile(file: string, flags: ExploreFlags, context: Context): Promise<number> {
  const typeErrorsField = await reportTypeErrors(file, flags, context);
  watchMainThread(file, context);
  return withFileInErrors(file, async () => {
    const userFile = await withBundledFile(file, context, loadUserFile);
    const progress = process.stderr.isTTY ? {} : { onProgress: createProgressLogger(context) };
    const exploration = explore({ ...progress, ...exploreOptionsOf(userFile), onFailure: "report" });
    if (flags.json === true)
      context.out.line(JSON.stringify({ ...toJsonReport(exploration, userFile.remarks), ...typeErrorsField }, null, 2));
    else {
      context.out.line(
        [addErrorLine(String(exploration), exploration.failure?.error), ...formatWarnings(userFile.remarks)].join("\n"),
      );
      if (exploration.complete && exploration.verdicts.some(({ outcome }) => outcome === "unknown")) {
        context.out.line(unknownVerdictHelp);
        const { protocol, network } = exploreOptionsOf(userFile);
        if (protocol !== undefined && network !== "persistent") context.out.line(persistentNetworkHelp);
      }
      const run = runToDisplay(exploration);
      if (run && !exploration.failure) context.out.line(`\n${spaceTime(run)}`);
    }
    return exploration.holds ? exitCodes.done : exitCodes.failed;
  });
}

const firstProgressMs = 5000;
const progressIntervalMs = 15_000;

/** Reports progress as occasional lines, for output that is not a terminal. */
export function createProgressLogger({ error }: Pick<Context, "error">): (progress: Progress) => void {
  let nextMs = firstProgressMs;
  return ({ distinct, waiting, depth, milliseconds, advice }) => {
    if (milliseconds < nextMs) return;
    const [states, waitingStates] = [distinct, waiting].map((count) => count.toLocaleString("en"));
    error.line(`exploring: ${states} states, ${waitingStates} waiting, depth ${depth}`);
    if (nextMs === firstProgressMs && advice !== undefined) error.line(advice);
    nextMs = milliseconds + progressIntervalMs;
  };
}

/** The counterexample, or else a run that shows what happens `instead` of a `sometimes` property that never holds. */
const runToDisplay = ({ counterexample, verdicts }: Exploration): Counterexample | undefined =>
  counterexample ?? verdicts.find(({ instead }) => instead)?.instead;

/** Adds the failed handler's line number to its error message in `text`. */
function addErrorLine(text: string, failure: HandlerError | undefined): string {
  return failure === undefined ? text : text.replace(failure.message, () => messageWithLine(failure));
}

function toJsonReport(exploration: Exploration, fileWarnings: readonly string[]): object {
  const { holds, complete, distinct, verdicts, failure } = exploration;
  const remarks = [...exploration.remarks, ...fileWarnings];
  return {
    holds,
    complete,
    distinct,
    verdicts: verdicts.map(({ property, kind, outcome, text, isUndecided }) => ({
      property,
      kind,
      outcome,
      text,
      ...(isUndecided && { isUndecided }),
    })),
    counterexample: runToDisplay(exploration) ? exploration.replay.split("\n") : null,
    failure: failure ? messageWithLine(failure.error) : null,
    ...(remarks.length === 0 ? {} : { remarks }),
  };
}
