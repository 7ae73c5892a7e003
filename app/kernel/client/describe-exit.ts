// Describes how a kernel's process exited. A separate file, so that importing it does not load ZeroMQ.
import type { KernelExit } from "./process";

/** Advice for a cell that ran out of memory. */
const outOfMemoryAdvice =
  "Keep less data in memory at a time, for example fewer runs or smaller results. To allow the kernel 8 GB, start the course with " +
  "NODE_OPTIONS=--max-old-space-size=8000 in the environment";

/** Matches a call that grades a cell's functions, such as `check("13-paxos/acceptor", { … })`, and captures the id. */
const checkCallPattern = /\b(?:check|points|replay)\s*\(\s*["'`]([\w-]+\/[\w-]+)["'`]\s*,/;

/**
 * Returns a message such as "the kernel has ended (signal SIGSEGV)", followed by the end of the kernel's stderr.
 * @param cell the code of the cell that ran
 */
export function describeKernelExit({ code, signal, stderrTail }: KernelExit, cell = ""): string {
  // Replaces V8's long out-of-memory report and its native stack.
  if (/\bout of memory\b|invalid size error/i.test(stderrTail)) {
    const exerciseId = checkCallPattern.exec(cell)?.[1];
    const subject = exerciseId === undefined ? "the cell" : `the cell, which checks an answer to ${exerciseId},`;
    return `${subject} ran out of memory, and the kernel has ended. ${outOfMemoryAdvice}`;
  }
  const cause = signal === null ? `exit code ${code ?? "unknown"}` : `signal ${signal}`;
  return `the kernel has ended (${cause})${stderrTail === "" ? "" : `: ${stderrTail}`}`;
}
