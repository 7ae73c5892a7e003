/** Plays a schedule and describes each move by what it changes: in the node's view or state, and on its disk. */
import { ownField, sameData } from "../model/data";
import type { Data, NodeId, NodeView } from "../protocol";
import { kindOf } from "../step";
import { briefData, briefMessage, dataText } from "../trace/brief";
import { differences } from "../trace/diff";
import { ownFields } from "../model/own-fields";
import { viewOf } from "../trace/replay";
import type { TraceEvent } from "../trace/trace";
import type { Participants } from "./participants";
import { ScheduleReplayer } from "./replayer";
import { nodeOf } from "./schedule";
import type { Move, Schedule } from "./schedule";
import { describeMove } from "../trace/describe";
import type { MoveDescription, ValueFormats } from "../trace/describe";

/** A move in words. */
export interface StepDescription extends MoveDescription {
  /** The event. If its message could be confused with another, this includes the step that sent it. */
  readonly heading: string;
  /** The changes in the node's view, and with the detail `states` also in its state and timers. */
  readonly changes: readonly string[];
  /** The heading, changes and effects in one line. */
  readonly line: string;
  /** Where the move begins in the trace. */
  readonly firstEvent: number;
}

const receivedWidth = 180;
const sentWidth = 100;
/** A save up to this width is written whole. */
const saveWidth = 60;
/** The maximum length of a step's changes, in characters. */
const changesWidth = 450;
/** The effects that a crash cuts off are found by an extra replay, but only within this many first moves. */
const replayedMax = 200;

/** What a step's changes are read from: the node's view, or also its state and its timers. */
export type Detail = "views" | "states";

/** Replays a schedule one move at a time, and returns the description of each. */
export class DescribedReplay {
  readonly replay: ScheduleReplayer;
  /** Each node's last view, retained while the node is down. */
  readonly views = new Map<NodeId, NodeView>();
  /** Each node's last state. Only with the detail `states`. */
  readonly states = new Map<NodeId, Data>();
  private readonly cutOff: ReadonlyMap<number, readonly TraceEvent[]>;
  private readonly arrived = new Set<number>();

  constructor(
    private readonly participants: Participants,
    schedule: Schedule,
    private readonly detail: Detail,
  ) {
    this.cutOff = uncutSteps(participants, schedule);
    this.replay = new ScheduleReplayer(participants, schedule);
    for (const node of this.replay.world.nodes) this.look(node);
  }

  /** Plays and describes a move. Undefined if the move is not possible. */
  play(move: Move): StepDescription | undefined {
    const { replay } = this;
    const node = nodeOf(move);
    if (!this.participants.nodes.includes(node)) return undefined;
    const from = replay.events.length;
    const remark = this.remarkOn(move);
    const disk = ownFields(replay.world.saved(node));
    const timers = replay.timersOf(node);
    if (!replay.play(move)) return undefined;
    const events = replay.events.slice(from);
    const saved = new Set<string>();
    const formats = briefFormats(disk, saved);
    const { event, effects: performed } = describeMove(events, formats);
    const effects = withCutOffEffects(performed, events, this.cutOff.get(replay.now - 1), formats);
    const changes = [
      ...fittingChanges(this.look(node).filter((change) => !saved.has(change))),
      ...this.timersOf(move, timers),
    ];
    const found = move.kind === "restart" && disk !== null ? ` with ${briefData(disk, receivedWidth)}` : "";
    const heading = `${event}${remark}${found}`;
    return { event, heading, changes, effects, line: [heading, ...changes, ...effects].join(", "), firstEvent: from };
  }

  /** A note on when a message was sent, if it is a duplicate or a later one of its kind exists. */
  private remarkOn(move: Move): string {
    const { inFlight } = this.replay;
    const sent = move.kind === "deliver" ? inFlight.find(move) : undefined;
    if (!sent) return "";
    const isCopy = this.arrived.has(sent.id);
    this.arrived.add(sent.id);
    const newest = inFlight.on(sent.from, sent.to).findLast(({ message }) => kindOf(message) === kindOf(sent.message));
    if (!isCopy && newest!.sentAt === sent.sentAt) return "";
    return ` (${isCopy ? "again, " : ""}sent ${sent.sentAt === 0 ? "at the start" : `in step ${sent.sentAt}`})`;
  }

  /** Whether the node is a client: a script, or a protocol that has invoked an operation and that not all nodes run. */
  isClient(node: NodeId): boolean {
    const { protocols } = this.participants;
    const name = ownField(protocols, node)?.name;
    const calls = this.replay.history.some(({ client }) => ownField(protocols, client)?.name === name);
    return name === undefined || (calls && Object.values(protocols).some((other) => other.name !== name));
  }

  /** Describes the timers that start or stop. Resets are too common to mention. */
  private timersOf(move: Move, before: readonly string[]): readonly string[] {
    const node = nodeOf(move);
    if (this.detail === "views" || !this.replay.isUp(node) || this.isClient(node)) return [];
    const after = this.replay.timersOf(node);
    const isFiring = (timer: string): boolean => move.kind === "timer" && move.timer === timer;
    return [
      ...before.filter((timer) => !after.includes(timer) && !isFiring(timer)).map((timer) => `cancels timer ${timer}`),
      ...after.filter((timer) => !before.includes(timer)).map((timer) => `sets timer ${timer}`),
      ...(before.length > 0 && after.length === 0 ? ["has no timer left"] : []),
    ];
  }

  /** Notes the node's view and state, and returns what is new in them. */
  private look(node: NodeId): readonly string[] {
    const { replay, views, states } = this;
    const protocol = ownField(this.participants.protocols, node);
    if (!protocol || !replay.isUp(node) || replay.wrong?.kind === "fail") return [];
    const [viewBefore, stateBefore] = [views.get(node), states.get(node)];
    const view = copyOf(() => viewOf(protocol, replay.world.state(node)));
    const state =
      this.detail === "states" && protocol.view ? copyOf(() => ownFields(replay.world.state(node))) : undefined;
    if (view) views.set(node, view);
    if (state !== undefined) states.set(node, state);
    const inView = view && viewBefore ? viewChanges(viewBefore, view) : [];
    if (this.isClient(node)) return protocol.view ? inView : [];
    const inState = state === undefined || stateBefore === undefined ? [] : differences(stateBefore, state);
    // Omit changes that the view already shows.
    const isRole = (change: string): boolean => inView.includes(change.replace(/^role .* → /, "becomes "));
    return [...inView, ...inState.filter((change) => !inView.includes(change) && !isRole(change))];
  }
}

/** A deep copy, since a view may share objects with the mutable state. Undefined if the view throws. */
function copyOf<Value>(read: () => Value): Value | undefined {
  try {
    return JSON.parse(JSON.stringify(read())) as Value;
  } catch {
    return undefined;
  }
}

function viewChanges(before: NodeView, { role, fields = {}, decided }: NodeView): readonly string[] {
  const isDecision = decided !== undefined && !sameData(decided, before.decided ?? null);
  return [
    ...(role !== undefined && role !== before.role ? [`becomes ${role}`] : []),
    ...differences(before.fields ?? {}, fields),
    ...(isDecision ? [`decides ${briefData(decided, sentWidth)}`] : []),
  ];
}

/** @param shown collects the differences already shown in saves */
function briefFormats(disk: Data, shown: Set<string>): ValueFormats {
  let before = disk;
  return {
    received: (message) => briefMessage(message, receivedWidth),
    sent: (message) => briefMessage(message, sentWidth),
    saved(whole) {
      const saved = ownFields(whole);
      const changes = differences(before, saved);
      const isFirst = before === null;
      before = saved;
      if (isFirst || dataText(saved).length <= saveWidth) return briefData(saved, receivedWidth);
      for (const change of changes) shown.add(change);
      return changes.length === 0 ? "(no change)" : `(${fittingChanges(changes).join(", ")})`;
    },
  };
}

function fittingChanges(changes: readonly string[]): readonly string[] {
  // Prefer the shortest changes: a changed number says more than a list.
  let width = 0;
  const byLength = changes.toSorted((one, other) => one.length - other.length);
  const fitting = new Set(byLength.filter((change, place) => (width += change.length) <= changesWidth || place === 0));
  const shown = changes.filter((change) => fitting.has(change));
  return shown.length < changes.length ? [...shown, `${changes.length - shown.length} more`] : shown;
}

/** For each step interrupted by a crash, by move index: the events that it would have had without the crash. */
function uncutSteps(participants: Participants, schedule: Schedule): ReadonlyMap<number, readonly TraceEvent[]> {
  const found = new Map<number, readonly TraceEvent[]>();
  for (const [index, move] of schedule.moves.slice(0, replayedMax).entries()) {
    if (!("effectsKept" in move)) continue;
    const replay = new ScheduleReplayer({ ...participants, properties: [] }, schedule);
    for (const earlier of schedule.moves.slice(0, index)) replay.play(earlier);
    const from = replay.events.length;
    const { effectsKept: _kept, ...whole } = move;
    if (replay.play(whole) && !replay.wrong) found.set(index, replay.events.slice(from));
  }
  return found;
}

/** Names what a crash within the step has cut off. */
function withCutOffEffects(
  effects: readonly string[],
  events: readonly TraceEvent[],
  uncut: readonly TraceEvent[] | undefined,
  formats: ValueFormats,
): readonly string[] {
  const crashAt = events.findIndex(({ kind }) => kind === "crash");
  if (!uncut || crashAt < 1) return effects;
  const lost = describeMove([uncut[0]!, ...uncut.slice(crashAt)], formats).effects;
  const crash = lost.length === 0 ? "and crashes" : `and crashes before it ${lost.join(" and ")}`;
  return effects.map((effect) => (effect.startsWith("and crashes") ? crash : effect));
}

/** The widest line of a report. */
const lineWidth = 120;

/** A step with its number: one line where it fits, otherwise one for the event, the changes and each effect. */
export function numberedLines(step: StepDescription, number: number, digits: number): readonly string[] {
  const first = `  ${String(number).padStart(digits)}. `;
  if (first.length + step.line.length <= lineWidth) return [first + step.line];
  const indent = " ".repeat(first.length + 2);
  const parts = [...(step.changes.length > 0 ? [step.changes.join(", ")] : []), ...step.effects];
  return [...wrapped(step.heading, first, `${indent}  `), ...parts.flatMap((part) => wrapped(part, indent))];
}

/** A text in lines that fit, broken at spaces. */
export function wrapped(text: string, first = "", indent = `${" ".repeat(first.length)}  `): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(" ")) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(first + word);
    else if (last.length + 1 + word.length <= lineWidth) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(indent + word);
  }
  return lines;
}
