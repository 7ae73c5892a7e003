/** The entry point of the worker thread of judge-process.ts: it judges one answer after the other. */
import { parentPort } from "node:worker_threads";
import { judgeScript } from "./judge";
import { exerciseOf } from "../loader";
import { library } from "../modules";
import type { Task } from "./messages";

if (parentPort !== null) {
  const port = parentPort;
  port.on("message", ({ checks, judgement }: Task) => {
    judgeScript(exerciseOf(checks), judgement, (message) => port.postMessage(message));
  });
  // Preload the library before the first task.
  library();
}
