/**
 * Runs cells in a kernel, from Node: starts the process, executes code and gathers its outputs as a notebook stores
 * them. The command line's notebook runner and the tests use it; the server uses `RunningKernel` directly.
 */
import { EventEmitter } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describeEnding } from "./ending";
import type { Message } from "./messages";
import { OutputCollector, outputOf } from "./outputs";
import type { MimeBundle, NotebookOutput } from "./outputs";
import { courseRoot } from "../course/paths";
import type { Ending, KernelKind } from "./process";
import { KernelDied, RunningKernel } from "./running-kernel";

export type { Ending, KernelKind } from "./process";
export type { MimeBundle, NotebookOutput } from "./outputs";

export interface StartOptions {
  /** Default `course`. */
  readonly kernel?: KernelKind;
  /** The folder from which cells import and in which they run. Default: the course's root. */
  readonly cwd?: string;
  /** Added to this process's environment. */
  readonly env?: { readonly [name: string]: string };
  /** How long the kernel may take to answer for the first time. Default 60,000. */
  readonly timeoutMs?: number;
}

export interface ExecuteOptions {
  /** Called with each output as it comes: of a stream, the new text only; of an updated display, its new state. */
  readonly onOutput?: (output: NotebookOutput) => void;
  /** Called with each output that comes after the cell has ended. */
  readonly onLate?: (output: NotebookOutput) => void;
  /** After this long the cell is interrupted, and its result is an error named TimeoutError. Default: no limit. */
  readonly timeoutMs?: number;
  /** When this cell fails, requests that the kernel has already received are answered `aborted`. Default false. */
  readonly stopOnError?: boolean;
  /** The request's metadata, such as the cell's id. */
  readonly metadata?: Message["metadata"];
}

export interface ExecuteResult {
  /** `aborted`: the cell did not run, because an earlier cell with `stopOnError` failed. */
  readonly status: "ok" | "error" | "aborted";
  /** As nbformat 4.5 stores them; a failed cell's last output is of the kind `error`. */
  readonly outputs: readonly NotebookOutput[];
  /** Null when the cell did not run. */
  readonly executionCount: number | null;
  /** From the request to the reply and the last output. */
  readonly milliseconds: number;
}

export interface Completion {
  readonly matches: readonly string[];
  /** The part of the code that a match replaces, in Unicode characters. */
  readonly start: number;
  readonly end: number;
}

interface ClientEvents {
  /** The kernel's process has ended without being asked to. */
  died: [ending: Ending];
  /** A cell put something out after its request had been answered, such as an error in a timer. */
  late: [output: NotebookOutput];
}

const bootAttempts = 5;
/** How long stock tslab skips cells after an error. */
const stockSkipsMs = 200;

/** A cell that waits, for at most a second, until no timer is pending. Its own timers are unref'd and do not count. */
const untilQuiet = `await new Promise<void>((done) => {
  const end = Date.now() + 1000;
  const isPending = () => process.getActiveResourcesInfo().includes("Timeout");
  const look = (): void => (isPending() && Date.now() < end ? void setTimeout(look, 10).unref() : done());
  setTimeout(look, 0).unref();
});`;

export class KernelClient extends EventEmitter<ClientEvents> {
  /** Starts a kernel and waits until it answers. @throws Error when it does not within `timeoutMs`, or dies */
  static async start(options: StartOptions = {}): Promise<KernelClient> {
    const client = new KernelClient(options);
    await client.#bootOnFreePorts();
    return client;
  }

  readonly #options: Required<Omit<StartOptions, "env">> & Pick<StartOptions, "env">;
  #kernel: RunningKernel | undefined;
  #ending: Ending | undefined;
  #leaving = false;
  /** Pending requests, by message id. */
  readonly #waiting = new Map<string, Waiting>();
  /** Listeners for output that arrives after the reply, by the request's message id. */
  readonly #late = new Map<string, (output: NotebookOutput) => void>();

  private constructor(options: StartOptions) {
    super();
    const defaults = { kernel: "course" as const, cwd: courseRoot(), timeoutMs: 60_000 };
    this.#options = { ...defaults, ...options };
  }

  /** The kernel's process id; 0 if it could not be started. */
  get pid(): number {
    return this.#kernel?.pid ?? 0;
  }

  get alive(): boolean {
    return this.#kernel?.alive === true;
  }

  /** The underlying sockets, for requests that this class lacks. A restart replaces them. */
  get channels(): RunningKernel {
    if (this.#kernel === undefined) throw new Error("the kernel has not been started");
    return this.#kernel;
  }

  /** Between choosing a port and listening on it, another program may take it; then others are tried. */
  async #bootOnFreePorts(): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#boot();
      } catch (error) {
        const taken = error instanceof KernelDied && error.ending.lastWords.includes("Address already in use");
        if (!taken || attempt === bootAttempts) throw error;
      }
    }
  }

  async #boot(): Promise<void> {
    const { kernel, cwd, env, timeoutMs } = this.#options;
    const started = await RunningKernel.start(
      { kernel, root: cwd, warmUp: false, ...(env === undefined ? {} : { env }) },
      timeoutMs,
    );
    await started.ready;
    this.#kernel = started;
    this.#ending = undefined;
    this.#leaving = false;
    started.on("message", (channel, message) => this.#receive(channel, message));
    void started.ended.then((ending) => this.#end(ending));
  }

  #receive(channel: string, message: Message): void {
    const id = message.parent_header.msg_id;
    const waiting = id === undefined ? undefined : this.#waiting.get(id);
    if (waiting !== undefined) return waiting.take(channel, message);
    const late = channel === "iopub" ? outputOf(message) : undefined;
    if (late === undefined) return;
    this.#late.get(id ?? "")?.(late);
    this.emit("late", late);
  }

  #end(ending: Ending): void {
    this.#ending = ending;
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const one of waiting) one.died(ending);
    if (!this.#leaving) this.emit("died", ending);
  }

  /** Sends a request and waits for its reply and for the end of what it publishes. */
  #ask(channel: "shell" | "control", type: string, content: Message["content"], more: Asking = {}) {
    if (this.#ending !== undefined) return Promise.reject(new KernelDied(this.#ending));
    const { taker, onLate, metadata = {} } = more;
    return new Promise<Message>((resolve, reject) => {
      const request = this.channels.request(channel, { type, content, metadata });
      const id = request.header.msg_id;
      const done = (reply: Message) => {
        this.#waiting.delete(id);
        if (onLate !== undefined) this.#late.set(id, onLate);
        resolve(reply);
      };
      this.#waiting.set(id, new Waiting(done, (ending) => reject(new KernelDied(ending)), taker));
    });
  }

  /**
   * Runs code. Never rejects because of what the code does: a dead kernel is a result with an error named KernelDied.
   */
  async execute(code: string, options: ExecuteOptions = {}): Promise<ExecuteResult> {
    const { onOutput, onLate, timeoutMs, stopOnError = false, metadata = {} } = options;
    const started = performance.now();
    const collector = new OutputCollector();
    const taker = (message: Message) => {
      const output = collector.add(message);
      if (output !== undefined) onOutput?.(output);
    };
    const content = { code, silent: false, store_history: true, allow_stdin: false, stop_on_error: stopOnError };
    const limit = timeoutMs === undefined ? undefined : this.#limit(timeoutMs);
    const since = () => performance.now() - started;
    try {
      const reply = await this.#executeRequest({ ...content, user_expressions: {} }, { taker, onLate, metadata });
      return resultOf(reply, collector.outputs, since(), limit?.passed() === true ? timeoutMs : undefined);
    } catch (error) {
      if (!(error instanceof KernelDied)) throw error;
      const outputs = [...collector.outputs, errorOutput(error.name, describeEnding(error.ending, code))];
      return { status: "error", outputs, executionCount: null, milliseconds: since() };
    } finally {
      limit?.cancel();
    }
  }

  /** Retries a skipped request: stock tslab skips all requests for 200 ms after an error. */
  async #executeRequest(content: Message["content"], more: Asking): Promise<Message> {
    for (;;) {
      const reply = await this.#ask("shell", "execute_request", content, more);
      if (reply.content["status"] !== "abort") return reply;
      await sleep(stockSkipsMs);
    }
  }

  /** Waits at most a second for the cells' pending timers, so that their output can be reported. */
  async settle(): Promise<void> {
    const content = { code: untilQuiet, silent: true, store_history: false, allow_stdin: false, stop_on_error: false };
    await this.#ask("shell", "execute_request", content).catch(() => undefined);
  }

  /** Interrupts after the time has passed; a kernel that does not obey for another five seconds is ended. */
  #limit(timeoutMs: number): { passed(): boolean; cancel(): void } {
    let passed = false;
    let patience: NodeJS.Timeout | undefined;
    const timer = setTimeout(() => {
      passed = true;
      this.interrupt().catch(() => undefined);
      patience = setTimeout(() => this.#kernel?.kill(), 5000);
    }, timeoutMs);
    const cancel = () => {
      clearTimeout(timer);
      clearTimeout(patience);
    };
    return { passed: () => passed, cancel };
  }

  /** Completions at the cursor. `cursor` counts Unicode characters. */
  async complete(code: string, cursor: number): Promise<Completion> {
    const { content } = await this.#ask("shell", "complete_request", { code, cursor_pos: cursor });
    const { matches, cursor_start: start, cursor_end: end } = content;
    return { matches: matches as string[], start: start as number, end: end as number };
  }

  /** The type and documentation of the name at the cursor, if any. `cursor` counts Unicode characters. */
  async inspect(code: string, cursor: number): Promise<MimeBundle | undefined> {
    const request = { code, cursor_pos: cursor, detail_level: 0 };
    const { content } = await this.#ask("shell", "inspect_request", request);
    return content["found"] === true ? (content["data"] as MimeBundle) : undefined;
  }

  /** Interrupts the running cell, which then fails with an error; does nothing when none runs. */
  async interrupt(): Promise<void> {
    if (this.#options.kernel === "stock") this.#kernel?.signal();
    else await this.#ask("control", "interrupt_request", {});
  }

  /** Ends the kernel and starts a new one; all variables are lost. Running cells end with KernelDied. */
  async restart(): Promise<void> {
    await this.shutdown();
    await this.#bootOnFreePorts();
  }

  /** Asks the kernel to end, and ends it together with all that its cells started when it has not within 2 s. */
  async shutdown(): Promise<void> {
    this.#leaving = true;
    await this.#kernel?.stop(2000);
  }
}

type OutputTaker = (message: Message) => void;

/** A request's metadata and output listeners. */
interface Asking {
  readonly taker?: OutputTaker;
  readonly onLate?: ExecuteOptions["onLate"];
  readonly metadata?: Message["metadata"];
}

/** One request that is under way: done when its reply and the kernel's `idle` for it have both come. */
class Waiting {
  readonly #done: (reply: Message) => void;
  readonly #taker: OutputTaker | undefined;
  readonly died: (ending: Ending) => void;
  #reply: Message | undefined;
  #idle = false;

  constructor(done: (reply: Message) => void, died: (ending: Ending) => void, taker: OutputTaker | undefined) {
    this.#done = done;
    this.died = died;
    this.#taker = taker;
  }

  take(channel: string, message: Message): void {
    if (channel === "shell" || channel === "control") this.#reply = message;
    else if (message.header.msg_type !== "status") this.#taker?.(message);
    else if (message.content["execution_state"] === "idle") this.#idle = true;
    if (this.#reply !== undefined && this.#idle) this.#done(this.#reply);
  }
}

function errorOutput(ename: string, evalue: string): NotebookOutput {
  return { output_type: "error", ename, evalue, traceback: [`\u001B[31m${ename}\u001B[39m: ${evalue}`] };
}

function resultOf(
  reply: Message,
  outputs: readonly NotebookOutput[],
  milliseconds: number,
  timedOutMs: number | undefined,
): ExecuteResult {
  const { status: said, execution_count: count } = reply.content;
  // Stock tslab sends an `error` reply without an `error` output.
  const status = said === "ok" ? "ok" : said === "error" ? "error" : "aborted";
  const executionCount = typeof count === "number" && status !== "aborted" ? count : null;
  if (status !== "error") return { status, outputs, executionCount, milliseconds };
  const rest = outputs.filter((output) => output.output_type !== "error");
  if (timedOutMs !== undefined) {
    const error = errorOutput("TimeoutError", `the cell ran longer than ${timedOutMs} ms and was interrupted`);
    return { status, outputs: [...rest, error], executionCount, milliseconds };
  }
  if (rest.length < outputs.length) return { status, outputs, executionCount, milliseconds };
  const error = errorOutput("Error", "the kernel reported a failure; its text is in the stderr stream above");
  return { status, outputs: [...outputs, error], executionCount, milliseconds };
}
