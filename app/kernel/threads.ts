/**
 * Messages between the kernel's threads. The wire thread owns the sockets, so that it receives an interrupt, a shutdown
 * or a heartbeat while a cell keeps the main thread busy; the main thread runs the cells. A third thread compiles.
 */
import type { MessagePort } from "node:worker_threads";
import type { Channel, Header, RoutedMessage } from "./messages";

/** The wire thread's `workerData`. */
export interface WireOptions {
  readonly kind: "wire";
  readonly connectionFile: string;
  readonly port: MessagePort;
  /** Shared memory: see `slot` and `phase`. */
  readonly shared: SharedArrayBuffer;
  /** A file descriptor that reads as ended when our parent dies; undefined when the parent gave none. */
  readonly parentPipe: number | undefined;
  /** The wire thread starts the compiler's thread with these. */
  readonly compilerThread: CompilerThreadOptions;
}

export interface CompilerThreadOptions {
  readonly root: string;
  /** `root` as `process.cwd()` gives it, with symbolic links resolved. */
  readonly cwd: string;
  /** Calls from the main thread arrive here. */
  readonly port: MessagePort;
  readonly shared: SharedArrayBuffer;
  /** Load the compiler and the library's types at once, instead of at the first call. */
  readonly warmUp: boolean;
}

/** The `workerData` of the thread that only watches for the parent's death. */
export interface WatchOptions {
  readonly kind: "watch";
  readonly parentPipe: number;
}

export type ToMain =
  | { readonly kind: "request"; readonly channel: Channel; readonly message: RoutedMessage }
  /** Interrupts the running cell, if `requested` is still set. */
  | { readonly kind: "interrupt" }
  /** What ran was cut off from outside: its promises will never settle, and callbacks of ours may have been lost. */
  | { readonly kind: "terminated" }
  /** All requests received before the `sweep` message have been forwarded. */
  | { readonly kind: "swept" }
  /** The wire thread has answered a request itself and published `idle`, although a cell may be running. */
  | { readonly kind: "answered" }
  | { readonly kind: "shutdown" };

/**
 * A message to the main thread, numbered from 1 without gaps. Cutting off what the main thread runs may take a message
 * with it that was just being delivered; the wire thread then sends again what has not been taken.
 */
export interface Numbered {
  readonly number: number;
  readonly message: ToMain;
}

export type ToWire =
  | {
      readonly kind: "send";
      readonly channel: Channel;
      readonly identities: readonly Uint8Array[];
      /** Header, parent header, metadata and content as JSON, so that serialisation errors occur in the sender. */
      readonly parts: readonly string[];
      readonly buffers: readonly Uint8Array[];
    }
  /** A cell printed something; `parent` is the header of its request. */
  | { readonly kind: "print"; readonly parent: Header; readonly name: "stdout" | "stderr"; readonly text: string }
  | { readonly kind: "sweep" }
  /** The main thread is ready to end: send what is left, then end the process. */
  | { readonly kind: "exit" };

/**
 * Positions in the memory that the threads share: what the main thread does (see `phase`), whether an interrupt waits
 * to be noticed, the number of the last message that the main thread has taken, whether it waits for the compiler, and
 * whether the compiler is warming up.
 */
export const slot = { phase: 0, requested: 1, taken: 2, compiling: 3, warmingUp: 4 } as const;

/** The size of that memory. */
export const sharedBytes = Object.keys(slot).length * Int32Array.BYTES_PER_ELEMENT;

/**
 * What the main thread does, so that the wire thread knows how it may be interrupted.
 * - `idle`: nothing of ours; code that a cell left behind may run, or the loop waits
 * - `kernel`: our own code or the compiler, which must not be cut off
 * - `user`: a cell's synchronous part, inside a boundary that survives being cut off
 * - `ending`: the wire thread has decided to cut it off; the main thread must stay where it is until that happens
 */
export const phase = { idle: 0, kernel: 1, user: 2, ending: 3 } as const;
