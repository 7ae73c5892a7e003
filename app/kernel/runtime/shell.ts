/** Runs a cell's shell commands, such as `! npm install ms`, in the cells' folder. Their output goes to the cell. */
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { CommandFailed } from "./shell-commands";
import { killProcessTree } from "../kill-tree";

/**
 * The ids of a process's descendants, deepest first. A command gets no process group of its own that could be signalled
 * instead, because it would then outlive a killed kernel.
 */
function descendantsOf(pid: number): readonly number[] {
  const { stdout } = spawnSync("ps", ["-A", "-o", "pid=,ppid="], { encoding: "utf8" });
  const processes = (stdout ?? "").split("\n").map((line) => line.trim().split(/\s+/).map(Number));
  const collectDescendants = (parent: number): number[] =>
    processes.flatMap(([child = 0, parentPid]) =>
      parentPid === parent && child > 0 ? [...collectDescendants(child), child] : [],
    );
  return collectDescendants(pid);
}

function interrupt(pid: number): void {
  try {
    process.kill(pid, "SIGINT");
  } catch {
    // The process has already exited.
  }
}

export class Shell {
  readonly #folder: string;
  #child: ChildProcess | undefined;
  #stopped = false;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Runs the commands one after the other. @throws CommandFailed at the first that fails */
  async run(commands: readonly string[]): Promise<void> {
    for (const command of commands) {
      if (this.#stopped) return;
      const failure = await this.#runCommand(command);
      if (failure !== undefined) throw new CommandFailed(`${command}: ${failure}`);
    }
  }

  /** @returns the reason for failure, or undefined on success */
  #runCommand(command: string): Promise<string | undefined> {
    const child = spawn(command, { cwd: this.#folder, shell: true, stdio: ["ignore", "pipe", "pipe"] });
    this.#child = child;
    child.stdout.on("data", (text: Buffer) => process.stdout.write(text));
    child.stderr.on("data", (text: Buffer) => process.stderr.write(text));
    return new Promise((resolve) => {
      child.once("error", (error) => resolve(error.message));
      child.once("close", (code, signal) => resolve(code === 0 ? undefined : (signal ?? `exit code ${code}`)));
    });
  }

  /** Interrupts the command and its descendants. Signalling only the shell would leave them running. */
  stop(): void {
    this.#stopped = true;
    const pid = this.#child?.pid;
    if (pid === undefined) return;
    if (process.platform === "win32") return killProcessTree(pid);
    for (const targetPid of [...descendantsOf(pid), pid]) interrupt(targetPid);
  }
}
