/** The worker thread of compile-all.ts: compiles one chapter per message, and replies with the result as JSON. */
import { parentPort, workerData } from "node:worker_threads";
import { compileChapter, openCompiler, type SourceCell } from "./compile";

const compile = openCompiler(workerData as string);
parentPort?.on("message", (cells: readonly SourceCell[]) => {
  parentPort?.postMessage(JSON.stringify(compileChapter(compile, cells)), []);
});
