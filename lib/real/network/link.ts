/**
 * A link to another process: one outgoing TCP connection that carries messages in order, and reconnects with backoff.
 * Messages in flight when it breaks may or may not arrive, and are never resent. A `Parcel` is a message with its
 * sender, receiver and id.
 */
import { createConnection } from "node:net";
import type { Socket } from "node:net";
import { machineClock } from "../clock";
import { encodeFrame } from "./frames";
import { backoffMs, Outbox } from "./outbox";
import type { OutboxLimits } from "./outbox";
import { encodeHello, encodeParcels } from "./wire";
import type { Parcel } from "./wire";

/** Where a process listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Why messages were lost: a full queue or an oversized message (`loss`), a cut link, or a peer that is down. */
export type LossCause = "loss" | "cut" | "down";

export interface LinkOptions {
  /** The cluster's name, which is sent in the handshake. */
  readonly cluster: string;
  /** This process's name. */
  readonly process: string;
  /** Returns a number in [0, 1), for the jitter of the reconnect backoff. */
  readonly random: () => number;
  readonly limits?: OutboxLimits;
  /** The maximum length of a frame, in bytes. A message that exceeds it alone is lost. Default 16 MiB. */
  readonly frameBytesMax?: number;
  /** A connection that does not drain for this long is closed, and queued messages are lost. Default 5,000 ms. */
  readonly stalledMs?: number;
  /** Called before anything is sent. */
  readonly beforeSend: () => void;
  readonly onLoss: (parcels: readonly Parcel[], why: LossCause) => void;
  /** Called when the outbox starts or stops applying back pressure. */
  readonly onPushBack: (pushesBack: boolean) => void;
}

const maxParcelsPerFrame = 512;

export class Link {
  /** An artificial delay for outgoing messages. */
  delayMs = 0;
  private readonly outbox: Outbox;
  private socket: Socket | undefined;
  private connected = false;
  /** How many connections have closed or failed since the last successful connect. It determines the backoff. */
  private failures = 0;
  private isFlushScheduled = false;
  /** Whether the socket's buffer is full, so that writing must wait for its `drain` event. */
  private awaitsDrain = false;
  private closed = false;
  private hasBackPressure = false;
  private reconnectTimer: NodeJS.Timeout | undefined;
  /** Closes the connection if the socket's buffer stays full for `stalledMs`. */
  private stallTimer: NodeJS.Timeout | undefined;
  /** The messages that `delayMs` holds back, in order, each with its release time by the machine's clock. */
  private readonly delayedParcels: { readonly parcel: Parcel; readonly dueMs: number }[] = [];
  private delayTimer: NodeJS.Timeout | undefined;

  constructor(
    /** Looks up the peer's current address; undefined if it is not known. */
    private readonly address: () => Address | undefined,
    private readonly options: LinkOptions,
  ) {
    this.outbox = new Outbox(options.limits);
  }

  send(parcel: Parcel): void {
    if (this.delayMs === 0 && this.delayedParcels.length === 0) return this.enqueue(parcel);
    // Never overtake an earlier message, even if `delayMs` has been lowered since.
    const dueMs = Math.max(machineClock() + this.delayMs, this.delayedParcels.at(-1)?.dueMs ?? 0);
    this.delayedParcels.push({ parcel, dueMs });
    if (this.delayedParcels.length === 1) this.waitForDelayed();
  }

  /** Sets a timer that moves the delayed messages to the outbox when they are due. */
  private waitForDelayed(): void {
    const [first] = this.delayedParcels;
    if (first === undefined) return;
    const enqueueDue = (): void => {
      const now = machineClock();
      const dueCount = this.delayedParcels.findIndex(({ dueMs }) => dueMs > now);
      for (const { parcel } of this.delayedParcels.splice(0, dueCount < 0 ? Infinity : dueCount)) this.enqueue(parcel);
      this.waitForDelayed();
    };
    this.delayTimer = setTimeout(enqueueDue, Math.max(0, Math.ceil(first.dueMs - machineClock())));
  }

  private enqueue(parcel: Parcel): void {
    if (this.closed) return;
    if (!this.outbox.add(parcel)) return this.options.onLoss([parcel], "loss");
    this.reportBackPressure();
    if (this.socket === undefined && this.reconnectTimer === undefined) this.connect();
    this.flushSoon();
  }

  /** Batches all sends of one turn of the event loop. */
  private flushSoon(): void {
    if (this.isFlushScheduled) return;
    this.isFlushScheduled = true;
    setImmediate(() => {
      this.isFlushScheduled = false;
      this.flush();
    });
  }

  private flush(): void {
    const { socket } = this;
    if (socket === undefined || !this.connected || this.awaitsDrain || this.outbox.length === 0) return;
    this.options.beforeSend();
    while (this.outbox.length > 0 && !this.awaitsDrain) {
      const parcels = this.outbox.take(maxParcelsPerFrame);
      this.awaitsDrain = !this.write(socket, parcels);
    }
    if (this.awaitsDrain) this.watchStall(socket);
    this.reportBackPressure();
  }

  /**
   * Writes the messages as one frame, or as one frame each if together they are too long. Returns false if the socket's
   * buffer is full.
   */
  private write(socket: Socket, parcels: readonly Parcel[]): boolean {
    try {
      return socket.write(encodeFrame(encodeParcels(parcels), this.options.frameBytesMax));
    } catch {
      if (parcels.length === 1) {
        this.options.onLoss(parcels, "loss");
        return true;
      }
      return parcels.map((parcel) => this.write(socket, [parcel])).every(Boolean);
    }
  }

  private connect(): void {
    const address = this.address();
    if (address === undefined || this.closed) return;
    const socket = createConnection({ ...address, noDelay: true });
    this.socket = socket;
    socket.on("connect", () => this.onConnect(socket));
    socket.on("drain", () => this.onDrain());
    // The connection is one-way: discard incoming data.
    socket.resume();
    socket.on("error", () => undefined);
    socket.on("close", () => this.onClose(socket));
  }

  private onConnect(socket: Socket): void {
    const { cluster, process } = this.options;
    this.connected = true;
    this.failures = 0;
    socket.write(encodeFrame(encodeHello(cluster, process)));
    this.flush();
  }

  private onDrain(): void {
    clearTimeout(this.stallTimer);
    this.awaitsDrain = false;
    this.flush();
  }

  private watchStall(socket: Socket): void {
    clearTimeout(this.stallTimer);
    this.stallTimer = setTimeout(() => socket.destroy(), this.options.stalledMs ?? 5000);
    this.stallTimer.unref();
  }

  private onClose(socket: Socket): void {
    if (this.socket !== socket) return;
    clearTimeout(this.stallTimer);
    this.socket = undefined;
    this.connected = false;
    this.awaitsDrain = false;
    if (this.closed) return;
    this.failures += 1;
    // The peer is down or stalled. Drop its queued messages, which would be stale when it returns.
    const lostParcels = this.outbox.take();
    if (lostParcels.length > 0) this.options.onLoss(lostParcels, "down");
    this.reportBackPressure();
    this.reconnectTimer = setTimeout(
      () => {
        this.reconnectTimer = undefined;
        this.connect();
      },
      backoffMs(this.failures, this.options.random),
    );
    this.reconnectTimer.unref();
  }

  private reportBackPressure(): void {
    if (this.outbox.pushesBack === this.hasBackPressure) return;
    this.hasBackPressure = this.outbox.pushesBack;
    this.options.onPushBack(this.hasBackPressure);
  }

  close(): void {
    this.closed = true;
    clearTimeout(this.reconnectTimer);
    clearTimeout(this.stallTimer);
    clearTimeout(this.delayTimer);
    this.socket?.destroy();
  }
}
