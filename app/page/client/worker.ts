/**
 * The one way in which the page starts a worker. It begins as a few letters whose address is a `data:` one, and gets its
 * program by message: so it starts from a server, from a file and in a frame alike, and belongs to no site. What runs in
 * it cannot reach what the reader has saved.
 */
import { neededBrowsers } from "../browsers";

export const starter = `data:text/javascript,${encodeURIComponent("onmessage = ({ data }) => (0, eval)(data)")}`;

/** A browser's worker, as far as it is used here: tests have their own. */
interface BrowserWorker {
  postMessage(message: unknown, transfer: readonly never[]): void;
  addEventListener(
    type: string,
    listener: (event: { readonly data: unknown; readonly message?: string }) => void,
  ): void;
  terminate(): void;
}

interface WithWorkers {
  readonly Worker: new (address: string) => BrowserWorker;
}

/** A worker that runs. */
export interface RunningWorker {
  send(message: unknown): void;
  end(): void;
}

/** What a browser cannot read of a program is newer than the browser. */
export const faultIn = (message = "the browser gave no reason"): string =>
  message.includes("SyntaxError") ? `this browser cannot read its program. ${neededBrowsers} (${message})` : message;

/** Why a worker ended that the browser has ended together with its frame. */
export const outOfMemory = "it needed more memory than the browser gives";

/** @param program a script; it sets its own `onmessage` */
export function startWorker(
  program: string,
  onMessage: (data: unknown) => void,
  onFault: (why: string) => void,
): RunningWorker {
  const { Worker } = globalThis as unknown as WithWorkers;
  const worker = new Worker(starter);
  worker.addEventListener("message", ({ data }) => onMessage(data));
  worker.addEventListener("error", ({ message }) => onFault(faultIn(message)));
  worker.postMessage(program, []);
  return { send: (message) => worker.postMessage(message, []), end: () => worker.terminate() };
}

export type StartWorker = typeof startWorker;

/** Where the kernel's programs come from. */
export interface KernelFiles {
  text(name: string): Promise<string>;
  bytes(name: string): Promise<ArrayBuffer>;
  /** How workers start, if the page may not do it itself. */
  readonly start?: StartWorker;
  /** How those start that judge answers, which may use up the memory. Default: as all others. */
  readonly startJudge?: StartWorker;
}
