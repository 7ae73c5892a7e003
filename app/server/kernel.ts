// The server's proxy for one kernel: relays messages between the kernel's process and any number of connected pages.
// The kernel's id stays the same when its process dies or is restarted.
import pLimit from "p-limit";
import { createMessage } from "../kernel/messages";
import type { Channel, Message } from "../kernel/messages";
import type { Ending } from "../kernel/process";
import type { Execution } from "../course/contract";
import { ExecutionLog } from "./execution-log";
import { describeEnding } from "../kernel/ending";
import { Subscriber } from "./subscriber";
import type { Outlet } from "./subscriber";
import type { ChannelMessage } from "./wire";

export type KernelState = "starting" | "idle" | "busy" | "restarting" | "dead";

/** The interface to a kernel's process, implemented by `RunningKernel`. */
export interface KernelProcessLink {
  readonly pid: number;
  /** The Jupyter session id with which the process's messages are sent to pages. */
  readonly session: string;
  readonly ready: Promise<void>;
  readonly ended: Promise<Ending>;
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
  private current: KernelProcessLink | null = null;
  private closed = false;
  /** Messages queued until the process is ready. */
  private waiting: { readonly channel: "shell" | "control" | "stdin"; readonly message: Message }[] = [];
  private readonly subscribers = new Map<string, Subscriber>();
  private readonly log = new ExecutionLog();
  /** The session that sent each pending request, by msg_id. A reply goes only to that session's page. */
  private readonly askers = new Map<string, string>();
  private session = "";
  /** Serialises start, restart and shutdown. */
  private readonly inTurn = pLimit(1);

  constructor(
    readonly id: string,
    readonly name: string,
    private readonly startProcess: () => Promise<KernelProcessLink>,
  ) {
    this.inTurn(() => this.launch()).catch(() => {});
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

  get connections(): number {
    return [...this.subscribers.values()].filter((subscriber) => subscriber.connected).length;
  }

  get isDead(): boolean {
    return this.state === "dead";
  }

  /** The id of the current process, or null. */
  get pid(): number | null {
    return this.current?.pid ?? null;
  }

  executions(): Execution[] {
    return this.log.list();
  }

  /** Connects a page. @returns functions that forward its messages to the kernel and disconnect it */
  connect(session: string, socket: Outlet): { receive(message: ChannelMessage): void; leave(): void } {
    const subscriber = this.subscriberFor(session);
    subscriber.attach(socket);
    // Send the current status, so that a page that connects while a cell runs knows that the kernel is busy.
    const isStartupOver = this.state !== "starting" && this.state !== "restarting";
    if (isStartupOver) socket.send(this.statusMessage(this.state));
    return {
      receive: (message) => this.receive(session, message),
      leave: () => {
        if (subscriber.detach(socket)) this.forgetAbsent();
      },
    };
  }

  private subscriberFor(session: string): Subscriber {
    const existingSubscriber = this.subscribers.get(session);
    if (existingSubscriber !== undefined) return existingSubscriber;
    const subscriber = new Subscriber(session);
    if (this.connections === 0) {
      const latest = this.absent().at(-1);
      if (latest !== undefined) subscriber.inherit(latest);
    }
    this.subscribers.set(session, subscriber);
    return subscriber;
  }

  /** The disconnected pages, in order of disconnection. */
  private absent(): Subscriber[] {
    const disconnectedPages = [...this.subscribers.values()].filter((subscriber) => !subscriber.connected);
    return disconnectedPages.toSorted((a, b) => a.awaySince - b.awaySince);
  }

  private forgetAbsent(): void {
    const disconnectedPages = this.absent();
    // If no page is connected, retain the last subscriber: the next page to connect gets its buffered messages.
    const candidates = this.connections === 0 ? disconnectedPages.slice(0, -1) : disconnectedPages;
    for (const subscriber of candidates) {
      if (Date.now() - subscriber.awaySince > maxDisconnectedMs) this.subscribers.delete(subscriber.session);
    }
  }

  private receive(session: string, { channel, message }: ChannelMessage): void {
    if (channel === "iopub" || this.state === "dead" || this.closed) return;
    this.lastActivity = new Date();
    if (channel !== "stdin") this.askers.set(message.header.msg_id, session);
    if (channel === "shell" && message.header.msg_type === "execute_request") this.log.begin(message);
    if (this.state === "starting" || this.state === "restarting") this.waiting.push({ channel, message });
    else this.current?.send(channel, message);
  }

  /** Logs a kernel message and routes it to the pages. */
  private publish(channel: Channel, message: Message): void {
    this.lastActivity = new Date();
    const type = message.header.msg_type;
    if (channel === "iopub" && type === "status") this.follow(message.content["execution_state"]);
    // Give all messages of a process the same session id, because pages interpret a new id as a restart.
    const outgoingMessage = { channel, message: { ...message, header: { ...message.header, session: this.session } } };
    this.log.add(outgoingMessage);
    if (channel === "iopub") return this.broadcast(outgoingMessage);
    const requestSession = this.askers.get(message.parent_header.msg_id ?? "");
    if (channel !== "stdin") this.askers.delete(message.parent_header.msg_id ?? "");
    this.subscribers.get(requestSession ?? "")?.deliver(outgoingMessage);
  }

  private follow(state: unknown): void {
    if (this.state !== "idle" && this.state !== "busy") return;
    if (state === "idle" || state === "busy") this.state = state;
  }

  private broadcast(message: ChannelMessage): void {
    this.forgetAbsent();
    for (const subscriber of this.subscribers.values()) subscriber.deliver(message);
  }

  private statusMessage(state: KernelState): ChannelMessage {
    const content = { execution_state: state };
    return { channel: "iopub", message: createMessage({ type: "status", session: this.session, content }) };
  }

  /** Sends a status to the connected pages. Others get the current status when they connect. */
  private announce(state: KernelState): void {
    for (const subscriber of this.subscribers.values()) {
      if (subscriber.connected) subscriber.deliver(this.statusMessage(state));
    }
  }

  private async launch(): Promise<void> {
    try {
      const process = await this.startProcess();
      this.current = process;
      this.session = process.session;
      process.listen((channel, message) => {
        if (process === this.current) this.publish(channel, message);
      });
      void this.watch(process);
      await process.ready;
    } catch (error) {
      this.die(error instanceof Error ? error.message : String(error));
      throw error;
    }
    this.state = "idle";
    const queuedMessages = this.waiting;
    this.waiting = [];
    if (queuedMessages.length === 0) this.announce("idle");
    for (const { channel, message } of queuedMessages) this.current?.send(channel, message);
  }

  private async watch(process: KernelProcessLink): Promise<void> {
    const exitStatus = await process.ended;
    const [runningRequest] = this.log.unfinished();
    if (process === this.current) this.die(describeEnding(exitStatus, String(runningRequest?.content["code"] ?? "")));
  }

  /** Handles an unexpected exit of the process. There is no automatic restart. */
  private die(reason: string): void {
    if (this.state === "dead" || this.closed) return;
    this.current = null;
    this.endRuns({ ename: "KernelDied", evalue: `${reason}. Restart the kernel to go on; its variables are gone.` });
    this.state = "dead";
    this.announce("dead");
  }

  /** Replies to unfinished requests: the running one gets `error`, if given, and the others are aborted. */
  private endRuns(error: { readonly ename: string; readonly evalue: string } | null): void {
    this.waiting = [];
    for (const [index, request] of this.log.unfinished().entries()) {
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
    this.askers.clear();
  }

  async interrupt(): Promise<void> {
    await this.current?.interrupt();
  }

  /** Starts a new process under the same id, also for a dead kernel. @throws Error when it does not start */
  restart(): Promise<void> {
    return this.inTurn(() => this.renew());
  }

  /** Restarts the kernel if it is dead. */
  revive(): Promise<void> {
    return this.inTurn(async () => {
      if (this.isDead) await this.renew();
    });
  }

  private async renew(): Promise<void> {
    if (this.closed) throw new Error("the kernel has been shut down");
    const oldProcess = this.current;
    this.current = null;
    this.endRuns(null);
    this.state = "restarting";
    this.announce("restarting");
    await oldProcess?.stop();
    await this.launch();
  }

  /** Stops the process and disconnects all pages. */
  shutdown(): Promise<void> {
    return this.inTurn(async () => {
      if (this.closed) return;
      this.closed = true;
      const oldProcess = this.current;
      this.current = null;
      this.endRuns(null);
      this.state = "dead";
      this.announce("dead");
      for (const subscriber of this.subscribers.values()) subscriber.close(1000, "the kernel was shut down");
      await oldProcess?.stop();
    });
  }
}
