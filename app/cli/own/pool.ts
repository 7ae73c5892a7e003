/** A pool of worker threads that check seeds, one chunk at a time. */
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { CommandError } from "../errors";
import type { Answer, Asked, Task, Told, Tried } from "../seeds-thread";
import { watchWorkers } from "./watchdog";

/** One thread. It does one thing at a time. */
class Thread {
  private readonly worker: Worker;
  private settle: { readonly resolve: (answer: Answer | undefined) => void; readonly reject: (error: Error) => void } =
    { resolve: () => undefined, reject: () => undefined };

  constructor(program: string, task: Task, file: string) {
    this.worker = new Worker(program, { workerData: task });
    this.worker.on("message", (answer: Answer) => {
      if (answer.kind === "failed") this.settle.reject(new CommandError(`${file}: ${answer.message}`));
      else this.settle.resolve(answer);
    });
    this.worker.on("error", (error: Error) => this.settle.reject(new CommandError(`${file}: ${error.message}`)));
    this.worker.on("exit", () => this.settle.resolve(undefined));
  }

  /** Sends a request. Resolves to undefined if the thread exits before it replies. */
  ask(asked: Asked): Promise<Answer | undefined> {
    return new Promise((resolve, reject) => {
      this.settle = { resolve, reject };
      this.worker.postMessage(asked, []);
    });
  }

  async end(): Promise<void> {
    await this.worker.terminate();
  }
}

export class Pool {
  private readonly threads: readonly Thread[];
  private ended = false;
  private readonly endWatch = watchWorkers();

  constructor(root: string, task: Task, count: number, file: string) {
    const program = join(root, "app/dist/cli/seeds-thread.js");
    this.threads = Array.from({ length: count }, () => new Thread(program, task, file));
  }

  /** Checks all chunks, and calls `onTried` with each result. Stops early after `end`. */
  async tryAll(chunks: readonly (readonly number[])[], onTried: (tried: Tried) => void): Promise<void> {
    let next = 0;
    const work = async (thread: Thread): Promise<void> => {
      while (next < chunks.length && !this.ended) {
        const answer = await thread.ask({ kind: "try", seeds: chunks[next++]! });
        if (answer?.kind !== "tried") continue;
        onTried(answer);
        // Simulated time has stopped. Each further seed would take a million events to show the same.
        if (answer.failing.at(-1)?.property === "time passes") next = chunks.length;
      }
    };
    await Promise.all(this.threads.map(work));
  }

  async tell(found: Tried, alike: readonly number[]): Promise<Told> {
    const answer = this.ended ? undefined : await this.threads[0]!.ask({ kind: "tell", found, alike });
    return answer?.kind === "told" ? answer : { text: "", replay: "" };
  }

  async end(): Promise<void> {
    this.ended = true;
    this.endWatch();
    await Promise.all(this.threads.map((thread) => thread.end()));
  }
}
