/** Whether a process still runs. */
import { readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

/** A zombie has ended: it only waits for somebody to take its exit code, which may never happen. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== "linux" || !/^State:\s+Z/m.test(readFileSync(`/proc/${pid}/status`, "utf8"));
  } catch {
    return false;
  }
}

/** Waits for the end of a process, which comes some time after its signal. A test's own time limit is the limit. */
export async function gone(pid: number): Promise<void> {
  while (isAlive(pid)) await delay(20);
}
