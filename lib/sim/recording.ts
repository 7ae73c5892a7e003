/** Writes the trace, the history and the counts of a run. */
import type { Data, Millis, NodeId, Operation } from "../protocol";
import type { Input } from "../step";
import type { TraceEvent } from "../trace/trace";
import type { SimulatedNode, Arrival } from "./node";
import { messageBytes } from "./link";

/** How often things happened in a run. */
export interface Counts {
  /** Messages that nodes and clients sent. */
  sent: number;
  /** Messages that arrived, including duplicates. */
  delivered: number;
  /** Messages that were lost or dropped, met a cut link, or found their receiver down. */
  lost: number;
  duplicated: number;
  corrupted: number;
  /** Timers that fired. */
  timers: number;
  /** Handlers that ran, boots included. */
  steps: number;
  saves: number;
  /** Bytes of JSON that were sent. Missing if they were not counted: see `network.countBytes`. */
  bytes?: number;
}

type OpenOperation = { -readonly [Field in keyof Operation]: Operation[Field] };

export class Recording {
  readonly columns: TraceColumns;
  readonly history: OpenOperation[] = [];
  readonly notes: string[] = [];
  readonly counts = { sent: 0, delivered: 0, lost: 0, duplicated: 0, corrupted: 0, timers: 0, steps: 0, saves: 0 };
  bytes = 0;

  constructor(
    /** Whether the trace is recorded. */
    readonly on: boolean,
    /** Whether the engine counts bytes as they are sent; if not, they are computed from the trace. */
    readonly countsBytes: boolean,
    names: readonly NodeId[],
  ) {
    this.columns = new TraceColumns(names);
  }

  add(event: TraceEvent): void {
    if (this.on) this.columns.event(event);
  }

  /** Records the input that a node is about to handle. Call it only if the trace is recorded. */
  handled(at: Millis, node: SimulatedNode, input: Arrival | Exclude<Input, { kind: "message" }>): void {
    const { columns } = this;
    if (input.kind === "message") columns.deliver(at, node.index, input.sender.index, input.id, input.message);
    else if (input.kind === "timer") columns.timer(at, node.index, input.timer);
    else columns.event({ kind: "start", at, node: node.id, saved: input.saved });
  }

  /** Returns the operation's index. */
  invoke(at: Millis, client: NodeId, operation: Data): number {
    const op = this.history.push({ client, operation, invoked: at }) - 1;
    this.add({ kind: "invoke", at, node: client, op, operation });
    return op;
  }

  complete(at: Millis, op: number, result: Data): void {
    const operation = this.history[op]!;
    operation.result = result;
    operation.returned = at;
    this.add({ kind: "complete", at, node: operation.client, op, result });
  }

  /** The counts; bytes are added up only when they are asked for, where the trace has them. */
  final(): Readonly<Counts> {
    const { counts, columns, countsBytes, bytes } = this;
    if (countsBytes) return { ...counts, bytes };
    if (!this.on) return { ...counts };
    let known: number | undefined;
    return {
      ...counts,
      get bytes() {
        known ??= columns.sentMessages().reduce<number>((sum, message) => sum + messageBytes(message), 0);
        return known;
      },
    };
  }
}

/** Tags of the common events, which are stored in columns. Other events are stored as objects. */
const sent = 1;
const delivered = 2;
const fired = 3;
const other = 0;

/**
 * The trace while it is written: columns of numbers, and one of references. An object for each event would cost as
 * much as the simulation itself; the objects are created when the events are first read.
 */
class TraceColumns {
  length = 0;
  private capacity = 64;
  private kinds = new Uint8Array(this.capacity);
  private times = new Float64Array(this.capacity);
  private nodes = new Int32Array(this.capacity);
  private peers = new Int32Array(this.capacity);
  private ids = new Int32Array(this.capacity);
  private readonly references: unknown[] = [];
  /** The event objects created so far. */
  private readonly events: TraceEvent[] = [];

  constructor(private readonly names: readonly NodeId[]) {}

  send(at: Millis, node: number, to: number, id: number, message: Data): void {
    this.add(sent, at, node, to, id, message);
  }

  deliver(at: Millis, node: number, from: number, id: number, message: Data): void {
    this.add(delivered, at, node, from, id, message);
  }

  timer(at: Millis, node: number, timer: string): void {
    this.add(fired, at, node, 0, 0, timer);
  }

  event(event: TraceEvent): void {
    this.add(other, event.at, 0, 0, 0, event);
  }

  /** Adds fields to the event at the index `place`. */
  extend(place: number, fields: object): void {
    const event = { ...this.eventAt(place), ...fields } as TraceEvent;
    this.kinds[place] = other;
    this.references[place] = event;
    if (place < this.events.length) this.events[place] = event;
  }

  /** All events, as objects. The list grows with the run. */
  all(): readonly TraceEvent[] {
    const { events } = this;
    for (let place = events.length; place < this.length; place++) events.push(this.eventAt(place));
    return events;
  }

  /** Every message that was sent, in order. */
  sentMessages(): readonly Data[] {
    return this.references.filter((_, place) => this.kinds[place] === sent) as readonly Data[];
  }

  private add(kind: number, at: Millis, node: number, peer: number, id: number, reference: unknown): void {
    if (this.length === this.capacity) this.grow();
    const place = this.length++;
    this.kinds[place] = kind;
    this.times[place] = at;
    this.nodes[place] = node;
    this.peers[place] = peer;
    this.ids[place] = id;
    this.references.push(reference);
  }

  private eventAt(place: number): TraceEvent {
    const at = this.times[place]!;
    const node = this.names[this.nodes[place]!]!;
    const peer = this.names[this.peers[place]!]!;
    const id = this.ids[place]!;
    const reference = this.references[place];
    switch (this.kinds[place]) {
      case sent:
        return { kind: "send", at, node, id, to: peer, message: reference as Data };
      case delivered:
        return { kind: "deliver", at, node, id, from: peer, message: reference as Data };
      case fired:
        return { kind: "timer", at, node, timer: reference as string };
      default:
        return reference as TraceEvent;
    }
  }

  private grow(): void {
    this.capacity *= 2;
    this.kinds = larger(this.kinds, new Uint8Array(this.capacity));
    this.times = larger(this.times, new Float64Array(this.capacity));
    this.nodes = larger(this.nodes, new Int32Array(this.capacity));
    this.peers = larger(this.peers, new Int32Array(this.capacity));
    this.ids = larger(this.ids, new Int32Array(this.capacity));
  }
}

function larger<Column extends Uint8Array | Float64Array | Int32Array>(from: Column, to: Column): Column {
  to.set(from);
  return to;
}
