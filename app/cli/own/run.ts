/** Runs `distlab run` and `distlab explore` on a user's file. */
import { resolve } from "node:path";
import { explore, safetyOf, simulate, spaceTime } from "distlab";
import type { Counterexample, Exploration, HandlerError, Progress } from "distlab";
import type { Context } from "../context";
import { exitCodes, UsageError } from "../errors";
import { withModule } from "./bundle";
import { blaming, load, remarkLines, toExplore, toSimulate, withLine } from "./file";
import { watchThisThread } from "./watchdog";
import type { RunFlags } from "../run/run";

export interface ExploreFlags {
  readonly json?: true;
  readonly open?: true;
}

/** Draws one run. A file that is a program has done its work once it is loaded. @returns the exit code */
export async function runFile(
  [file, ...given]: readonly [string, ...string[]],
  { seed = 1, open }: RunFlags,
  context: Context,
): Promise<number> {
  if (open === true) return (await import("./notebook")).openInPage(file, context).then(() => exitCodes.done);
  process.argv = [process.execPath, resolve(context.cwd, file), ...given];
  watchThisThread(file, context);
  return blaming(file, async () => {
    const own = await withModule(file, context, load);
    if (!own.isMeant) return exitCodes.done;
    if (given.length > 0)
      throw new UsageError(`${file} runs alone: name only one file`, "Only a program takes arguments.");
    const { run: optionsOf, properties, check } = toSimulate(own);
    const options = optionsOf(seed);
    const watched = [...(options.properties ?? []), ...(properties ?? [])];
    const isTold = options.properties !== undefined || properties !== undefined || check !== undefined;
    const run = simulate({
      seed,
      ...options,
      properties: isTold ? watched : safetyOf(options),
      trace: true,
      onFailure: "report",
    });
    const isWrong = run.violation !== undefined || run.failure !== undefined || run.timeStopped !== undefined;
    const drawing =
      run.timeStopped === undefined ? `${spaceTime(run, { part: isWrong ? "end" : "beginning" })}\n\n` : "";
    // Bounds allow faults but do not require them, so notes about faults that never began are dropped.
    const notes = Array.isArray(options.faults) ? [] : run.notes.filter((note) => note.includes(" never began: "));
    const lines = String(run)
      .split("\n")
      .filter((line) => !notes.includes(line));
    const told = located(lines.join("\n"), run.failure).replaceAll(/^to (?:replay it|see the run): .*\n?/gm, "");
    context.out.line(`${drawing}${told.trimEnd()}`);
    const isChecked = check !== undefined || (run.options.properties ?? []).length > 0;
    for (const line of remarkLines([...(isChecked ? [] : [noProperty]), ...own.remarks])) context.out.line(line);
    const verdict = isWrong ? true : (check?.(run) ?? true);
    if (verdict !== true) context.out.line(`✗ check: ${verdict}`);
    return isWrong || verdict !== true ? exitCodes.failed : exitCodes.done;
  });
}

const noProperty = "No property was checked. Write export default { protocol, properties: [always(…)] }.";

const beyondBounds = `
"?" means that some runs were cut short by firings or within, so the checker cannot
tell how they go on. For an answer, remove that bound and let the runs end by
themselves: with network: "persistent" (and no drops or duplicates, which it includes),
sending a message again adds no state. Or count the retries in the node's state.`;

/** @returns the exit code */
export function exploreFile(file: string, { json }: ExploreFlags, context: Context): Promise<number> {
  watchThisThread(file, context);
  return blaming(file, async () => {
    const own = await withModule(file, context, load);
    const progress = process.stderr.isTTY ? {} : { onProgress: progressInLines(context) };
    const found = explore({ ...progress, ...toExplore(own), onFailure: "report" });
    if (json === true) context.out.line(JSON.stringify(asJson(found, own.remarks), null, 2));
    else {
      context.out.line([located(String(found), found.failure?.error), ...remarkLines(own.remarks)].join("\n"));
      if (found.complete && found.verdicts.some(({ outcome }) => outcome === "unknown")) context.out.line(beyondBounds);
      const run = shownRun(found);
      if (run) context.out.line(`\n${spaceTime(run)}`);
    }
    return found.holds ? exitCodes.done : exitCodes.failed;
  });
}

const firstLineMs = 5000;
const lineEveryMs = 15_000;

/** Reports progress as occasional lines, for output that is not a terminal. */
export function progressInLines({ error }: Pick<Context, "error">): (progress: Progress) => void {
  let nextMs = firstLineMs;
  return ({ distinct, waiting, depth, milliseconds }) => {
    if (milliseconds < nextMs) return;
    const [states, left] = [distinct, waiting].map((count) => count.toLocaleString("en"));
    error.line(`exploring: ${states} states, ${left} waiting, depth ${depth}`);
    if (nextMs === firstLineMs) {
      error.line("If timers or retries go on for ever, so does this: bound it with firings: 3, or with within.");
    }
    nextMs = milliseconds + lineEveryMs;
  };
}

const shownRun = ({ counterexample, verdicts }: Exploration): Counterexample | undefined =>
  counterexample ?? verdicts.find(({ instead }) => instead)?.instead;

/** Adds the failed handler's line number to its error message in `text`. */
function located(text: string, failure: HandlerError | undefined): string {
  return failure === undefined ? text : text.replace(failure.message, () => withLine(failure));
}

function asJson(found: Exploration, onFile: readonly string[]): object {
  const { holds, complete, distinct, verdicts, failure } = found;
  const remarks = [...found.remarks, ...onFile];
  return {
    holds,
    complete,
    distinct,
    verdicts: verdicts.map(({ property, kind, outcome, text }) => ({ property, kind, outcome, text })),
    counterexample: shownRun(found) ? found.replay.split("\n") : null,
    failure: failure ? withLine(failure.error) : null,
    ...(remarks.length === 0 ? {} : { remarks }),
  };
}
