/**
 * Starts unmodified ("stock") tslab for the launcher's `--stock`, with two workarounds: its published messages are
 * queued, and it is given the folder of Node's types.
 *
 * A ZeroMQ socket allows one send at a time, and tslab does not wait for the previous one. When a cell prints rapidly,
 * one send in a few hundred fails. Printing that error fails too, and the kernel never replies again.
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type zeromq from "zeromq";
import { nodeTypesFolder } from "../course/paths";

const nodeRequire = createRequire(import.meta.url);

/** A subclass of ZeroMQ's `Publisher` in which each send waits for the previous one. */
function queuedPublisher({ Publisher }: typeof zeromq): typeof zeromq.Publisher {
  return class QueuedPublisher extends Publisher {
    /** The last pending send. Without one, a message is sent at once, since the cell may then block the thread. */
    #pendingSend: Promise<void> | undefined;

    constructor() {
      // The send queue is unlimited, because ZeroMQ drops messages beyond the limit.
      super({ sendHighWaterMark: 0 });
    }

    override send(message: zeromq.MessageLike | zeromq.MessageLike[]): Promise<void> {
      const sent =
        this.#pendingSend === undefined ? super.send(message) : this.#pendingSend.then(() => super.send(message));
      const pendingSend: Promise<void> = sent.then(
        () => this.#clearPending(pendingSend),
        () => this.#clearPending(pendingSend),
      );
      this.#pendingSend = pendingSend;
      return sent;
    }

    #clearPending(sent: Promise<void>): void {
      if (this.#pendingSend === sent) this.#pendingSend = undefined;
    }
  };
}

interface TypeRoots {
  getDefaultTypeRoots(...args: unknown[]): string[] | undefined;
}

/** Adds Node's types to tslab's type roots. Under pnpm they are in none of the folders that tslab searches. */
function addNodeTypeRoot(): void {
  const path = createRequire(nodeRequire.resolve("tslab/dist/main.js")).resolve("@tslab/typescript-for-tslab");
  const compiler = nodeRequire(path) as TypeRoots;
  const getDefaultTypeRoots = (...args: unknown[]): string[] => {
    const roots = compiler.getDefaultTypeRoots(...args) ?? [];
    return roots.some((root) => existsSync(join(root, "node"))) ? roots : [...roots, nodeTypesFolder()];
  };
  nodeRequire.cache[path]!.exports = { ...compiler, getDefaultTypeRoots };
}

/** Starts tslab in this process. */
export function startStockTslab(connectionFile: string): void {
  addNodeTypeRoot();
  const original = nodeRequire("zeromq") as typeof zeromq;
  nodeRequire.cache[nodeRequire.resolve("zeromq")]!.exports = { ...original, Publisher: queuedPublisher(original) };
  const tslab = nodeRequire("tslab/dist/main.js") as { startKernel(options: object): void };
  tslab.startKernel({ configPath: connectionFile, enableFindLocal: false });
}
