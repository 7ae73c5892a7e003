/**
 * Starts all of the page's workers. A worker boots from a tiny `data:` URL and receives its script by message, which
 * works from a server, a file or an iframe. Its origin is opaque, so its code cannot reach the reader's storage.
 */
import { browserRequirements } from "../supported-browsers";

export const bootstrapUrl = `data:text/javascript,${encodeURIComponent("onmessage = ({ data }) => (0, eval)(data)")}`;

/** The part of the `Worker` interface that is used here. Tests supply a fake. */
interface BrowserWorker {
  postMessage(message: unknown, transfer: readonly never[]): void;
  addEventListener(
    type: string,
    listener: (event: { readonly data: unknown; readonly message?: string }) => void,
  ): void;
  terminate(): void;
}

interface WorkerGlobals {
  readonly Worker: new (address: string) => BrowserWorker;
}

export interface RunningWorker {
  send(message: unknown): void;
  /** Terminates the worker. */
  end(): void;
}

/** Describes a worker's error. A syntax error means that the browser is too old for the script. */
export const describeWorkerError = (message = "the browser gave no reason"): string =>
  message.includes("SyntaxError")
    ? `this browser cannot read its program. ${browserRequirements} (${message})`
    : message;

/** The reason reported when the browser kills a worker together with its iframe. */
export const outOfMemoryReason = "it needed more memory than the browser gives";

/** @param program a script; it sets its own `onmessage` */
export function startWorker(
  program: string,
  onMessage: (data: unknown) => void,
  onError: (reason: string) => void,
): RunningWorker {
  const { Worker } = globalThis as unknown as WorkerGlobals;
  const worker = new Worker(bootstrapUrl);
  worker.addEventListener("message", ({ data }) => onMessage(data));
  worker.addEventListener("error", ({ message }) => onError(describeWorkerError(message)));
  worker.postMessage(program, []);
  return { send: (message) => worker.postMessage(message, []), end: () => worker.terminate() };
}

export type StartWorker = typeof startWorker;

/** Loads the kernel's scripts and data files. */
export interface KernelFiles {
  text(name: string): Promise<string>;
  bytes(name: string): Promise<ArrayBuffer>;
  /** Replaces `startWorker` where the page's content security policy forbids workers. */
  readonly start?: StartWorker;
  /** Starts the workers that judge answers, which may run out of memory. Default: `start`. */
  readonly startJudge?: StartWorker;
}
