/**
 * Spawns and kills a kernel's process. It has its own process group, so that killing it also kills the processes that
 * its cells started. It exits when this process dies, by watching a pipe that only this process holds open.
 */
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import type { Writable } from "node:stream";
import { launcherPath } from "../../course/paths";
import { killProcessTree } from "../kill-tree";

/** `course` is the course's kernel. `stock` is unmodified tslab, used to check that chapters also run there. */
export type KernelKind = "course" | "stock";

export interface KernelProcessOptions {
  readonly kernel: KernelKind;
  /** The folder from which cells import; absolute. */
  readonly root: string;
  /** The connection file's path; absolute. */
  readonly connectionFile: string;
  /** The file of the notebook that the page has opened; absolute. */
  readonly notebookPath?: string | undefined;
  /** Whether to load the compiler at once if the notebook is not in the cache. Default true. */
  readonly warmUp?: boolean;
  /** Environment variables for the kernel, in addition to this process's. */
  readonly env?: { readonly [name: string]: string };
}

/** How a process exited. At most one of `code` and `signal` is set. */
export interface KernelExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** The end of the process's stderr, at most 8 kB. */
  readonly stderrTail: string;
}

const maxStderrLength = 8192;
/** How long to wait for the rest of stderr after the process has exited. */
const stderrTimeoutMs = 500;
/**
 * Node options that the kernel needs. Code that an interrupt terminates leaves an entry on Node's stack of async
 * contexts, and Node's consistency check would abort the process for that.
 */
export const kernelNodeOptions: readonly string[] = ["--no-force-async-hooks-checks"];
/** The file descriptor of the pipe by which the launcher detects its parent's death. */
export const parentPipe = 3;

export class KernelProcess {
  readonly pid: number;
  /** Settles when the process has ended and its output is read. */
  readonly ended: Promise<KernelExit>;
  readonly #child: ChildProcess;
  #stderrTail = "";

  constructor(options: KernelProcessOptions) {
    const args = [
      ...kernelNodeOptions,
      launcherPath(),
      "--root",
      options.root,
      "--config-path",
      options.connectionFile,
    ];
    if (options.kernel === "stock") args.push("--stock");
    if (options.notebookPath !== undefined) args.push(`--notebook=${options.notebookPath}`);
    if (options.warmUp === false) args.push("--no-warm-up");
    this.#child = spawn(process.execPath, [...args, "--parent-pipe", String(parentPipe)], {
      cwd: options.root,
      env: { ...process.env, ...options.env },
      stdio: ["ignore", "ignore", "pipe", "pipe"],
      detached: process.platform !== "win32",
      windowsHide: true,
    });
    this.#child.stderr?.on("data", (chunk: Buffer) => {
      this.#stderrTail = (this.#stderrTail + chunk.toString()).slice(-maxStderrLength);
    });
    // Nothing is written to this pipe, but it may still emit an error when the kernel dies.
    (this.#child.stdio[parentPipe] as Writable).on("error", () => undefined);
    this.ended = this.#waitForExit();
    this.pid = this.#child.pid ?? 0;
  }

  #waitForExit(): Promise<KernelExit> {
    return new Promise((resolve) => {
      this.#child.once("error", (error) => resolve({ code: null, signal: null, stderrTail: error.message }));
      this.#child.once("exit", (code, signal) => {
        this.#killGroup();
        const end = () => {
          clearTimeout(timer);
          this.#child.stderr?.destroy();
          resolve({ code, signal, stderrTail: this.#stderrTail.trim() });
        };
        // Wait briefly for the rest of stderr. A process that left the group may hold the pipe open for ever.
        const timer = setTimeout(end, stderrTimeoutMs);
        this.#child.once("close", end);
      });
    });
  }

  get running(): boolean {
    return this.#child.pid !== undefined && this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Sends SIGINT to the kernel only, not to its child processes. */
  interrupt(): void {
    if (this.running) this.#child.kill("SIGINT");
  }

  /** Kills the kernel and all processes that its cells started. */
  kill(): void {
    if (!this.running) return;
    if (process.platform === "win32") killProcessTree(this.pid);
    else this.#killGroup();
  }

  /** Kills the kernel's process group. On Windows, an exiting kernel kills its descendants itself. */
  #killGroup(): void {
    if (this.#child.pid === undefined || process.platform === "win32") return;
    try {
      process.kill(-this.#child.pid, "SIGKILL");
    } catch (error) {
      // ESRCH: the process group is already empty.
      if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
    }
  }
}
