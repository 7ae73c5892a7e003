/** Applies a simulation's faults: queues the start and end of each, and then changes the affected nodes and links. */
import type { Cluster } from "./cluster";
import type { Millis, NodeId } from "../base/protocol";
import type { ConditionEvent } from "../base/trace/trace";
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
import { counted } from "../base/text/plural";

/** Faults that affect one node. */
type NodeFault = CrashFault | PauseFault | SlowFault | DiskFault | ClockFault;

export class FaultDriver {
  /** The schedule so far. */
  private readonly faults: Fault[] = [];
  /** The end times that `endAt` has given to open-ended faults. */
  private readonly endTimes = new Map<Fault, Millis>();
  /** The scheduled crashes that happen in the middle of a handler call. */
  private readonly stepCrashes: CrashInStepFault[] = [];
  /** The node on which each fault began. The fault ends on the same node, even if its role has moved. */
  private readonly nodeByFault = new Map<Fault, TimedNode>();
  /** The changes of latency and load that have taken effect. */
  private readonly scalings = new Set<Fault>();
  private readonly links: LinkFaults;

  constructor(
    private readonly cluster: Cluster<TimedNode>,
    private readonly network: Network,
    private readonly queue: EventQueue,
  ) {
    this.links = new LinkFaults(this.faults, cluster, network, queue);
  }

  /** All faults so far, with their end times. Passing this list to `simulate` reproduces the run. */
  get all(): readonly Fault[] {
    return this.faults.map((fault) => this.withEnd(fault));
  }

  /** The faults that have taken place so far. One that found no node or link does not count, nor does a restart. */
  get begun(): readonly Fault[] {
    return this.faults
      .filter((fault) => {
        if (fault.kind === "crashInStep" || "nth" in fault) return this.whyNeverTriggered(fault) === undefined;
        return this.nodeByFault.has(fault) || this.scalings.has(fault) || this.links.hasAffected(fault);
      })
      .map((fault) => this.withEnd(fault));
  }

  /** The messages that a `holdLinks` fault is holding back. */
  get waiting(): Delivery[] {
    return this.links.waiting;
  }

  /** Schedules a fault. Faults run before other events of the same time, in the order in which they were added. */
  add(fault: Fault): void {
    // The fault at index i starts with the queue rank 2i, and ends with 2i + 1.
    const rank = 2 * (this.faults.push(fault) - 1);
    if (fault.kind === "crashInStep") this.stepCrashes.push(fault);
    if (!("atMs" in fault)) return;
    this.queue.addFirst(fault.atMs, new FaultChange(fault, true), rank);
    const end = endTimeOf(fault);
    if (end !== undefined) this.queue.addFirst(end, new FaultChange(fault, false), rank + 1);
  }

  /** Records a crash that an adversary is causing right now, without scheduling it. */
  note(fault: CrashInStepFault): void {
    this.faults.push(fault);
  }

  /** Whether the fault is a scheduled crash, partition, cut or hold that has no end time yet. */
  isOpen(fault: Fault): boolean {
    const canEnd =
      fault.kind === "crash" || fault.kind === "partition" || fault.kind === "cut" || fault.kind === "hold";
    return canEnd && this.faults.includes(fault) && endTimeOf(this.withEnd(fault)) === undefined;
  }

  /** Schedules the end of a fault that was added without one. */
  endAt(fault: Fault, atMs: Millis): void {
    this.endTimes.set(fault, atMs);
    this.queue.addFirst(atMs, new FaultChange(fault, false), 2 * this.faults.indexOf(fault) + 1);
  }

  /** The fault with the end time that `endAt` has set, if any. */
  withEnd<F extends Fault>(fault: F): F {
    const endMs = this.endTimes.get(fault);
    return endMs === undefined ? fault : { ...fault, [fault.kind === "crash" ? "restartAtMs" : "healAtMs"]: endMs };
  }

  /** Applies the start or the end of a fault. */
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
        this.scalings.add(fault);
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
      // Crashes within a step are applied by the cluster, and faults of single messages by their link.
      case "crashInStep":
      case "drop":
      case "delay":
      case "duplicate":
        return;
      default:
        return fault satisfies never;
    }
  }

  /**
   * Adds a note for each fault that never began: its time is after the run's end, or its step or message never
   * occurred.
   * @param ranToCompletion whether the run went on for as long as it was allowed to
   */
  noteMissed(untilMs: Millis, ranToCompletion: boolean): void {
    const { notes } = this.cluster.recording;
    for (const fault of this.all) {
      const isLate = "atMs" in fault && fault.atMs !== undefined && fault.atMs > untilMs;
      const reason = isLate
        ? `the run ends at ${untilMs} ms`
        : ranToCompletion
          ? this.whyNeverTriggered(fault)
          : undefined;
      if (reason !== undefined) notes.push(`${faultText(fault)} never began: ${reason}`);
    }
  }

  private whyNeverTriggered(fault: Fault): string | undefined {
    if (fault.kind === "crashInStep") {
      const { steps } = this.cluster.node(fault.node);
      return steps < fault.event ? `${fault.node} handled only ${counted(steps, "event")}` : undefined;
    }
    if (!("nth" in fault)) return undefined;
    const sentCount = this.links.sentSoFar(fault);
    const { from, to, message } = fault;
    const messages = counted(sentCount, message === undefined ? "message" : `${message} message`);
    return sentCount < fault.nth ? `${from} sent only ${messages} to ${to}` : undefined;
  }

  private scaleLoad(fault: ScaleFault): void {
    const sources = this.cluster.nodes.filter(({ protocol }) => protocol?.workTimer !== undefined);
    for (const node of sources) node.load = fault.factor;
    if (sources.length > 0) this.scalings.add(fault);
    else this.cluster.recording.notes.push(`${faultText(fault)} had no effect: no protocol has a workTimer`);
  }

  private begin(fault: NodeFault): void {
    const node = this.cluster.nodeOrRole(fault.node);
    if (!node) return this.links.noteMissingRole(fault, fault.node);
    this.nodeByFault.set(fault, node);
    switch (fault.kind) {
      case "crash":
        // A crash before the first boot cancels that boot. A node that has already crashed is left alone.
        return node.up || !node.started ? this.cluster.crash(node, fault.saved) : undefined;
      case "pause":
        node.pausedBy.add(fault);
        // The engine checks each event of a `gated` node for whether it must wait.
        node.gated = true;
        if (node.pausedBy.size === 1) this.recordPauseChange(node, "pause");
        return;
      case "slow":
        node.delayMs += fault.delayMs ?? 0;
        node.busyMs += fault.busyMs ?? 0;
        node.gated = true;
        return this.recordCondition(node, describeSlowness(fault));
      case "loseSaves":
        // `losing` and `tearing` count the disk's active faults.
        node.disk.losing += 1;
        return this.recordCondition(node, "loses everything that it saves");
      case "tearSaves":
        node.disk.tearing += 1;
        return this.recordCondition(node, "saves only the first half of its data");
      case "clock":
        node.clock.change(this.queue.nowMs, fault);
        return this.recordCondition(node, describeClock(fault), onlyJumpOf(fault));
      default:
        return fault satisfies never;
    }
  }

  private end(fault: NodeFault): void {
    const node = this.nodeByFault.get(fault);
    if (!node) return;
    switch (fault.kind) {
      case "crash":
        return this.restart(node);
      case "pause":
        // A crash has ended the pause already.
        if (!node.pausedBy.delete(fault) || node.pausedBy.size > 0) return;
        this.recordPauseChange(node, "resume");
        this.links.beforeResume(node);
        return resume(this.queue, node);
      case "slow":
        node.delayMs -= fault.delayMs ?? 0;
        node.busyMs -= fault.busyMs ?? 0;
        return this.recordCondition(node, "is back to normal speed");
      case "loseSaves":
        node.disk.losing -= 1;
        return this.recordCondition(node, "saves normally again");
      case "tearSaves":
        node.disk.tearing -= 1;
        return this.recordCondition(node, "saves normally again");
      case "clock":
        return;
      default:
        return fault satisfies never;
    }
  }

  private recordPauseChange(node: TimedNode, kind: "pause" | "resume"): void {
    this.cluster.recording.add({ kind, at: this.queue.nowMs, node: node.id });
  }

  /** Adds a trace event that describes a change in the node's health, such as "is back to normal speed". */
  private recordCondition(node: TimedNode, what: string, details?: Pick<ConditionEvent, "jumpMs">): void {
    this.cluster.recording.add({ kind: "condition", at: this.queue.nowMs, node: node.id, what, ...details });
  }

  private restart(node: TimedNode): void {
    // `boot` is the queue slot of a boot that is already scheduled, or -1.
    if (node.up || node.boot >= 0) return;
    node.boot = this.queue.add(this.queue.nowMs, new Boot(node));
  }

  /** The crash scheduled within the node's next step, if any. */
  crashWithin(node: TimedNode): CrashInStepFault | undefined {
    if (this.stepCrashes.length === 0) return undefined;
    return this.stepCrashes.find((fault) => fault.node === node.id && fault.event === node.steps);
  }
}

/** Undefined for a fault of one moment, and for one that never ends. */
export function endTimeOf(fault: Fault): number | undefined {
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

const onlyJumpOf = ({ skewMs, driftPpm, jumpMs }: ClockFault): Pick<ConditionEvent, "jumpMs"> =>
  jumpMs === undefined || (skewMs ?? driftPpm) !== undefined ? {} : { jumpMs };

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

/** The links that one fault has cut. */
interface Cut {
  readonly links: readonly Link<TimedNode>[];
  /** The groups of nodes that are separated, if the fault is a partition. */
  readonly groups?: readonly (readonly NodeId[])[];
}

/** The queue rank of messages released from a hold: after all faults of the same time, before all other events. */
const releasedMessageRank = 1_000_000_000;

/** Faults of links: cuts, partitions, and links that are held or behave differently for a while. */
class LinkFaults {
  /** The messages that `holdLinks` faults are holding back, in order of arrival. */
  waiting: Delivery[] = [];
  /** How many held messages have been given a queue rank. Counting them preserves their order. */
  private releasedCount = 0;
  /** When each node last resumed from a pause. */
  private readonly resumedAtMs = new Map<TimedNode, Millis>();
  /** The links on which each fault began. The fault ends on the same links, even if roles have moved. */
  private readonly cuts = new Map<Fault, Cut>();
  /** The links on which each `holdLinks` or `linkFault` fault began. */
  private readonly linksByFault = new Map<Fault, readonly Link<TimedNode>[]>();

  constructor(
    private readonly faults: readonly Fault[],
    private readonly cluster: Cluster<TimedNode>,
    private readonly network: Network,
    private readonly queue: EventQueue,
  ) {}

  /** Whether the fault has begun, on at least one link. */
  hasAffected(fault: Fault): boolean {
    return (this.cuts.get(fault)?.links ?? this.linksByFault.get(fault) ?? []).length > 0;
  }

  cut(fault: PartitionFault | CutFault): void {
    const cut =
      fault.kind === "partition"
        ? this.partition(fault)
        : { links: this.linksBetween(this.resolveNodes(fault, fault.from), this.resolveNodes(fault, fault.to)) };
    for (const link of cut.links) link.cuts += 1;
    if (cut.links.length === 0) this.cluster.recording.notes.push(`${faultText(fault)} had no effect: it cut no link`);
    this.cuts.set(fault, cut);
    this.recordCutChange(fault, "cut", cut);
  }

  heal(fault: PartitionFault | CutFault): void {
    const cut = this.cuts.get(fault)!;
    for (const link of cut.links) link.cuts -= 1;
    this.recordCutChange(fault, "heal", cut);
  }

  hold(fault: HoldFault): void {
    const links = this.linksBetween(this.resolveNodes(fault, fault.from), this.resolveNodes(fault, fault.to));
    for (const link of links) link.holds += 1;
    this.linksByFault.set(fault, links);
    this.recordAtReceivers(links, (senders) => `has to wait for messages from ${senders}`);
  }

  release(fault: HoldFault): void {
    const { queue, waiting } = this;
    const links = this.linksByFault.get(fault)!;
    for (const link of links) link.holds -= 1;
    this.waiting = waiting.filter(({ link }) => link.holds > 0);
    for (const delivery of waiting) {
      const { link, node } = delivery;
      if (link.holds > 0) continue;
      // A released message must not overtake those queued at a paused node, or those that `resume` has just requeued.
      if (node.pausedBy.size > 0) node.waiting.push(delivery);
      else if (this.resumedAtMs.get(node) === queue.nowMs) queue.add(queue.nowMs, delivery);
      else queue.addFirst(queue.nowMs, delivery, releasedMessageRank + this.releasedCount++);
    }
    this.recordAtReceivers(links, (senders) => `gets messages from ${senders} again`);
  }

  /** Moves the paused node's queued messages from held links to the front of the held messages, to preserve order. */
  beforeResume(node: TimedNode): void {
    this.resumedAtMs.set(node, this.queue.nowMs);
    const held: Delivery[] = [];
    for (const event of node.waiting.splice(0)) {
      if (event.kind === "message" && event.link.holds > 0) held.push(event);
      else node.waiting.push(event);
    }
    this.waiting = held.concat(this.waiting);
  }

  /** Adds a trace event at each receiver of these links. `describe` makes its text from the senders' names. */
  private recordAtReceivers(links: readonly Link<TimedNode>[], describe: (senders: string) => string): void {
    const { recording } = this.cluster;
    if (!recording.on) return;
    for (const node of new Set(links.map(({ to }) => to))) {
      const senders = links.filter(({ to }) => to === node).map(({ from }) => from.id);
      recording.add({ kind: "condition", at: this.queue.nowMs, node: node.id, what: describe(senders.join(", ")) });
    }
  }

  /** Overrides the options of the fault's links, such as their loss rate, until `restore` is called. */
  change(fault: LinkFault): void {
    const links = this.linksBetween(this.resolveNodes(fault, fault.from), this.resolveNodes(fault, fault.to));
    for (const link of links) link.override(fault.options);
    this.linksByFault.set(fault, links);
  }

  restore(fault: LinkFault): void {
    for (const link of this.linksByFault.get(fault)!) link.restore(fault.options);
  }

  /** The links that a partition cuts. Nodes with a protocol that are in no group form one more group. */
  private partition(fault: PartitionFault): Cut {
    const groups = fault.groups.map((group) => this.resolveNodes(fault, group)).filter((group) => group.length > 0);
    const groupedNodes = new Set(groups.flat());
    const ungroupedNodes = this.cluster.nodes.filter((node) => node.protocol && !groupedNodes.has(node));
    if (groups.length > 1) this.noteUngroupedClients(fault, ungroupedNodes, groupedNodes);
    const allGroups = ungroupedNodes.length > 0 ? [...groups, ungroupedNodes] : groups;
    const links = allGroups.flatMap((group) =>
      allGroups.filter((other) => other !== group).flatMap((other) => this.linksBetween(group, other)),
    );
    return { links, groups: allGroups.map((group) => group.map((node) => node.id)) };
  }

  /**
   * Adds a note if a partition lists only servers. Clients that run a protocol are then in no group and are cut off
   * too, which is seldom intended.
   */
  private noteUngroupedClients(
    fault: PartitionFault,
    ungroupedNodes: readonly TimedNode[],
    groupedNodes: ReadonlySet<TimedNode>,
  ): void {
    const protocolNames = new Set([...groupedNodes].map(({ protocol }) => protocol?.name));
    if (
      protocolNames.size > 1 ||
      ungroupedNodes.length === 0 ||
      ungroupedNodes.some(({ protocol }) => protocolNames.has(protocol?.name))
    )
      return;
    const names = ungroupedNodes.map(({ id }) => id).join(", ");
    this.cluster.recording.notes.push(
      `${faultText(fault)} names no group for ${names}, and so cuts ${ungroupedNodes.length === 1 ? "it" : "them"} off from all ` +
        "groups; to separate only the servers, use cutLinks in both directions",
    );
  }

  /** Resolves names and roles to distinct nodes. Adds a note for each role that no node has. */
  private resolveNodes(fault: Fault, names: readonly NodeId[]): readonly TimedNode[] {
    const nodes = new Set<TimedNode>();
    for (const name of names) {
      const node = this.cluster.nodeOrRole(name);
      if (node) nodes.add(node);
      else this.noteMissingRole(fault, name);
    }
    return [...nodes];
  }

  private linksBetween(from: readonly TimedNode[], to: readonly TimedNode[]): readonly Link<TimedNode>[] {
    const links: Link<TimedNode>[] = [];
    for (const sender of from)
      for (const receiver of to) if (receiver !== sender) links.push(this.network.link(sender, receiver.id)!);
    return links;
  }

  private recordCutChange(fault: Fault, kind: "cut" | "heal", { links, groups }: Cut): void {
    const { recording } = this.cluster;
    if (!recording.on || links.length === 0) return;
    const pairs = links.map(({ from, to }) => [from.id, to.id] as const);
    const id = this.faults.indexOf(fault);
    recording.add({ kind, at: this.queue.nowMs, id, links: pairs, ...(groups ? { groups } : {}) });
  }

  /** How many messages were sent on the fault's link, counting only the fault's message kind if it names one. */
  sentSoFar({ from, to, message }: MessageFault): number {
    return this.network.link(this.cluster.node(from), to)!.sentSoFar(message);
  }

  /** Notes that a fault named a role that no node had. */
  noteMissingRole(fault: Fault, role: NodeId): void {
    const { notes } = this.cluster.recording;
    notes.push(`${faultText(fault)} had no effect: at ${this.queue.nowMs} ms there was no ${role}`);
  }
}
