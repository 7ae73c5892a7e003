/**
 * One kernel process together with the sockets to it, used by the server and by `KernelClient`. Restarting a kernel
 * creates a new instance.
 */
import { curveKeyPair } from "zeromq";
import { KernelChannels } from "./channels";
import { createConnection, writeConnectionFile } from "../protocol/connection";
import type { ConnectionFile } from "../protocol/connection";
import type { Channel, Message } from "../protocol/messages";
import { KernelProcess } from "./process";
import type { KernelExit, KernelProcessOptions } from "./process";
import { describeKernelExit } from "./describe-exit";

/** How long a kernel may take until it answers for the first time. */
const startTimeoutMs = 60_000;
/** The interval at which a starting kernel is polled with `kernel_info_request`. */
const pollIntervalMs = 50;
/** Until the kernel's first reply, only one in this many polls is sent. */
const slowPollFactor = 20;
/** How long the kernel gets to obey a shutdown or interrupt request, before it is sent a signal. */
const gracePeriodMs = 1000;

/** The kernel's process is gone. */
export class KernelDied extends Error {
  override readonly name = "KernelDied";
  readonly exitStatus: KernelExit;
  constructor(exitStatus: KernelExit) {
    super(describeKernelExit(exitStatus));
    this.exitStatus = exitStatus;
  }
}

/** The kernel's process runs, but has not answered in time. */
export class KernelSilent extends Error {
  override readonly name = "KernelSilent";
  constructor(timeoutMs: number, silentChannels: readonly Channel[], stderrTail: string) {
    const printed = stderrTail === "" ? "It printed nothing." : `It printed:\n${stderrTail}`;
    super(
      `the kernel has not answered within ${timeoutMs} ms: no message came on ${silentChannels.join(" or ")}. ${printed}`,
    );
  }
}

const runningKernels = new Set<RunningKernel>();

/** Kills all kernels of this process. Called on exit. */
export function killAllKernels(): void {
  for (const kernel of runningKernels) kernel.kill();
}

export class RunningKernel extends KernelChannels {
  /** Resolves when the process has exited and its connection file is deleted. */
  readonly ended: Promise<KernelExit>;
  /** Resolves once no message from the kernel can be missed; rejects if the kernel dies or times out first. */
  readonly ready: Promise<void>;
  private stopping = false;

  private constructor(
    readonly file: ConnectionFile,
    private readonly process: KernelProcess,
    timeoutMs: number,
  ) {
    super(file.connection);
    runningKernels.add(this);
    this.ended = this.process.ended.then((exitStatus) => this.cleanUp(exitStatus));
    this.ready = this.waitUntilReady(timeoutMs);
    // The caller awaits `ready` itself. An unused kernel that fails must not cause an unhandled rejection.
    this.ready.catch(() => {});
  }

  /** @param timeoutMs the time limit for the kernel's first reply */
  static async start(
    options: Omit<KernelProcessOptions, "connectionFile"> & { readonly encrypted?: boolean },
    timeoutMs = startTimeoutMs,
  ): Promise<RunningKernel> {
    // Without encryption, any user of the machine can subscribe to a kernel's outputs.
    const pair = options.encrypted === true ? curveKeyPair() : null;
    const keys = pair && { curve_publickey: pair.publicKey, curve_secretkey: pair.secretKey };
    const file = await writeConnectionFile({ ...(await createConnection()), ...keys });
    return new RunningKernel(file, new KernelProcess({ ...options, connectionFile: file.path }), timeoutMs);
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
    const answered = await this.requestAndWait("control", "interrupt_request", {}, gracePeriodMs);
    if (!answered) this.signal();
  }

  /** Sends SIGINT, for a kernel that does not handle `interrupt_request`. */
  signal(): void {
    this.process.interrupt();
  }

  /** Requests a shutdown, and kills the kernel and its descendants after the timeout. */
  async stop(timeoutMs = gracePeriodMs): Promise<void> {
    this.request("control", { type: "shutdown_request", content: { restart: false } });
    this.stopping = true;
    const killTimer = setTimeout(() => this.kill(), timeoutMs);
    await this.ended;
    clearTimeout(killTimer);
  }

  kill(): void {
    this.process.kill();
  }

  private async cleanUp(exitStatus: KernelExit): Promise<KernelExit> {
    this.close();
    runningKernels.delete(this);
    await this.file.remove();
    return exitStatus;
  }

  /** Polls until both a reply and a published message have arrived, since their sockets connect separately. */
  private async waitUntilReady(timeoutMs: number): Promise<void> {
    const activeChannels = new Set<Channel>();
    const poll = (): void => void this.request("shell", { type: "kernel_info_request", content: {} });
    let tickCount = 0;
    // Requests queue up until the kernel listens, and tslab cannot handle hundreds at once, so poll slowly at first.
    const timer = setInterval(() => {
      tickCount += 1;
      if (activeChannels.has("shell") || tickCount % slowPollFactor === 0) poll();
    }, pollIntervalMs);
    const silentChannels = (): Channel[] => (["shell", "iopub"] as const).filter((name) => !activeChannels.has(name));
    let timeoutTimer: NodeJS.Timeout | undefined;
    let silentAtTimeout: readonly Channel[] | undefined;
    try {
      await new Promise<void>((resolve, reject) => {
        this.on("message", (channel) => {
          activeChannels.add(channel);
          if (silentAtTimeout === undefined && silentChannels().length === 0) resolve();
        });
        // A silent kernel is reported once it has been killed, since only then is all of its stderr read.
        void this.process.ended.then((exit) =>
          reject(
            silentAtTimeout ? new KernelSilent(timeoutMs, silentAtTimeout, exit.stderrTail) : new KernelDied(exit),
          ),
        );
        timeoutTimer = setTimeout(() => {
          silentAtTimeout = silentChannels();
          this.kill();
        }, timeoutMs);
        poll();
      });
    } finally {
      clearInterval(timer);
      clearTimeout(timeoutTimer);
    }
  }

  /** @returns whether the reply arrived in time */
  private async requestAndWait(
    channel: "shell" | "control",
    type: string,
    content: Message["content"],
    timeoutMs: number,
  ): Promise<boolean> {
    if (!this.alive) return false;
    const { msg_id: id } = this.request(channel, { type, content }).header;
    return new Promise<boolean>((resolve) => {
      const finish = (answered: boolean): void => {
        clearTimeout(timeoutTimer);
        this.off("message", onMessage);
        resolve(answered);
      };
      const onMessage = (from: Channel, message: Message): void => {
        if (from === channel && message.parent_header.msg_id === id) finish(true);
      };
      const timeoutTimer = setTimeout(() => finish(false), timeoutMs);
      this.on("message", onMessage);
      void this.ended.then(() => finish(false));
    });
  }
}
