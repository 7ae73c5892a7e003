/** Kills a process tree with `taskkill` on Windows, which has no process groups. */
import { spawnSync } from "node:child_process";

/** Kills a process and all its descendants. */
export function killProcessTree(pid: number): void {
  spawnSync("taskkill", ["/pid", String(pid), "/t", "/f"], { stdio: "ignore", windowsHide: true });
}
