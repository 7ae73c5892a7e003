/** The client side of a kernel's five ZeroMQ sockets. Sends and receives messages without interpreting them. */
import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import { Dealer, Request, Subscriber } from "zeromq";
import { clientEncryption, endpoint } from "../protocol/connection";
import type { Connection } from "../protocol/connection";
import { BadMessage, createMessage, decodeMessage, encodeMessage } from "../protocol/messages";
import type { Channel, Message, NewMessage } from "../protocol/messages";

interface ChannelEvents {
  /** Emitted for each message with a valid signature. */
  message: [channel: Channel, message: Message];
  /** A message was dropped, because it could not be read or its signature was wrong. */
  bad: [channel: Channel, reason: BadMessage];
}

/** The interval between connection attempts while the kernel is not listening yet. */
const reconnectMs = 10;

export class KernelChannels extends EventEmitter<ChannelEvents> {
  /** This client's session: the kernel's replies carry it in their parent header. */
  readonly session: string;
  readonly #connection: Connection;
  readonly #dealers: { readonly shell: Dealer; readonly control: Dealer; readonly stdin: Dealer };
  readonly #iopub: Subscriber;
  /** The latest send on each socket. The next one waits for it, since ZeroMQ allows only one at a time. */
  readonly #lastSends = new Map<Dealer, Promise<void>>();
  #closed = false;

  /** Starts connecting. Messages that are sent before the kernel listens are queued. */
  constructor(connection: Connection, session: string = randomUUID()) {
    super();
    this.session = session;
    this.#connection = connection;
    const encryption = clientEncryption(connection);
    const createDealer = () =>
      new Dealer({ routingId: session, linger: 0, reconnectInterval: reconnectMs, ...encryption });
    this.#dealers = { shell: createDealer(), control: createDealer(), stdin: createDealer() };
    // The receive queue is unlimited, because a dropped message would be an output that the reader never sees.
    const subscriberOptions = { linger: 0, reconnectInterval: reconnectMs, receiveHighWaterMark: 0 };
    this.#iopub = new Subscriber({ ...subscriberOptions, ...encryption });
    this.#iopub.subscribe();
    for (const channel of ["shell", "control", "stdin"] as const) {
      this.#dealers[channel].connect(endpoint(connection, channel));
      void this.#read(channel, this.#dealers[channel]);
    }
    this.#iopub.connect(endpoint(connection, "iopub"));
    void this.#read("iopub", this.#iopub);
  }

  async #read(channel: Channel, socket: Dealer | Subscriber): Promise<void> {
    // The loop ends when the socket is closed.
    for await (const frames of socket) {
      let message: Message;
      try {
        message = decodeMessage(frames, this.#connection.key);
      } catch (error) {
        if (!(error instanceof BadMessage)) throw error;
        this.emit("bad", channel, error);
        continue;
      }
      this.emit("message", channel, message);
    }
  }

  /** Makes a message of this session and sends it. @returns the message, whose header the replies carry */
  request(channel: "shell" | "control" | "stdin", options: Omit<NewMessage, "session">): Message {
    const message = createMessage({ ...options, session: this.session });
    this.send(channel, message);
    return message;
  }

  /** Sends an existing message unchanged, such as one from a browser. Each channel sends in the order of the calls. */
  send(channel: "shell" | "control" | "stdin", message: Message): void {
    if (this.#closed) throw new Error("the kernel's channels are closed");
    const socket = this.#dealers[channel];
    const frames = encodeMessage(message, this.#connection.key);
    const previousSend = this.#lastSends.get(socket) ?? Promise.resolve();
    const sent = previousSend.then(() => (this.#closed ? undefined : socket.send(frames as Buffer[])));
    // A send fails only if the socket was closed meanwhile, and then no caller is waiting for a reply.
    const settled = sent.catch(() => undefined);
    this.#lastSends.set(socket, settled);
  }

  /** Pings the heartbeat socket. @returns true if it replied within `timeoutMs` */
  async heartbeat(timeoutMs: number): Promise<boolean> {
    const limits = { linger: 0, receiveTimeout: timeoutMs, sendTimeout: timeoutMs };
    const socket = new Request({ ...limits, ...clientEncryption(this.#connection) });
    try {
      socket.connect(endpoint(this.#connection, "hb"));
      await socket.send("ping");
      await socket.receive();
      return true;
    } catch {
      return false;
    } finally {
      socket.close();
    }
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const socket of [...Object.values(this.#dealers), this.#iopub]) socket.close();
    this.removeAllListeners();
  }
}
