/** Fills the course's cache: compiles the cells of notebooks from top to bottom, without running them. */
import { once } from "node:events";
import { chmodSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { MessageChannel, Worker } from "node:worker_threads";
import { sharedBytes, type CompilerThreadOptions } from "../threads/thread-messages";
import { cacheFolder, CellCache, courseCacheFolder, entryName, entryNamePattern, entryText } from "./cell-cache";
import type { Compilation } from "./cell-cache";
import { compilerThreadPath, readCompilerInputs } from "./compiler-inputs";
import type { CompilerReply, CompilerRequest } from "./compiler-thread";

/** Each thread has its own compiler, which takes about 400 MB. */
const maxThreads = 4;

interface CompilerThread {
  compile(code: string, declarations: string): Promise<Compilation>;
  close(): Promise<unknown>;
}

function startCompilerThread(root: string): CompilerThread {
  const { port1, port2: port } = new MessageChannel();
  const workerData: CompilerThreadOptions = { root, cwd: root, port, shared: new SharedArrayBuffer(sharedBytes) };
  const worker = new Worker(compilerThreadPath(), { workerData, transferList: [port], execArgv: [] });
  worker.on("error", (error) => port1.emit("error", error));
  return {
    async compile(code, declarations) {
      port1.postMessage(["prepare", [code, declarations, false]] satisfies CompilerRequest, []);
      const [reply] = (await once(port1, "message")) as [CompilerReply];
      if ("error" in reply) throw reply.error;
      return reply.value as Compilation;
    },
    close: () => worker.terminate(),
  };
}

/**
 * Makes the course's cache hold these notebooks, and nothing else. A notebook is stored up to its first cell that
 * cannot be cached.
 * @param notebooks the code of each notebook's cells
 * @param onCell called after each cell that is stored
 * @returns for each notebook, how many of its cells are stored
 */
export async function fillCourseCache(
  root: string,
  notebooks: readonly (readonly string[])[],
  onCell: (notebook: number, storedCount: number) => void,
): Promise<readonly number[]> {
  const folder = courseCacheFolder(root);
  // The modes are set explicitly, since the owner's umask may keep readers out or let them write.
  mkdirSync(folder, { recursive: true, mode: 0o755 });
  chmodSync(folder, 0o755);
  const inputs = readCompilerInputs();
  const cache = new CellCache(cacheFolder(), inputs.fingerprint, { courseFolder: folder });
  const storedNames = new Set<string>();
  const storedCounts = notebooks.map(() => 0);

  async function store(index: number, thread: CompilerThread): Promise<void> {
    let declarations = "";
    for (const code of notebooks[index]!) {
      // A module cell would stay in the compiler, and affect the next notebooks.
      if (code.includes("@module")) return;
      const cached = cache.find(code, declarations);
      const { cell, isCacheable } = cached
        ? { cell: cached, isCacheable: true }
        : await thread.compile(code, declarations);
      if (!isCacheable || !inputs.isUnchanged()) return;
      const name = entryName(inputs.fingerprint, code, declarations);
      writeFileSync(join(folder, name), entryText(name, cell), { mode: 0o644 });
      chmodSync(join(folder, name), 0o644);
      storedNames.add(name);
      if (cell.kind === "code") declarations = cell.declarations;
      onCell(index, (storedCounts[index]! += 1));
    }
  }

  // The longest notebooks come first, so that the threads finish at about the same time.
  const queue = [...notebooks.keys()].toSorted((left, right) => notebooks[right]!.length - notebooks[left]!.length);
  const threadCount = Math.min(availableParallelism(), maxThreads, notebooks.length);
  const threads = Array.from({ length: threadCount }, () => startCompilerThread(root));
  const drainQueue = async (thread: CompilerThread): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) await store(next, thread);
  };
  await Promise.all(threads.map(drainQueue)).finally(() => Promise.all(threads.map((thread) => thread.close())));
  for (const name of readdirSync(folder))
    if (entryNamePattern.test(name) && !storedNames.has(name)) rmSync(join(folder, name), { force: true });
  return storedCounts;
}
