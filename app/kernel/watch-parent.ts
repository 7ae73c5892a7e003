/** Kills this process and its descendants when the parent process dies. */
import { Socket } from "node:net";
import { killProcessTree } from "./kill-tree";

/** The interval for polling the parent when there is no pipe. */
const pollIntervalMs = 1000;

/** Kills this process, with its process group if it leads one. On Windows, it kills the process tree. */
export function killOwnProcess(): void {
  try {
    if (process.platform === "win32") killProcessTree(process.pid);
    else process.kill(-process.pid, "SIGKILL");
  } catch {
    // This process is not a process group leader.
  }
  process.kill(process.pid, "SIGKILL");
}

/**
 * Kills this process when its parent dies. Call it from a thread that no cell can block.
 * @param pipe a file descriptor whose other end only the parent holds. Without one, the process in
 *   Jupyter's JPY_PARENT_PID, if set, is polled every second.
 */
export function watchParent(pipe: number | undefined): void {
  if (pipe !== undefined) {
    const socket = new Socket({ fd: pipe, readable: true, writable: false });
    for (const event of ["end", "error", "close"]) socket.once(event, killOwnProcess);
    socket.resume();
    return;
  }
  const parent = Number(process.env["JPY_PARENT_PID"]);
  if (!Number.isInteger(parent) || process.ppid !== parent) return;
  setInterval(() => {
    if (process.ppid !== parent) killOwnProcess();
  }, pollIntervalMs);
}
