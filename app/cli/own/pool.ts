/** A pool of worker threads that check seeds, one chunk at a time. */
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { CommandError } from "../errors";
import type { Answer, Asked, Task, Told, Tried } from "../seeds-thread";
import { watchWorkers } from "./watchdog";

/** A worker thread that handles one request at a time. */
class SeedsWorker {
  private readonly worker: Worker;
  private settle: {
    readonly resolve: (response: Answer | undefined) => void;
    readonly reject: (error: Error) => void;
  } = { resolve: () => undefined, reject: () => undefined };

  constructor(workerScript: string, task: Task, file: string) {
    this.worker = new Worker(workerScript, { workerData: task });
    this.worker.on("message", (response: Answer) => {
      if (response.kind === "failed") this.settle.reject(new CommandError(`${file}: ${response.message}`));
      else this.settle.resolve(response);
    });
    this.worker.on("error", (error: Error) => this.settle.reject(new CommandError(`${file}: ${error.message}`)));
    this.worker.on("exit", () => this.settle.resolve(undefined));
  }

  /** Sends a request. Resolves to undefined if the thread exits before it replies. */
  ask(request: Asked): Promise<Answer | undefined> {
    return new Promise((resolve, reject) => {
      this.settle = { resolve, reject };
      this.worker.postMessage(request, []);
    });
  }

  async end(): Promise<void> {
    await this.worker.terminate();
  }
}

export class Pool {
  private readonly threads: readonly SeedsWorker[];
  private ended = false;
  private readonly endWatch = watchWorkers();

  constructor(root: string, task: Task, count: number, file: string) {
    const workerScript = join(root, "app/dist/cli/seeds-thread.js");
    this.threads = Array.from({ length: count }, () => new SeedsWorker(workerScript, task, file));
  }

  /** Checks all chunks, and calls `onResults` with each result. Stops early after `end`. */
  async tryAll(chunks: readonly (readonly number[])[], onResults: (results: Tried) => void): Promise<void> {
    let nextChunk = 0;
    const work = async (thread: SeedsWorker): Promise<void> => {
      while (nextChunk < chunks.length && !this.ended) {
        const response = await thread.ask({ kind: "try", seeds: chunks[nextChunk++]! });
        if (response?.kind !== "tried") continue;
        onResults(response);
        // The protocol loops without advancing simulated time. Skip the remaining seeds, each of which would take a
        // million events to fail in the same way.
        if (response.failing.at(-1)?.property === "time passes") nextChunk = chunks.length;
      }
    };
    await Promise.all(this.threads.map(work));
  }

  /** Asks a worker to shrink the runs of the given failing seeds, and to format the report. */
  async tell(results: Tried, seedsToShrink: readonly number[]): Promise<Told> {
    const response = this.ended
      ? undefined
      : await this.threads[0]!.ask({ kind: "tell", found: results, alike: seedsToShrink });
    return response?.kind === "told" ? response : { text: "", replay: "" };
  }

  async end(): Promise<void> {
    this.ended = true;
    this.endWatch();
    await Promise.all(this.threads.map((thread) => thread.end()));
  }
}
