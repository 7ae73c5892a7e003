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
  readonly cluster: string;
  /** This process's name. */
  readonly process: string;
  readonly random: () => number;
  readonly limits?: OutboxLimits;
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
  private failures = 0;
  private flushing = false;
  private draining = false;
  private closed = false;
  private pushedBack = false;
  private retry: NodeJS.Timeout | undefined;
  private stalled: NodeJS.Timeout | undefined;
  private readonly delayed: { readonly parcel: Parcel; readonly dueMs: number }[] = [];
  private delaying: NodeJS.Timeout | undefined;

  constructor(
    private readonly address: () => Address | undefined,
    private readonly options: LinkOptions,
  ) {
    this.outbox = new Outbox(options.limits);
  }

  get isConnected(): boolean {
    return this.connected;
  }

  send(parcel: Parcel): void {
    if (this.delayMs === 0 && this.delayed.length === 0) return this.enqueue(parcel);
    // Never overtake an earlier message, even if `delayMs` has been lowered since.
    const dueMs = Math.max(machineClock() + this.delayMs, this.delayed.at(-1)?.dueMs ?? 0);
    this.delayed.push({ parcel, dueMs });
    if (this.delayed.length === 1) this.waitForDelayed();
  }

  private waitForDelayed(): void {
    const [first] = this.delayed;
    if (first === undefined) return;
    const enqueueDue = (): void => {
      const now = machineClock();
      const dueCount = this.delayed.findIndex(({ dueMs }) => dueMs > now);
      for (const { parcel } of this.delayed.splice(0, dueCount < 0 ? Infinity : dueCount)) this.enqueue(parcel);
      this.waitForDelayed();
    };
    this.delaying = setTimeout(enqueueDue, Math.max(0, Math.ceil(first.dueMs - machineClock())));
  }

  private enqueue(parcel: Parcel): void {
    if (this.closed) return;
    if (!this.outbox.add(parcel)) return this.options.onLoss([parcel], "loss");
    this.tellPushBack();
    if (this.socket === undefined && this.retry === undefined) this.connect();
    this.flushSoon();
  }

  /** Batches all sends of one turn of the event loop. */
  private flushSoon(): void {
    if (this.flushing) return;
    this.flushing = true;
    setImmediate(() => {
      this.flushing = false;
      this.flush();
    });
  }

  private flush(): void {
    const { socket } = this;
    if (socket === undefined || !this.connected || this.draining || this.outbox.length === 0) return;
    this.options.beforeSend();
    while (this.outbox.length > 0 && !this.draining) {
      const parcels = this.outbox.take(maxParcelsPerFrame);
      this.draining = !this.write(socket, parcels);
    }
    if (this.draining) this.watchStall(socket);
    this.tellPushBack();
  }

  /**
   * Writes the messages as one frame, or as one frame each if together they are too long. Returns false if the socket's
   * buffer is full.
   */
  private write(socket: Socket, parcels: readonly Parcel[]): boolean {
    try {
      return socket.write(encodeFrame(encodeParcels(parcels)));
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
    socket.on("connect", () => this.begin(socket));
    socket.on("drain", () => this.drained());
    // The connection is one-way: discard incoming data.
    socket.resume();
    socket.on("error", () => undefined);
    socket.on("close", () => this.broken(socket));
  }

  private begin(socket: Socket): void {
    const { cluster, process } = this.options;
    this.connected = true;
    this.failures = 0;
    socket.write(encodeFrame(encodeHello(cluster, process)));
    this.flush();
  }

  private drained(): void {
    clearTimeout(this.stalled);
    this.draining = false;
    this.flush();
  }

  private watchStall(socket: Socket): void {
    clearTimeout(this.stalled);
    this.stalled = setTimeout(() => socket.destroy(), this.options.stalledMs ?? 5000);
    this.stalled.unref();
  }

  private broken(socket: Socket): void {
    if (this.socket !== socket) return;
    clearTimeout(this.stalled);
    this.socket = undefined;
    this.connected = false;
    this.draining = false;
    if (this.closed) return;
    this.failures += 1;
    // The peer is down or stalled. Drop its queued messages, which would be stale when it returns.
    const lostParcels = this.outbox.take();
    if (lostParcels.length > 0) this.options.onLoss(lostParcels, "down");
    this.tellPushBack();
    this.retry = setTimeout(
      () => {
        this.retry = undefined;
        this.connect();
      },
      backoffMs(this.failures, this.options.random),
    );
    this.retry.unref();
  }

  private tellPushBack(): void {
    if (this.outbox.pushesBack === this.pushedBack) return;
    this.pushedBack = this.outbox.pushesBack;
    this.options.onPushBack(this.pushedBack);
  }

  close(): void {
    this.closed = true;
    clearTimeout(this.retry);
    clearTimeout(this.stalled);
    clearTimeout(this.delaying);
    this.socket?.destroy();
  }
}
