/**
 * The entry point of a judge process (pool.ts). Answers are judged in a worker thread, so that the main thread is
 * always free to watch memory use and to notice when the parent is gone.
 */
import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { tookMemory } from "./messages";
import type { Told } from "./messages";

/** The memory used besides the answer: Node, the library, and uncollected garbage. */
const overheadMb = 256;
const lookMs = 50;

/** Ends the process, whatever its threads do. `process.exit()` would wait for them. */
const end = (): void => void process.kill(process.pid, "SIGKILL");

function serve(memoryMbMax: number): void {
  const tell = (told: Told, then?: () => void): void => void process.send!(told, undefined, undefined, then);
  const resourceLimits = { maxOldGenerationSizeMb: memoryMbMax };
  const worker = new Worker(join(__dirname, "worker.js"), { resourceLimits, stdout: true, stderr: true });
  let watch: ReturnType<typeof setInterval> | undefined;
  const endBy = (told: Told): void => {
    clearInterval(watch);
    tell(told);
    tell({ kind: "done" }, end);
  };
  const endByMemory = (): void => endBy({ kind: "unfinished", what: `the answer ${tookMemory(memoryMbMax)}` });
  const look = (): void => {
    if (process.memoryUsage.rss() / 2 ** 20 > memoryMbMax + overheadMb) endByMemory();
  };
  process.on("disconnect", end);
  process.on("message", (task) => {
    watch = setInterval(look, lookMs);
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
    worker.postMessage(task);
  });
  worker.on("message", (told: Told) => {
    if (told.kind === "done") clearInterval(watch);
    tell(told);
  });
  worker.on("error", (error: Error & { readonly code?: string }) => {
    if (error.code === "ERR_WORKER_OUT_OF_MEMORY") endByMemory();
    else endBy({ kind: "problem", problem: `the answer could not be checked: ${error.message}` });
  });
}

if (require.main === module) serve(Number(process.argv[2]));
