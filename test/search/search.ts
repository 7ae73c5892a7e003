/** The searches of `.ci/run search`: each has a time limit, and starts at DISTLAB_SEED_FROM, which is another every day. */

/** Also read by tests that are checked with the page's types, which do not know Node. */
declare const process: { readonly env: Readonly<Record<string, string | undefined>> };

/** Whether a test with fixed seeds is to search for failing ones instead. */
export const isSoak = process.env["DISTLAB_SEED_FROM"] !== undefined;

export const firstSeed = Number(process.env["DISTLAB_SEED_FROM"] ?? 0);

/** Bound before a test installs fake timers. */
const realNow = performance.now.bind(performance);

/** Consecutive seeds until the time is up, and at least one. */
export function* seedsFor(seconds: number): Generator<number> {
  const endMs = realNow() + seconds * 1000;
  let seed = firstSeed;
  do yield seed++;
  while (realNow() < endMs);
}
