/**
 * Runs cells in a kernel, from Node: starts the process, executes code and gathers its outputs as a notebook stores
 * them. The command line's notebook runner and the tests use it; the server uses `RunningKernel` directly.
 */
import { EventEmitter } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { describeKernelExit } from "./describe-exit";
import type { Message } from "../protocol/messages";
import { OutputCollector, outputOf } from "../protocol/outputs";
import type { MimeBundle, NotebookOutput } from "../protocol/outputs";
import { courseRoot } from "../../course/paths";
import type { KernelExit, KernelKind } from "./process";
import { KernelDied, KernelSilent, RunningKernel } from "./running-kernel";

export type { KernelExit, KernelKind } from "./process";
export type { MimeBundle, NotebookOutput } from "../protocol/outputs";

export interface StartOptions {
  /** The kernel to start: the course's own (`course`, the default) or unmodified tslab (`stock`). */
  readonly kernel?: KernelKind;
  /** The folder from which cells import and in which they run. Default: the course's root. */
  readonly cwd?: string;
  /** The file of the kernel's notebook; absolute. Its cached cells then run in any order without the compiler. */
  readonly notebookPath?: string;
  /** Environment variables for the kernel, in addition to this process's. */
  readonly env?: { readonly [name: string]: string };
  /** How long the kernel may take to answer for the first time, in each of two starts. Default 60,000. */
  readonly timeoutMs?: number;
}

export interface ExecuteOptions {
  /** Called with each output on arrival. For a stream it gets only the new text; for a display, the latest state. */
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
  /** The outputs in nbformat 4.5. A failed cell's last output has the type `error`. */
  readonly outputs: readonly NotebookOutput[];
  /** Null when the cell did not run. */
  readonly executionCount: number | null;
  /** The time from the request until the reply and the last output have arrived. */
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
  died: [ending: KernelExit];
  /** A cell produced output after its request had been answered, such as an error in a timer. */
  late: [output: NotebookOutput];
}

const maxBootAttempts = 5;
/** How long stock tslab skips cells after an error. */
const stockAbortWindowMs = 200;

/** A cell that waits, for at most a second, until no timer is pending. Its own timers are unref'd and do not count. */
export const waitForTimersCode = `await new Promise<void>((done) => {
  const end = Date.now() + 1000;
  const isPending = () => process.getActiveResourcesInfo().includes("Timeout");
  const look = (): void => (isPending() && Date.now() < end ? void setTimeout(look, 10).unref() : done());
  setTimeout(look, 0).unref();
});`;

export class KernelClient extends EventEmitter<ClientEvents> {
  /** Starts a kernel and waits until it answers. @throws Error when it does not within `timeoutMs`, or dies */
  static async start(options: StartOptions = {}): Promise<KernelClient> {
    const client = new KernelClient(options);
    await client.#bootWithRetries();
    return client;
  }

  readonly #options: StartOptions & Required<Pick<StartOptions, "kernel" | "cwd" | "timeoutMs">>;
  #kernel: RunningKernel | undefined;
  #exitStatus: KernelExit | undefined;
  #isShuttingDown = false;
  /** Pending requests, by message id. */
  readonly #pendingRequests = new Map<string, PendingRequest>();
  /** Listeners for output that arrives after the reply, by the request's message id. */
  readonly #lateOutputListeners = new Map<string, (output: NotebookOutput) => void>();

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

  /**
   * Starts the kernel. No cell has run yet, so it is safe to start again: once if the kernel stays silent, and a few
   * times if another program took one of its ports before the kernel could bind it.
   */
  async #bootWithRetries(): Promise<void> {
    let silentStarts = 0;
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await this.#boot();
      } catch (error) {
        const isPortTaken =
          error instanceof KernelDied && error.exitStatus.stderrTail.includes("Address already in use");
        const isFirstSilence = error instanceof KernelSilent && (silentStarts += 1) === 1;
        if (!(isPortTaken || isFirstSilence) || attempt === maxBootAttempts) throw error;
      }
    }
  }

  async #boot(): Promise<void> {
    const { kernel, cwd, env, timeoutMs, notebookPath } = this.#options;
    const runningKernel = await RunningKernel.start(
      { kernel, root: cwd, warmUp: false, notebookPath, ...(env === undefined ? {} : { env }) },
      timeoutMs,
    );
    await runningKernel.ready;
    this.#kernel = runningKernel;
    this.#exitStatus = undefined;
    this.#isShuttingDown = false;
    runningKernel.on("message", (channel, message) => this.#receive(channel, message));
    void runningKernel.ended.then((exitStatus) => this.#onExit(exitStatus));
  }

  #receive(channel: string, message: Message): void {
    const id = message.parent_header.msg_id;
    const request = id === undefined ? undefined : this.#pendingRequests.get(id);
    if (request !== undefined) return request.receive(channel, message);
    const lateOutput = channel === "iopub" ? outputOf(message) : undefined;
    if (lateOutput === undefined) return;
    this.#lateOutputListeners.get(id ?? "")?.(lateOutput);
    this.emit("late", lateOutput);
  }

  #onExit(exitStatus: KernelExit): void {
    this.#exitStatus = exitStatus;
    const requests = [...this.#pendingRequests.values()];
    this.#pendingRequests.clear();
    for (const request of requests) request.onKernelExit(exitStatus);
    if (!this.#isShuttingDown) this.emit("died", exitStatus);
  }

  /** Sends a request, and waits for its reply and all its outputs. */
  #request(channel: "shell" | "control", type: string, content: Message["content"], options: RequestOptions = {}) {
    if (this.#exitStatus !== undefined) return Promise.reject(new KernelDied(this.#exitStatus));
    const { onMessage, onLate, metadata = {} } = options;
    return new Promise<Message>((resolve, reject) => {
      const request = this.channels.request(channel, { type, content, metadata });
      const id = request.header.msg_id;
      const onDone = (reply: Message) => {
        this.#pendingRequests.delete(id);
        if (onLate !== undefined) this.#lateOutputListeners.set(id, onLate);
        resolve(reply);
      };
      this.#pendingRequests.set(
        id,
        new PendingRequest(onDone, (exitStatus) => reject(new KernelDied(exitStatus)), onMessage),
      );
    });
  }

  /**
   * Runs code. Never rejects because of what the code does: a dead kernel is a result with an error named KernelDied.
   */
  async execute(code: string, options: ExecuteOptions = {}): Promise<ExecuteResult> {
    const { onOutput, onLate, timeoutMs, stopOnError = false, metadata = {} } = options;
    const startTime = performance.now();
    const collector = new OutputCollector();
    const onMessage = (message: Message) => {
      const output = collector.add(message);
      if (output !== undefined) onOutput?.(output);
    };
    const content = { code, silent: false, store_history: true, allow_stdin: false, stop_on_error: stopOnError };
    const timeout = timeoutMs === undefined ? undefined : this.#startTimeout(timeoutMs);
    const elapsedMs = () => performance.now() - startTime;
    try {
      const reply = await this.#executeRequest({ ...content, user_expressions: {} }, { onMessage, onLate, metadata });
      return resultOf(reply, collector.outputs, elapsedMs(), timeout?.hasExpired() === true ? timeoutMs : undefined);
    } catch (error) {
      if (!(error instanceof KernelDied)) throw error;
      const outputs = [...collector.outputs, errorOutput(error.name, describeKernelExit(error.exitStatus, code))];
      return { status: "error", outputs, executionCount: null, milliseconds: elapsedMs() };
    } finally {
      timeout?.cancel();
    }
  }

  /** Sends an execute request, and retries it if skipped: unmodified tslab skips all for 200 ms after an error. */
  async #executeRequest(content: Message["content"], options: RequestOptions): Promise<Message> {
    for (;;) {
      const reply = await this.#request("shell", "execute_request", content, options);
      if (reply.content["status"] !== "abort") return reply;
      await sleep(stockAbortWindowMs);
    }
  }

  /** Waits at most a second for the cells' pending timers, so that their output can be reported. */
  async settle(): Promise<void> {
    const content = {
      code: waitForTimersCode,
      silent: true,
      store_history: false,
      allow_stdin: false,
      stop_on_error: false,
    };
    await this.#request("shell", "execute_request", content).catch(() => undefined);
  }

  /** Interrupts the cell after `timeoutMs`, and kills the kernel if the cell is still running five seconds later. */
  #startTimeout(timeoutMs: number): { hasExpired(): boolean; cancel(): void } {
    let hasExpired = false;
    let killTimer: NodeJS.Timeout | undefined;
    const timer = setTimeout(() => {
      hasExpired = true;
      this.interrupt().catch(() => undefined);
      killTimer = setTimeout(() => this.#kernel?.kill(), 5000);
    }, timeoutMs);
    const cancel = () => {
      clearTimeout(timer);
      clearTimeout(killTimer);
    };
    return { hasExpired: () => hasExpired, cancel };
  }

  /** Completions at the cursor. `cursor` counts Unicode characters. */
  async complete(code: string, cursor: number): Promise<Completion> {
    const { content } = await this.#request("shell", "complete_request", { code, cursor_pos: cursor });
    const { matches, cursor_start: start, cursor_end: end } = content;
    return { matches: matches as string[], start: start as number, end: end as number };
  }

  /** The type and documentation of the name at the cursor, if any. `cursor` counts Unicode characters. */
  async inspect(code: string, cursor: number): Promise<MimeBundle | undefined> {
    const request = { code, cursor_pos: cursor, detail_level: 0 };
    const { content } = await this.#request("shell", "inspect_request", request);
    return content["found"] === true ? (content["data"] as MimeBundle) : undefined;
  }

  /** Interrupts the running cell, which then fails with an error; does nothing when none runs. */
  async interrupt(): Promise<void> {
    if (this.#options.kernel === "stock") this.#kernel?.signal();
    else await this.#request("control", "interrupt_request", {});
  }

  /** Ends the kernel and starts a new one; all variables are lost. Running cells end with KernelDied. */
  async restart(): Promise<void> {
    await this.shutdown();
    await this.#bootWithRetries();
  }

  /** Requests a shutdown. Kills the kernel and its child processes if it has not exited within 2 s. */
  async shutdown(): Promise<void> {
    this.#isShuttingDown = true;
    await this.#kernel?.stop(2000);
  }
}

type MessageListener = (message: Message) => void;

/** A request's metadata and output listeners. */
interface RequestOptions {
  readonly onMessage?: MessageListener;
  readonly onLate?: ExecuteOptions["onLate"];
  readonly metadata?: Message["metadata"];
}

/** A request in flight. It is complete once both its reply and the kernel's `idle` status have arrived. */
class PendingRequest {
  readonly #onDone: (reply: Message) => void;
  readonly #onMessage: MessageListener | undefined;
  readonly onKernelExit: (exitStatus: KernelExit) => void;
  #reply: Message | undefined;
  #idle = false;

  constructor(
    onDone: (reply: Message) => void,
    onKernelExit: (exitStatus: KernelExit) => void,
    onMessage: MessageListener | undefined,
  ) {
    this.#onDone = onDone;
    this.onKernelExit = onKernelExit;
    this.#onMessage = onMessage;
  }

  receive(channel: string, message: Message): void {
    if (channel === "shell" || channel === "control") this.#reply = message;
    else if (message.header.msg_type !== "status") this.#onMessage?.(message);
    else if (message.content["execution_state"] === "idle") this.#idle = true;
    if (this.#reply !== undefined && this.#idle) this.#onDone(this.#reply);
  }
}

function errorOutput(ename: string, evalue: string): NotebookOutput {
  return { output_type: "error", ename, evalue, traceback: [`\u001B[31m${ename}\u001B[39m: ${evalue}`] };
}

/** Builds a cell's result from the kernel's reply. @param timedOutMs the time limit, if the cell exceeded it */
function resultOf(
  reply: Message,
  outputs: readonly NotebookOutput[],
  milliseconds: number,
  timedOutMs: number | undefined,
): ExecuteResult {
  const { status: replyStatus, execution_count: count } = reply.content;
  // Stock tslab sends an `error` reply without an `error` output.
  const status = replyStatus === "ok" ? "ok" : replyStatus === "error" ? "error" : "aborted";
  const executionCount = typeof count === "number" && status !== "aborted" ? count : null;
  if (status !== "error") return { status, outputs, executionCount, milliseconds };
  const nonErrors = outputs.filter((output) => output.output_type !== "error");
  if (timedOutMs !== undefined) {
    const error = errorOutput("TimeoutError", `the cell ran longer than ${timedOutMs} ms and was interrupted`);
    return { status, outputs: [...nonErrors, error], executionCount, milliseconds };
  }
  if (nonErrors.length < outputs.length) return { status, outputs, executionCount, milliseconds };
  const error = errorOutput("Error", "the kernel reported a failure; its text is in the stderr stream above");
  return { status, outputs: [...outputs, error], executionCount, milliseconds };
}
