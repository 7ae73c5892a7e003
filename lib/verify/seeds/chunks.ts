/**
 * `mergeSeedChunks` gives one report on seeds that are checked in chunks, in any order, as by several threads.
 *
 * Chunks are not quite independent. Of all seeds whose runs are still busy at their end, only the first goes on for
 * minutes (see ../../sim/longer-runs.ts). The first chunk is assumed to have that seed. If another chunk turns out to
 * have it, that chunk is checked again.
 */
import type { SeedsEffort } from "./check-seeds";
import { SeedsReport } from "./report";

/** Some of the seeds, and the second argument with which `checkSeedsWithin` must check them. */
export interface SeedChunk {
  readonly seeds: readonly number[];
  readonly effort: SeedsEffort;
}

type ChunkResults = ConstructorParameters<typeof SeedsReport>[0];

/**
 * The merged report on all chunks, with the same runs as `checkSeeds` would play for one list of their seeds.
 * @param seedLists the seeds of each chunk, all in ascending order
 * @param checkChunks checks chunks, and passes on the results of each
 * @param onProgress is given the report so far
 */
export async function mergeSeedChunks(
  seedLists: readonly (readonly number[])[],
  checkChunks: (
    chunks: readonly SeedChunk[],
    onResults: (results: ChunkResults, chunk: SeedChunk) => void,
  ) => Promise<void>,
  onProgress: (report: SeedsReport) => void,
): Promise<SeedsReport> {
  const chunks = seedLists.map((seeds, index): SeedChunk => ({
    seeds,
    effort: { longerRuns: index === 0 ? "all" : "share" },
  }));
  let report = new SeedsReport({ total: 0, failing: [], neverHeld: [], notJudged: [], events: 0, replay: "" });
  const merge = (results: ChunkResults): void => {
    report = report.mergedWith(results);
    onProgress(report);
  };
  /** The chunk with the first busy seed so far. It is merged last, since it may have to run again. */
  let busy: { readonly chunk: SeedChunk; readonly results: ChunkResults } | undefined;
  await checkChunks(chunks, (results, chunk) => {
    const { firstBusySeed = Infinity } = results;
    if (firstBusySeed >= (busy?.results.firstBusySeed ?? Infinity)) return merge(results);
    if (busy) merge(busy.results);
    busy = { chunk, results };
  });
  if (busy?.chunk.effort.longerRuns === "share")
    await checkChunks([{ seeds: busy.chunk.seeds, effort: { longerRuns: "all" } }], merge);
  else if (busy) merge(busy.results);
  return report;
}
