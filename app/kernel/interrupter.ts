/**
 * Interrupts the main thread from the wire thread, whatever it is doing. First it only asks; code that does not answer
 * is cut off.
 *
 * | the main thread | what happens |
 * |---|---|
 * | runs one of the library's loops | the loop sees the request, and throws an ordinary exception |
 * | waits | a message, on which it gives up the cell's promise |
 * | runs the kernel's or the compiler's own code | it is left alone, and looks for the request when it is done |
 * | is stuck in a cell's synchronous code | SIGINT to ourselves, which the boundary around that code turns into an exception |
 * | is stuck in code that a cell left behind (after an `await`, in a timer) | the inspector ends it |
 */
import { Session } from "node:inspector";
import { phase, slot } from "./threads";
import type { ToMain } from "./threads";

/**
 * The main thread counts as stuck after this much CPU time without a response. Wall-clock time would not do: on a busy
 * machine the thread may not have been scheduled, and would be terminated anywhere, even in Node's own timers.
 */
const patienceMs = 150;
/** The wall-clock limit, for a blocked thread that uses no CPU. */
const blockedMs = 3000;
const lookEveryMs = 25;

function computedMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export class Interrupter {
  readonly #shared: Int32Array;
  readonly #tell: (message: ToMain) => void;
  /** Runs until the request has been answered. */
  #watch: NodeJS.Timeout | undefined;

  constructor(shared: SharedArrayBuffer, tell: (message: ToMain) => void) {
    this.#shared = new Int32Array(shared);
    this.#tell = tell;
  }

  interrupt(): void {
    const wasRequested = Atomics.exchange(this.#shared, slot.requested, 1) === 1;
    this.#tell({ kind: "interrupt" });
    // Asking again does not give the main thread more time.
    if (wasRequested) return;
    const asked = performance.now();
    let computed = computedMs();
    clearInterval(this.#watch);
    this.#watch = setInterval(() => {
      // The process's time includes that of the compiler's thread, which says nothing about the main thread.
      if (Atomics.load(this.#shared, slot.warmingUp) === 1) computed = computedMs();
      if (Atomics.load(this.#shared, slot.requested) === 0) clearInterval(this.#watch);
      else if (computedMs() - computed >= patienceMs || performance.now() - asked >= blockedMs) this.#cutOff();
    }, lookEveryMs);
  }

  /** Takes the phase for ourselves, so that the main thread stays in it until it is cut off. */
  #claim(from: number): boolean {
    return Atomics.compareExchange(this.#shared, slot.phase, from, phase.ending) === from;
  }

  /** Does nothing while the kernel's own code runs. */
  #cutOff(): void {
    const isInCell = this.#claim(phase.user);
    if (!isInCell && !this.#claim(phase.idle)) return;
    Atomics.store(this.#shared, slot.requested, 0);
    // On Windows, a process cannot send itself SIGINT without exiting.
    if (isInCell && process.platform !== "win32") process.kill(process.pid, "SIGINT");
    else this.#terminate();
  }

  /** Ends the JavaScript that the main thread runs. Promises that it was about to settle never will be. */
  #terminate(): void {
    const session = new Session();
    session.connectToMainThread();
    session.post("Runtime.terminateExecution", () => {
      session.disconnect();
      Atomics.store(this.#shared, slot.phase, phase.idle);
      this.#tell({ kind: "terminated" });
    });
  }
}
