/**
 * Lets an interrupt terminate a cell's code on the main thread, while protecting the kernel's own code.
 *
 * A synchronous loop blocks the main thread, so only another thread or a signal can stop it. When V8 terminates
 * JavaScript, no `catch` or `finally` runs. `runUserCode` therefore runs a cell inside a boundary (a script with Node's
 * `breakOnSigint`), which turns termination into an ordinary exception. Code outside the boundary (after an `await`, in
 * a timer) is terminated through the inspector by the thread that owns the sockets. A "phase" in shared memory shows
 * that thread which kind of code is running.
 */
import { Script } from "node:vm";
import { Interrupted } from "../errors/interrupted";
import { phase, slot } from "./thread-messages";

/** The key of the global through which the boundary script calls the cell's code. */
const hook: unique symbol = Symbol.for("distlab.kernel.guarded");
type WithHook = typeof globalThis & { [hook]?: () => void };
const boundaryScript = new Script(`globalThis[Symbol.for("distlab.kernel.guarded")]()`, {
  filename: "distlab:boundary",
});

export class InterruptGuard {
  /** The memory shared with the socket thread. `slot` names its indices. */
  readonly #sharedState: Int32Array;
  readonly #onTerminated: () => void;

  /** @param onTerminated cleans up after code that was terminated at the boundary */
  constructor(shared: SharedArrayBuffer, onTerminated: () => void) {
    this.#sharedState = new Int32Array(shared);
    this.#onTerminated = onTerminated;
  }

  /** Changes the phase. If the socket thread is about to terminate the running code, spins until it has done so. */
  #changePhase(from: number, to: number): void {
    while (Atomics.compareExchange(this.#sharedState, slot.phase, from, to) === phase.terminating);
  }

  /** Whether an interrupt request is pending. */
  get isInterruptPending(): boolean {
    return Atomics.load(this.#sharedState, slot.interruptPending) === 1;
  }

  /** Clears the pending interrupt request, and returns whether there was one. */
  consumeInterrupt(): boolean {
    return Atomics.compareExchange(this.#sharedState, slot.interruptPending, 1, 0) === 1;
  }

  /** Enters the idle phase after start-up. */
  markReady(): void {
    Atomics.store(this.#sharedState, slot.phase, phase.idle);
  }

  /**
   * Records the receipt of a numbered message from the socket thread. Returns false if the message must be ignored: it
   * is a duplicate, or an earlier one was lost and both will be resent.
   */
  acknowledge(sequenceNumber: number): boolean {
    return (
      Atomics.compareExchange(this.#sharedState, slot.lastAcknowledged, sequenceNumber - 1, sequenceNumber) ===
      sequenceNumber - 1
    );
  }

  /** Runs the kernel's own code, which an interrupt never terminates. */
  runKernelCode<X>(work: () => X): X {
    if (Atomics.load(this.#sharedState, slot.phase) !== phase.idle) return work();
    this.#changePhase(phase.idle, phase.kernel);
    try {
      return work();
    } finally {
      Atomics.store(this.#sharedState, slot.phase, phase.idle);
    }
  }

  /**
   * Runs a cell's synchronous code, and rethrows its errors. Call it from within `runKernelCode`.
   * @throws Interrupted if the code was terminated or an interrupt is pending, even if the code caught the exception
   */
  runUserCode<X>(work: () => X): X {
    if (this.consumeInterrupt()) throw new Interrupted();
    let result: { readonly value: X } | undefined;
    (globalThis as WithHook)[hook] = () => {
      this.#changePhase(phase.kernel, phase.user);
      try {
        result = { value: work() };
      } finally {
        this.#changePhase(phase.user, phase.kernel);
      }
    };
    try {
      boundaryScript.runInThisContext({ breakOnSigint: true });
    } catch (error) {
      if (isTerminationError(error)) this.#onTerminated();
      else if (!this.isInterruptPending) throw error;
      throw new Interrupted();
    } finally {
      Atomics.store(this.#sharedState, slot.phase, phase.kernel);
    }
    // The interrupt stays pending until the event loop turns, since the code may have left an endless promise chain.
    if (this.isInterruptPending) throw new Interrupted();
    return result!.value;
  }
}

function isTerminationError(error: unknown): boolean {
  return error instanceof Error && (error as NodeJS.ErrnoException).code === "ERR_SCRIPT_EXECUTION_INTERRUPTED";
}
