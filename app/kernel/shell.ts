/**
 * Shell commands in a cell, such as `! npm install ms`: as in other notebooks, they run where the cells do, and what
 * they print appears below the cell.
 */
import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { CommandFailed } from "./commands";
import { endTree } from "./tree";

/** Descendant process ids, deepest first. In a process group of their own, they would outlive a killed kernel. */
function descendantsOf(pid: number): readonly number[] {
  const { stdout } = spawnSync("ps", ["-A", "-o", "pid=,ppid="], { encoding: "utf8" });
  const processes = (stdout ?? "").split("\n").map((line) => line.trim().split(/\s+/).map(Number));
  const below = (parent: number): number[] =>
    processes.flatMap(([child = 0, above]) => (above === parent && child > 0 ? [...below(child), child] : []));
  return below(pid);
}

function interrupt(pid: number): void {
  try {
    process.kill(pid, "SIGINT");
  } catch {
    // It has ended meanwhile.
  }
}

export class Shell {
  readonly #folder: string;
  #running: ChildProcess | undefined;
  #stopped = false;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Runs the commands one after the other. @throws CommandFailed at the first that fails */
  async run(commands: readonly string[]): Promise<void> {
    for (const command of commands) {
      if (this.#stopped) return;
      const ending = await this.#one(command);
      if (ending !== undefined) throw new CommandFailed(`${command}: ${ending}`);
    }
  }

  /** @returns the reason for failure, or undefined on success */
  #one(command: string): Promise<string | undefined> {
    const child = spawn(command, { cwd: this.#folder, shell: true, stdio: ["ignore", "pipe", "pipe"] });
    this.#running = child;
    child.stdout.on("data", (text: Buffer) => process.stdout.write(text));
    child.stderr.on("data", (text: Buffer) => process.stderr.write(text));
    return new Promise((resolve) => {
      child.once("error", (error) => resolve(error.message));
      child.once("close", (code, signal) => resolve(code === 0 ? undefined : (signal ?? `exit code ${code}`)));
    });
  }

  /** Ends the command, and what it has started: the shell itself would leave that running. */
  stop(): void {
    this.#stopped = true;
    const pid = this.#running?.pid;
    if (pid === undefined) return;
    if (process.platform === "win32") return endTree(pid);
    for (const one of [...descendantsOf(pid), pid]) interrupt(one);
  }
}
