/** A worker thread of `distlab seeds`: loads the user's file, and checks the seeds that the main thread sends. */
import { parentPort, workerData } from "node:worker_threads";
import { checkSeeds, SeedsReport, spaceTime } from "distlab";
import { seedOptionsWithAdversary } from "./user-file/adversary";
import { loadUserFile, seedOptionsOf, messageWithLine } from "./user-file/load";
import type { UserFile } from "./user-file/load";
import { installPollHook } from "./user-file/watchdog";

/** The thread's `workerData`. */
export interface SeedsWorkerData {
  /** The URL of the bundle of the user's file. */
  readonly url: string;
  /** Whether `--adversary` replaces the file's own faults. */
  readonly usesAdversary: boolean;
}

const task = workerData as SeedsWorkerData;

/** A request to a thread. For a report, it first shrinks the failing runs of `seedsToShrink`. */
export type SeedsRequest =
  | { readonly kind: "check"; readonly seeds: readonly number[] }
  | { readonly kind: "report"; readonly results: SeedResults; readonly seedsToShrink: readonly number[] };

/**
 * The result of checking some seeds, without shrinking. `total` counts seeds, and `events` simulated events.
 * `neverHeld` names the `sometimes` properties that held in no run, and `notJudged` those that runs cannot decide.
 */
export type SeedResults = Pick<SeedsReport, "total" | "failing" | "neverHeld" | "notJudged" | "remarks" | "events">;

export interface FormattedReport {
  readonly text: string;
  /** The code of a notebook cell that replays the smallest failing run. */
  readonly replay: string;
}

/** A thread's reply. It has also failed if a handler is stuck. */
export type SeedsResponse =
  | ({ readonly kind: "checked" } & SeedResults)
  | ({ readonly kind: "reported" } & FormattedReport)
  | { readonly kind: "failed"; readonly message: string };

function handleRequest(request: SeedsRequest, file: UserFile): SeedsResponse {
  const options = {
    ...(task.usesAdversary ? seedOptionsWithAdversary : seedOptionsOf)(file),
    onProgress: () => undefined,
  };
  if (request.kind === "check") {
    const { total, failing, neverHeld, notJudged, remarks, events } = checkSeeds({
      ...options,
      seeds: request.seeds,
      shrink: false,
    });
    return { kind: "checked", total, failing, neverHeld, notJudged, remarks: [...remarks, ...file.remarks], events };
  }
  const shrunkReport =
    request.seedsToShrink.length === 0 ? { replay: "" } : checkSeeds({ ...options, seeds: request.seedsToShrink });
  const report = new SeedsReport({ ...shrunkReport, ...request.results });
  const diagrams = report.smallest && file.setup ? [spaceTime(report.smallest)] : [];
  // The generated replay code calls `run(seed)`. If the file exports no `run`, use its `setup` instead.
  const replay = file.runExport
    ? report.replay
    : report.replay.replace(/\.\.\.run\(\d+\)(.*), properties/, "...toSimulation(setup)$1");
  return { kind: "reported", text: [report, ...diagrams].join("\n\n"), replay };
}

// Another thread polls this one to detect a handler that never returns.
installPollHook((message) => parentPort!.postMessage({ kind: "failed", message } satisfies SeedsResponse, []));

let filePromise: Promise<UserFile> | undefined;

parentPort!.on("message", (request: SeedsRequest) => {
  void (filePromise ??= loadUserFile(task.url))
    .then((file) => handleRequest(request, file))
    .catch((error: unknown): SeedsResponse => ({ kind: "failed", message: messageWithLine(error) }))
    .then((reply) => parentPort!.postMessage(reply, []));
});
