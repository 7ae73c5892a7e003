/**
 * Detects a handler that never returns. Its thread is blocked, so another thread polls it once a second through the
 * inspector. That adds no cost per step, and finds the handler's current line.
 */
import { closeSync, writeSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { runningHandler } from "distlab";
import type { Context } from "../context";
import { exitCodes } from "../errors";
import { messageWithLine } from "./load";

const pollIntervalMs = 1000;
/** A handler is stuck after this many polls. Counting polls, not time, avoids false alarms on a suspended machine. */
const maxPolls = 10;
/** The key of the poll hook: the global function that each poll calls inside the watched thread. */
const pollHookName = "distlab.look";
const pollRequest = { expression: `globalThis[Symbol.for("${pollHookName}")]?.()` };

/** Node's inspector. Undefined if Node lacks it, or if a debugger may be pausing a handler. */
function loadInspector(): typeof import("node:inspector") | undefined {
  const inspectorModule = process.features.inspector ? process.getBuiltinModule("node:inspector") : undefined;
  return inspectorModule?.url() === undefined ? inspectorModule : undefined;
}

/** Installs the poll hook in the thread that runs handlers. `onStuck` is called inside the stuck handler. */
export function installPollHook(onStuck: (message: string) => void): void {
  Reflect.set(globalThis, Symbol.for(pollHookName), () => {
    const { name, looks: pollCount } = runningHandler() ?? {};
    if (pollCount !== maxPolls) return;
    const message = `${name} has not returned after ${(maxPolls * pollIntervalMs) / 1000} s`;
    const advice = "A handler cannot wait in a loop: return, and go on when the next message arrives or a timer fires.";
    onStuck(`${messageWithLine(new Error(message))}\n  ${advice}`);
  });
}

/** Starts a watchdog that exits the process with an error if a handler in the main thread never returns. */
export function watchMainThread(file: string, { error }: Context): void {
  if (loadInspector() === undefined) return;
  installPollHook((message) => {
    writeSync(2, `${error.style("red", "error:")} ${file}: ${message}\n`);
    // Close stderr, or Node would print "Waiting for the debugger to disconnect" on exit.
    closeSync(2);
    process.exit(exitCodes.failed);
  });
  const pollerScript = `
    const { Session } = process.getBuiltinModule("node:inspector");
    setInterval(() => {
      const session = new Session();
      session.connectToMainThread();
      session.post("Runtime.evaluate", ${JSON.stringify(pollRequest)});
      session.disconnect();
    }, ${pollIntervalMs});`;
  new Worker(pollerScript, { eval: true }).on("error", () => undefined).unref();
}

/** Polls all workers, each of which has called `installPollHook`. @returns a function that stops polling */
export function watchWorkers(): () => void {
  const inspectorModule = loadInspector();
  if (inspectorModule === undefined) return () => undefined;
  const session = new inspectorModule.Session();
  const workers = new Set<string>();
  session.connect();
  session.on("NodeWorker.attachedToWorker", ({ params }) => workers.add(params.sessionId));
  session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  const message = JSON.stringify({ id: 1, method: "Runtime.evaluate", params: pollRequest });
  const timer = setInterval(() => {
    for (const sessionId of workers) session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
  }, pollIntervalMs);
  return () => {
    clearInterval(timer);
    session.disconnect();
  };
}
