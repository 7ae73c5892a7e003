// Describes how a kernel's process exited. A separate file, so that importing it does not load ZeroMQ.
import type { Ending } from "./process";

/** Advice for a cell that ran out of memory. */
const spare =
  "Keep less data in memory at a time, for example fewer runs or smaller results. To allow the kernel 8 GB, start the course with " +
  "NODE_OPTIONS=--max-old-space-size=8000 in the environment";

/** Matches a call that passes an answer directly: `check("05-two-generals/idempotent-receiver", { receive })`. */
const checksAnswer = /\b(?:check|points|replay)\s*\(\s*["'`]([\w-]+\/[\w-]+)["'`]\s*,/;

/**
 * "the kernel has ended (signal SIGSEGV)", with the end of its stderr where that helps.
 * @param cell the code of the cell that ran
 */
export function describeEnding({ code, signal, lastWords }: Ending, cell = ""): string {
  // Replaces V8's long out-of-memory report and its native stack.
  if (/\bout of memory\b|invalid size error/i.test(lastWords)) {
    const id = checksAnswer.exec(cell)?.[1];
    const what = id === undefined ? "the cell" : `the cell, which checks an answer to ${id},`;
    return `${what} ran out of memory, and the kernel has ended. ${spare}`;
  }
  const how = signal === null ? `exit code ${code ?? "unknown"}` : `signal ${signal}`;
  return `the kernel has ended (${how})${lastWords === "" ? "" : `: ${lastWords}`}`;
}
