// One page's subscription to a kernel. Messages are buffered while the page is disconnected, and replayed in order when
// the same session reconnects.
import { estimateMessageBytes } from "./execution-log";
import type { ChannelMessage } from "./websocket-frames";

/** The buffer limit for a disconnected page. Further outputs are replaced by a notice. */
const maxBacklogBytes = 32 * 1024 * 1024;

export interface PageSocket {
  send(message: ChannelMessage): void;
  close(code: number, reason: string): void;
}

/** Message types that are never dropped: without them a page would wait for ever. */
const essentialTypes = new Set(["status", "execute_reply", "execute_input", "error"]);

export class Subscriber {
  private socket: PageSocket | null = null;
  private backlog: ChannelMessage[] = [];
  private backlogBytes = 0;
  private lastDisconnectMs = 0;

  constructor(readonly session: string) {}

  get connected(): boolean {
    return this.socket !== null;
  }

  /** When the page last disconnected, in milliseconds since the epoch. Meaningless while it is connected. */
  get disconnectedAt(): number {
    return this.lastDisconnectMs;
  }

  /** Attaches a connection and sends it the buffered messages. Closes the session's previous connection, if any. */
  attach(socket: PageSocket): void {
    const staleSocket = this.socket;
    this.socket = socket;
    staleSocket?.close(4000, "the same session has connected again");
    const missedMessages = this.backlog;
    this.backlog = [];
    this.backlogBytes = 0;
    for (const message of missedMessages) socket.send(message);
  }

  /** Detaches a connection, unless another has replaced it. @returns whether it was the current one */
  detach(socket: PageSocket): boolean {
    if (this.socket !== socket) return false;
    this.socket = null;
    this.lastDisconnectMs = Date.now();
    return true;
  }

  /** Sends a message to the page, or buffers it while the page is disconnected. */
  deliver(message: ChannelMessage): void {
    if (this.socket !== null) return this.socket.send(message);
    const bytes = estimateMessageBytes(message.message);
    if (this.backlogBytes + bytes > maxBacklogBytes && !essentialTypes.has(message.message.header.msg_type)) {
      this.addTruncationNotice(message);
      return;
    }
    this.backlogBytes += bytes;
    this.backlog.push(message);
  }

  /** Copies the backlog of the subscriber that this page had before a reload. */
  inheritBacklog(other: Subscriber): void {
    this.backlog = [...other.backlog];
    this.backlogBytes = other.backlogBytes;
  }

  close(code: number, reason: string): void {
    this.socket?.close(code, reason);
    this.socket = null;
  }

  private addTruncationNotice({ channel, message }: ChannelMessage): void {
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
