/**
 * An exploration's time and memory limits: the only part of the checker that reads the real clock and memory use. They
 * affect a verdict only by deciding where the exploration stops.
 */
import { totalmem } from "node:os";
import { getHeapStatistics } from "node:v8";
import { isCountedOnly } from "../counted";
import { plural } from "../../text/plural";
import type { Limits, Progress, SearchSetting } from "./options";
import { StatusLine } from "../../text/status-line";
import { noticeInterrupt } from "../../step/interrupt";

/** Why an exploration ended before everything was explored. */
export type Stop = "violation" | "states" | "depth" | "time" | "memory" | "interrupt";

/** Beyond this share of V8's heap, the garbage collector thrashes, and then the process dies. */
const heapShare = 0.75;
/** The part of the heap limit that V8 reserves for the young generation. It grew with V8 13 (Node 24). */
const nurseryBytes = (Number.parseInt(process.versions.v8, 10) < 13 ? 48 : 192) * 2 ** 20;
/** Asking how much memory is used takes some twenty microseconds. */
const memoryEveryMs = 20;
const progressEveryMs = 250;
const quietAtFirstMs = 1000;

/**
 * Default limits. No protocol of the course is deeper than a few hundred steps, so a search beyond them is probably
 * infinite.
 */
const depthMax = 10_000;
const statesMax = 20_000_000;
/** The state limit during grading. It must end the search before memory runs out. */
const judgedStatesMax = 1_000_000;

/** The limits with their defaults. A depth-first path may visit every state, so it has no default depth limit. */
export function limitsOf({ limits, order }: SearchSetting): Limits {
  const {
    states = isCountedOnly() ? judgedStatesMax : statesMax,
    depth = order === "depth-first" ? undefined : depthMax,
  } = limits;
  return { ...limits, states, ...(depth === undefined ? {} : { depth }) };
}

/** Advice for an exploration that a default limit has ended. */
export function adviceOn(stop: Stop | undefined, given: Limits): string | undefined {
  const endless = "If this never ends, bound it: with `firings`, `within`, or a counter that stops.";
  if (stop === "depth" && given.depth === undefined) {
    return `Not all states were seen: there are more beyond ${grouped(depthMax)} steps. ${endless} Otherwise set \`limits: { depth: … }\` higher.`;
  }
  if (stop === "states" && given.states === undefined) {
    return `Not all states were seen: there are more than ${grouped(isCountedOnly() ? judgedStatesMax : statesMax)}. ${endless} Otherwise set \`limits: { states: … }\` higher.`;
  }
  if (stop === "memory" && given.megabytes === undefined) {
    return `Not all states were seen: they do not fit into memory. ${endless} Otherwise set \`limits: { megabytes: … }\`, and node's own \`--max-old-space-size\`.`;
  }
  return undefined;
}

export class Gauge {
  private startedMs = performance.now();
  private spentMs = 0;
  private nextProgressMs = 0;
  private nextMemoryMs = 0;
  private readonly heapBytesMax: number;
  private readonly bytesMax: number;
  private readonly line = new StatusLine();

  constructor(
    private readonly limits: Limits,
    private readonly onProgress: ((progress: Progress) => void) | undefined,
    private readonly signal: AbortSignal | undefined,
  ) {
    const machineBytes = 0.8 * totalmem();
    this.bytesMax = limits.megabytes === undefined ? Math.min(3e9, machineBytes) : limits.megabytes * 1e6;
    const heapBytes = getHeapStatistics().heap_size_limit;
    this.heapBytesMax = heapShare * Math.max(heapBytes - nurseryBytes, heapBytes / 8);
  }

  /** Restarts the stopwatch after a pause between two slices. */
  resume(): void {
    this.startedMs = performance.now();
  }

  pause(): void {
    this.spentMs = this.milliseconds;
    this.startedMs = performance.now();
  }

  /** How long the exploration has run, without its pauses. */
  get milliseconds(): number {
    return this.spentMs + performance.now() - this.startedMs;
  }

  /** The reason to stop now, if any: an abort, the time limit or low memory. Usually it only reads the clock. */
  stopsNow(): Stop | undefined {
    noticeInterrupt();
    if (this.signal?.aborted === true) return "interrupt";
    const milliseconds = this.milliseconds;
    if (milliseconds >= (this.limits.milliseconds ?? Infinity) && !isCountedOnly()) return "time";
    if (milliseconds < this.nextMemoryMs) return undefined;
    this.nextMemoryMs = milliseconds + memoryEveryMs;
    return this.isFull() ? "memory" : undefined;
  }

  private isFull(): boolean {
    const { rss, heapUsed } = process.memoryUsage();
    return rss > this.bytesMax || heapUsed > this.heapBytesMax;
  }

  /** Reports progress, at most every `progressEveryMs`. */
  report(progress: () => Omit<Progress, "milliseconds">): void {
    const milliseconds = this.milliseconds;
    if (milliseconds < this.nextProgressMs) return;
    this.nextProgressMs = milliseconds + progressEveryMs;
    if (this.onProgress) this.onProgress({ ...progress(), milliseconds });
    else if (milliseconds > quietAtFirstMs) this.print(progress());
  }

  private print({ distinct, waiting, depth }: Omit<Progress, "milliseconds">): void {
    const rate = Math.round((distinct / this.milliseconds) * 1000);
    const line = `exploring: ${grouped(distinct)} states, ${grouped(waiting)} waiting, depth ${depth}, ${grouped(rate)} per second`;
    this.line.show(line);
  }

  /** Clears the progress line. */
  clear(): void {
    this.line.clear();
  }
}

/** `1 state`, `412,331 states`. */
export function counted(count: number, one: string): string {
  return `${grouped(count)} ${plural(count, one)}`;
}

/** A whole number with a comma between thousands. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}
