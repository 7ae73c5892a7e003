/**
 * Patches `process` for cells: stdout and stderr go to the notebook, `process.exit` throws, and uncaught errors are
 * reported instead of ending the kernel.
 */
import { writeSync } from "node:fs";
import { Writable } from "node:stream";
import type { Cell } from "./cell";
import { carryCells, cellOfPromise, currentCell, leaveCell } from "./context";

/** A cell tried to end the process. */
export class ProcessExit extends Error {
  override readonly name = "ProcessExit";
}

export interface SurroundingsOptions {
  /** The newest cell, which receives output that belongs to no cell; undefined before the first. */
  readonly newest: () => Cell | undefined;
  /** SIGINT has come while no cell's synchronous code ran. */
  readonly onInterrupt: () => void;
  /** Called with an uncaught error and the cell that it belongs to. */
  readonly onUncaught: (error: unknown, kind: "exception" | "rejection", cell: Cell | undefined) => void;
}

/**
 * A stream that prints below the cell. Node's own stream must never be accessed: creating it changes the mode of a file
 * descriptor shared with the parent process, which truncates Jupyter's own output.
 */
function cellStream(name: "stdout" | "stderr", cell: () => Cell | undefined): Writable {
  type Callback = (error?: Error | null) => void;
  const write = (chunk: string | Uint8Array, encoding?: BufferEncoding | Callback, callback?: Callback): boolean => {
    const done = typeof encoding === "function" ? encoding : callback;
    const text = typeof chunk === "string" && isBinary(encoding) ? Buffer.from(chunk, encoding) : chunk;
    cell()?.print(name, text);
    if (done !== undefined) process.nextTick(done);
    return true;
  };
  return Object.assign(new Writable(), { write, fd: name === "stdout" ? 1 : 2 });
}

function replaceStream(name: "stdout" | "stderr", cell: () => Cell | undefined): void {
  const stream = cellStream(name, cell);
  Object.defineProperty(process, name, { configurable: true, enumerable: true, get: () => stream });
}

/** True for encodings in which a string stands for other bytes than its own UTF-8. */
function isBinary(encoding: unknown): encoding is "hex" | "base64" | "base64url" | "latin1" | "binary" | "utf16le" {
  return typeof encoding === "string" && !["utf8", "utf-8", "buffer"].includes(encoding);
}

function forbid(what: string): () => never {
  return () => {
    throw new ProcessExit(
      `${what} was called. A cell cannot end the kernel; nothing after the call has run, and your variables are kept. ` +
        "To start afresh, restart the kernel.",
    );
  };
}

/** The kernel itself ends by a signal, so it needs none of these. */
function forbidExit(): void {
  process.exit = (code?: number | string | null) => forbid(`process.exit(${code ?? ""})`)() as never;
  process.abort = forbid("process.abort()");
  Reflect.set(process, "reallyExit", forbid("process.reallyExit()"));
}

/**
 * An interrupt inside Node's timer list corrupts it, and every later turn of the event loop throws. That cannot be
 * repaired, so the kernel reports it and exits.
 */
function endIfTimersAreBroken(error: unknown): void {
  const isTorn = error instanceof TypeError && /reading '_idle(?:Next|Prev)'/.test(error.message);
  if (!isTorn) return;
  writeSync(2, "distlab kernel: an interrupt has torn Node's timers; the kernel ends and has to be restarted\n");
  process.kill(process.pid, "SIGKILL");
}

/** Changes the process; once, before the first cell runs. */
export function prepareSurroundings({ newest, onInterrupt, onUncaught }: SurroundingsOptions): void {
  const cell = () => currentCell() ?? newest();
  replaceStream("stdout", cell);
  replaceStream("stderr", cell);
  console.clear = () => cell()?.clear();
  process.on("uncaughtException", (error) => {
    endIfTimersAreBroken(error);
    const thrower = cell();
    leaveCell();
    onUncaught(error, "exception", thrower);
  });
  process.on("unhandledRejection", (reason, promise) => {
    onUncaught(reason, "rejection", cellOfPromise(promise) ?? newest());
  });
  process.on("SIGINT", onInterrupt);
  carryCells();
  forbidExit();
}
