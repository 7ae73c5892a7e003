/**
 * A chapter's kernel over a WebSocket: finds or starts it, runs code on it, and tracks its state.
 *
 * Jupyter's client reconnects slowly, and mistakes a restarted server for a slow one. When the connection drops, a
 * watchdog therefore polls the server to learn whether the server or only the kernel is gone.
 */
import { KernelConnection } from "@jupyterlab/services/lib/kernel/default";
import { getKernelModel, restartKernel } from "@jupyterlab/services/lib/kernel/restapi";
import type { IModel, IShellFuture } from "@jupyterlab/services/lib/kernel/kernel";
import { createMessage } from "@jupyterlab/services/lib/kernel/messages";
import type {
  ICommOpenMsg,
  IExecuteReplyMsg,
  IExecuteRequestMsg,
  IIOPubMessage,
} from "@jupyterlab/services/lib/kernel/messages";
import { ServerConnection } from "@jupyterlab/services/lib/serverconnection";
import { signal, type ReadonlySignal } from "@preact/signals";
import { messageOf } from "../../../lib/base/text/error-message";
import { warmUpTarget } from "../../kernel/protocol/comm-requests";
import { toCodePointOffset, toUtf16Offset } from "../../kernel/protocol/positions";
import type {
  ChapterKernel,
  Completions,
  RunInputs,
  KernelState,
  Message,
  RunOutcome,
  BroadcastMessage,
} from "./kernel";
import { RequestError } from "./request-error";
import { request as requestJson, serverSettings } from "./server-request";
import { randomId } from "./random-id";

type ExecuteFuture = IShellFuture<IExecuteRequestMsg, IExecuteReplyMsg>;

const watchdogIntervalMs = 700;

/** A kernel on the course's server. */
export class SocketKernel implements ChapterKernel {
  readonly #state = signal<KernelState>({ kind: "starting" });
  readonly state: ReadonlySignal<KernelState> = this.#state;
  /** Counts the kernels that this chapter has had: a change means that all variables are gone. */
  readonly #generation = signal(0);
  readonly generation: ReadonlySignal<number> = this.#generation;
  /** Jupyter's handle on each cell's last run, by cell id. It delivers output until it is disposed of. */
  readonly #futures = new Map<string, ExecuteFuture>();
  #connection: KernelConnection | null = null;
  #watchdogTimer: ReturnType<typeof setTimeout> | null = null;
  #starting: Promise<void> | null = null;
  #closed = false;
  #activeRunCount = 0;
  /** The generation of the last kernel that was told to load its compiler. */
  #preloadedGeneration = 0;

  constructor(
    readonly path: string,
    readonly kernelName: string,
  ) {}

  get id(): string | null {
    return this.#connection?.id ?? null;
  }

  get #isCutOff(): boolean {
    return this.#state.value.kind === "unreachable" || this.#state.value.kind === "failed";
  }

  /** Joins the chapter's running kernel or starts one. Safe to call again at any time. */
  start(): Promise<void> {
    this.#starting ??= this.#open().finally(() => {
      this.#starting = null;
    });
    return this.#starting;
  }

  async #open(): Promise<void> {
    if (this.#closed || (this.#connection !== null && !this.#connection.isDisposed)) return;
    if (this.#state.value.kind !== "unreachable") this.#state.value = { kind: "starting" };
    try {
      const body = { path: this.path, name: this.kernelName };
      const model = (await requestJson("api/kernels", { method: "POST", body })) as IModel;
      if (this.#closed) return;
      this.#attach(new KernelConnection({ model, serverSettings, handleComms: false }));
    } catch (error) {
      if (error instanceof RequestError && error.status === 0) {
        this.#state.value = { kind: "unreachable" };
        this.#scheduleWatchdog(null);
      } else {
        this.#state.value = { kind: "failed", reason: messageOf(error) };
      }
    }
  }

  #attach(connection: KernelConnection): void {
    this.#connection = connection;
    this.#generation.value += 1;
    connection.statusChanged.connect(() => this.#refreshState());
    connection.connectionStatusChanged.connect(() => this.#refreshState());
    connection.disposed.connect(() => this.#refreshState());
    this.#refreshState();
  }

  /** Updates `state` from the status of Jupyter's client. */
  #refreshState(): void {
    const connection = this.#connection;
    if (connection === null || this.#closed) return;
    const state = this.#stateOf(connection);
    if (state !== null && state.kind !== this.#state.value.kind) this.#state.value = state;
    if (state?.kind === "dead") this.#dropFutures();
    if (!connection.isDisposed && connection.connectionStatus !== "connected") this.#scheduleWatchdog(connection);
  }

  /** Maps the connection's status to a kernel state; null leaves the current state unchanged. */
  #stateOf(connection: KernelConnection): KernelState | null {
    if (connection.status === "dead" || connection.isDisposed) return { kind: "dead" };
    if (connection.connectionStatus !== "connected") {
      return this.#state.value.kind === "starting" || this.#state.value.kind === "restarting"
        ? null
        : this.#state.value;
    }
    switch (connection.status) {
      case "idle":
        return { kind: "idle" };
      case "busy":
        return { kind: "busy" };
      case "restarting":
      case "autorestarting":
        return { kind: "restarting" };
      default:
        return this.#isCutOff ? { kind: "starting" } : null;
    }
  }

  #scheduleWatchdog(connection: KernelConnection | null): void {
    if (this.#watchdogTimer !== null || this.#closed) return;
    this.#watchdogTimer = setTimeout(() => {
      this.#watchdogTimer = null;
      void (connection === null ? this.start() : this.#pollKernel(connection));
    }, watchdogIntervalMs);
  }

  async #pollKernel(connection: KernelConnection): Promise<void> {
    if (this.#closed || connection !== this.#connection || connection.isDisposed) return;
    if (connection.connectionStatus === "connected") return;
    try {
      const model = await getKernelModel(connection.id, serverSettings);
      if (model === undefined) {
        this.#dropFutures();
        connection.dispose();
        this.#connection = null;
        await this.start();
        return;
      }
      if (this.#isCutOff) await connection.reconnect();
    } catch (error) {
      // A server that is back with another token refuses this page, until the reader has opened its new address.
      const isRefused = error instanceof ServerConnection.ResponseError && error.response.status === 403;
      this.#state.value = isRefused ? { kind: "failed", reason: messageOf(error) } : { kind: "unreachable" };
    }
    if (!connection.isDisposed) this.#scheduleWatchdog(connection);
  }

  #dropFutures(): void {
    for (const future of this.#futures.values()) future.dispose();
    this.#futures.clear();
  }

  /** Runs a cell's code. Timers may print late, so `onMessage` is called until the cell reruns or is released. */
  async execute(
    code: string,
    cellId: string,
    onMessage: (message: Message) => void,
    { controls, repeats }: RunInputs,
  ): Promise<{ outcome: RunOutcome; executionCount: number | null }> {
    if (this.#connection === null) await this.start();
    const connection = this.#connection;
    if (connection === null || connection.isDisposed) return { outcome: "lost", executionCount: null };
    this.release(cellId);
    const content = { code, stop_on_error: false, allow_stdin: false };
    const metadata = { cellId, controls, repeats, typeErrors: "warn" };
    const future: ExecuteFuture = connection.requestExecute(content, false, metadata as never);
    this.#futures.set(cellId, future);
    future.onIOPub = (message: IIOPubMessage) => {
      onMessage({ type: message.header.msg_type, content: message.content });
    };
    this.#activeRunCount += 1;
    try {
      const reply = await future.done;
      const outcome: RunOutcome =
        reply.content.status === "ok" ? "ok" : reply.content.status === "error" ? "error" : "aborted";
      return { outcome, executionCount: reply.content.execution_count ?? null };
    } catch {
      return { outcome: "lost", executionCount: null };
    } finally {
      this.#activeRunCount -= 1;
    }
  }

  async preloadCompiler(): Promise<void> {
    await this.#starting;
    if (this.#preloadedGeneration === this.#generation.peek()) return;
    this.#preloadedGeneration = this.#generation.peek();
    await this.ask(warmUpTarget, {}).catch(() => undefined);
  }

  /** Runs code silently, outside any cell. Returns false on failure. */
  async executeSilently(code: string): Promise<boolean> {
    if (this.#connection === null) await this.start();
    const connection = this.#connection;
    if (connection === null || connection.isDisposed) return false;
    const content = { code, silent: true, store_history: false, stop_on_error: false, allow_stdin: false };
    try {
      return (await connection.requestExecute(content).done).content.status === "ok";
    } catch {
      return false;
    }
  }

  /** Subscribes to all kernel messages, including other pages' runs. Resolves once the socket is connected. */
  async listen(onMessage: (message: BroadcastMessage) => void): Promise<void> {
    const connection = this.#connection;
    if (connection === null) return;
    connection.iopubMessage.connect((_, { header, parent_header: parent, content }) => {
      if ("msg_id" in parent) onMessage({ id: header.msg_id, request: parent.msg_id, type: header.msg_type, content });
    });
    await new Promise<void>((resolve) => {
      const resolveIfConnected = (): void => {
        if (connection.isDisposed || connection.connectionStatus === "connected") resolve();
      };
      connection.connectionStatusChanged.connect(resolveIfConnected);
      connection.disposed.connect(() => resolve());
      resolveIfConnected();
    });
  }

  /** Unsubscribes from late output of a cell's last run. */
  release(cellId: string): void {
    this.#futures.get(cellId)?.dispose();
    this.#futures.delete(cellId);
  }

  async interrupt(): Promise<void> {
    await this.#connection?.interrupt();
  }

  /** Starts a fresh kernel, without variables. Also recovers from a dead kernel. */
  async restart(): Promise<void> {
    const connection = this.#connection;
    this.#dropFutures();
    this.#state.value = { kind: "restarting" };
    if (connection === null || connection.isDisposed) {
      this.#connection = null;
      // A dead kernel is restarted under its own id; when the server has forgotten it, a new one is started.
      if (connection !== null) await restartKernel(connection.id, serverSettings).catch(() => null);
      await this.start();
      return;
    }
    this.#generation.value += 1;
    await connection.restart();
    this.#refreshState();
  }

  /** False while a cell runs, because a completion or hover reply would come too late. */
  get canComplete(): boolean {
    if (this.#connection === null || this.#connection.isDisposed || this.#activeRunCount > 0) return false;
    return this.#connection.connectionStatus === "connected";
  }

  async complete(code: string, position: number): Promise<Completions | null> {
    if (this.#connection === null || !this.canComplete) return null;
    const reply = await this.#connection.requestComplete({ code, cursor_pos: toCodePointOffset(code, position) });
    if (reply.content.status !== "ok") return null;
    const { matches, cursor_start: from, cursor_end: to, metadata } = reply.content;
    const typeEntries = metadata["_jupyter_types_experimental"];
    const types = Array.isArray(typeEntries) ? typeEntries.map((entry) => typeOf(entry)) : [];
    return { matches: [...matches], from: toUtf16Offset(code, from), to: toUtf16Offset(code, to), types };
  }

  /** The hover text for the name at a position; null if there is none or the kernel is busy. */
  async inspect(code: string, position: number): Promise<string | null> {
    if (this.#connection === null || !this.canComplete) return null;
    const request = { code, cursor_pos: toCodePointOffset(code, position), detail_level: 0, is_hover: true } as const;
    const reply = await this.#connection.requestInspect(request);
    if (reply.content.status !== "ok" || !reply.content.found) return null;
    const text = reply.content.data["text/plain"];
    return typeof text === "string" ? text : null;
  }

  /** Sends a request to the library over a Jupyter comm. Returns null if there is no reply. */
  async ask(target: string, question: object): Promise<unknown> {
    const connection = this.#connection;
    if (connection === null || connection.isDisposed) return null;
    const { clientId: session, username } = connection;
    const id = randomId();
    const content = { comm_id: id, target_name: target, data: question as never };
    const openMessage = createMessage<ICommOpenMsg<"shell">>({
      msgType: "comm_open",
      channel: "shell",
      session,
      username,
      content,
    });
    const future = connection.sendShellMessage(openMessage, false, true);
    let answer: unknown = null;
    future.onIOPub = ({ header, content: replyContent }) => {
      // `data` is empty if the library has no reply.
      const { data } = replyContent as { readonly data?: object };
      if (header.msg_type === "comm_close" && data !== undefined && Object.keys(data).length > 0) answer = data;
    };
    await future.done.catch(() => undefined);
    return answer;
  }

  /** Disconnects. The kernel keeps running, so its variables are there when the reader returns. */
  close(): void {
    this.#closed = true;
    if (this.#watchdogTimer !== null) clearTimeout(this.#watchdogTimer);
    this.#dropFutures();
    this.#connection?.dispose();
    this.#connection = null;
  }
}

function typeOf(entry: unknown): string {
  return typeof entry === "object" && entry !== null && "type" in entry ? String(entry.type) : "";
}
