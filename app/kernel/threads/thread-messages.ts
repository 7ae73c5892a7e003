/**
 * Messages between the kernel's threads. The main thread runs cells, and another thread compiles them. The socket
 * thread talks to clients, so that interrupts, shutdowns and heartbeats arrive even while a cell is busy.
 */
import type { MessagePort } from "node:worker_threads";
import type { Channel, Header, RoutedMessage } from "../protocol/messages";

/** The socket thread's `workerData`. */
export interface SocketThreadOptions {
  /** Distinguishes these options from `WatchOptions`, since both threads run the same script. */
  readonly kind: "wire";
  readonly connectionFile: string;
  /** The port to the main thread. */
  readonly port: MessagePort;
  /** Shared memory: see `slot` and `phase`. */
  readonly shared: SharedArrayBuffer;
  /** A pipe that reaches end of file when the parent process dies; undefined if the parent passed none. */
  readonly parentPipe: number | undefined;
  /** The options with which the socket thread starts the compiler's thread. */
  readonly compilerThread: CompilerThreadOptions;
}

export interface CompilerThreadOptions {
  /** The cells' working directory. */
  readonly root: string;
  /** `root` as `process.cwd()` gives it, with symbolic links resolved. */
  readonly cwd: string;
  /** Calls from the main thread arrive here. */
  readonly port: MessagePort;
  /** Shared memory: see `slot`. */
  readonly shared: SharedArrayBuffer;
}

/** The `workerData` of the thread that only watches for the parent's death. */
export interface WatchOptions {
  readonly kind: "watch";
  readonly parentPipe: number;
}

export type ToMainThread =
  | { readonly kind: "request"; readonly channel: Channel; readonly message: RoutedMessage }
  /** Interrupts the running cell, if the interrupt flag in shared memory is still set. */
  | { readonly kind: "interrupt" }
  /** The running code was terminated: its promises will never settle, and kernel callbacks may have been lost. */
  | { readonly kind: "terminated" }
  /** The reply to `sweep`: all requests that had arrived by then have been forwarded. */
  | { readonly kind: "swept" }
  /** The socket thread has answered a request itself and published `idle`, although a cell may be running. */
  | { readonly kind: "answered" }
  | { readonly kind: "shutdown" };

/**
 * A message to the main thread, numbered from 1 without gaps. Terminating the main thread's code may lose a message
 * during its delivery, so the socket thread then resends all unacknowledged messages.
 */
export interface SequencedMessage {
  readonly number: number;
  readonly message: ToMainThread;
}

export type ToSocketThread =
  | {
      readonly kind: "send";
      readonly channel: Channel;
      /** ZeroMQ's routing frames: the recipient of a reply, or the topic of a published message. */
      readonly identities: readonly Uint8Array[];
      /** Header, parent header, metadata and content as JSON, so that serialisation errors occur in the sender. */
      readonly parts: readonly string[];
      readonly buffers: readonly Uint8Array[];
    }
  /** A cell printed something; `parent` is the header of its request. */
  | { readonly kind: "print"; readonly parent: Header; readonly name: "stdout" | "stderr"; readonly text: string }
  /** Asks the socket thread to forward all requests that have arrived, and then to reply with `swept`. */
  | { readonly kind: "sweep" }
  /** The main thread has shut down: flush the sockets, then exit the process. */
  | { readonly kind: "exit" };

/**
 * Indices into the Int32Array that the threads share. In order, it holds the main thread's `phase`, whether an
 * interrupt is pending, the number of the last message that the main thread has acknowledged, whether the main thread
 * is waiting for the compiler, and whether the compiler is warming up.
 */
export const slot = { phase: 0, interruptPending: 1, lastAcknowledged: 2, compiling: 3, warmingUp: 4 } as const;

/** The size of the shared memory. */
export const sharedBytes = Object.keys(slot).length * Int32Array.BYTES_PER_ELEMENT;

/**
 * The kind of code that the main thread is running, which determines how the socket thread may interrupt it.
 * - `idle`: the event loop is waiting, or running a cell's callback (a timer, or code after an `await`)
 * - `kernel`: the kernel's own code or a call to the compiler, which must not be terminated
 * - `user`: a cell's synchronous code, whose termination becomes an exception
 * - `terminating`: the socket thread is about to terminate the code, and the main thread must not change the phase
 */
export const phase = { idle: 0, kernel: 1, user: 2, terminating: 3 } as const;
