/** Carries out the schedule of faults. */
import type { Cluster } from "./cluster";
import type { Millis, NodeId } from "../protocol";
import { FaultChange } from "./event-queue";
import type { EventQueue } from "./event-queue";
import { faultText } from "./fault-text";
import type {
  ClockFault,
  CrashFault,
  CrashInStepFault,
  DiskFault,
  Fault,
  PauseFault,
  SlowFault,
  CutFault,
  HoldFault,
  LinkFault,
  MessageFault,
  PartitionFault,
  ScaleFault,
} from "./faults";
import { resume } from "./gate";
import type { Network } from "./network";
import type { Delivery, TimedNode } from "./timed-node";
import { Boot } from "./timed-node";
import type { Link } from "./link";
import { counted } from "../text/plural";

/** Faults that affect one node. */
type NodeFault = CrashFault | PauseFault | SlowFault | DiskFault | ClockFault;

export class FaultDriver {
  /** The schedule so far. */
  private readonly faults: Fault[] = [];
  /** The end times that `endAt` has given to open-ended faults. */
  private readonly ends = new Map<Fault, Millis>();
  private readonly inStep: CrashInStepFault[] = [];
  /** The node on which each fault began. The fault ends on the same node, even if its role has moved. */
  private readonly held = new Map<Fault, TimedNode>();
  private readonly links: LinkFaults;

  constructor(
    private readonly cluster: Cluster<TimedNode>,
    private readonly network: Network,
    private readonly queue: EventQueue,
  ) {
    this.links = new LinkFaults(this.faults, cluster, network, queue);
  }

  /** The schedule as plain data: given from the start, it leads to the same run. */
  get all(): readonly Fault[] {
    return this.faults.map((fault) => this.withEnd(fault));
  }

  /** The messages that wait on links which are held. */
  get waiting(): Delivery[] {
    return this.links.waiting;
  }

  /** Faults come first at their moment, in the order of the schedule, whenever they were added to it. */
  add(fault: Fault): void {
    const rank = 2 * (this.faults.push(fault) - 1);
    if (fault.kind === "crashInStep") this.inStep.push(fault);
    if (!("atMs" in fault)) return;
    this.queue.addFirst(fault.atMs, new FaultChange(fault, true), rank);
    const end = endOf(fault);
    if (end !== undefined) this.queue.addFirst(end, new FaultChange(fault, false), rank + 1);
  }

  /** Adds a crash that is happening now. */
  note(fault: CrashInStepFault): void {
    this.faults.push(fault);
  }

  /** Whether it is a fault of the schedule that can be given an end. */
  isOpen(fault: Fault): boolean {
    const canEnd =
      fault.kind === "crash" || fault.kind === "partition" || fault.kind === "cut" || fault.kind === "hold";
    return canEnd && this.faults.includes(fault) && endOf(this.withEnd(fault)) === undefined;
  }

  endAt(fault: Fault, atMs: Millis): void {
    this.ends.set(fault, atMs);
    this.queue.addFirst(atMs, new FaultChange(fault, false), 2 * this.faults.indexOf(fault) + 1);
  }

  /** The fault with the end that it was given. */
  withEnd<Of extends Fault>(fault: Of): Of {
    const endMs = this.ends.get(fault);
    return endMs === undefined ? fault : { ...fault, [fault.kind === "crash" ? "restartAtMs" : "healAtMs"]: endMs };
  }

  happen({ fault, begins }: FaultChange): void {
    switch (fault.kind) {
      case "partition":
      case "cut":
        return begins ? this.links.cut(fault) : this.links.heal(fault);
      case "hold":
        return begins ? this.links.hold(fault) : this.links.release(fault);
      case "link":
        return begins ? this.links.change(fault) : this.links.restore(fault);
      case "scaleLatency":
        return this.network.scaleLatency(fault.factor, this.cluster.nodes);
      case "scaleLoad":
        return this.scaleLoad(fault);
      case "restart":
        return this.restart(this.cluster.node(fault.node));
      case "crash":
      case "pause":
      case "slow":
      case "loseSaves":
      case "tearSaves":
      case "clock":
        return begins ? this.begin(fault) : this.end(fault);
      default:
      // Crashes in a step and faults of single messages have no time.
    }
  }

  /**
   * Adds a note for each fault that never began: its time is after the run's end, or its step or message never
   * occurred.
   * @param isWhole whether the run went on for as long as it was allowed to
   */
  noteMissed(untilMs: Millis, isWhole: boolean): void {
    const { notes } = this.cluster.recording;
    for (const fault of this.all) {
      const isLate = "atMs" in fault && fault.atMs !== undefined && fault.atMs > untilMs;
      const why = isLate ? `the run ends at ${untilMs} ms` : isWhole ? this.whatIsMissing(fault) : undefined;
      if (why !== undefined) notes.push(`${faultText(fault)} never began: ${why}`);
    }
  }

  private whatIsMissing(fault: Fault): string | undefined {
    if (fault.kind === "crashInStep") {
      const { steps } = this.cluster.node(fault.node);
      return steps < fault.event ? `${fault.node} handled only ${counted(steps, "event")}` : undefined;
    }
    if (!("nth" in fault)) return undefined;
    const sent = this.links.sentSoFar(fault);
    const { from, to, message } = fault;
    const messages = counted(sent, message === undefined ? "message" : `${message} message`);
    return sent < fault.nth ? `${from} sent only ${messages} to ${to}` : undefined;
  }

  private scaleLoad(fault: ScaleFault): void {
    const sources = this.cluster.nodes.filter(({ protocol }) => protocol?.workTimer !== undefined);
    for (const node of sources) node.load = fault.factor;
    if (sources.length === 0)
      this.cluster.recording.notes.push(`${faultText(fault)} had no effect: no protocol has a workTimer`);
  }

  private begin(fault: NodeFault): void {
    const node = this.cluster.nodeOrRole(fault.node);
    if (!node) return this.links.noteAbsence(fault, fault.node);
    this.held.set(fault, node);
    switch (fault.kind) {
      case "crash":
        // A node that has not booted yet will not; one that is down already stays so.
        return node.up || !node.started ? this.cluster.crash(node, fault.saved) : undefined;
      case "pause":
        node.pausedBy.add(fault);
        node.gated = true;
        if (node.pausedBy.size === 1) this.tellNode(node, "pause");
        return;
      case "slow":
        node.delayMs += fault.delayMs ?? 0;
        node.busyMs += fault.busyMs ?? 0;
        node.gated = true;
        return this.tellCondition(node, describeSlowness(fault));
      case "loseSaves":
        node.disk.losing += 1;
        return this.tellCondition(node, "loses everything that it saves");
      case "tearSaves":
        node.disk.tearing += 1;
        return this.tellCondition(node, "saves only the first half of its data");
      case "clock":
        node.clock.change(this.queue.nowMs, fault);
        return this.tellCondition(node, describeClock(fault));
    }
  }

  private end(fault: NodeFault): void {
    const node = this.held.get(fault);
    if (!node) return;
    switch (fault.kind) {
      case "crash":
        return this.restart(node);
      case "pause":
        // A crash has ended the pause already.
        if (!node.pausedBy.delete(fault) || node.pausedBy.size > 0) return;
        this.tellNode(node, "resume");
        this.links.beforeResume(node);
        return resume(this.queue, node);
      case "slow":
        node.delayMs -= fault.delayMs ?? 0;
        node.busyMs -= fault.busyMs ?? 0;
        return this.tellCondition(node, "is back to normal speed");
      case "loseSaves":
        node.disk.losing -= 1;
        return this.tellCondition(node, "saves normally again");
      case "tearSaves":
        node.disk.tearing -= 1;
        return this.tellCondition(node, "saves normally again");
      case "clock":
    }
  }

  private tellNode(node: TimedNode, kind: "pause" | "resume"): void {
    this.cluster.recording.add({ kind, at: this.queue.nowMs, node: node.id });
  }

  private tellCondition(node: TimedNode, what: string): void {
    this.cluster.recording.add({ kind: "condition", at: this.queue.nowMs, node: node.id, what });
  }

  private restart(node: TimedNode): void {
    if (node.up || node.boot >= 0) return;
    node.boot = this.queue.add(this.queue.nowMs, new Boot(node));
  }

  /** The crash scheduled within the node's next step, if any. */
  crashWithin(node: TimedNode): CrashInStepFault | undefined {
    if (this.inStep.length === 0) return undefined;
    return this.inStep.find((fault) => fault.node === node.id && fault.event === node.steps);
  }
}

function endOf(fault: Fault): number | undefined {
  if (fault.kind === "crash") return fault.restartAtMs;
  if (fault.kind === "partition" || fault.kind === "cut" || fault.kind === "hold") return fault.healAtMs;
  return "untilMs" in fault ? fault.untilMs : undefined;
}

function describeSlowness({ delayMs, busyMs }: SlowFault): string {
  const parts = [
    ...(delayMs === undefined ? [] : [`handles each event ${delayMs} ms late`]),
    ...(busyMs === undefined ? [] : [`needs ${busyMs} ms for each event`]),
  ];
  return parts.join(" and ");
}

function describeClock({ skewMs, driftPpm, jumpMs }: ClockFault): string {
  const parts = [
    ...(skewMs === undefined ? [] : [`has a clock that is ${Math.abs(skewMs)} ms ${skewMs < 0 ? "behind" : "ahead"}`]),
    ...(driftPpm === undefined
      ? []
      : [`has a clock that runs ${Math.abs(driftPpm)} ppm ${driftPpm < 0 ? "slow" : "fast"}`]),
    ...(jumpMs === undefined ? [] : [`has a clock that jumps ${Math.abs(jumpMs)} ms ${jumpMs < 0 ? "back" : "ahead"}`]),
  ];
  return parts.join(", ");
}

interface Cut {
  readonly links: readonly Link<TimedNode>[];
  /** Set only for a partition. */
  readonly groups?: readonly (readonly NodeId[])[];
}

/** At their moment, released messages come after all faults and before everything else. */
const rankOfReleased = 1_000_000_000;

/** Faults of links: cuts, partitions, and links that are held or behave differently for a while. */
class LinkFaults {
  waiting: Delivery[] = [];
  private released = 0;
  private readonly resumedAtMs = new Map<TimedNode, Millis>();
  /** The links on which each fault began. The fault ends on the same links, even if roles have moved. */
  private readonly cuts = new Map<Fault, Cut>();
  private readonly changed = new Map<Fault, readonly Link<TimedNode>[]>();

  constructor(
    private readonly faults: readonly Fault[],
    private readonly cluster: Cluster<TimedNode>,
    private readonly network: Network,
    private readonly queue: EventQueue,
  ) {}

  cut(fault: PartitionFault | CutFault): void {
    const cut =
      fault.kind === "partition"
        ? this.partition(fault)
        : { links: this.between(this.named(fault, fault.from), this.named(fault, fault.to)) };
    for (const link of cut.links) link.cuts += 1;
    if (cut.links.length === 0) this.cluster.recording.notes.push(`${faultText(fault)} had no effect: it cut no link`);
    this.cuts.set(fault, cut);
    this.tell(fault, "cut", cut);
  }

  heal(fault: PartitionFault | CutFault): void {
    const cut = this.cuts.get(fault)!;
    for (const link of cut.links) link.cuts -= 1;
    this.tell(fault, "heal", cut);
  }

  hold(fault: HoldFault): void {
    const links = this.between(this.named(fault, fault.from), this.named(fault, fault.to));
    for (const link of links) link.holds += 1;
    this.changed.set(fault, links);
    this.tellReceivers(links, (senders) => `has to wait for messages from ${senders}`);
  }

  release(fault: HoldFault): void {
    const { queue, waiting } = this;
    const links = this.changed.get(fault)!;
    for (const link of links) link.holds -= 1;
    this.waiting = waiting.filter(({ link }) => link.holds > 0);
    for (const delivery of waiting) {
      const { link, node } = delivery;
      if (link.holds > 0) continue;
      // A released message must not overtake those queued at a paused node.
      if (node.pausedBy.size > 0) node.waiting.push(delivery);
      else if (this.resumedAtMs.get(node) === queue.nowMs) queue.add(queue.nowMs, delivery);
      else queue.addFirst(queue.nowMs, delivery, rankOfReleased + this.released++);
    }
    this.tellReceivers(links, (senders) => `gets messages from ${senders} again`);
  }

  /** Moves the paused node's queued messages from held links to the front of the held messages, to preserve order. */
  beforeResume(node: TimedNode): void {
    this.resumedAtMs.set(node, this.queue.nowMs);
    const held: Delivery[] = [];
    for (const what of node.waiting.splice(0)) {
      if (what.kind === "message" && what.link.holds > 0) held.push(what);
      else node.waiting.push(what);
    }
    this.waiting = held.concat(this.waiting);
  }

  private tellReceivers(links: readonly Link<TimedNode>[], words: (senders: string) => string): void {
    const { recording } = this.cluster;
    if (!recording.on) return;
    for (const node of new Set(links.map(({ to }) => to))) {
      const senders = links.filter(({ to }) => to === node).map(({ from }) => from.id);
      recording.add({ kind: "condition", at: this.queue.nowMs, node: node.id, what: words(senders.join(", ")) });
    }
  }

  change(fault: LinkFault): void {
    const links = this.between(this.named(fault, fault.from), this.named(fault, fault.to));
    for (const link of links) link.override(fault.options);
    this.changed.set(fault, links);
  }

  restore(fault: LinkFault): void {
    for (const link of this.changed.get(fault)!) link.restore(fault.options);
  }

  /** Nodes with a protocol that are in no group form one more group. */
  private partition(fault: PartitionFault): Cut {
    const groups = fault.groups.map((group) => this.named(fault, group)).filter((group) => group.length > 0);
    const placed = new Set(groups.flat());
    const rest = this.cluster.nodes.filter((node) => node.protocol && !placed.has(node));
    if (groups.length > 1) this.noteForgotten(fault, rest, placed);
    const all = rest.length > 0 ? [...groups, rest] : groups;
    const links = all.flatMap((group) =>
      all.filter((other) => other !== group).flatMap((other) => this.between(group, other)),
    );
    return { links, groups: all.map((group) => group.map((node) => node.id)) };
  }

  /** A partition among servers also cuts off the clients that are protocols, which its author seldom means. */
  private noteForgotten(fault: PartitionFault, rest: readonly TimedNode[], placed: ReadonlySet<TimedNode>): void {
    const kinds = new Set([...placed].map(({ protocol }) => protocol?.name));
    if (kinds.size > 1 || rest.length === 0 || rest.some(({ protocol }) => kinds.has(protocol?.name))) return;
    const names = rest.map(({ id }) => id).join(", ");
    this.cluster.recording.notes.push(
      `${faultText(fault)} names no group for ${names}, and so cuts ${rest.length === 1 ? "it" : "them"} off from all ` +
        "groups; to separate only the servers, use cutLinks in both directions",
    );
  }

  /** Resolves names and roles to distinct nodes. Adds a note for each role that no node has. */
  private named(fault: Fault, names: readonly NodeId[]): readonly TimedNode[] {
    const found = new Set<TimedNode>();
    for (const name of names) {
      const node = this.cluster.nodeOrRole(name);
      if (node) found.add(node);
      else this.noteAbsence(fault, name);
    }
    return [...found];
  }

  private between(from: readonly TimedNode[], to: readonly TimedNode[]): readonly Link<TimedNode>[] {
    const { network } = this;
    return from.flatMap((sender) =>
      to.filter((receiver) => receiver !== sender).map((receiver) => network.link(sender, receiver.id)!),
    );
  }

  private tell(fault: Fault, kind: "cut" | "heal", { links, groups }: Cut): void {
    const { recording } = this.cluster;
    if (!recording.on || links.length === 0) return;
    const pairs = links.map(({ from, to }) => [from.id, to.id] as const);
    const id = this.faults.indexOf(fault);
    recording.add({ kind, at: this.queue.nowMs, id, links: pairs, ...(groups ? { groups } : {}) });
  }

  /** How many of the messages that a fault counts were sent. */
  sentSoFar({ from, to, message }: MessageFault): number {
    return this.network.link(this.cluster.node(from), to)!.sentSoFar(message);
  }

  /** Notes that a fault named a role that no node had. */
  noteAbsence(fault: Fault, role: NodeId): void {
    const { notes } = this.cluster.recording;
    notes.push(`${faultText(fault)} had no effect: at ${this.queue.nowMs} ms there was no ${role}`);
  }
}
