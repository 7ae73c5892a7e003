/**
 * Detects a handler that never returns. Its thread is blocked, so another thread polls it once a second through the
 * inspector. That adds no cost per step, and finds the handler's current line.
 */
import { closeSync, writeSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { runningHandler } from "distlab";
import type { Context } from "../context";
import { exitCodes } from "../errors";
import { withLine } from "./file";

const lookEveryMs = 1000;
/** The limit counts polls, not seconds, so that a suspended machine causes no false alarm. */
const looksMax = 10;
const lookName = "distlab.look";
const look = { expression: `globalThis[Symbol.for("${lookName}")]?.()` };

/** Node's inspector. Undefined if Node lacks it, or if a debugger may be pausing a handler. */
function inspector(): typeof import("node:inspector") | undefined {
  const found = process.features.inspector ? process.getBuiltinModule("node:inspector") : undefined;
  return found?.url() === undefined ? found : undefined;
}

/** Installs the poll hook in the thread that runs handlers. `onEndless` is called inside the stuck handler. */
export function answerLooks(onEndless: (message: string) => void): void {
  Reflect.set(globalThis, Symbol.for(lookName), () => {
    const { name, looks } = runningHandler() ?? {};
    if (looks !== looksMax) return;
    const message = `${name} has not returned after ${(looksMax * lookEveryMs) / 1000} s`;
    const advice = "A handler cannot wait in a loop: return, and go on when the next message arrives or a timer fires.";
    onEndless(`${withLine(new Error(message))}\n  ${advice}`);
  });
}

/** Ends the process with an error where a handler in the main thread never returns. */
export function watchThisThread(file: string, { error }: Context): void {
  if (inspector() === undefined) return;
  answerLooks((message) => {
    writeSync(2, `${error.style("red", "error:")} ${file}: ${message}\n`);
    // Node would add that it waits for a debugger.
    closeSync(2);
    process.exit(exitCodes.failed);
  });
  const program = `
    const { Session } = process.getBuiltinModule("node:inspector");
    setInterval(() => {
      const session = new Session();
      session.connectToMainThread();
      session.post("Runtime.evaluate", ${JSON.stringify(look)});
      session.disconnect();
    }, ${lookEveryMs});`;
  new Worker(program, { eval: true }).on("error", () => undefined).unref();
}

/** Polls all workers, each of which has called `answerLooks`. @returns a function that stops polling */
export function watchWorkers(): () => void {
  const found = inspector();
  if (found === undefined) return () => undefined;
  const session = new found.Session();
  const workers = new Set<string>();
  session.connect();
  session.on("NodeWorker.attachedToWorker", ({ params }) => workers.add(params.sessionId));
  session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  const message = JSON.stringify({ id: 1, method: "Runtime.evaluate", params: look });
  const timer = setInterval(() => {
    for (const sessionId of workers) session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
  }, lookEveryMs);
  return () => {
    clearInterval(timer);
    session.disconnect();
  };
}
