/** One process of a cluster, seen from the process that started it. */
import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Address, HostStatus } from "distlab";
import type { FromProcess, ProcessSpec, ToProcess } from "./control";
import { Pause } from "./pause";

/** How long a process may take to start or to stop before that is an error, in milliseconds. */
const patienceMs = 60_000;

/** What cannot be cleared away when this program ends in whatever way: none of its processes may stay. */
const running = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of running) child.kill("SIGKILL");
});

/** What happens to a process without being asked for. */
export interface Listeners {
  /** It has ended by itself, which `failure` then explains, or has been killed from outside. */
  readonly onEnd: (member: Member, how: string) => void;
  readonly onPrint: (line: string) => void;
}

export class Member {
  address: Address | undefined;
  status: HostStatus | undefined;
  paused = false;
  /** Why it ended by itself. */
  failure: string | undefined;
  refusals = 0;
  private readonly child: ChildProcess;
  private readonly standstill: Pause;
  private readonly exited: Promise<void>;
  /** Who waits for which answer. The terminal and a command may both wait for a status. */
  private readonly waiting = new Map<(message: FromProcess) => void, FromProcess["kind"]>();
  private isUp = true;
  private isAskedToEnd = false;

  private constructor(
    readonly spec: ProcessSpec,
    entry: string,
    { onEnd, onPrint }: Listeners,
  ) {
    // Standard output would mix with what the person sees; errors of Node itself are worth seeing.
    this.child = fork(entry, [], { stdio: ["ignore", "pipe", "inherit", "ipc"], execArgv: ["--enable-source-maps"] });
    createInterface({ input: this.child.stdout! }).on("line", onPrint);
    this.standstill = new Pause(this.child, join(spec.folder, `${spec.process}.paused`));
    running.add(this.child);
    this.child.on("message", (message: FromProcess) => this.hear(message));
    this.child.on("error", () => undefined);
    this.exited = new Promise((resolve) => {
      this.child.once("exit", (code, signal) => {
        running.delete(this.child);
        this.isUp = false;
        for (const settle of this.waiting.keys()) settle({ kind: "failed", message: "it ended" });
        if (!this.isAskedToEnd && signal === null) this.failure ??= `its exit code is ${code}`;
        if (this.failure !== undefined || !this.isAskedToEnd)
          onEnd(this, this.failure ?? `killed from outside (${signal})`);
        resolve();
      });
    });
  }

  /**
   * Starts a process and waits until it listens.
   * @throws Error that says why it could not
   */
  static async start(spec: ProcessSpec, entry: string, listeners: Listeners): Promise<Member> {
    const member = new Member(spec, entry, listeners);
    const answer = await member.ask({ kind: "open", spec }, "listens");
    if (answer.kind !== "listens") {
      await member.kill();
      throw new Error(`${spec.process} could not start: ${member.failure ?? "it ended"}`);
    }
    member.address = answer.address;
    return member;
  }

  get pid(): number {
    return this.child.pid ?? -1;
  }

  get up(): boolean {
    return this.isUp;
  }

  tell(message: ToProcess): void {
    // A process that has just ended hears nothing; that it has is told elsewhere.
    if (this.isUp && this.child.connected) this.child.send(message, () => undefined);
  }

  /** Asks how it does, and waits; one that is paused or gone does not answer, and the last status stands. */
  async look(): Promise<void> {
    if (!this.paused && this.isUp) await this.ask({ kind: "status" }, "status", 1000);
  }

  /** SIGKILL: what is not on the disk is gone. Works on one that is paused too. */
  async kill(): Promise<void> {
    this.isAskedToEnd = true;
    this.child.kill("SIGKILL");
    await this.exited;
  }

  pause(): void {
    this.paused = this.standstill.begin();
  }

  resume(): void {
    this.standstill.end();
    this.paused = false;
  }

  /** Ends it in good order, so that its trace is whole; kills it where that takes too long. */
  async stop(): Promise<void> {
    if (!this.isUp) return;
    this.isAskedToEnd = true;
    if (this.paused) this.resume();
    await this.ask({ kind: "stop" }, "stopped");
    const late = setTimeout(() => this.child.kill("SIGKILL"), 5000);
    await this.exited;
    clearTimeout(late);
  }

  private hear(message: FromProcess): void {
    if (message.kind === "status") this.status = message.status;
    if (message.kind === "failed") this.failure = message.message;
    if (message.kind === "refused") this.refusals += 1;
    for (const [settle, kind] of this.waiting) if (message.kind === kind || message.kind === "failed") settle(message);
  }

  /** Resolves with the answer, or with `failed` where it does not come. */
  private ask(message: ToProcess, answer: FromProcess["kind"], withinMs = patienceMs): Promise<FromProcess> {
    return new Promise((resolve) => {
      const late = setTimeout(() => settle({ kind: "failed", message: "it did not answer" }), withinMs);
      const settle = (heard: FromProcess): void => {
        clearTimeout(late);
        this.waiting.delete(settle);
        resolve(heard);
      };
      this.waiting.set(settle, answer);
      this.tell(message);
      if (!this.isUp) settle({ kind: "failed", message: "it ended" });
    });
  }
}
