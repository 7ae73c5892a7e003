/** The main thread's interface to the compiler: tries the disk cache, then makes a blocking call to its thread. */
import { receiveMessageOnPort } from "node:worker_threads";
import type { MessagePort } from "node:worker_threads";
import { tryOrUndefined, cacheFolder, CellCache } from "./cell-cache";
import { readCompilerInputs } from "./compiler-inputs";
import type { CompilerMethods, CompilerReply } from "./compiler-thread";
import type { PreparedCell } from "./compiled-cell";
import { slot } from "../threads/thread-messages";

export class CompilerClient {
  readonly #port: MessagePort;
  /** Memory shared with the compiler's thread. The entry at `slot.compiling` is 1 while a call is in progress. */
  readonly #flags: Int32Array;
  /** A hash of the compiler's and the library's files. If they cannot be read, it is undefined and the cache is off. */
  readonly #inputs = tryOrUndefined(readCompilerInputs);
  readonly #cache = new CellCache(this.#inputs && cacheFolder(), this.#inputs?.fingerprint ?? "");

  constructor(port: MessagePort, sharedMemory: SharedArrayBuffer) {
    this.#port = port;
    this.#flags = new Int32Array(sharedMemory);
  }

  /** Compiles a cell, unless it is in the cache. @param declarations the .d.ts text of the earlier cells */
  prepare(code: string, declarations: string, isRerun: boolean): PreparedCell {
    return this.#cache.prepare(code, declarations, () => {
      const { cell, isCacheable } = this.call("prepare", code, declarations, isRerun);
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
