/**
 * Converts a trace into a `SpaceTimeStory` of drawable items: messages and their fates, each node's status over time (up, down,
 * paused, leader …), marks, partitions and operations. It has no coordinates.
 */
import type { Data, NodeId, NodeView } from "../../base/protocol";
import { kindOf } from "../../base/step";
import type { Traced } from "../../base/trace/replay";
import type { Trace, TraceEvent } from "../../base/trace/trace";
import { toThirdPerson } from "../words";
import type { Change } from "./changes";
import { changesByEvent } from "./changes";

/**
 * The fate of one copy of a message; a duplicated message has several. `event` is the trace index of its delivery or
 * loss.
 */
export interface Copy {
  /**
   * Delivered, or lost: by the network (`loss`), by a scheduled `drop`, on a `cut` link, or at a node that is `down`.
   */
  readonly fate: "delivered" | "loss" | "drop" | "cut" | "down";
  readonly at: number;
  readonly event: number;
}

export interface Message {
  readonly id: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** The payload. */
  readonly message: Data;
  readonly kind: string;
  readonly sentAt: number;
  /** The trace index of the `send` event. */
  readonly event: number;
  /** The message's deliveries and losses. Empty if it is still in flight at the end of the trace. */
  readonly copies: Copy[];
  duplicated: boolean;
  corrupted: boolean;
}

/** The line style of a part of a lifeline: `thick` for a leader, and `dashed` for a candidate. */
export type Weight = "thin" | "thick" | "dashed" | "down" | "paused";

/** A segment of a node's lifeline, during which its role and line style stay the same. */
export interface Stretch {
  readonly node: NodeId;
  readonly weight: Weight;
  readonly role: string | undefined;
  readonly from: number;
  to: number;
}

/** An event that is drawn as a symbol, such as a crash. */
export interface Mark {
  /** `fail`: a handler threw. `save`: a save failed. `condition`: a node's health changed. `value`: its fields did. */
  readonly kind:
    | "crash"
    | "restart"
    | "timer"
    | "role"
    | "decided"
    | "violation"
    | "fail"
    | "save"
    | "condition"
    | "value";
  readonly at: number;
  /** The event's index in the trace. */
  readonly event: number;
  /** Missing for a violation of the whole system. */
  readonly node: NodeId | undefined;
  readonly text: string;
  /** A decision's custom text: `commits up to entry 2`. */
  readonly words?: string;
}

/** A partition or a set of cut links, drawn as a barrier between lifelines. */
export interface Wall {
  /** The id of the `cut` event in the trace. */
  readonly cut: number;
  /** The index of the `cut` event in the trace. */
  readonly event: number;
  readonly links: readonly (readonly [from: NodeId, to: NodeId])[];
  /** The sides of a partition; undefined if individual links were cut. */
  readonly groups: readonly (readonly NodeId[])[] | undefined;
  /** The time when the links were cut. */
  readonly from: number;
  /** The time when the links were restored, or the end of the trace. */
  to: number;
  isHealed: boolean;
}

/** A client's operation, drawn as a bar from its call to its return. */
export interface Bar {
  readonly client: NodeId;
  readonly operation: Data;
  /** The trace index of the call. */
  readonly event: number;
  /** The time of the call. */
  readonly from: number;
  /** The time of its return; missing if the operation never returned. */
  to?: number;
  /** The trace index of its return. */
  returnEvent?: number;
  result?: Data;
}

export interface SpaceTimeStory {
  readonly nodes: readonly NodeId[];
  /** The unit of time: milliseconds, or steps of the model checker. */
  readonly time: Trace["time"];
  /** A text that says how the run was produced, shown under the diagram. */
  readonly origin: string;
  readonly messages: readonly Message[];
  readonly stretches: readonly Stretch[];
  readonly marks: readonly Mark[];
  readonly walls: readonly Wall[];
  readonly bars: readonly Bar[];
  /** The time of the run's first event; `to` is that of its last. */
  readonly from: number;
  readonly to: number;
}

/** The roles in which a node leads the others. "holder" is none: every client of `fencedLease` has it all the time. */
export const leaderRoles: ReadonlySet<string> = new Set(["leader", "coordinator", "primary", "master", "sequencer"]);

export function weightOf(role: string | undefined): Weight {
  if (role === undefined) return "thin";
  if (leaderRoles.has(role)) return "thick";
  return role === "candidate" ? "dashed" : "thin";
}

const storyCache = new WeakMap<Traced, SpaceTimeStory>();

/** Builds a run's story, and caches it. */
export function storyOf(run: Traced): SpaceTimeStory {
  const cached = storyCache.get(run);
  if (cached) return cached;
  const builder = new StoryBuilder(run);
  for (const [index, event] of run.trace.events.entries()) builder.addEvent(event, index);
  const story = builder.build();
  storyCache.set(run, story);
  return story;
}

/** The part of a story that is visible between two times. */
export function within(story: SpaceTimeStory, from: number, to: number): SpaceTimeStory {
  const overlaps = (interval: { readonly from: number; readonly to: number }): boolean =>
    interval.to >= from && interval.from <= to;
  return {
    ...story,
    messages: story.messages.filter(
      ({ sentAt, copies }) => sentAt <= to && (sentAt >= from || copies.some((copy) => copy.at >= from)),
    ),
    stretches: story.stretches.filter((stretch) => overlaps(stretch)),
    marks: story.marks.filter(({ at }) => at >= from && at <= to),
    walls: story.walls.filter((wall) => overlaps(wall)),
    bars: story.bars.filter((bar) => overlaps({ from: bar.from, to: bar.to ?? Infinity })),
  };
}

class StoryBuilder {
  /** The messages, by id. */
  private readonly messages = new Map<number, Message>();
  private readonly stretches: Stretch[] = [];
  private readonly currentStretches = new Map<NodeId, Stretch>();
  private readonly marks: Mark[] = [];
  /** The partitions and cuts, by the id of their `cut` event. */
  private readonly walls = new Map<number, Wall>();
  /** The operations, by id. */
  private readonly bars = new Map<number, Bar>();
  /** Each node's latest displayed role and fields. */
  private readonly views = new Map<NodeId, NodeView>();
  private readonly startedNodes = new Set<NodeId>();
  private readonly changesByEvent: ReadonlyMap<number, Change>;
  private readonly trace: Trace;
  private readonly from: number;
  private readonly to: number;

  constructor(run: Traced) {
    this.trace = run.trace;
    this.changesByEvent = changesByEvent(run);
    this.from = this.trace.events[0]?.at ?? 0;
    this.to = this.trace.events.at(-1)?.at ?? 0;
    for (const node of this.trace.nodes) this.startStretch(node, "thin", undefined, this.from);
  }

  /** Starts a new stretch of a node's lifeline, if its style or role changes. */
  private startStretch(node: NodeId, weight: Weight, role: string | undefined, at: number): void {
    const previous = this.currentStretches.get(node);
    if (previous && previous.weight === weight && previous.role === role) return;
    if (previous) previous.to = at;
    const stretch: Stretch = { node, weight, role, from: at, to: this.to };
    this.currentStretches.set(node, stretch);
    this.stretches.push(stretch);
  }

  addEvent(event: TraceEvent, index: number): void {
    switch (event.kind) {
      case "send":
      case "deliver":
      case "lose":
      case "duplicate":
      case "corrupt":
        return this.addMessageEvent(event, index);
      case "start":
      case "timer":
      case "crash":
      case "pause":
      case "resume":
        return this.addNodeEvent(event, index);
      case "cut":
      case "heal":
        return this.addCutEvent(event, index);
      case "invoke":
      case "complete":
        return this.addOperationEvent(event, index);
      case "save":
        if (event.fate) this.addMark("save", event.at, index, event.node, `save ${event.fate}`);
        return;
      case "condition":
        return this.addMark("condition", event.at, index, event.node, event.what);
      case "fail":
      case "violation":
        return this.addMark(event.kind, event.at, index, event.node, event.what);
    }
  }

  private addMark(kind: Mark["kind"], at: number, event: number, node: NodeId | undefined, text: string): void {
    this.marks.push({ kind, at, event, node, text });
  }

  private addMessageEvent(
    event: Extract<TraceEvent, { kind: "send" | "deliver" | "lose" | "duplicate" | "corrupt" }>,
    index: number,
  ): void {
    if (event.kind === "send") return this.addMessage(event.id, event.node, event.to, event.message, event.at, index);
    if (!this.messages.has(event.id)) this.addInFlightMessage(event, index);
    const message = this.messages.get(event.id);
    if (event.kind === "deliver") {
      message?.copies.push({ fate: "delivered", at: event.at, event: index });
      this.applyViewChange(index, event.at);
    } else if (event.kind === "lose") message?.copies.push({ fate: event.why, at: event.at, event: index });
    else if (message && event.kind === "duplicate") message.duplicated = true;
    else if (message) message.corrupted = true;
  }

  private addMessage(id: number, from: NodeId, to: NodeId, message: Data, sentAt: number, event: number): void {
    const kind = kindOf(message);
    this.messages.set(id, {
      id,
      from,
      to,
      message,
      kind,
      sentAt,
      event,
      copies: [],
      duplicated: false,
      corrupted: false,
    });
  }

  /** Adds a message whose `send` event is missing, because the trace begins in the middle of a run. */
  private addInFlightMessage(
    event: Extract<TraceEvent, { kind: "deliver" | "lose" | "duplicate" | "corrupt" }>,
    index: number,
  ): void {
    if (event.kind === "deliver") this.addMessage(event.id, event.from, event.node, event.message, this.from, index);
    else if (event.kind === "lose") this.addMessage(event.id, event.from, event.to, event.message, this.from, index);
  }

  private addNodeEvent(
    event: Extract<TraceEvent, { kind: "start" | "timer" | "crash" | "pause" | "resume" }>,
    index: number,
  ): void {
    const { node, at } = event;
    const role = this.views.get(node)?.role;
    if (event.kind === "crash") {
      this.startStretch(node, "down", undefined, at);
      this.views.delete(node);
      this.addMark("crash", at, index, node, "crash");
    } else if (event.kind === "pause") {
      this.startStretch(node, "paused", role, at);
      this.addMark("condition", at, index, node, "paused");
    } else if (event.kind === "resume") this.startStretch(node, weightOf(role), role, at);
    else {
      if (event.kind === "timer") this.addMark("timer", at, index, node, event.timer);
      else this.boot(node, at, index);
      this.applyViewChange(index, at);
    }
  }

  /** Records that a node starts, with a mark if it is a restart. */
  private boot(node: NodeId, at: number, index: number): void {
    if (this.startedNodes.has(node) || this.currentStretches.get(node)?.weight === "down") {
      this.startStretch(node, "thin", undefined, at);
      this.addMark("restart", at, index, node, "restart");
    }
    this.startedNodes.add(node);
  }

  /** Records a new role or decision from the node's view after a handler. */
  private applyViewChange(index: number, at: number): void {
    const change = this.changesByEvent.get(index);
    if (!change?.view) return;
    const { node, view } = change;
    const previous = this.views.get(node);
    this.views.set(node, view);
    if (this.currentStretches.get(node)?.weight !== "paused")
      this.startStretch(node, weightOf(view.role), view.role, at);
    if (view.role !== undefined && view.role !== previous?.role && weightOf(view.role) === "thick") {
      this.addMark("role", at, index, node, roleText(view));
    }
    if (view.decided !== undefined && JSON.stringify(view.decided) !== JSON.stringify(previous?.decided)) {
      const customText = view.decision === undefined ? {} : { words: toThirdPerson(view.decision) };
      this.marks.push({ kind: "decided", at, event: index, node, text: decidedText(view.decided), ...customText });
    }
  }

  private addCutEvent(event: Extract<TraceEvent, { kind: "cut" | "heal" }>, index: number): void {
    const { id, at, links, groups } = event;
    if (event.kind === "cut")
      this.walls.set(id, { cut: id, event: index, links, groups, from: at, to: this.to, isHealed: false });
    else {
      const wall = this.walls.get(id);
      if (!wall) return;
      wall.to = at;
      wall.isHealed = true;
    }
  }

  private addOperationEvent(event: Extract<TraceEvent, { kind: "invoke" | "complete" }>, index: number): void {
    if (event.kind === "invoke") {
      this.bars.set(event.op, { client: event.node, operation: event.operation, event: index, from: event.at });
      return;
    }
    const bar = this.bars.get(event.op);
    if (!bar) return;
    bar.to = event.at;
    bar.returnEvent = index;
    bar.result = event.result;
  }

  build(): SpaceTimeStory {
    return {
      nodes: this.trace.nodes,
      time: this.trace.time,
      origin: this.trace.origin,
      messages: [...this.messages.values()],
      stretches: this.stretches.filter((stretch) => stretch.to > stretch.from || stretch.to === this.to),
      marks: this.marks,
      walls: [...this.walls.values()],
      bars: [...this.bars.values()],
      from: this.from,
      to: this.to,
    };
  }
}

/** Labels a role with the node's first numeric field, which distinguishes successive leaders: `leader · term 2`. */
function roleText(view: NodeView): string {
  const numericField = Object.entries(view.fields ?? {}).find(([, value]) => typeof value === "number");
  return numericField ? `${view.role} · ${numericField[0]} ${String(numericField[1])}` : view.role!;
}

function decidedText(value: Data): string {
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return text.length > 28 ? `${text.slice(0, 27)}…` : text;
}
