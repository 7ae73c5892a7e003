/**
 * Pauses a cluster's process with SIGSTOP. On Windows, which lacks that signal, the process blocks itself for as long
 * as a marker file exists.
 */
import type { ChildProcess } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { ToProcess } from "./ipc-messages";

const pollIntervalMs = 20;

export class ProcessPauser {
  constructor(
    private readonly child: ChildProcess,
    /** The marker file, in the cluster's folder. */
    private readonly file: string,
  ) {}

  /** Pauses the process. @returns false if it has already ended */
  pause(): boolean {
    if (process.platform !== "win32") return this.child.kill("SIGSTOP");
    if (!this.child.connected) return false;
    mkdirSync(dirname(this.file), { recursive: true });
    writeFileSync(this.file, "");
    const message: ToProcess = { kind: "stand still", markerPath: this.file };
    return this.child.send(message);
  }

  resume(): void {
    if (process.platform === "win32") rmSync(this.file, { force: true });
    else this.child.kill("SIGCONT");
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** Blocks the calling process while the marker file exists and its parent is alive. */
export function blockWhileFileExists(file: string): void {
  const parent = process.ppid;
  const sleepBuffer = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  while (existsSync(file) && isAlive(parent)) Atomics.wait(sleepBuffer, 0, 0, pollIntervalMs);
}
