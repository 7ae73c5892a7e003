/** A worker thread of `distlab seeds`: loads the user's file, and checks the seeds that the main thread sends. */
import { parentPort, workerData } from "node:worker_threads";
import { checkSeeds, SeedsReport, spaceTime } from "distlab";
import { attacked } from "./own/attacked";
import { load, toSimulate, withLine } from "./own/file";
import type { OwnFile } from "./own/file";
import { answerLooks } from "./own/watchdog";

/** The thread's `workerData`. */
export interface Task {
  /** The URL of the bundle of the user's file. */
  readonly url: string;
  /** Whether `--adversary` replaces the file's own faults. */
  readonly isAttacked: boolean;
}

const task = workerData as Task;

/** A request to a thread: `try` checks seeds; `tell` shrinks the first failing runs and formats the report. */
export type Asked =
  | { readonly kind: "try"; readonly seeds: readonly number[] }
  | { readonly kind: "tell"; readonly found: Tried; readonly alike: readonly number[] };

/** The result of checking some seeds, without shrinking. */
export type Tried = Pick<SeedsReport, "total" | "failing" | "neverHeld" | "notJudged" | "remarks" | "events">;

export interface Told {
  readonly text: string;
  /** The code of a notebook cell that replays the smallest failing run. */
  readonly replay: string;
}

export type Answer =
  | ({ readonly kind: "tried" } & Tried)
  | ({ readonly kind: "told" } & Told)
  | { readonly kind: "failed"; readonly message: string };

function handleRequest(request: Asked, file: OwnFile): Answer {
  const options = { ...(task.isAttacked ? attacked : toSimulate)(file), onProgress: () => undefined };
  if (request.kind === "try") {
    const { total, failing, neverHeld, notJudged, remarks, events } = checkSeeds({
      ...options,
      seeds: request.seeds,
      shrink: false,
    });
    return { kind: "tried", total, failing, neverHeld, notJudged, remarks: [...remarks, ...file.remarks], events };
  }
  const shrunkReport = request.alike.length === 0 ? { replay: "" } : checkSeeds({ ...options, seeds: request.alike });
  const report = new SeedsReport({ ...shrunkReport, ...request.found });
  const diagrams = report.smallest && file.setup ? [spaceTime(report.smallest)] : [];
  // The generated replay code calls `run(seed)`. If the file exports no `run`, use its `setup` instead.
  const replay = file.runIn
    ? report.replay
    : report.replay.replace(/\.\.\.run\(\d+\)(.*), properties/, "...toSimulation(setup)$1");
  return { kind: "told", text: [report, ...diagrams].join("\n\n"), replay };
}

answerLooks((message) => parentPort!.postMessage({ kind: "failed", message } satisfies Answer, []));

let filePromise: Promise<OwnFile> | undefined;

parentPort!.on("message", (request: Asked) => {
  void (filePromise ??= load(task.url))
    .then((file) => handleRequest(request, file))
    .catch((error: unknown): Answer => ({ kind: "failed", message: withLine(error) }))
    .then((reply) => parentPort!.postMessage(reply, []));
});
