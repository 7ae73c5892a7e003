/** Runs `distlab run` and `distlab explore` on a person's file. */
import { explore, safetyOf, simulate, spaceTime } from "distlab";
import type { Counterexample, Exploration, HandlerError } from "distlab";
import type { Context } from "../context";
import { exitCodes } from "../errors";
import { withModule } from "./bundle";
import { blaming, load, toExplore, toSimulate, withLine } from "./file";
import type { RunFlags } from "../run/run";

export interface ExploreFlags {
  readonly json?: true;
  readonly open?: true;
}

/** Draws one run. A file that is a program has done its work once it is loaded. @returns the exit code */
export async function runFile(file: string, { seed = 1, open }: RunFlags, context: Context): Promise<number> {
  if (open === true) return (await import("./notebook")).openInPage(file, context).then(() => exitCodes.done);
  return blaming(file, async () => {
    const own = await withModule(file, context, load);
    if (!own.isMeant) return exitCodes.done;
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
    const isWrong = run.violation !== undefined || run.failure !== undefined;
    const drawing = spaceTime(run, { part: isWrong ? "end" : "beginning" });
    // Bounds allow faults, and do not ask for them: that one did not happen is worth no note.
    const notes = Array.isArray(options.faults) ? [] : run.notes.filter((note) => note.includes(" never began: "));
    const lines = String(run)
      .split("\n")
      .filter((line) => !notes.includes(line));
    const told = located(lines.join("\n"), run.failure).replaceAll(/^to (?:replay it|see the run): .*\n?/gm, "");
    context.out.line(`${drawing}\n\n${told.trimEnd()}`);
    const verdict = isWrong ? true : (check?.(run) ?? true);
    if (verdict !== true) context.out.line(`✗ check: ${verdict}`);
    return isWrong || verdict !== true ? exitCodes.failed : exitCodes.done;
  });
}

const beyondBounds = `
"?" means that some runs were cut short by firings or within, so the checker cannot
tell how they go on. For an answer, remove that bound and let the runs end by
themselves: with network: "persistent" (and no drops or duplicates, which it includes),
sending a message again adds no state. Or count the retries in the node's state.`;

/** @returns the exit code */
export function exploreFile(file: string, { json }: ExploreFlags, context: Context): Promise<number> {
  return blaming(file, async () => {
    const found = explore({ ...toExplore(await withModule(file, context, load)), onFailure: "report" });
    if (json === true) context.out.line(JSON.stringify(asJson(found), null, 2));
    else {
      context.out.line(located(String(found), found.failure?.error));
      if (found.complete && found.verdicts.some(({ outcome }) => outcome === "unknown")) context.out.line(beyondBounds);
      const run = shownRun(found);
      if (run) context.out.line(`\n${spaceTime(run)}`);
    }
    return found.holds ? exitCodes.done : exitCodes.failed;
  });
}

const shownRun = ({ counterexample, verdicts }: Exploration): Counterexample | undefined =>
  counterexample ?? verdicts.find(({ instead }) => instead)?.instead;

/** Adds the line in which a handler has failed to the text that tells of it. */
function located(text: string, failure: HandlerError | undefined): string {
  return failure === undefined ? text : text.replace(failure.message, () => withLine(failure));
}

function asJson(found: Exploration): object {
  const { holds, complete, distinct, verdicts, failure } = found;
  return {
    holds,
    complete,
    distinct,
    verdicts: verdicts.map(({ property, kind, outcome, text }) => ({ property, kind, outcome, text })),
    counterexample: shownRun(found) ? found.replay.split("\n") : null,
    failure: failure ? withLine(failure.error) : null,
  };
}
