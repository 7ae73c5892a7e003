/**
 * The sockets to one kernel process, from its start to its end: for the server, and for client.ts. A kernel that is
 * restarted goes through several of these.
 */
import { curveKeyPair } from "zeromq";
import { KernelChannels } from "./channels";
import { createConnection, writeConnectionFile } from "./connection";
import type { ConnectionFile } from "./connection";
import type { Channel, Message } from "./messages";
import { KernelProcess } from "./process";
import type { Ending, KernelProcessOptions } from "./process";
import { describeEnding } from "./ending";

/** How long a kernel may take until it answers for the first time. */
const startMsMax = 60_000;
/** How often a starting kernel is asked whether it is there. */
const askEveryMs = 50;
const turnsWhileSilent = 20;
/** The grace period for a shutdown or interrupt request. */
const farewellMs = 1000;

/** The kernel's process is gone. */
export class KernelDied extends Error {
  override readonly name = "KernelDied";
  readonly ending: Ending;
  constructor(ending: Ending) {
    super(describeEnding(ending));
    this.ending = ending;
  }
}

const running = new Set<RunningKernel>();

/** Kills all kernels of this process. Called on exit. */
export function killAllKernels(): void {
  for (const kernel of running) kernel.kill();
}

export class RunningKernel extends KernelChannels {
  /** Settles when the process has ended and its files are gone. */
  readonly ended: Promise<Ending>;
  /** Resolves once no message from the kernel can be missed; rejects if the kernel dies or times out first. */
  readonly ready: Promise<void>;
  private stopping = false;

  private constructor(
    readonly file: ConnectionFile,
    private readonly process: KernelProcess,
    withinMs: number,
  ) {
    super(file.connection);
    running.add(this);
    this.ended = this.process.ended.then((ending) => this.clear(ending));
    this.ready = this.waitUntilReady(withinMs);
    // The caller awaits `ready` itself. An unused kernel that fails must not cause an unhandled rejection.
    this.ready.catch(() => {});
  }

  /** @param withinMs how long it may take until it answers for the first time */
  static async start(
    options: Omit<KernelProcessOptions, "connectionFile"> & { readonly encrypted?: boolean },
    withinMs = startMsMax,
  ): Promise<RunningKernel> {
    // Without encryption, any user of the machine can subscribe to a kernel's outputs.
    const pair = options.encrypted === true ? curveKeyPair() : null;
    const keys = pair && { curve_publickey: pair.publicKey, curve_secretkey: pair.secretKey };
    const file = await writeConnectionFile({ ...(await createConnection()), ...keys });
    return new RunningKernel(file, new KernelProcess({ ...options, connectionFile: file.path }), withinMs);
  }

  get pid(): number {
    return this.process.pid;
  }

  get alive(): boolean {
    return this.process.running && !this.stopping;
  }

  /** Subscribes to the kernel's messages, except responses to this object's own requests. */
  listen(listener: (channel: Channel, message: Message) => void): void {
    this.on("message", (channel, message) => {
      if (message.parent_header.session !== this.session) listener(channel, message);
    });
  }

  override send(channel: "shell" | "control" | "stdin", message: Message): void {
    if (this.alive) super.send(channel, message);
  }

  async interrupt(): Promise<void> {
    const answered = await this.ask("control", "interrupt_request", {}, farewellMs);
    if (!answered) this.signal();
  }

  /** Sends SIGINT, for a kernel that does not handle `interrupt_request`. */
  signal(): void {
    this.process.interrupt();
  }

  /** Requests a shutdown, and kills the kernel and its descendants after the timeout. */
  async stop(withinMs = farewellMs): Promise<void> {
    this.request("control", { type: "shutdown_request", content: { restart: false } });
    this.stopping = true;
    const patience = setTimeout(() => this.kill(), withinMs);
    await this.ended;
    clearTimeout(patience);
  }

  kill(): void {
    this.process.kill();
  }

  private async clear(ending: Ending): Promise<Ending> {
    this.close();
    running.delete(this);
    await this.file.remove();
    return ending;
  }

  /** Asks until an answer and a published message have come: the two travel on different sockets. */
  private async waitUntilReady(withinMs: number): Promise<void> {
    const heard = new Set<Channel>();
    const ask = (): void => void this.request("shell", { type: "kernel_info_request", content: {} });
    let turn = 0;
    // Questions pile up until the kernel listens, and hundreds at once are more than tslab can answer.
    const timer = setInterval(() => {
      turn += 1;
      if (heard.has("shell") || turn % turnsWhileSilent === 0) ask();
    }, askEveryMs);
    let limit: NodeJS.Timeout | undefined;
    try {
      await new Promise<void>((resolve, reject) => {
        this.on("message", (channel) => {
          heard.add(channel);
          if (heard.has("shell") && heard.has("iopub")) resolve();
        });
        void this.process.ended.then((ending) => reject(new KernelDied(ending)));
        limit = setTimeout(() => {
          reject(new Error(`the kernel has not answered within ${withinMs} ms`));
          this.kill();
        }, withinMs);
        ask();
      });
    } finally {
      clearInterval(timer);
      clearTimeout(limit);
    }
  }

  /** @returns whether the answer came in time */
  private async ask(
    channel: "shell" | "control",
    type: string,
    content: Message["content"],
    withinMs: number,
  ): Promise<boolean> {
    if (!this.alive) return false;
    const { msg_id: id } = this.request(channel, { type, content }).header;
    return new Promise<boolean>((resolve) => {
      const finish = (answered: boolean): void => {
        clearTimeout(limit);
        this.off("message", take);
        resolve(answered);
      };
      const take = (from: Channel, message: Message): void => {
        if (from === channel && message.parent_header.msg_id === id) finish(true);
      };
      const limit = setTimeout(() => finish(false), withinMs);
      this.on("message", take);
      void this.ended.then(() => finish(false));
    });
  }
}
