// One page's subscription to a kernel. Messages are buffered while the page is disconnected, and replayed in order when
// the same session reconnects.
import { sizeOf } from "./execution-log";
import type { ChannelMessage } from "./wire";

/** The buffer limit for a disconnected page. Further outputs are replaced by a notice. */
const maxBacklogBytes = 32 * 1024 * 1024;

export interface Outlet {
  send(message: ChannelMessage): void;
  close(code: number, reason: string): void;
}

/** Message types that are never dropped: without them a page would wait for ever. */
const essentialTypes = new Set(["status", "execute_reply", "execute_input", "error"]);

export class Subscriber {
  private outlet: Outlet | null = null;
  private backlog: ChannelMessage[] = [];
  private backlogBytes = 0;
  private lostAt = 0;

  constructor(readonly session: string) {}

  get connected(): boolean {
    return this.outlet !== null;
  }

  /** When the page last disconnected, in milliseconds since the epoch. Meaningless while it is connected. */
  get awaySince(): number {
    return this.lostAt;
  }

  /** Attaches a connection and sends it the buffered messages. Closes the session's previous connection, if any. */
  attach(socket: Outlet): void {
    const staleSocket = this.outlet;
    this.outlet = socket;
    staleSocket?.close(4000, "the same session has connected again");
    const missedMessages = this.backlog;
    this.backlog = [];
    this.backlogBytes = 0;
    for (const message of missedMessages) socket.send(message);
  }

  /** Detaches a connection, unless another has replaced it. @returns whether it was the current one */
  detach(socket: Outlet): boolean {
    if (this.outlet !== socket) return false;
    this.outlet = null;
    this.lostAt = Date.now();
    return true;
  }

  deliver(message: ChannelMessage): void {
    if (this.outlet !== null) return this.outlet.send(message);
    const bytes = sizeOf(message.message);
    if (this.backlogBytes + bytes > maxBacklogBytes && !essentialTypes.has(message.message.header.msg_type)) {
      this.sayThatSomethingIsMissing(message);
      return;
    }
    this.backlogBytes += bytes;
    this.backlog.push(message);
  }

  /** Copies the backlog of the subscriber that this page had before a reload. */
  inherit(other: Subscriber): void {
    this.backlog = [...other.backlog];
    this.backlogBytes = other.backlogBytes;
  }

  close(code: number, reason: string): void {
    this.outlet?.close(code, reason);
    this.outlet = null;
  }

  private sayThatSomethingIsMissing({ channel, message }: ChannelMessage): void {
    const last = this.backlog.at(-1)?.message;
    if (last?.metadata["distlab_missing"] === true && last.parent_header.msg_id === message.parent_header.msg_id)
      return;
    this.backlog.push({
      channel,
      message: {
        ...message,
        header: { ...message.header, msg_type: "stream" },
        metadata: { distlab_missing: true },
        content: { name: "stderr", text: "[more output came while this page was away than could be kept for it]\n" },
        buffers: [],
      },
    });
  }
}
