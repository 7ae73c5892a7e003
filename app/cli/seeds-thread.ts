/** A worker thread of `distlab seeds`: loads the user's file, and checks the seeds that the main thread sends. */
import { parentPort, workerData } from "node:worker_threads";
import { absence, replayCell, checkSeeds, checkSeedsWithin, SeedsReport, spaceTime } from "distlab";
import type { OptionsCode, CheckSeedsOptions, SeedChunk } from "distlab";
import { seedOptionsWithAdversary } from "./user-file/adversary";
import { loadUserFile, seedOptionsOf, messageWithLine } from "./user-file/load";
import type { UserFile } from "./user-file/load";
import { reloadOption } from "./user-file/reload";
import { installPollHook } from "./user-file/watchdog";

/** The thread's `workerData`. */
export interface SeedsWorkerData {
  /** The course's folder. */
  readonly root: string;
  /** The URL of the bundle of the user's file. */
  readonly url: string;
  /** Whether `--adversary` replaces the file's own faults. */
  readonly usesAdversary: boolean;
  /** Whether `--trace` asks for a diagram of the smallest failing run. */
  readonly drawsRun: boolean;
}

const task = workerData as SeedsWorkerData;

/** A request to a thread. For a report, it first shrinks the failing runs of `seedsToShrink`. */
export type SeedsRequest =
  | ({ readonly kind: "check" } & SeedChunk)
  | { readonly kind: "report"; readonly results: SeedResults; readonly seedsToShrink: readonly number[] };

/** The result of checking some seeds, without shrinking: the plain data of a report. */
export type SeedResults = ConstructorParameters<typeof SeedsReport>[0];

export interface FormattedReport {
  readonly text: string;
  /** The code of a notebook cell that replays the smallest failing run. */
  readonly replay: string;
  /** The seed of that run, if one failed. */
  readonly seed?: number | undefined;
}

/** A thread's reply. "failed" reports a thrown error, or a handler that the watchdog has found stuck. */
export type SeedsResponse =
  | ({ readonly kind: "checked" } & SeedResults)
  | ({ readonly kind: "reported" } & FormattedReport)
  | { readonly kind: "failed"; readonly message: string; readonly seed?: number | undefined };

/** The seed being simulated, for the watchdog's message. Undefined while shrinking, whose runs belong to no seed. */
let currentSeed: number | undefined;

/** Whether these bounds, or those of a single node, allow any fault. */
const allowsFaults = (bounds: unknown): boolean =>
  typeof bounds === "number" ? bounds > 0 : Object.values(bounds ?? {}).some(allowsFaults);

/** Whether a run has the option `faults`, if only an empty list, or a network that may make its own. */
function setsFaults(simulation: ReturnType<CheckSeedsOptions["run"]> | undefined): boolean {
  const { loss, duplication, links } = simulation?.network ?? {};
  return simulation?.faults !== undefined || Boolean(loss || duplication || links);
}

const faultsLeftOut = absence(
  "No fault happened: the default export allows some, but seeds reads only the function run, which gives none. " +
    "Add faults to the options that run returns, or faults: [] to check without any.",
);

const optionsOf = task.usesAdversary ? seedOptionsWithAdversary : seedOptionsOf;
let reloading: Pick<CheckSeedsOptions, "reload"> | undefined;

function handleRequest(request: SeedsRequest, file: UserFile): SeedsResponse {
  const options = { ...optionsOf(file), onProgress: () => undefined };
  if (request.kind === "check") {
    const { seeds, effort } = request;
    let hasFaults = false;
    const run: CheckSeedsOptions["run"] = (seed) => {
      const simulation = options.run((currentSeed = seed));
      hasFaults ||= setsFaults(simulation);
      return simulation;
    };
    reloading ??= reloadOption(task.url, optionsOf);
    const results: SeedResults = checkSeedsWithin({ ...options, ...reloading, run, seeds, shrink: false }, effort);
    currentSeed = undefined;
    const lacksFaults = !hasFaults && allowsFaults(file.setup?.faults);
    return { kind: "checked", ...results, ...(lacksFaults && { doubts: [...(results.doubts ?? []), faultsLeftOut] }) };
  }
  const report = new SeedsReport({ ...request.results, ...shrunkRunOf(options, request.seedsToShrink, file) });
  const diagrams = report.smallest && task.drawsRun ? [spaceTime(report.smallest)] : [];
  const seed = report.shrinking?.seed ?? request.seedsToShrink[0];
  return { kind: "reported", text: [report, ...diagrams].join("\n\n"), replay: report.replay, seed };
}

/** The replay of a file that exports no function `run` refers to its default export. */
const fromSetup: OptionsCode = (_seed, simulatedSeed) => `{ ...toSimulation(setup), seed: ${simulatedSeed} }`;

/** A report's fields about the smallest run of these failing seeds. */
function shrunkRunOf(options: CheckSeedsOptions, seeds: readonly number[], file: UserFile): Partial<SeedResults> {
  if (seeds.length === 0) return { replay: "" };
  const { smallest, shrinking, fewestFaults, replay, whyUnshrunk } = checkSeeds({ ...options, seeds });
  if (smallest && shrinking)
    return { smallest, shrinking, replay: file.runExport ? replay : replayCell(smallest, shrinking.seed, fromSetup) };
  return {
    replay: file.runExport ? replay : `simulate(${fromSetup(seeds[0]!, String(seeds[0]))});`,
    ...(fewestFaults && { fewestFaults }),
    ...(whyUnshrunk !== undefined && { whyUnshrunk }),
  };
}

// Another thread polls this one to detect a handler that never returns.
installPollHook((message) =>
  parentPort!.postMessage({ kind: "failed", message, seed: currentSeed } satisfies SeedsResponse, []),
);

let filePromise: Promise<UserFile> | undefined;

parentPort!.on("message", (request: SeedsRequest) => {
  void (filePromise ??= loadUserFile(task.url))
    .then((file) => handleRequest(request, file))
    .catch((error: unknown): SeedsResponse => ({ kind: "failed", message: messageWithLine(error) }))
    .then((reply) => parentPort!.postMessage(reply, []));
});
