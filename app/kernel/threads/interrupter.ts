/**
 * Interrupts the kernel's main thread from the thread that owns the sockets. It first sets a flag in shared memory, and
 * terminates the running code only if the main thread does not react.
 *
 * | the main thread | what happens |
 * |---|---|
 * | runs one of the library's loops | the loop sees the request, and throws an ordinary exception |
 * | is idle or awaiting | it receives a message, and abandons the cell's promise |
 * | runs the kernel's or the compiler's own code | it is left alone, and looks for the request when it is done |
 * | is stuck in a cell's synchronous code | it gets SIGINT, which Node's `breakOnSigint` turns into an exception |
 * | is stuck in code that a cell left behind (after an `await`, in a timer) | the inspector ends it |
 */
import { Session } from "node:inspector";
import { phase, slot } from "./thread-messages";
import type { ToMainThread } from "./thread-messages";

/**
 * The main thread counts as stuck after this much CPU time without a response. Wall-clock time would not do: on a busy
 * machine the thread may not have been scheduled, and would be terminated anywhere, even in Node's own timers.
 */
const cpuTimeoutMs = 150;
/** The wall-clock limit, for a blocked thread that uses no CPU. */
const wallClockTimeoutMs = 3000;
const pollIntervalMs = 25;

function cpuTimeMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export class Interrupter {
  /**
   * The memory shared with the main thread. `slot` names its indices. Its "phase" says which code that thread runs: a
   * cell's synchronous code (`user`), the kernel's own (`kernel`), or at most a cell's callback (`idle`).
   */
  readonly #sharedState: Int32Array;
  readonly #postToMain: (message: ToMainThread) => void;
  /** The timer that polls until the main thread has handled the interrupt. */
  #pollTimer: NodeJS.Timeout | undefined;

  constructor(shared: SharedArrayBuffer, postToMain: (message: ToMainThread) => void) {
    this.#sharedState = new Int32Array(shared);
    this.#postToMain = postToMain;
  }

  interrupt(): void {
    const wasRequested = Atomics.exchange(this.#sharedState, slot.interruptPending, 1) === 1;
    this.#postToMain({ kind: "interrupt" });
    // A repeated interrupt does not restart the timeout.
    if (wasRequested) return;
    const startTime = performance.now();
    let startCpuMs = cpuTimeMs();
    clearInterval(this.#pollTimer);
    this.#pollTimer = setInterval(() => {
      // CPU time is measured for the whole process, so it does not count while the compiler's thread warms up.
      if (Atomics.load(this.#sharedState, slot.warmingUp) === 1) startCpuMs = cpuTimeMs();
      if (Atomics.load(this.#sharedState, slot.interruptPending) === 0) clearInterval(this.#pollTimer);
      else if (cpuTimeMs() - startCpuMs >= cpuTimeoutMs || performance.now() - startTime >= wallClockTimeoutMs)
        this.#terminateCellCode();
    }, pollIntervalMs);
  }

  /** If the main thread is in the phase `from`, atomically stops it from entering kernel code before termination. */
  #lockPhase(from: number): boolean {
    return Atomics.compareExchange(this.#sharedState, slot.phase, from, phase.terminating) === from;
  }

  /** Terminates the cell's code. Does nothing while the kernel's own code runs. */
  #terminateCellCode(): void {
    const isInCell = this.#lockPhase(phase.user);
    if (!isInCell && !this.#lockPhase(phase.idle)) return;
    Atomics.store(this.#sharedState, slot.interruptPending, 0);
    // On Windows, a process cannot send itself SIGINT without exiting.
    if (isInCell && process.platform !== "win32") process.kill(process.pid, "SIGINT");
    else this.#terminateViaInspector();
  }

  /** Ends the JavaScript that the main thread runs. Promises that it was about to settle never will be. */
  #terminateViaInspector(): void {
    const session = new Session();
    session.connectToMainThread();
    session.post("Runtime.terminateExecution", () => {
      session.disconnect();
      Atomics.store(this.#sharedState, slot.phase, phase.idle);
      this.#postToMain({ kind: "terminated" });
    });
  }
}
