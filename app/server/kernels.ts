// Starts, lists and shuts down the server's kernels.
import { randomUUID } from "node:crypto";
import { notFound } from "./errors";
import { Kernel } from "./kernel";
import type { KernelModel, KernelProcessHandle } from "./kernel";
import type { PageSocket } from "./kernel-subscriber";
import type { ChannelMessage } from "./websocket-frames";

/** The name of the only kernelspec that this server offers. */
export const kernelName = "tslab";

/** The limit on idle kernels without a connected page. Beyond it, the least recently used are shut down. */
const maxUnusedKernels = 3;

/**
 * Starts a kernel's process.
 * @param notebookPath the notebook that it is for
 */
export type StartProcess = (notebookPath: string) => Promise<KernelProcessHandle & { kill(): void }>;

export class Kernels {
  private readonly kernels = new Map<string, Kernel>();
  /** The id of each notebook's last kernel, by its path. That kernel may have been shut down. */
  private readonly idsByPath = new Map<string, string>();
  private closed = false;

  constructor(private readonly startProcess: StartProcess) {}

  /** The notebook's kernel, so that a reloaded page or a second tab gets the same one. Restarts it if it has died. */
  async open(notebookPath: string): Promise<Kernel> {
    const kernel = this.kernels.get(this.idsByPath.get(notebookPath) ?? "");
    if (kernel === undefined) return this.start(notebookPath);
    await kernel.restartIfDead();
    return kernel;
  }

  private start(notebookPath: string): Kernel {
    const kernel = new Kernel(randomUUID(), kernelName, async () => {
      const process = await this.startProcess(notebookPath);
      if (this.closed) process.kill();
      return process;
    });
    this.kernels.set(kernel.id, kernel);
    this.idsByPath.set(notebookPath, kernel.id);
    return kernel;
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

  /** Shuts down all kernels. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.kernels.keys()].map((id) => this.shutdown(id)));
  }
}
