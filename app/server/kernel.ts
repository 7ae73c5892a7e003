// The server's proxy for one kernel: relays messages between the kernel's process and any number of connected pages.
// The kernel's id stays the same when its process dies or is restarted.
import pLimit from "p-limit";
import { messageOf } from "../../lib/base/text/error-message";
import { createMessage } from "../kernel/protocol/messages";
import type { Channel, Message } from "../kernel/protocol/messages";
import type { KernelExit } from "../kernel/client/process";
import type { Execution } from "../course/api-types";
import { ExecutionLog } from "./execution-log";
import { describeKernelExit } from "../kernel/client/describe-exit";
import { Subscriber } from "./kernel-subscriber";
import type { PageSocket } from "./kernel-subscriber";
import type { ChannelMessage } from "./websocket-frames";

export type KernelState = "starting" | "idle" | "busy" | "restarting" | "dead";

/** The interface to a kernel's process, implemented by `RunningKernel`. */
export interface KernelProcessHandle {
  /** The Jupyter session id with which the process's messages are sent to pages. */
  readonly session: string;
  /** Resolves when the process accepts requests. */
  readonly ready: Promise<void>;
  readonly ended: Promise<KernelExit>;
  listen(listener: (channel: Channel, message: Message) => void): void;
  send(channel: "shell" | "control" | "stdin", message: Message): void;
  interrupt(): Promise<void>;
  stop(): Promise<void>;
}

/** Jupyter's model of a kernel. */
export interface KernelModel {
  readonly id: string;
  readonly name: string;
  readonly last_activity: string;
  readonly execution_state: KernelState;
  readonly connections: number;
}

/** How long messages are buffered for a disconnected page while another page is connected. */
const maxDisconnectedMs = 5 * 60_000;

export class Kernel {
  private state: KernelState = "starting";
  private lastActivity = new Date();
  private currentProcess: KernelProcessHandle | null = null;
  /** Whether the kernel has been shut down for good. */
  private closed = false;
  /** Messages queued until the process is ready. */
  private queuedMessages: { readonly channel: "shell" | "control" | "stdin"; readonly message: Message }[] = [];
  /** The pages, by their session id. Includes disconnected pages whose messages are being buffered. */
  private readonly subscribers = new Map<string, Subscriber>();
  private readonly log = new ExecutionLog();
  /** The session that sent each pending request, by msg_id. A reply goes only to that session's page. */
  private readonly requestSessions = new Map<string, string>();
  /** The current process's session id, which all messages to pages carry. */
  private session = "";
  /** Serialises start, restart and shutdown. */
  private readonly withLifecycleLock = pLimit(1);

  constructor(
    readonly id: string,
    readonly name: string,
    private readonly startProcess: () => Promise<KernelProcessHandle>,
  ) {
    this.withLifecycleLock(() => this.launch()).catch(() => {});
  }

  get model(): KernelModel {
    return {
      id: this.id,
      name: this.name,
      last_activity: this.lastActivity.toISOString(),
      execution_state: this.state,
      connections: this.connections,
    };
  }

  /** The number of connected pages. */
  get connections(): number {
    return [...this.subscribers.values()].filter((subscriber) => subscriber.connected).length;
  }

  get isDead(): boolean {
    return this.state === "dead";
  }

  /** The recent cell executions with their output messages, for a page that has been reloaded. */
  executions(): Execution[] {
    return this.log.list();
  }

  /** Connects a page. @returns functions that forward its messages to the kernel and disconnect it */
  connect(session: string, socket: PageSocket): { receive(message: ChannelMessage): void; leave(): void } {
    const subscriber = this.subscriberFor(session);
    subscriber.attach(socket);
    // Send the current status, so that a page that connects while a cell runs knows that the kernel is busy.
    const isStartupOver = this.state !== "starting" && this.state !== "restarting";
    if (isStartupOver) socket.send(this.statusMessage(this.state));
    return {
      receive: (message) => this.receive(session, message),
      leave: () => {
        if (subscriber.detach(socket)) this.pruneSubscribers();
      },
    };
  }

  private subscriberFor(session: string): Subscriber {
    const existingSubscriber = this.subscribers.get(session);
    if (existingSubscriber !== undefined) return existingSubscriber;
    const subscriber = new Subscriber(session);
    if (this.connections === 0) {
      const latest = this.disconnectedSubscribers().at(-1);
      if (latest !== undefined) subscriber.inheritBacklog(latest);
    }
    this.subscribers.set(session, subscriber);
    return subscriber;
  }

  /** The disconnected pages, in order of disconnection. */
  private disconnectedSubscribers(): Subscriber[] {
    const disconnectedPages = [...this.subscribers.values()].filter((subscriber) => !subscriber.connected);
    return disconnectedPages.toSorted((a, b) => a.disconnectedAt - b.disconnectedAt);
  }

  private pruneSubscribers(): void {
    const disconnectedPages = this.disconnectedSubscribers();
    // If no page is connected, retain the last subscriber: the next page to connect gets its buffered messages.
    const candidates = this.connections === 0 ? disconnectedPages.slice(0, -1) : disconnectedPages;
    for (const subscriber of candidates) {
      if (Date.now() - subscriber.disconnectedAt > maxDisconnectedMs) this.subscribers.delete(subscriber.session);
    }
  }

  /** Forwards a page's message to the process, or queues it while the process starts. */
  private receive(session: string, { channel, message }: ChannelMessage): void {
    if (channel === "iopub" || this.state === "dead" || this.closed) return;
    this.lastActivity = new Date();
    if (channel !== "stdin") this.requestSessions.set(message.header.msg_id, session);
    if (channel === "shell" && message.header.msg_type === "execute_request") this.log.begin(message);
    if (this.state === "starting" || this.state === "restarting") this.queuedMessages.push({ channel, message });
    else this.currentProcess?.send(channel, message);
  }

  /** Logs a kernel message and routes it to the pages. */
  private publish(channel: Channel, message: Message): void {
    this.lastActivity = new Date();
    const type = message.header.msg_type;
    if (channel === "iopub" && type === "status") this.updateExecutionState(message.content["execution_state"]);
    // Give all messages of a process the same session id, because pages interpret a new id as a restart.
    const outgoingMessage = { channel, message: { ...message, header: { ...message.header, session: this.session } } };
    this.log.add(outgoingMessage);
    if (channel === "iopub") return this.broadcast(outgoingMessage);
    const requestSession = this.requestSessions.get(message.parent_header.msg_id ?? "");
    if (channel !== "stdin") this.requestSessions.delete(message.parent_header.msg_id ?? "");
    this.subscribers.get(requestSession ?? "")?.deliver(outgoingMessage);
  }

  private updateExecutionState(state: unknown): void {
    if (this.state !== "idle" && this.state !== "busy") return;
    if (state === "idle" || state === "busy") this.state = state;
  }

  private broadcast(message: ChannelMessage): void {
    this.pruneSubscribers();
    for (const subscriber of this.subscribers.values()) subscriber.deliver(message);
  }

  private statusMessage(state: KernelState): ChannelMessage {
    const content = { execution_state: state };
    return { channel: "iopub", message: createMessage({ type: "status", session: this.session, content }) };
  }

  /** Sends a status to the connected pages. Others get the current status when they connect. */
  private broadcastStatus(state: KernelState): void {
    for (const subscriber of this.subscribers.values()) {
      if (subscriber.connected) subscriber.deliver(this.statusMessage(state));
    }
  }

  private async launch(): Promise<void> {
    try {
      const process = await this.startProcess();
      this.currentProcess = process;
      this.session = process.session;
      process.listen((channel, message) => {
        if (process === this.currentProcess) this.publish(channel, message);
      });
      void this.watchForExit(process);
      await process.ready;
    } catch (error) {
      this.markDead(messageOf(error));
      throw error;
    }
    this.state = "idle";
    const queuedMessages = this.queuedMessages;
    this.queuedMessages = [];
    if (queuedMessages.length === 0) this.broadcastStatus("idle");
    for (const { channel, message } of queuedMessages) this.currentProcess?.send(channel, message);
  }

  private async watchForExit(process: KernelProcessHandle): Promise<void> {
    const exitStatus = await process.ended;
    const [runningRequest] = this.log.pendingRequests();
    if (process === this.currentProcess)
      this.markDead(describeKernelExit(exitStatus, String(runningRequest?.content["code"] ?? "")));
  }

  /** Handles an unexpected exit of the process. There is no automatic restart. */
  private markDead(reason: string): void {
    if (this.state === "dead" || this.closed) return;
    this.currentProcess = null;
    this.abortPendingRequests({
      ename: "KernelDied",
      evalue: `${reason}. Restart the kernel to go on; its variables are gone.`,
    });
    this.state = "dead";
    this.broadcastStatus("dead");
  }

  /** Replies to unfinished requests: the running one gets `error`, if given, and the others are aborted. */
  private abortPendingRequests(error: { readonly ename: string; readonly evalue: string } | null): void {
    this.queuedMessages = [];
    for (const [index, request] of this.log.pendingRequests().entries()) {
      const respond = (channel: Channel, type: string, content: Message["content"]): void =>
        this.publish(channel, createMessage({ type, session: this.session, parent: request.header, content }));
      if (index === 0 && error !== null) {
        const traceback = [`\u001b[31m${error.ename}\u001b[39m: ${error.evalue}`];
        respond("iopub", "error", { ...error, traceback });
        respond("shell", "execute_reply", { status: "error", execution_count: null, ...error, traceback });
      } else {
        respond("shell", "execute_reply", { status: "aborted", execution_count: null });
      }
      respond("iopub", "status", { execution_state: "idle" });
    }
    this.requestSessions.clear();
  }

  async interrupt(): Promise<void> {
    await this.currentProcess?.interrupt();
  }

  /** Starts a new process under the same id, also for a dead kernel. @throws Error when it does not start */
  restart(): Promise<void> {
    return this.withLifecycleLock(() => this.replaceProcess());
  }

  /** Restarts the kernel if it is dead. */
  restartIfDead(): Promise<void> {
    return this.withLifecycleLock(async () => {
      if (this.isDead) await this.replaceProcess();
    });
  }

  private async replaceProcess(): Promise<void> {
    if (this.closed) throw new Error("the kernel has been shut down");
    const oldProcess = this.currentProcess;
    this.currentProcess = null;
    this.abortPendingRequests(null);
    this.state = "restarting";
    this.broadcastStatus("restarting");
    await oldProcess?.stop();
    await this.launch();
  }

  /** Stops the process and disconnects all pages. */
  shutdown(): Promise<void> {
    return this.withLifecycleLock(async () => {
      if (this.closed) return;
      this.closed = true;
      const oldProcess = this.currentProcess;
      this.currentProcess = null;
      this.abortPendingRequests(null);
      this.state = "dead";
      this.broadcastStatus("dead");
      for (const subscriber of this.subscribers.values()) subscriber.close(1000, "the kernel was shut down");
      await oldProcess?.stop();
    });
  }
}
