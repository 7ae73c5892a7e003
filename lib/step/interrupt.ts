/**
 * Interrupt handling in a notebook. Its long loops call `noticeInterrupt`, where an interrupt becomes an
 * ordinary exception. Code that never gets there is terminated from outside, by the kernel or by a time limit, and then
 * no `finally` runs: so whatever changes shared state for a while does that in `withCleanUp`.
 */

interface Interrupts {
  /** Throws if an interrupt was requested. */
  notice: (() => void) | undefined;
  /** The clean-up functions of the active `withCleanUp` calls, outermost first. */
  readonly cleanUps: (() => void)[];
}

/** The kernel has its own copy of this file, and leaves its state here before it loads the library. */
const key = Symbol.for("distlab.interrupts");
const interrupts: Interrupts = Reflect.get(globalThis, key) ?? { notice: undefined, cleanUps: [] };

/**
 * Installs the kernel's interrupt check.
 * @param notice throws if an interrupt was requested
 */
export function answerInterrupts(notice: () => void): void {
  interrupts.notice = notice;
  Reflect.set(globalThis, key, interrupts);
}

/** Throws if the cell has been interrupted. To be called outside of handlers, many times a second. */
export function noticeInterrupt(): void {
  interrupts.notice?.();
}

/** Like `try { return run(); } finally { cleanUp(); }`, but `cleanUp` is also called after `run` was terminated. */
export function withCleanUp<Result>(run: () => Result, cleanUp: () => void): Result {
  const depth = interrupts.cleanUps.push(cleanUp) - 1;
  try {
    return run();
  } finally {
    cleanUpTo(depth);
  }
}

/** Runs the pending clean-ups down to `depth`, innermost first. The kernel runs all after terminating a cell. */
export function cleanUpTo(depth: number): void {
  const { cleanUps } = interrupts;
  while (cleanUps.length > depth) cleanUps.pop()!();
}
