/**
 * The kernel's thread for the compiler. It answers the calls of compiler-client.ts, and loads the compiler when needed.
 */
import { workerData } from "node:worker_threads";
import type { CellDraft } from "../protocol/comm-requests";
import type { Compilation } from "./cell-cache";
import type { PrepareOptions } from "./compiled-cell";
import { Compiler } from "./compiler";
import { isCacheable } from "./compiler-inputs";
import { completeReply, inspectReply, isCompleteReply } from "./editor-requests";
import { slot } from "../threads/thread-messages";
import type { CompilerThreadOptions } from "../threads/thread-messages";
import { nodeCompilerDependencies } from "./tslab";

/** The content of a Jupyter message. */
type Content = { readonly [field: string]: unknown };

const { root, cwd, port, shared } = workerData as CompilerThreadOptions;
/** Memory shared with the other threads, which shows whether the compiler is busy. `slot` names its indices. */
const flags = new Int32Array(shared);
// Imports resolve from the kernel's initial folder, even if a cell calls `process.chdir` before the compiler loads.
process.cwd = () => cwd;

let instance: Compiler | undefined;
const compiler = (): Compiler => (instance ??= new Compiler(root, nodeCompilerDependencies()));

/** The operations that the main thread calls by name. `declarations` is the .d.ts text of the earlier cells. */
const methods = {
  /** Compiles a cell, and says whether the result may be cached on disk. */
  prepare(code: string, declarations: string, options: PrepareOptions): Compilation {
    const cell = compiler().prepare(code, declarations, options);
    return { cell, isCacheable: isCacheable(compiler().tslab.typescript, code, declarations, cell) };
  },
  /** Returns the compiler's errors for a cell that is being edited. */
  objections: (draft: CellDraft, declarations: string) => compiler().diagnose(draft, declarations),
  /** Returns the declarations with `names` removed. */
  without: (names: readonly string[], declarations: string) => compiler().removeDeclarations(names, declarations),
  complete: (declarations: string, content: Content) => completeReply(compiler(), declarations, content),
  inspect: (declarations: string, content: Content) => inspectReply(compiler(), declarations, content),
  isComplete: (content: Content) => isCompleteReply(compiler(), content),
};

export type CompilerMethods = typeof methods;
/** An error loses its name on the way to another thread, so the name is sent with it. */
export type CompilerReply = { readonly value: unknown } | { readonly error: Error; readonly name: string };

/** Loads the compiler and the library's types before a call needs them. */
function loadCompiler(): void {
  if (instance !== undefined) return;
  Atomics.store(flags, slot.warmingUp, 1);
  try {
    compiler().compile('import * as distlab from "distlab";\ndistlab;', "");
  } catch {
    // The first cell that needs the compiler reports the error.
  }
  Atomics.store(flags, slot.warmingUp, 0);
}

/** A call, or "warm up", which gets no reply. */
export type CompilerRequest = readonly [keyof CompilerMethods, unknown[]] | "warm up";

port.on("message", (request: CompilerRequest) => {
  if (request === "warm up") return loadCompiler();
  const [method, args] = request;
  try {
    port.postMessage({ value: Reflect.apply(methods[method], undefined, args) } satisfies CompilerReply, []);
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    port.postMessage({ error, name: error.name } satisfies CompilerReply, []);
  }
  Atomics.store(flags, slot.compiling, 0);
  Atomics.notify(flags, slot.compiling);
});
