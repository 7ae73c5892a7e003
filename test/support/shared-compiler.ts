/**
 * One compiler for all kernels of a test process, because starting a compiler costs more than running a short notebook. It
 * puts each cell into the cache just before a kernel needs it. After a miss, that kernel loads its own compiler as usual.
 */
import { courseRoot } from "../../app/course/paths";
import { KernelClient, type StartOptions } from "../../app/kernel/client/client";
import { cacheFolder, CellCache, courseCacheFolder } from "../../app/kernel/compiler/cell-cache";
import { readCompilerInputs, type CompilerInputs } from "../../app/kernel/compiler/compiler-inputs";
import { startCompilerThread, type CompilerThread } from "../../app/kernel/compiler/course-cache";

let inputs: CompilerInputs | undefined;

interface SharedCompiler {
  thread?: CompilerThread;
  /** The thread's replies name no request, so concurrent tests take turns. */
  lastTurn: Promise<unknown>;
}

// This module is loaded anew for each file.
const compiler: SharedCompiler = Reflect.get(globalThis, "sharedCompiler") ?? { lastTurn: Promise.resolve() };
Reflect.set(globalThis, "sharedCompiler", compiler);

/** @returns the declarations after the cell; undefined if it cannot be cached, and then no later cell is worth it */
async function cacheCell(code: string, declarations: string): Promise<string | undefined> {
  // A module cell would stay in the compiler, and affect other kernels' cells.
  if (code.includes("@module") || cacheFolder() === undefined) return undefined;
  inputs ??= readCompilerInputs();
  const cache = new CellCache(cacheFolder(), inputs.fingerprint, { courseFolder: courseCacheFolder(courseRoot()) });
  let cell = cache.find(code, declarations);
  if (cell === undefined) {
    const compiling = compiler.lastTurn.then(() =>
      (compiler.thread ??= startCompilerThread(courseRoot())).compile(code, declarations),
    );
    compiler.lastTurn = compiling.catch(() => undefined);
    const compilation = await compiling;
    if (!compilation.isCacheable || !inputs.isUnchanged()) return undefined;
    cell = cache.prepare(code, declarations, () => compilation);
  }
  return cell.kind === "code" ? cell.declarations : undefined;
}

export type SharingKernel = Pick<KernelClient, "execute" | "shutdown">;

/** Starts a kernel whose cells the shared compiler compiles. Run one cell at a time. */
export async function startSharingKernel(options: StartOptions = {}): Promise<SharingKernel> {
  const kernel = await KernelClient.start(options);
  let declarations: string | undefined = "";
  return {
    async execute(code, executeOptions) {
      const next = declarations === undefined ? undefined : await cacheCell(code, declarations);
      const result = await kernel.execute(code, executeOptions);
      if (result.status === "ok" || next === undefined) declarations = next;
      return result;
    },
    shutdown: () => kernel.shutdown(),
  };
}
