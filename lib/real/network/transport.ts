/**
 * Carries messages between the nodes of several processes over TCP: a listener, a link to each other process, and the
 * links that are cut to simulate a partition. A `Parcel` is a message with its sender, receiver and id.
 */
import { ownField } from "../../base/data/data";
import type { NodeId } from "../../base/protocol";
import { Link } from "./link";
import type { Address, LossCause } from "./link";
import type { OutboxLimits } from "./outbox";
import { WireError, decodeHello, decodeParcels } from "./wire";
import type { Parcel } from "./wire";
import { createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import { FrameDecoder, FrameError } from "./frames";

export interface TransportOptions {
  /** The cluster's name. Connections from other clusters are refused. */
  readonly cluster: string;
  /** This process's name. */
  readonly process: string;
  /** Returns a number in [0, 1), for the jitter of the reconnect backoff. */
  readonly random: () => number;
  /** The limits of each link's send queue. */
  readonly limits?: OutboxLimits;
  readonly frameBytesMax?: number;
  /** Called before anything is sent. */
  readonly beforeSend: () => void;
  readonly onParcel: (parcel: Parcel) => void;
  readonly onLoss: (parcel: Parcel, reason: LossCause) => void;
  /** Called when a peer's connection is rejected, with the reason. */
  readonly onRefusal: (reason: string) => void;
}

/** Where the nodes are: the processes with their addresses, and each node's process. */
export interface Directory {
  readonly addresses: { readonly [process: string]: Address };
  readonly processOf: { readonly [node: NodeId]: string };
}

export class Transport {
  private directory: Directory = { addresses: {}, processOf: {} };
  /** The outgoing links, by the name of the receiving process. */
  private readonly links = new Map<string, Link>();
  private readonly listener: Listener;
  /** The cut links, each as its sender and receiver with a space between them: "A B". */
  private cuts: ReadonlySet<string> = new Set();

  constructor(private readonly options: TransportOptions) {
    const { cluster, frameBytesMax, onRefusal } = options;
    this.listener = new Listener({
      cluster,
      ...(frameBytesMax === undefined ? {} : { frameBytesMax }),
      onRefusal,
      onParcels: (parcels, process) => this.receive(parcels, process),
    });
  }

  /** @throws Error that names the port where it is in use */
  listen(address: Address): Promise<Address> {
    return this.listener.listen(address);
  }

  /** Sets the nodes' addresses; call it again when one changes. */
  route(directory: Directory): void {
    this.directory = directory;
  }

  /** Whether the directory has a node of this name. */
  knows(node: NodeId): boolean {
    return Object.hasOwn(this.directory.processOf, node);
  }

  send(parcel: Parcel): void {
    const { from, to } = parcel;
    if (this.isCut(from, to)) return this.options.onLoss(parcel, "cut");
    const process = this.directory.processOf[to]!;
    if (process === this.options.process) return void setImmediate(() => this.options.onParcel(parcel));
    this.linkTo(process).send(parcel);
  }

  /** Cuts these links and restores all others. */
  cut(links: readonly (readonly [from: NodeId, to: NodeId])[]): void {
    this.cuts = new Set(links.map(([from, to]) => `${from} ${to}`));
  }

  /** Delays messages to a node's process. */
  slow(node: NodeId, delayMs: number): void {
    const process = ownField(this.directory.processOf, node);
    if (process !== undefined) this.linkTo(process).delayMs = delayMs;
  }

  /** Pauses or resumes reading from all peers. Meanwhile their messages queue up at the sender. */
  holdAll(isPaused: boolean): void {
    this.listener.holdAll(isPaused);
  }

  async close(): Promise<void> {
    for (const link of this.links.values()) link.close();
    await this.listener.close();
  }

  private isCut(from: NodeId, to: NodeId): boolean {
    return this.cuts.size > 0 && this.cuts.has(`${from} ${to}`);
  }

  private linkTo(process: string): Link {
    const existingLink = this.links.get(process);
    if (existingLink !== undefined) return existingLink;
    const { onLoss } = this.options;
    const link = new Link(() => ownField(this.directory.addresses, process), {
      ...this.options,
      onLoss: (parcels, reason) => {
        for (const parcel of parcels) onLoss(parcel, reason);
      },
      // Back pressure: stop reading from a peer while the send queue to it is too long.
      onPushBack: (pushesBack) => this.listener.hold(process, pushesBack),
    });
    this.links.set(process, link);
    return link;
  }

  /** Passes on a peer's messages. Those on a cut link are dropped here too, since they may have been in flight. */
  private receive(parcels: readonly Parcel[], process: string): void {
    for (const parcel of parcels) {
      if (ownField(this.directory.processOf, parcel.from) !== process) {
        throw new WireError(`a message in the name of ${parcel.from}`);
      }
      if (this.isCut(parcel.from, parcel.to)) this.options.onLoss(parcel, "cut");
      else this.options.onParcel(parcel);
    }
  }
}

interface ListenerOptions {
  readonly cluster: string;
  /** How long a frame may be, in bytes. */
  readonly frameBytesMax?: number;
  /** Called with each batch of received messages. If it throws a WireError, the connection is closed. */
  readonly onParcels: (parcels: readonly Parcel[], process: string) => void;
  /** Called when a connection is closed because of invalid data or a missing handshake. */
  readonly onRefusal: (reason: string) => void;
}

const handshakeTimeoutMs = 5000;

/** Accepts connections from other processes and decodes their messages. Closes a connection on invalid data. */
export class Listener {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();
  /** The latest connection from each process. */
  private readonly socketsByProcess = new Map<string, Socket>();
  private readonly pausedProcesses = new Set<string>();
  private areAllPaused = false;

  constructor(private readonly options: ListenerOptions) {
    this.server = createServer({ noDelay: true }, (socket) => this.acceptConnection(socket));
  }

  /**
   * Starts to listen; port 0 takes any that is free.
   * @throws Error that names the port where it is in use or not allowed
   */
  async listen({ host, port }: Address): Promise<Address> {
    await new Promise<void>((resolve, reject) => {
      this.server.once("error", (error: NodeJS.ErrnoException) => {
        const reason =
          error.code === "EADDRINUSE" ? "is in use by another program" : `cannot be used: ${error.message}`;
        reject(new Error(`port ${port} of ${host} ${reason}`, { cause: error }));
      });
      this.server.listen({ host, port, exclusive: true }, resolve);
    });
    return { host, port: (this.server.address() as AddressInfo).port };
  }

  /** Pauses or resumes reading from a process. Meanwhile its messages queue up at the sender. */
  hold(process: string, isPaused: boolean): void {
    if (isPaused) this.pausedProcesses.add(process);
    else this.pausedProcesses.delete(process);
    this.pauseOrResume(process);
  }

  /** Pauses or resumes reading from all processes. */
  holdAll(isPaused: boolean): void {
    this.areAllPaused = isPaused;
    for (const process of this.socketsByProcess.keys()) this.pauseOrResume(process);
  }

  private pauseOrResume(process: string): void {
    const socket = this.socketsByProcess.get(process);
    if (this.areAllPaused || this.pausedProcesses.has(process)) socket?.pause();
    else socket?.resume();
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    await new Promise<void>((resolve) => this.server.close(() => resolve()));
  }

  private acceptConnection(socket: Socket): void {
    const decoder = new FrameDecoder(this.options.frameBytesMax);
    let process: string | undefined;
    this.sockets.add(socket);
    socket.setTimeout(handshakeTimeoutMs, () => this.refuse(socket, "a caller did not say who it is"));
    socket.on("error", () => undefined);
    socket.on("close", () => {
      this.sockets.delete(socket);
      if (process !== undefined && this.socketsByProcess.get(process) === socket) this.socketsByProcess.delete(process);
    });
    socket.on("data", (chunk: Uint8Array) => {
      try {
        decoder.push(chunk, (body) => {
          if (process === undefined) process = this.readHandshake(socket, body);
          else this.options.onParcels(decodeParcels(body), process);
        });
      } catch (error) {
        if (!(error instanceof FrameError || error instanceof WireError)) throw error;
        this.refuse(socket, `${process ?? "an unknown caller"}: ${error.message}`);
      }
    });
  }

  private readHandshake(socket: Socket, body: Uint8Array): string {
    const { process } = decodeHello(body, this.options.cluster);
    socket.setTimeout(0);
    // On a reconnect, close the old connection: its remaining data must not arrive after newer data.
    this.socketsByProcess.get(process)?.destroy();
    this.socketsByProcess.set(process, socket);
    this.pauseOrResume(process);
    return process;
  }

  private refuse(socket: Socket, reason: string): void {
    socket.destroy();
    this.options.onRefusal(reason);
  }
}
