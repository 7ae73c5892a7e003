// Starts, lists and shuts down the server's kernels. A spare process is started in advance, so that a chapter's first
// cell need not wait for the compiler to load.
import { randomUUID } from "node:crypto";
import { notFound } from "./errors";
import { Kernel } from "./kernel";
import type { KernelModel, KernelProcessHandle } from "./kernel";
import type { PageSocket } from "./subscriber";
import type { ChannelMessage } from "./websocket-frames";

/** The name of the only kernelspec that this server offers. */
export const kernelName = "tslab";

/** The limit on idle kernels without a connected page. Beyond it, the least recently used are shut down. */
const maxUnusedKernels = 3;

/** A kernel process that can be started in advance, as the spare. */
export interface PooledKernelProcess extends KernelProcessHandle {
  readonly alive: boolean;
  kill(): void;
}

export interface KernelsOptions {
  /** Starts a kernel process. */
  readonly start: () => Promise<PooledKernelProcess>;
  /** Whether to keep a spare process running, which costs memory but saves start-up time. */
  readonly spare: boolean;
  /** The delay before a used spare is replaced, so that the new process does not slow down the first cell. */
  readonly spareDelayMs: number;
}

export class Kernels {
  private readonly kernels = new Map<string, Kernel>();
  private spare: Promise<PooledKernelProcess> | null = null;
  private spareTimer: NodeJS.Timeout | null = null;
  private closed = false;

  constructor(private readonly options: KernelsOptions) {}

  /** Starts the spare kernel, unless there is one. */
  startSpare(): void {
    if (this.closed || !this.options.spare || this.spare !== null) return;
    const spare = this.options.start();
    this.spare = spare;
    void this.clearSpareOnExit(spare);
  }

  private async clearSpareOnExit(spare: Promise<PooledKernelProcess>): Promise<void> {
    try {
      const process = await spare;
      await process.ended;
    } catch {
      // Ignored: the next request starts its own kernel and reports the error.
    }
    if (this.spare === spare) this.spare = null;
  }

  /** Takes the spare process, or else starts a new one, and schedules the next spare. */
  private async acquireProcess(): Promise<PooledKernelProcess> {
    const spare = this.spare;
    this.spare = null;
    if (this.options.spare && this.spareTimer === null && !this.closed) {
      this.spareTimer = setTimeout(() => {
        this.spareTimer = null;
        this.startSpare();
      }, this.options.spareDelayMs).unref();
    }
    const spareProcess = await spare?.catch(() => null);
    const process = spareProcess?.alive === true ? spareProcess : await this.options.start();
    if (this.closed) process.kill();
    return process;
  }

  start(): Kernel {
    const kernel = new Kernel(randomUUID(), kernelName, () => this.acquireProcess());
    this.kernels.set(kernel.id, kernel);
    return kernel;
  }

  has(id: string): boolean {
    return this.kernels.has(id);
  }

  /** @throws HttpError 404 */
  get(id: string): Kernel {
    const kernel = this.kernels.get(id);
    if (kernel === undefined) throw notFound(`There is no kernel ${id}.`);
    return kernel;
  }

  list(): KernelModel[] {
    return [...this.kernels.values()].map((kernel) => kernel.model);
  }

  /** Connects a page to the kernel `id`. `receive` forwards a message from the page, and `leave` disconnects it. */
  connect(id: string, session: string, socket: PageSocket): { receive(message: ChannelMessage): void; leave(): void } {
    const connection = this.get(id).connect(session, socket);
    return {
      receive: connection.receive,
      leave: () => {
        connection.leave();
        this.evictUnusedKernels();
      },
    };
  }

  async shutdown(id: string): Promise<void> {
    const kernel = this.get(id);
    this.kernels.delete(id);
    await kernel.shutdown();
  }

  private evictUnusedKernels(): void {
    const unusedKernels = [...this.kernels.values()]
      .map((kernel) => kernel.model)
      .filter(
        (model) => model.connections === 0 && (model.execution_state === "idle" || model.execution_state === "dead"),
      )
      .toSorted((a, b) => (a.last_activity < b.last_activity ? -1 : 1));
    for (const { id } of unusedKernels.slice(0, Math.max(0, unusedKernels.length - maxUnusedKernels))) {
      this.shutdown(id).catch(() => {});
    }
  }

  /** Shuts down all kernels and the spare process. */
  async close(): Promise<void> {
    this.closed = true;
    if (this.spareTimer !== null) clearTimeout(this.spareTimer);
    const spare = await this.spare?.catch(() => null);
    await Promise.all([spare?.stop(), ...[...this.kernels.keys()].map((id) => this.shutdown(id))]);
  }
}
