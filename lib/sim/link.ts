/** One directed network link: decides each message's latency, loss, duplication and corruption. */
import type { Data, Millis } from "../protocol";
import type { MessageFault } from "./faults";
import type { LinkOptions } from "./options";
import { kindOf } from "../step";
import { distributionOf, samplerOf } from "./latency";
import type { Distribution } from "./latency";
import { createRandom } from "./random";
import type { Random } from "./random";
import type { SimulatedNode } from "./node";

/** When a message arrives (negative: never), and its second copy. Reused from message to message. */
interface Fate {
  arrivesMs: number;
  /** Negative where there is no second copy. */
  copyArrivesMs: number;
  corrupt: boolean;
  /** The cause of a loss: random (`loss`) or scheduled (`drop`). */
  lostBy: "loss" | "drop";
  /** The time of an in-flight drop, which loses all copies due after it. Infinity if there is none. */
  lostAtMs: number;
  /** Duplicates made while the message is in flight. */
  lateCopies: readonly LateCopy[];
}

interface LateCopy {
  readonly madeMs: Millis;
  arrivesMs: Millis;
}

const noCopies: readonly LateCopy[] = [];

const never = -1;

type Concern = "latency" | "loss" | "duplication" | "copies" | "reordering" | "corruption" | "garbling";

/** Delays a message; with `atMs` also its copies, and only what has not arrived by then. */
function delayed(fate: Fate, { byMs, atMs }: Extract<MessageFault, { kind: "delay" }>): void {
  if (fate.arrivesMs >= 0 && fate.arrivesMs > (atMs ?? never)) fate.arrivesMs += byMs;
  if (atMs === undefined) return;
  if (fate.copyArrivesMs > atMs) fate.copyArrivesMs += byMs;
  for (const copy of fate.lateCopies) if (copy.arrivesMs > atMs) copy.arrivesMs += byMs;
}

/** One direction of a link between two nodes. */
export class Link<Node extends SimulatedNode> {
  /** The number of active faults that cut this link. */
  cuts = 0;
  /** How many faults hold its messages back. */
  holds = 0;
  /** Whether a message's size matters here. */
  hasBandwidth = false;
  private readonly fate: Fate = {
    arrivesMs: 0,
    copyArrivesMs: never,
    corrupt: false,
    lostBy: "loss",
    lostAtMs: Infinity,
    lateCopies: noCopies,
  };
  private readonly streams = new Map<Concern, Random>();
  private readonly overrides: LinkOptions[] = [];
  private sample!: () => number;
  private sampleCopy!: () => number;
  private drawLoss!: () => number;
  private drawDuplication!: () => number;
  /** Whether only latency applies: the fast path. */
  private simple = true;
  private current!: Required<Omit<LinkOptions, "latencyMs">>;
  private latencyFactor = 1;
  private sent = 0;
  private readonly sentOfKind = new Map<string, number>();
  private lastArrivalMs = 0;
  private freeAtMs = 0;

  constructor(
    readonly from: Node,
    readonly to: Node,
    private readonly seed: number | string,
    private readonly options: LinkOptions,
    /** The scheduled faults of single messages on this link. */
    private readonly faults: readonly MessageFault[],
  ) {
    this.compile();
  }

  /** The number of messages sent, in total or of one kind. Kinds are counted only if the link has message faults. */
  sentSoFar(kind?: string): number {
    return kind === undefined ? this.sent : (this.sentOfKind.get(kind) ?? 0);
  }

  /** Overrides the link's options until `restore` is called. */
  override(options: LinkOptions): void {
    this.overrides.push(options);
    this.compile();
  }

  restore(options: LinkOptions): void {
    this.overrides.splice(this.overrides.indexOf(options), 1);
    this.compile();
  }

  scaleLatency(factor: number): void {
    this.latencyFactor = factor;
    this.compile();
  }

  private samplerOf(latency: Distribution, concern: Concern): () => number {
    const { latencyFactor } = this;
    const sample = samplerOf(latency, this.stream(concern));
    return latencyFactor === 1 ? sample : () => latencyFactor * sample();
  }

  private compile(): void {
    const merged: LinkOptions = Object.assign({}, this.options, ...this.overrides);
    const latency = distributionOf(merged.latencyMs ?? [5, 15]);
    this.sample = this.samplerOf(latency, "latency");
    this.current = {
      loss: merged.loss ?? 0,
      duplication: merged.duplication ?? 0,
      corruption: merged.corruption ?? 0,
      reordering: merged.reordering ?? 0,
      reorderingMs: merged.reorderingMs ?? 50,
      ordered: merged.ordered ?? false,
      bandwidthBytesPerMs: merged.bandwidthBytesPerMs ?? Infinity,
    };
    const { loss, duplication, corruption, reordering, ordered, bandwidthBytesPerMs } = this.current;
    if (loss > 0) this.drawLoss = this.stream("loss").next;
    if (duplication > 0) {
      this.drawDuplication = this.stream("duplication").next;
      this.sampleCopy = this.samplerOf(latency, "copies");
    }
    this.hasBandwidth = bandwidthBytesPerMs < Infinity;
    this.simple =
      loss + duplication + corruption + reordering === 0 && !ordered && !this.hasBandwidth && this.faults.length === 0;
  }

  /** Each concern has its own random stream, so changing one option does not change the others' random numbers. */
  private stream(concern: Concern): Random {
    let stream = this.streams.get(concern);
    if (!stream) {
      stream = createRandom(this.seed, `${concern} ${this.from.id}->${this.to.id}`);
      this.streams.set(concern, stream);
    }
    return stream;
  }

  /**
   * Decides the fate of the next message. Whether the link is cut is not looked at here: so the same numbers are
   * drawn with and without the cut.
   * @param bytes its size, where the link has a bandwidth
   */
  send(nowMs: number, message: Data, bytes: number): Fate {
    const { fate } = this;
    this.sent += 1;
    fate.arrivesMs = nowMs + this.sample();
    fate.copyArrivesMs = never;
    fate.corrupt = false;
    if (!this.simple) this.meddle(fate, nowMs, message, bytes);
    return fate;
  }

  private meddle(fate: Fate, nowMs: number, message: Data, bytes: number): void {
    const { loss, duplication, reordering, corruption, ordered } = this.current;
    const lost = loss > 0 && this.drawLoss() < loss;
    if (reordering > 0) {
      const random = this.stream("reordering");
      const by = random.next() * this.current.reorderingMs;
      if (random.next() < reordering) fate.arrivesMs += by;
    }
    fate.corrupt = corruption > 0 && this.stream("corruption").next() < corruption;
    const waitsMs = this.hasBandwidth ? this.transmit(nowMs, bytes) : 0;
    fate.arrivesMs += waitsMs;
    if (duplication > 0 && this.drawDuplication() < duplication) {
      fate.copyArrivesMs = nowMs + waitsMs + this.sampleCopy();
    }
    fate.lostBy = "loss";
    fate.lostAtMs = Infinity;
    fate.lateCopies = noCopies;
    const arrives = fate.arrivesMs;
    if (lost) fate.arrivesMs = never;
    if (this.faults.length > 0) this.applyFaults(fate, nowMs, message, arrives);
    if (ordered) this.keepOrder(fate);
  }

  /** A message's queueing and transmission delay. */
  private transmit(nowMs: number, bytes: number): number {
    const start = Math.max(nowMs, this.freeAtMs);
    this.freeAtMs = start + bytes / this.current.bandwidthBytesPerMs;
    return this.freeAtMs - nowMs;
  }

  private applyFaults(fate: Fate, nowMs: Millis, message: Data, arrives: number): void {
    const kind = kindOf(message);
    const ofKind = (this.sentOfKind.get(kind) ?? 0) + 1;
    this.sentOfKind.set(kind, ofKind);
    for (const fault of this.faults) {
      if (fault.message === undefined ? fault.nth !== this.sent : fault.message !== kind || fault.nth !== ofKind)
        continue;
      // The message was sent after the fault's time.
      if (fault.atMs !== undefined && fault.atMs < nowMs) continue;
      if (fault.kind === "delay") delayed(fate, fault);
      else if (fault.kind === "duplicate") this.copy(fate, arrives, fault);
      else if (fault.atMs !== undefined) fate.lostAtMs = fault.atMs;
      else {
        fate.arrivesMs = never;
        fate.copyArrivesMs = never;
        fate.lostBy = "drop";
      }
    }
  }

  private copy(fate: Fate, arrivesMs: Millis, { afterMs, atMs }: Extract<MessageFault, { kind: "duplicate" }>): void {
    const copyArrivesMs = arrivesMs + afterMs;
    if (atMs === undefined) fate.copyArrivesMs = copyArrivesMs;
    else if (Math.max(arrivesMs, fate.copyArrivesMs) > atMs) {
      fate.lateCopies = [...fate.lateCopies, { madeMs: atMs, arrivesMs: Math.max(atMs, copyArrivesMs) }];
    }
  }

  /** Enforces FIFO order: no message overtakes an earlier one. */
  private keepOrder(fate: Fate): void {
    if (fate.arrivesMs >= 0) this.lastArrivalMs = fate.arrivesMs = Math.max(fate.arrivesMs, this.lastArrivalMs);
    if (fate.copyArrivesMs >= 0) {
      this.lastArrivalMs = fate.copyArrivesMs = Math.max(fate.copyArrivesMs, this.lastArrivalMs);
    }
    for (const copy of fate.lateCopies) {
      this.lastArrivalMs = copy.arrivesMs = Math.max(copy.arrivesMs, this.lastArrivalMs);
    }
  }

  /** A copy of `message` with one number or string changed; `message` itself if it has none. */
  corrupted(message: Data): Data {
    return corrupted(message, this.stream("garbling"));
  }
}

// Message corruption.

/**
 * `message` with one of its numbers or strings changed; unchanged if it has none. Its `kind` stays, so that it still
 * looks like a message of the protocol.
 */
export function corrupted(message: Data, random: Random): Data {
  const leaves = countLeaves(message);
  return leaves === 0 ? message : changeLeaf(message, { left: random.index(leaves) }, random);
}

function isLeaf(value: Data): value is number | string {
  return typeof value === "number" || typeof value === "string";
}

function countLeaves(value: Data): number {
  if (isLeaf(value)) return 1;
  if (typeof value !== "object" || value === null) return 0;
  let count = 0;
  for (const [field, item] of Object.entries(value)) if (field !== "kind") count += countLeaves(item as Data);
  return count;
}

/** A copy of `value` with the leaf at index `counter.left` changed. */
function changeLeaf(value: Data, counter: { left: number }, random: Random): Data {
  if (isLeaf(value)) return counter.left-- === 0 ? otherLeaf(value, random) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map((item) => changeLeaf(item as Data, counter, random)));
  const copy = Object.entries(value).map(([field, item]) => [
    field,
    field === "kind" ? item : changeLeaf(item as Data, counter, random),
  ]);
  return Object.freeze(Object.fromEntries(copy)) as Data;
}

function otherLeaf(value: number | string, random: Random): number | string {
  if (typeof value === "number") {
    const other = value + (1 << random.index(8)) * (random.chance(0.5) ? -1 : 1);
    // Adding to a very large number may leave it unchanged.
    return other === value ? 0 : other;
  }
  if (value.length === 0) return "\uFFFD";
  const at = random.index(value.length);
  return `${value.slice(0, at)}\uFFFD${value.slice(at + 1)}`;
}

// How large a message is on the wire.

/** The size of a message as JSON, in UTF-8 bytes. */
export function messageBytes(message: Data): number {
  const text = JSON.stringify(message);
  let bytes = text.length;
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index);
    // Two units of UTF-16 that are one character (a surrogate pair) have four bytes: two for each unit.
    if (unit >= 0x80) bytes += unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 1 : 2;
  }
  return bytes;
}
