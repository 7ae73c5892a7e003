/** Runs `distlab seeds`: divides the seeds among worker threads, merges their results, and prints the report. */
import { SeedsReport } from "distlab";
import type { Context } from "../context";
import { exitCodes } from "../errors";
import type { FormattedReport, SeedResults } from "../seeds-thread";
import { formatProgressBar, StatusLine } from "../terminal";
import { withBundledFile } from "./bundle";
import { printTypeErrors } from "./type-errors";
import { WorkerPool } from "./worker-pool";

export interface SeedsFlags {
  /** The first seed. */
  readonly from: number;
  /** The number of seeds. */
  readonly seeds: number;
  /** The number of worker threads. */
  readonly jobs: number;
  /** Replaces the file's faults with those of the adversary, a random fault injector. */
  readonly adversary?: true;
  readonly json?: true;
  /** False with `--no-types`. */
  readonly types?: boolean;
  /** Opens the file's notebook in the browser instead. */
  readonly open?: true;
}

/** Chunks of seeds are small, so that the progress bar keeps moving. */
const maxChunkSize = 50;
/** The number of failing runs to shrink, which is the same as in `checkSeeds`. */
const maxRunsToShrink = 5;

export async function runSeeds(file: string, flags: SeedsFlags, context: Context): Promise<number> {
  if (flags.types !== false) await printTypeErrors(file, context);
  return withBundledFile(file, context, (url) => checkBundle(url, file, flags, context));
}

async function checkBundle(url: string, file: string, flags: SeedsFlags, context: Context): Promise<number> {
  const chunks = splitIntoChunks(flags);
  const pool = new WorkerPool(
    context.root,
    { url, usesAdversary: flags.adversary === true },
    Math.min(flags.jobs, chunks.length),
    file,
  );
  let interrupted = false;
  const removeInterruptHandler = context.onInterrupt(() => {
    interrupted = true;
    void pool.end();
  });
  try {
    const results = await checkWithProgress(pool, chunks, flags, context);
    if (interrupted) return reportInterruption(results, context);
    // Shrinking reduces a failing run to the events that its failure needs.
    const report = await pool.shrinkAndFormat(results, selectSeedsToShrink(results));
    if (interrupted) return reportInterruption(results, context);
    printReport(results, report, flags, context);
    return results.failing.length === 0 ? exitCodes.done : exitCodes.failed;
  } finally {
    removeInterruptHandler();
    await pool.end();
  }
}

function splitIntoChunks({ from, seeds: count, jobs }: SeedsFlags): readonly (readonly number[])[] {
  const size = Math.max(1, Math.min(maxChunkSize, Math.ceil(count / (4 * jobs))));
  return Array.from({ length: Math.ceil(count / size) }, (_, chunk) => {
    const first = from + chunk * size;
    return Array.from({ length: Math.min(size, from + count - first) }, (_seed, index) => first + index);
  });
}

async function checkWithProgress(
  pool: WorkerPool,
  chunks: readonly (readonly number[])[],
  { seeds: count }: SeedsFlags,
  context: Context,
): Promise<SeedsReport> {
  const line = new StatusLine(context.error);
  let results = new SeedsReport({ total: 0, failing: [], neverHeld: [], notJudged: [], events: 0, replay: "" });
  try {
    await pool.checkChunks(chunks, (chunkResults) => {
      results = results.mergedWith(chunkResults);
      const { total, failing } = results;
      line.show(`${formatProgressBar(total / count)} ${total} of ${count} seeds, ${failing.length} failed`);
    });
  } finally {
    line.clear();
  }
  return results;
}

/** The first few seeds that violate the same property as the first failure. */
function selectSeedsToShrink({ failing }: SeedResults): readonly number[] {
  const sameFailures = failing.filter(({ property }) => property === failing[0]!.property);
  return sameFailures.slice(0, maxRunsToShrink).map(({ seed }) => seed);
}

function printReport(results: SeedsReport, report: FormattedReport, { json }: SeedsFlags, { out }: Context): void {
  const { total, failing, events, happened, unmetAtEnd, remarks, undecided, isUndecided } = results;
  if (json) {
    const passed = total - failing.length;
    out.line(
      JSON.stringify(
        {
          total,
          passed,
          failing,
          events,
          replay: report.replay,
          ...(Object.keys(happened).length === 0 ? {} : { happened }),
          ...(Object.keys(unmetAtEnd).length === 0 ? {} : { unmetAtEnd }),
          ...(remarks.length === 0 ? {} : { remarks }),
          ...(undecided && { undecided }),
          ...(isUndecided && { isUndecided }),
        },
        null,
        2,
      ),
    );
    return;
  }
  out.line(report.text);
  if (failing.length > 0) out.line(`\n${report.replay}`);
}

function reportInterruption({ total, failing }: SeedResults, { out }: Context): number {
  out.line(`stopped after ${total} seeds, of which ${failing.length} failed`);
  return exitCodes.interrupted;
}
