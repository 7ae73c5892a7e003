/** A member of a cluster: one process, seen from the process that started it. */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Address, HostStatus } from "distlab";
import type { FromProcess, ProcessSpec, ToProcess } from "./ipc-messages";
import { ProcessPauser } from "./pause";

/** The timeout for a process to start or stop. */
const defaultTimeoutMs = 60_000;

/** The running child processes, which are killed when this program exits. */
const runningChildren = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of runningChildren) child.kill("SIGKILL");
});

/** Callbacks for a process's unexpected exit and its output. */
export interface Listeners {
  /** Called when the process fails (see `failure`) or is killed from outside. */
  readonly onEnd: (member: Member, reason: string) => void;
  readonly onPrint: (line: string) => void;
}

export class Member {
  /** The address on which the process listens for other nodes' messages. */
  address: Address | undefined;
  /** The process's latest report of its nodes and counters. */
  status: HostStatus | undefined;
  paused = false;
  /** The error message, if the process has failed. */
  failure: string | undefined;
  private readonly child: ChildProcess;
  private readonly pauser: ProcessPauser;
  private readonly exited: Promise<void>;
  /**
   * Pending callbacks, with the kind of reply that each awaits. The terminal and a command may both wait for a status.
   */
  private readonly pendingReplies = new Map<(message: FromProcess) => void, FromProcess["kind"]>();
  private isUp = true;
  private isExitExpected = false;

  private constructor(
    readonly spec: ProcessSpec,
    processScript: string,
    { onEnd, onPrint }: Listeners,
  ) {
    // stdout is captured, so that it does not garble the terminal. stderr is inherited, for Node's own errors.
    this.child = fork(processScript, [], {
      stdio: ["ignore", "pipe", "inherit", "ipc"],
      execArgv: ["--enable-source-maps"],
    });
    createInterface({ input: this.child.stdout! }).on("line", onPrint);
    this.pauser = new ProcessPauser(this.child, join(spec.folder, `${spec.process}.paused`));
    runningChildren.add(this.child);
    this.child.on("message", (message: FromProcess) => this.onMessage(message));
    this.child.on("error", () => undefined);
    this.exited = new Promise((resolve) => {
      this.child.once("exit", (code, signal) => {
        runningChildren.delete(this.child);
        this.isUp = false;
        for (const settle of this.pendingReplies.keys()) settle({ kind: "failed", message: "it ended" });
        if (!this.isExitExpected && signal === null) this.failure ??= `its exit code is ${code}`;
        if (this.failure !== undefined || !this.isExitExpected)
          onEnd(this, this.failure ?? `killed from outside (${signal})`);
        resolve();
      });
    });
  }

  /**
   * Starts a process and waits until it listens.
   * @throws Error with the reason, if the process cannot start
   */
  static async start(spec: ProcessSpec, processScript: string, listeners: Listeners): Promise<Member> {
    const member = new Member(spec, processScript, listeners);
    const reply = await member.request({ kind: "open", spec }, "listens");
    if (reply.kind !== "listens") {
      await member.kill();
      throw new Error(`${spec.process} could not start: ${member.failure ?? "it ended"}`);
    }
    member.address = reply.address;
    return member;
  }

  get pid(): number {
    return this.child.pid ?? -1;
  }

  get up(): boolean {
    return this.isUp;
  }

  send(message: ToProcess): void {
    // Send errors are ignored: the exit handler reports a process that has ended.
    if (this.isUp && this.child.connected) this.child.send(message, () => undefined);
  }

  /** Refreshes `status`. A paused or dead process keeps its last status. */
  async refreshStatus(): Promise<void> {
    if (!this.paused && this.isUp) await this.request({ kind: "status" }, "status", 1000);
  }

  /** Sends SIGKILL, so unsaved state is lost. Also works on a paused process. */
  async kill(): Promise<void> {
    this.isExitExpected = true;
    this.child.kill("SIGKILL");
    await this.exited;
  }

  pause(): void {
    this.paused = this.pauser.pause();
  }

  resume(): void {
    this.pauser.resume();
    this.paused = false;
  }

  /** Stops the process gracefully, so that its trace is complete. Kills it after a timeout. */
  async stop(): Promise<void> {
    if (!this.isUp) return;
    this.isExitExpected = true;
    if (this.paused) this.resume();
    await this.request({ kind: "stop" }, "stopped");
    const timer = setTimeout(() => this.child.kill("SIGKILL"), 5000);
    await this.exited;
    clearTimeout(timer);
  }

  private onMessage(message: FromProcess): void {
    if (message.kind === "status") this.status = message.status;
    if (message.kind === "failed") this.failure = message.message;
    for (const [settle, kind] of this.pendingReplies)
      if (message.kind === kind || message.kind === "failed") settle(message);
  }

  /** Sends a message, and resolves with the reply, or with `failed` if the process ends or times out. */
  private request(
    message: ToProcess,
    replyKind: FromProcess["kind"],
    timeoutMs = defaultTimeoutMs,
  ): Promise<FromProcess> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => settle({ kind: "failed", message: "it did not answer" }), timeoutMs);
      const settle = (reply: FromProcess): void => {
        clearTimeout(timer);
        this.pendingReplies.delete(settle);
        resolve(reply);
      };
      this.pendingReplies.set(settle, replyKind);
      this.send(message);
      if (!this.isUp) settle({ kind: "failed", message: "it ended" });
    });
  }
}
