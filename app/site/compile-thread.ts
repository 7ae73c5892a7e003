/** The thread's side of compile-all.ts: one chapter for each message. */
import { parentPort, workerData } from "node:worker_threads";
import { compileChapter, openCompiler, type SourceCell } from "./compile";

const compile = openCompiler(workerData as string);
parentPort?.on("message", (cells: readonly SourceCell[]) => {
  parentPort?.postMessage(JSON.stringify(compileChapter(compile, cells)), []);
});
