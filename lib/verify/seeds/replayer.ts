/**
 * Plays an exact schedule, move by move: a scheduler whose caller decides what happens next. The nodes are those of a
 * simulation. A move that is not possible is refused and changes nothing, which is what lets a schedule be shrunk by
 * leaving moves out.
 */
import { ownField } from "../../base/data/data";
import type { Data, Envelope, Millis, NodeId, Operation, World } from "../../base/protocol";
import { Cluster } from "../../sim/cluster";
import { Properties, SimulatedWorld } from "../../sim/properties";
import type { BrokenProperty } from "../../sim/properties";
import { Recording } from "../../sim/recording";
import type { Scheduler, StepCrash } from "../../sim/scheduler";
import type { HandlerError } from "../../base/step";
import type { TraceEvent } from "../../base/trace/trace";
import { MessagesInFlight } from "./in-flight";
import type { SentMessage } from "./in-flight";
import { ReplayedNode } from "./participants";
import type { Hint, Participants, SetTimer, ReplayFailure } from "./participants";
import { nodeOf } from "./schedule";
import type { Beginning, Move, Within } from "./schedule";
import { leastTimes } from "./timing";
import type { Bound, Range } from "./timing";
import { noticeInterrupt } from "../../base/step/interrupt";
import { violationEvent } from "../../base/trace/violation";

interface ReplayOptions {
  /** Whether the trace is recorded. Default true. */
  readonly trace?: boolean;
}

/** `judgeHistory` runs after every move only while the history has at most this many operations, as it is costly. */
const maxWatchedOperations = 30;

export class ScheduleReplayer implements Scheduler<ReplayedNode> {
  /** The number of the move that is being played; 0 while the nodes boot. */
  now = 0;
  /** The failure that ended the run, if any. */
  wrong: ReplayFailure | undefined;
  /** Whether a handler has read its clock so far. */
  readsClock = false;
  readonly inFlight: MessagesInFlight;
  /** The view of the run that is passed to properties. */
  readonly world: World;
  /** Constraints on the time between moves. Empty without `timing`. */
  readonly bounds: Bound[] = [];
  /** Constraints that a timer, wait or message was not yet overdue when a reset, a cancellation or a crash ended it. */
  private readonly pastDeadlines: Bound[] = [];
  /** The messages that a `duplicate` move has copied. Their links get a later deadline in `pendingDeadlines`. */
  private readonly duplicated: SentMessage[] = [];
  private readonly cluster: Cluster<ReplayedNode>;
  private readonly recording: Recording;
  readonly properties: Properties;
  /** The choices, clock reading and faults of the step that is being played. */
  private stepDetails: Within = {};
  /** The delay that the current move had in the original run, if known. */
  private hint: Hint = {};
  /** How many times the current step has called `choose`: the next index into `stepDetails.choices`. */
  private choiceCount = 0;

  constructor(
    readonly participants: Participants,
    { down = [], boots = {} }: Beginning = {},
    { trace = true }: ReplayOptions = {},
  ) {
    const { nodes: names, protocols, clients, seed, properties } = participants;
    const nodes = names.map((id, index) => new ReplayedNode(id, index, ownField(protocols, id), ownField(clients, id)));
    this.inFlight = new MessagesInFlight((from, to) => participants.isOrdered(from, to));
    this.recording = new Recording(trace, false, names);
    this.cluster = new Cluster(nodes, this.recording, this, seed);
    this.world = new SimulatedWorld(this.cluster, this);
    this.properties = new Properties(properties, this.world, () => `after move ${this.now}`);
    if (this.properties.judgesSteps) this.cluster.stepJudge = this.properties;
    for (const node of nodes) {
      if (!this.isOver && !down.includes(node.id)) this.boot(node, ownField(boots, node.id) ?? {});
    }
    // As in a simulation, a node that is down from the start has crashed before its first boot.
    if (!this.isOver) for (const node of down) this.recording.add({ kind: "crash", at: 0, node });
    this.checkProperties();
  }

  get isOver(): boolean {
    return this.wrong !== undefined;
  }

  get events(): readonly TraceEvent[] {
    return this.recording.columns.all();
  }

  get history(): readonly Operation[] {
    return this.recording.history;
  }

  /** Names of the `sometimes` properties that have not held yet. */
  get neverHeld(): readonly string[] {
    return this.properties.neverHeld;
  }

  /** Plays one move; false if it is not possible. */
  play(move: Move, hint: Hint = {}): boolean {
    noticeInterrupt();
    if (this.isOver) return false;
    this.hint = hint;
    this.now += 1;
    if (this.applyMove(move)) {
      this.checkProperties(nodeOf(move));
      return true;
    }
    this.now -= 1;
    return false;
  }

  private applyMove(move: Move): boolean {
    // Only a move that acts on a message has `nth`, the message's number on its link.
    if ("nth" in move) {
      const sent = this.inFlight.find(move);
      return sent !== undefined && this.applyMessageMove(move, sent);
    }
    const node = this.cluster.find(move.node);
    if (!node) return false;
    switch (move.kind) {
      case "timer":
        return this.fire(node, move.timer, move);
      case "restart":
        if (!node.protocol || node.up) return false;
        this.boot(node, move);
        return true;
      case "crash":
        if (!node.up) return false;
        this.cluster.crash(node, move.saved);
        return true;
      case "wake":
        return this.wake(node);
    }
  }

  private applyMessageMove(
    move: Extract<Move, { kind: "deliver" | "drop" | "duplicate" }>,
    sent: SentMessage,
  ): boolean {
    const { now: at, recording } = this;
    const { id, from, to, message } = sent;
    switch (move.kind) {
      case "duplicate":
        sent.copies += 1;
        this.duplicated.push(sent);
        recording.add({ kind: "duplicate", at, id, from, to });
        return true;
      case "drop":
        sent.copies -= 1;
        recording.add({ kind: "lose", at, id, from, to, message, why: "drop" });
        return true;
      case "deliver":
        return this.deliver(move, sent);
    }
  }

  private deliver(move: Extract<Move, { kind: "deliver" }>, sent: SentMessage): boolean {
    const { now: at, cluster, participants } = this;
    const { id, from, to } = sent;
    const node = cluster.node(to);
    if (!node.up || !this.inFlight.mayArrive(sent)) return false;
    sent.copies -= 1;
    if (participants.timing) this.addDelayBound(sent.sentAt, participants.timing.latencyOf(from, to));
    if (move.corrupted !== undefined) this.recording.add({ kind: "corrupt", at, id, from, to });
    this.prepare(node, move);
    const message = move.corrupted ?? sent.message;
    cluster.deliver(node, { kind: "message", from, message, id, sender: cluster.node(from) });
    return true;
  }

  private fire(node: ReplayedNode, timer: string, stepDetails: Within): boolean {
    const pendingTimer = node.timers.get(timer);
    if (!node.up || !pendingTimer) return false;
    node.timers.delete(timer);
    this.addDelayBound(pendingTimer.since, pendingTimer.range);
    this.prepare(node, stepDetails);
    this.cluster.fire(node, { kind: "timer", timer });
    return true;
  }

  private boot(node: ReplayedNode, stepDetails: Within): void {
    node.bootedAt = this.now;
    this.prepare(node, stepDetails);
    this.cluster.boot(node);
  }

  /** Resumes a client script as if its sleep or timeout had expired; false if it has none. */
  private wake(node: ReplayedNode): boolean {
    const { timeout } = node;
    if (!timeout) return false;
    this.addDelayBound(timeout.since, [timeout.ms, timeout.ms]);
    node.timeout = undefined;
    this.cluster.wake(node);
    return true;
  }

  /** Sets up the choices, clock and faults for the node's next step. */
  private prepare({ disk }: ReplayedNode, stepDetails: Within): void {
    this.stepDetails = stepDetails;
    this.choiceCount = 0;
    // These count the active faults that lose a save, or write only half of it.
    disk.losing = stepDetails.saves === "lost" ? 1 : 0;
    disk.tearing = stepDetails.saves === "torn" ? 1 : 0;
  }

  private checkProperties(node?: NodeId): void {
    if (!this.isOver) this.endWith(this.properties.judge(), node);
    if (this.history.length <= maxWatchedOperations) this.judgeHistory(node);
  }

  /** Checks the properties with `atEnd`. Call it after the last move, because `play` skips them for a long history. */
  judgeHistory(node?: NodeId): void {
    if (!this.isOver) this.endWith(this.properties.judgeHistory(), node);
  }

  private endWith(violation: BrokenProperty | undefined, node: NodeId | undefined): void {
    if (!violation) return;
    const { property: name, what: sentence } = violation;
    const nodeField = node === undefined ? {} : { node };
    this.wrong = { kind: "violation", name, sentence, ...nodeField };
    this.recording.add({ ...violationEvent(this.now, name, sentence), ...nodeField });
  }

  /** Lets a run that has violated a property go on, under the remaining properties. */
  resume(): void {
    if (this.wrong?.kind !== "violation") return;
    this.properties.dismiss(this.wrong.name);
    this.wrong = undefined;
  }

  /** Ends the run with a goal that can no longer be reached. */
  endInDeadlock(failure: ReplayFailure): void {
    this.wrong = failure;
    this.recording.add({ kind: "violation", at: this.now, what: failure.sentence });
  }

  isUp(node: NodeId): boolean {
    return this.cluster.find(node)?.up ?? false;
  }

  /** The names of a node's pending timers. */
  timersOf(node: NodeId): readonly string[] {
    return [...(this.cluster.find(node)?.timers.keys() ?? [])];
  }

  /** A node's pending timers, each with its range and the move that set it. */
  setTimersOf(node: NodeId): ReadonlyMap<string, SetTimer> {
    return this.cluster.node(node).timers;
  }

  /** The operation that a client waits for, as an index into the history; -1 if there is none. */
  openOperationOf(node: NodeId): number {
    const { up, script, openOperation } = this.cluster.node(node);
    return up ? (script?.waitsFor?.operation ?? openOperation) : -1;
  }

  /** The move in which a script began to wait, and its timeout. */
  timeoutOf(node: NodeId): ReplayedNode["timeout"] {
    return this.cluster.find(node)?.timeout;
  }

  // Timing constraints.

  /** Records the allowed delay between the move `from` and the current move, which it caused. */
  private addDelayBound(from: number, [minMs, maxMs]: Range): void {
    if (!this.participants.timing) return;
    const { tookMs = minMs } = this.hint;
    this.bounds.push({ from, to: this.now, minMs: Math.min(minMs, tookMs), maxMs: Math.max(maxMs, tookMs) });
  }

  /** Whether the order of the moves satisfies the timing constraints. Always true without `timing`. */
  get isInTime(): boolean {
    return this.participants.timing === undefined || leastTimes(this.now, this.allBounds()) !== undefined;
  }

  /** A time for each move, starting with the boot, spaced out where possible. Undefined without `timing`. */
  times(): readonly Millis[] | undefined {
    if (!this.participants.timing) return undefined;
    const bounds = this.allBounds();
    for (const apartMs of [10, 5, 2, 1, 0.1, 0]) {
      const times = leastTimes(this.now, bounds, apartMs);
      if (times) return times;
    }
    return undefined;
  }

  private allBounds(): readonly Bound[] {
    return [...this.bounds, ...this.pastDeadlines, ...this.pendingDeadlines(this.cluster.nodes.filter(({ up }) => up))];
  }

  /** Constraints that nothing pending at these nodes is overdue: messages to them, timers, and waiting scripts. */
  private pendingDeadlines(nodes: readonly ReplayedNode[]): readonly Bound[] {
    const { timing } = this.participants;
    if (!timing) return [];
    const bounds: Bound[] = [];
    const addDeadline = (from: number, maxMs: Millis): void =>
      void bounds.push({ from, to: this.now, minMs: 0, maxMs });
    for (const { from, to, sentAt } of this.inFlight.pending) {
      const receiver = this.cluster.node(to);
      // The message may have arrived while its receiver was down.
      if (!nodes.includes(receiver) || receiver.bootedAt > sentAt || !timing.isPunctual(to)) continue;
      const hasCopy = this.duplicated.some((copy) => copy.from === from && copy.to === to);
      addDeadline(sentAt, timing.latencyOf(from, to)[1] + (hasCopy ? (timing.copyDelayOf?.(from, to) ?? 0) : 0));
    }
    for (const { id, timers, timeout } of nodes) {
      if (timing.isPunctual(id)) for (const { since, range } of timers.values()) addDeadline(since, range[1]);
      if (timeout) addDeadline(timeout.since, timeout.ms);
    }
    return bounds;
  }

  // The Scheduler interface.

  get messages(): readonly Envelope[] {
    return this.inFlight.messages;
  }

  clockOf(): Millis {
    this.readsClock = true;
    return this.stepDetails.clockMs ?? this.now;
  }

  /** The index that the move prescribes for the handler's next choice among `options` alternatives. */
  choose(_node: ReplayedNode, options: number): number {
    return Math.min(this.stepDetails.choices?.[this.choiceCount++] ?? 0, options - 1);
  }

  /** The crash that interrupts the current step, if any: how many effects happen, and what the disk retains. */
  crashWithin(): StepCrash | undefined {
    const { effectsKept, saved } = this.stepDetails;
    return effectsKept === undefined ? undefined : { effects: effectsKept, ...(saved ? { saved } : {}) };
  }

  send({ id: from, index }: ReplayedNode, to: NodeId, message: Data): void {
    const receiver = this.cluster.find(to);
    // `stranger` creates the error for an unknown receiver.
    if (!receiver) throw this.cluster.stranger(to);
    const { id } = this.inFlight.send(from, to, message, this.now);
    const { recording } = this;
    if (recording.on) recording.columns.send(this.now, index, receiver.index, id, message);
  }

  setTimer(node: ReplayedNode, timer: string, minMs: Millis, maxMs: Millis): void {
    this.cancelTimer(node, timer);
    node.timers.set(timer, { since: this.now, range: [minMs, maxMs] });
  }

  cancelTimer({ id, timers }: ReplayedNode, timer: string): void {
    const pendingTimer = timers.get(timer);
    if (pendingTimer && this.participants.timing?.isPunctual(id))
      this.pastDeadlines.push({
        from: pendingTimer.since,
        to: this.now,
        minMs: 0,
        maxMs: pendingTimer.range[1],
      });
    timers.delete(timer);
  }

  wakeAfter(node: ReplayedNode, ms: Millis): void {
    node.timeout = { since: this.now, ms };
  }

  stopWaiting(node: ReplayedNode): void {
    const { id, timeout } = node;
    if (timeout && this.participants.timing?.isPunctual(id))
      this.pastDeadlines.push({ from: timeout.since, to: this.now, minMs: 0, maxMs: timeout.ms });
    node.timeout = undefined;
  }

  crashed(node: ReplayedNode): void {
    this.pastDeadlines.push(...this.pendingDeadlines([node]));
    node.timers.clear();
    node.timeout = undefined;
  }

  fail(error: HandlerError): void {
    const { protocol, input, node, message: sentence } = error;
    this.wrong = { kind: "fail", name: `${protocol} ${input.kind}`, sentence, node, error };
    this.recording.add({ kind: "fail", at: this.now, node, what: sentence });
  }
}
