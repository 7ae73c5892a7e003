/**
 * Unchanged tslab, started as its own command starts it, but for the socket that it publishes on and where it finds
 * types.
 *
 * A ZeroMQ socket takes one message at a time. tslab does not wait for that: once in some hundred messages, when a cell
 * prints several times in one turn, one is refused; tslab prints an error about it, which is refused as well, and the
 * kernel never answers again. Messages are therefore queued here.
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type zeromq from "zeromq";
import { nodeTypesFolder } from "../course/paths";

const load = createRequire(import.meta.url);

function queuedPublisher({ Publisher }: typeof zeromq): typeof zeromq.Publisher {
  return class QueuedPublisher extends Publisher {
    /** The last message that has not been sent yet; the first goes at once, for a loop may follow it. */
    #last: Promise<void> | undefined;

    constructor() {
      // Without a bound: beyond it, ZeroMQ drops messages.
      super({ sendHighWaterMark: 0 });
    }

    override send(message: zeromq.MessageLike | zeromq.MessageLike[]): Promise<void> {
      const sent = this.#last === undefined ? super.send(message) : this.#last.then(() => super.send(message));
      const last: Promise<void> = sent.then(
        () => this.#forget(last),
        () => this.#forget(last),
      );
      this.#last = last;
      return sent;
    }

    #forget(sent: Promise<void>): void {
      if (this.#last === sent) this.#last = undefined;
    }
  };
}

interface TypeRoots {
  getDefaultTypeRoots(...given: unknown[]): string[] | undefined;
}

/** tslab looks for Node's types below the folder of the cells and in a folder of its own. pnpm has them in neither. */
function showNodeTypes(): void {
  const path = createRequire(load.resolve("tslab/dist/main.js")).resolve("@tslab/typescript-for-tslab");
  const compiler = load(path) as TypeRoots;
  const getDefaultTypeRoots = (...given: unknown[]): string[] => {
    const roots = compiler.getDefaultTypeRoots(...given) ?? [];
    return roots.some((root) => existsSync(join(root, "node"))) ? roots : [...roots, nodeTypesFolder()];
  };
  load.cache[path]!.exports = { ...compiler, getDefaultTypeRoots };
}

/** Starts tslab in this process. */
export function startStock(connectionFile: string): void {
  showNodeTypes();
  const real = load("zeromq") as typeof zeromq;
  load.cache[load.resolve("zeromq")]!.exports = { ...real, Publisher: queuedPublisher(real) };
  const tslab = load("tslab/dist/main.js") as { startKernel(options: object): void };
  tslab.startKernel({ configPath: connectionFile, enableFindLocal: false });
}
