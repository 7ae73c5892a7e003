/**
 * The compiler as the kernel's main thread sees it: the cache of compiled cells, and blocking calls to
 * compiler-thread.ts.
 */
import { receiveMessageOnPort } from "node:worker_threads";
import type { MessagePort } from "node:worker_threads";
import { attempt, cacheFolder, CellCache } from "./cell-cache";
import { readCompilerInputs } from "./compiler-inputs";
import type { CompilerMethods, CompilerReply } from "./compiler-thread";
import type { PreparedCell } from "./prepared";
import { slot } from "./threads";

export class CompilerClient {
  readonly #port: MessagePort;
  readonly #flags: Int32Array;
  readonly #inputs = attempt(readCompilerInputs);
  readonly #cache = new CellCache(this.#inputs && cacheFolder(), this.#inputs?.fingerprint ?? "");

  constructor(port: MessagePort, shared: SharedArrayBuffer) {
    this.#port = port;
    this.#flags = new Int32Array(shared);
  }

  /** As `Compiler.prepare`. A cached cell does not wait for the compiler. */
  prepare(code: string, declarations: string, repeats: boolean): PreparedCell {
    return this.#cache.prepare(code, declarations, () => {
      const { cell, isCacheable } = this.call("prepare", code, declarations, repeats);
      return { cell, isCacheable: isCacheable && this.#inputs?.isUnchanged() === true };
    });
  }

  /** Blocks until the thread has answered, so that no timer of an earlier cell runs in the middle of a request. */
  call<Method extends keyof CompilerMethods>(
    method: Method,
    ...args: Parameters<CompilerMethods[Method]>
  ): ReturnType<CompilerMethods[Method]> {
    Atomics.store(this.#flags, slot.compiling, 1);
    this.#port.postMessage([method, args], []);
    while (Atomics.wait(this.#flags, slot.compiling, 1) !== "not-equal");
    const reply = receiveMessageOnPort(this.#port)!.message as CompilerReply;
    if ("error" in reply) throw Object.defineProperty(reply.error, "name", { value: reply.name });
    return reply.value as ReturnType<CompilerMethods[Method]>;
  }
}
