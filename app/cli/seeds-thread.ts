/** A thread of `distlab seeds`: loads the user's file, and tries the seeds that it is given. */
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
  readonly isAttacked: boolean;
}

const task = workerData as Task;

/** A request to a thread: `try` checks seeds; `tell` shrinks the first failing runs and formats the report. */
export type Asked =
  | { readonly kind: "try"; readonly seeds: readonly number[] }
  | { readonly kind: "tell"; readonly found: Tried; readonly alike: readonly number[] };

export type Tried = Pick<SeedsReport, "total" | "failing" | "neverHeld" | "notJudged" | "remarks" | "events">;

export interface Told {
  readonly text: string;
  readonly replay: string;
}

export type Answer =
  | ({ readonly kind: "tried" } & Tried)
  | ({ readonly kind: "told" } & Told)
  | { readonly kind: "failed"; readonly message: string };

function answer(asked: Asked, file: OwnFile): Answer {
  const options = { ...(task.isAttacked ? attacked : toSimulate)(file), onProgress: () => undefined };
  if (asked.kind === "try") {
    const { total, failing, neverHeld, notJudged, remarks, events } = checkSeeds({
      ...options,
      seeds: asked.seeds,
      shrink: false,
    });
    return { kind: "tried", total, failing, neverHeld, notJudged, remarks: [...remarks, ...file.remarks], events };
  }
  const small = asked.alike.length === 0 ? { replay: "" } : checkSeeds({ ...options, seeds: asked.alike });
  const report = new SeedsReport({ ...small, ...asked.found });
  const drawn = report.smallest && file.setup ? [spaceTime(report.smallest)] : [];
  // The replay cell assumes a function `run`, so it is adapted for a file without one.
  const replay = file.runIn
    ? report.replay
    : report.replay.replace(/\.\.\.run\(\d+\)(.*), properties/, "...toSimulation(setup)$1");
  return { kind: "told", text: [report, ...drawn].join("\n\n"), replay };
}

answerLooks((message) => parentPort!.postMessage({ kind: "failed", message } satisfies Answer, []));

let loading: Promise<OwnFile> | undefined;

parentPort!.on("message", (asked: Asked) => {
  void (loading ??= load(task.url))
    .then((file) => answer(asked, file))
    .catch((error: unknown): Answer => ({ kind: "failed", message: withLine(error) }))
    .then((reply) => parentPort!.postMessage(reply, []));
});
