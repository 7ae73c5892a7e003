/** A pool of worker threads that check seeds, one chunk at a time. */
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import type { SeedChunk } from "distlab";
import type { SeedsResponse, SeedsRequest, SeedsWorkerData, FormattedReport, SeedResults } from "../seeds-thread";
import { watchWorkers } from "./watchdog";

/** Makes the error for a thread's failure. `seed` is the one that it was simulating, if any. */
type ErrorOf = (message: string, seed?: number) => Error;

const terminateAgainMs = 100;

/** A worker thread that handles one request at a time. */
class SeedsWorker {
  private readonly worker: Worker;
  private pendingRequest: {
    readonly resolve: (response: SeedsResponse | undefined) => void;
    readonly reject: (error: Error) => void;
  } = { resolve: () => undefined, reject: () => undefined };

  constructor(workerScript: string, task: SeedsWorkerData, errorOf: ErrorOf) {
    this.worker = new Worker(workerScript, { workerData: task });
    this.worker.on("message", (response: SeedsResponse) => {
      if (response.kind === "failed") this.pendingRequest.reject(errorOf(response.message, response.seed));
      else this.pendingRequest.resolve(response);
    });
    this.worker.on("error", (error: Error) => this.pendingRequest.reject(errorOf(error.message)));
    this.worker.on("exit", () => this.pendingRequest.resolve(undefined));
  }

  /** Sends a request. Resolves to undefined if the thread exits before it replies. */
  send(request: SeedsRequest): Promise<SeedsResponse | undefined> {
    return new Promise((resolve, reject) => {
      this.pendingRequest = { resolve, reject };
      this.worker.postMessage(request, []);
    });
  }

  async end(): Promise<void> {
    // Repeat `terminate`: a call during the watchdog's poll ends only that poll, and an endless handler would go on.
    const repeating = setInterval(() => void this.worker.terminate(), terminateAgainMs);
    await this.worker.terminate();
    clearInterval(repeating);
  }
}

export class WorkerPool {
  private readonly threads: readonly SeedsWorker[];
  private ended = false;
  private readonly stopWatchdog = watchWorkers();

  constructor(task: SeedsWorkerData, threadCount: number, errorOf: ErrorOf) {
    const workerScript = join(task.root, "app/dist/cli/seeds-thread.js");
    this.threads = Array.from({ length: threadCount }, () => new SeedsWorker(workerScript, task, errorOf));
  }

  /** Checks all chunks, and calls `onResults` with each result. Stops early after `end`. */
  async checkChunks(
    chunks: readonly SeedChunk[],
    onResults: (results: SeedResults, chunk: SeedChunk) => void,
  ): Promise<void> {
    let nextChunk = 0;
    const work = async (thread: SeedsWorker): Promise<void> => {
      while (nextChunk < chunks.length && !this.ended) {
        const chunk = chunks[nextChunk++]!;
        const response = await thread.send({ kind: "check", ...chunk });
        if (response?.kind !== "checked") continue;
        onResults(response, chunk);
        // The protocol loops without advancing simulated time. Skip the remaining seeds, each of which would take a
        // million events to fail in the same way.
        if (response.failing.at(-1)?.property === "time passes") nextChunk = chunks.length;
      }
    };
    await Promise.all(this.threads.map(work));
  }

  /** Asks a worker to shrink the runs of the given failing seeds, and to format the report. */
  async shrinkAndFormat(results: SeedResults, seedsToShrink: readonly number[]): Promise<FormattedReport> {
    const response = this.ended ? undefined : await this.threads[0]!.send({ kind: "report", results, seedsToShrink });
    return response?.kind === "reported" ? response : { text: "", replay: "" };
  }

  async end(): Promise<void> {
    this.ended = true;
    this.stopWatchdog();
    await Promise.all(this.threads.map((thread) => thread.end()));
  }
}
