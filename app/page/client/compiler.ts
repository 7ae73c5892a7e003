/** The worker that compiles cells. It outlives the kernel: an interrupt ends only the worker that runs them. */
import type { TypedFile, TypeFault } from "../../../lib/grade/check-answer";
import type { FromCompiler, Question } from "../../browser-kernel/messages";
import type { Completions } from "./kernel";
import { startWorker } from "./worker";
import type { KernelFiles, RunningWorker } from "./worker";

interface Waiting {
  resolve(answer: unknown): void;
  reject(error: Error): void;
}

export class TabCompiler {
  readonly #files: KernelFiles;
  readonly #waiting = new Map<number, Waiting>();
  #worker: Promise<RunningWorker> | null = null;
  #count = 0;

  constructor(files: KernelFiles) {
    this.#files = files;
  }

  /** Whether the worker has been started. */
  get isThere(): boolean {
    return this.#worker !== null;
  }

  /** Loads the compiler, which takes a second or two. The first request also loads it. */
  start(): Promise<RunningWorker> {
    this.#worker ??= this.#open();
    return this.#worker;
  }

  async #open(): Promise<RunningWorker> {
    let worker: RunningWorker | null = null;
    let fault: string | null = null;
    try {
      const program = await this.#files.text("compile.js");
      // The browser parses the script while the types download.
      const types = this.#files.text("types.json");
      worker = (this.#files.start ?? startWorker)(
        program,
        (data) => this.#take(data as FromCompiler),
        (why) => {
          fault = why;
          this.#fail(why);
        },
      );
      const text = await types;
      if (fault !== null) throw new Error(`the compiler does not run: ${String(fault)}`);
      worker.send(text);
      return worker;
    } catch (error) {
      worker?.end();
      this.#worker = null;
      throw error;
    }
  }

  #take({ number, answer, failure }: FromCompiler): void {
    const waiting = this.#waiting.get(number);
    this.#waiting.delete(number);
    if (failure === undefined) waiting?.resolve(answer);
    else waiting?.reject(new Error(failure));
  }

  #fail(why: string): void {
    for (const { reject } of this.#waiting.values()) reject(new Error(`the compiler does not run: ${why}`));
    this.#waiting.clear();
    this.#worker = null;
  }

  async ask(question: Question): Promise<unknown> {
    const worker = await this.start();
    this.#count += 1;
    const number = this.#count;
    return new Promise((resolve, reject) => {
      this.#waiting.set(number, { resolve, reject });
      worker.send({ number, question });
    });
  }

  /** The type errors in an answer. They cost no points. */
  async typeFaults(file: Omit<TypedFile, "root">): Promise<readonly TypeFault[]> {
    return (await this.ask({ kind: "types", ...file })) as readonly TypeFault[];
  }

  /**
   * The completions at a position in a cell.
   * @param declarations the declarations of earlier cells
   */
  async complete(code: string, position: number, declarations: string): Promise<Completions> {
    const reply = (await this.ask({ kind: "complete", code, position, declarations })) as CompleteReply;
    const types = reply.metadata[typesField].map(({ type }) => type);
    return { matches: reply.matches, from: reply.cursor_start, to: reply.cursor_end, types };
  }

  /** The hover text for the name at a position in a cell, or null. */
  async inspect(code: string, position: number, declarations: string): Promise<string | null> {
    const reply = await this.ask({ kind: "inspect", code, position, declarations });
    return (reply as { readonly data: { readonly "text/plain"?: string } }).data["text/plain"] ?? null;
  }

  /** The declarations without these names. */
  async without(names: readonly string[], declarations: string): Promise<string> {
    return (await this.ask({ kind: "forget", names, declarations })) as string;
  }

  close(): void {
    void this.#worker?.then((worker) => worker.end());
    this.#worker = null;
  }
}

/** The metadata field in which JupyterLab expects each completion's type. */
const typesField = "_jupyter_types_experimental";

interface CompleteReply {
  readonly matches: readonly string[];
  readonly cursor_start: number;
  readonly cursor_end: number;
  readonly metadata: { readonly [typesField]: readonly { readonly type: string }[] };
}
