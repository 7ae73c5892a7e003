/** `checkSeeds`: the same simulation under many seeds, and the smallest run that shows what went wrong. */
import { readOptions } from "../options/table";
import { simulate } from "../sim";
import type { Run, SimulateOptions } from "../sim";
import { fewestFaults } from "./fewest-faults";
import { seedsOf, seedsOptions, simulationOf } from "./options";
import type { CheckSeedsOptions } from "./options";
import { ProgressLine } from "./progress-line";
import { SeedsRemarks } from "./remarks";
import { SeedsReport } from "./report";
import type { FailingSeed, SeedsFound } from "./report";
import { replayCell, simulationCell } from "./replay-cell";
import { shrinkSmallest } from "./shrink";
import { ScheduledRun, scheduleOf } from "./shrunk-run";

/** This many failing runs are shrunk, and the smallest is shown: each may reach a different local minimum. */
const shrinkSeedsMax = 5;

/** The property name under which a failed `check` is reported. */
const wholeRun = "check";
/** The property name for a run in which time stops advancing. It is not shrunk, and no further seed is tried. */
const timePasses = "time passes";

/**
 * Simulates with every seed and looks for a run that goes wrong: a property fails, a handler throws, or `check` says
 * so. The first such runs are shrunk until no event can be left out of them, and the smallest is shown.
 * @throws OptionError before anything runs
 * @example
 * const report = checkSeeds({ seeds: 10, run: (seed) => ({ protocol: changRoberts({ members: 3 }), seed }) });
 * report.holds; // → true
 */
export function checkSeeds<Given>(options: CheckSeedsOptions<Given>): SeedsReport {
  return checkSeedsWithin(options as unknown as CheckSeedsOptions, Infinity);
}

/** As `checkSeeds`. @param movesMax how many moves the shrinking of all runs together may play */
export function checkSeedsWithin(given: CheckSeedsOptions, movesMax: number): SeedsReport {
  readOptions(seedsOptions, given);
  const found = trySeeds(given, seedsOf(given.seeds));
  return new SeedsReport({ ...found, ...smallestOf(given, found.failing, movesMax) });
}

function trySeeds(
  options: CheckSeedsOptions,
  seeds: readonly number[],
): Pick<SeedsFound, "total" | "failing" | "neverHeld" | "notJudged" | "remarks" | "events"> {
  const failing: FailingSeed[] = [];
  const neverHeld = new Map<string, number>();
  const notJudged = new Set<string>();
  const line = new ProgressLine(options.onProgress);
  const remarks = new SeedsRemarks();
  let events = 0;
  let done = 0;
  for (const seed of seeds) {
    const run = simulate({ ...simulationOf(options, seed), trace: options.check !== undefined });
    done += 1;
    events += run.events;
    for (const name of run.neverHeld) neverHeld.set(name, (neverHeld.get(name) ?? 0) + 1);
    for (const name of run.notJudged) notJudged.add(name);
    let check: "none" | "silent" | "answered" = options.check ? "answered" : "none";
    const wrong = failedCheck(run, options, seed) ?? whatIsWrong(run, options, () => (check = "silent"));
    remarks.add(seed, run, check);
    if (wrong) failing.push({ seed, ...wrong });
    line.show({ done, total: seeds.length, failed: failing.length }, events);
    if (failing.length >= (options.failuresMax ?? Infinity) || wrong?.property === timePasses) break;
  }
  line.clear();
  const never = [...neverHeld].filter(([, times]) => times === done).map(([name]) => name);
  return { total: done, failing, neverHeld: never, notJudged: [...notJudged], remarks: remarks.all, events };
}

const withoutCard = (options: CheckSeedsOptions): CheckSeedsOptions => ({
  ...options,
  properties: options.properties ?? [],
});

/** The caller's own `check` comes first. Where the card's safety ended a run, `check` gets the run played to its end. */
function failedCheck(run: Run, options: CheckSeedsOptions, seed: number): Omit<FailingSeed, "seed"> | undefined {
  if (!run.violation || !options.check || options.properties) return undefined;
  const wrong = whatIsWrong(simulate({ ...simulationOf(withoutCard(options), seed), trace: true }), options);
  return wrong?.property === wholeRun ? wrong : undefined;
}

function whatIsWrong(
  run: Run,
  { check }: CheckSeedsOptions,
  onSilence?: () => void,
): Omit<FailingSeed, "seed"> | undefined {
  const { violation, failure } = run;
  if (violation) return { property: violation.property, sentence: violation.what };
  if (failure) return { property: `${failure.protocol} does not fail`, sentence: failure.reason };
  if (run.timeStopped !== undefined) return { property: timePasses, sentence: run.timeStopped };
  const verdict: unknown = check ? check(run) : true;
  if (verdict === undefined) onSilence?.();
  if ((verdict ?? true) === true) return undefined;
  if (verdict instanceof Promise) throw new Error("check is async; it must return true or a sentence at once");
  return { property: wholeRun, sentence: verdict === false ? "check returned false" : String(verdict) };
}

type Smallest = Pick<SeedsFound, "smallest" | "shrinking" | "fewestFaults" | "replay">;

/** The smallest of the first runs that fail in the same way as the first. */
function smallestOf(options: CheckSeedsOptions, failing: readonly FailingSeed[], movesMax: number): Smallest {
  const [first] = failing;
  if (!first) return { replay: "// There is nothing to replay: all seeds passed." };
  const asItWas = { replay: `simulate({ ...run(${first.seed}), seed: ${first.seed}, properties });` };
  if (options.shrink === false || first.property === timePasses) return asItWas;
  if (first.property === wholeRun) return withFewestFaults(withoutCard(options), first);
  const alike = failing.filter(({ property }) => property === first.property).slice(0, shrinkSeedsMax);
  const simulations = alike.map(({ seed }) => simulationOf(options, seed));
  const smallest = shrinkSmallest(simulations, options.time, movesMax);
  if (!smallest) return asItWas;
  const { seed } = alike[smallest.place]!;
  const { participants, failing: best, effort } = smallest;
  const run = new ScheduledRun(participants, scheduleOf(participants, best), `seed ${seed}, shrunk`);
  return { smallest: run, shrinking: { seed, ...effort, to: run.size }, replay: replayCell(run, seed) };
}

function withFewestFaults(options: CheckSeedsOptions, { seed, sentence }: FailingSeed): Smallest {
  const simulation: SimulateOptions = { ...simulationOf(options, seed), trace: true };
  const run = fewestFaults(simulation, (other) => {
    const wrong = whatIsWrong(other, options);
    return wrong?.property === wholeRun && complaintOf(wrong.sentence) === complaintOf(sentence);
  });
  return { fewestFaults: run, replay: simulationCell(run, seed) };
}

/** Classifies a failure of `check` by the first words of its message, ignoring numbers and names. */
function complaintOf(sentence: string): string {
  const words = sentence.replaceAll(/"[^"]*"/g, "").match(/\b[a-z]{2,}\b/g) ?? [];
  return words
    .slice(0, 4)
    .map((word) => word.replace(/s$/, ""))
    .join(" ");
}
