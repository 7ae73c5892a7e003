/** Builds a player's model from a run: its steps, each with state changes and log lines. */
import type { Data, NodeId, NodeView } from "../../protocol";
import type { Traced } from "../../trace/replay";
import type { TraceEvent } from "../../trace/trace";
import { sceneOf } from "../machines/scene";
import type { Layout } from "../space/layout";
import type { Plan } from "../space/plan";
import { layoutOf, scaledHeights } from "../space/plan";
import type { Change } from "../space/changes";
import { changesByEvent } from "../space/changes";
import { storyOf } from "../space/story";
import { operation as called, data } from "../words";
import { effectText, headlineOf, isEffect } from "./log";
import type { Searched } from "./find";
import type { Landmark, LogLine, NodeState, PlayerModel, Step } from "./model";
import { playerVersion } from "./model";

/** Values longer than this are cut: the panel is narrow. */
const valueLengthMax = 72;

interface Draft {
  readonly at: number;
  readonly event: number;
  readonly text: string;
  readonly bad: boolean;
  readonly changes: NodeState[];
  readonly log: LogLine[];
  /** The node whose effects belong to this step. */
  readonly node: NodeId | undefined;
}

/** @param first which event is shown at first: an index into `trace.events` */
export function modelOf(run: Traced, plan: Plan, first: number): PlayerModel {
  const maker = new Maker(run, plan);
  for (const [index, event] of run.trace.events.entries()) maker.take(event, index);
  const drafts = maker.drafts;
  const layout = layoutOf(plan);
  const heightOf = scaledHeights(plan);
  const steps: Step[] = drafts.map(({ at, event, text, bad, changes: changed, log }) => ({
    at,
    event,
    y: Math.round(heightOf(at) * 10) / 10,
    text,
    ...(bad ? { bad } : {}),
    changes: changed,
    log,
  }));
  const stepOf = stepFinder(drafts);
  const { events } = run.trace;
  const landmarks = landmarksOf(run, plan.nodes);
  const beyond = { earlier: plan.from > (events[0]?.at ?? 0), later: plan.to < (events.at(-1)?.at ?? 0) };
  return {
    version: playerVersion,
    title: layout.title,
    time: run.trace.time,
    first: Math.max(0, stepOf(first)),
    ...(beyond.earlier || beyond.later ? { beyond } : {}),
    ...(landmarks.length > 0 ? { landmarks } : {}),
    layout: withSteps(layout, stepOf),
    machines: sceneOf(run, plan, stepOf),
    states: maker.before,
    steps,
  };
}

/** All steps of a run, without drawing them. */
export function stepsOf(run: Traced, names: readonly NodeId[] = run.trace.nodes): Searched {
  const maker = new Maker(run, { nodes: names, from: -Infinity, to: Infinity });
  for (const [index, event] of run.trace.events.entries()) maker.take(event, index);
  return { names, steps: maker.drafts };
}

/** The most landmarks of each kind: the slider has no room for more. */
const landmarksMost = 100;

function landmarksOf(run: Traced, nodes: readonly NodeId[]): readonly Landmark[] {
  const { marks, walls } = storyOf(run);
  const ofMarks = marks.flatMap(({ kind, event, node, text, words = `decides ${text}` }): Landmark | readonly [] => {
    if (node !== undefined && !nodes.includes(node)) return [];
    if (kind === "crash") return { kind, event, text: `${node} crashes` };
    if (kind === "condition" && text === "paused") return { kind: "pause", event, text: `${node} pauses` };
    if (kind === "role") return { kind: "leader", event, text: `${node} leads` };
    if (kind === "decided") return { kind: "decision", event, text: `${node} ${words}` };
    if (kind === "fail") return { kind: "broken", event, text: "a handler fails" };
    return kind === "violation" ? { kind: "broken", event, text: "a property fails" } : [];
  });
  const cuts = walls
    .filter((wall, index) => wall.from !== walls[index - 1]?.from)
    .map(({ event }): Landmark => ({ kind: "cut", event, text: "links are cut" }));
  const counts = new Map<string, number>();
  return [...ofMarks, ...cuts]
    .toSorted((one, other) => one.event - other.event)
    .filter(({ kind }) => counts.set(kind, (counts.get(kind) ?? 0) + 1).get(kind)! <= landmarksMost);
}

/** The last step that had begun when an event took place. */
function stepFinder(drafts: readonly Draft[]): (event: number) => number {
  const begins = drafts.map((draft) => draft.event);
  return (event) => begins.findLastIndex((begin) => begin <= event);
}

function withSteps(layout: Layout, stepOf: (event: number) => number): Layout {
  const moved = <Item extends { readonly event: number }>(items: readonly Item[]): readonly Item[] =>
    items.map((item) => ({ ...item, event: stepOf(item.event) }));
  const { highlight: _, ...rest } = layout;
  return {
    ...rest,
    walls: moved(layout.walls),
    bars: moved(layout.bars),
    marks: moved(layout.marks),
    labels: moved(layout.labels),
    arrows: layout.arrows.map((arrow) => ({
      ...arrow,
      sent: stepOf(arrow.sent),
      ended: arrow.ended < 0 ? -1 : stepOf(arrow.ended),
    })),
  };
}

/** Groups a trace's events into steps. Events before the window only update the initial states. */
class Maker {
  readonly drafts: Draft[] = [];
  readonly before: NodeState[];
  private readonly laneOf: ReadonlyMap<NodeId, number>;
  private readonly shown: {
    role: string;
    condition: "up" | "down" | "paused";
    order: readonly string[];
    values: Map<string, string>;
  }[];
  private readonly changes: ReadonlyMap<number, Change>;
  /** Each node's last event before the window that has a view. */
  private readonly passed = new Map<NodeId, readonly [event: TraceEvent, index: number]>();
  private begun = false;

  constructor(
    private readonly run: Traced,
    private readonly plan: Pick<Plan, "nodes" | "from" | "to">,
  ) {
    this.laneOf = new Map(plan.nodes.map((node, index) => [node, index]));
    this.shown = plan.nodes.map(() => ({ role: "", condition: "up" as const, order: [], values: new Map() }));
    this.changes = changesByEvent(run);
    this.before = [];
  }

  take(event: TraceEvent, index: number): void {
    if (event.at > this.plan.to) return;
    const node = "node" in event ? event.node : undefined;
    if (node !== undefined && !this.laneOf.has(node)) return;
    if (event.at < this.plan.from) return this.pass(event, index, node);
    if (!this.begun) this.begin();
    const changed = this.changesOf(event, index);
    if (!this.continues(event, node)) this.open(event, index, node);
    const draft = this.drafts.at(-1)!;
    if (changed) mergeInto(draft.changes, changed);
    const line = this.lineOf(event, index, node);
    if (line) draft.log.push(line);
  }

  /** Skips an event before the window. Only each node's last view is formatted, since formatting all would be slow. */
  private pass(event: TraceEvent, index: number, node: NodeId | undefined): void {
    if (node === undefined) return;
    if (this.changes.get(index)?.view) {
      this.passed.set(node, [event, index]);
      return;
    }
    if (event.kind === "send" || event.kind === "save") return;
    this.catchUp(node);
    this.changesOf(event, index);
  }

  private catchUp(node: NodeId): void {
    const last = this.passed.get(node);
    this.passed.delete(node);
    if (last) this.changesOf(...last);
  }

  /** Records the nodes' states at the start of the window. */
  private begin(): void {
    this.begun = true;
    for (const node of this.plan.nodes) this.catchUp(node);
    for (const [lane, { role, condition, order, values }] of this.shown.entries()) {
      this.before.push({ lane, role, condition, order, fields: [...values] });
    }
  }

  /** Whether an event is part of the step before it: a handler's effects, and all first boots. */
  private continues(event: TraceEvent, node: NodeId | undefined): boolean {
    const draft = this.drafts.at(-1);
    if (!draft || draft.at !== event.at) return false;
    if (draft.text === bootText && (isFirstBoot(event) || isEffect(event))) return true;
    if (event.kind === "duplicate" || event.kind === "corrupt") return true;
    return isEffect(event) && node !== undefined && draft.node === node;
  }

  private open(event: TraceEvent, index: number, node: NodeId | undefined): void {
    const allStart = isFirstBoot(event) && !this.drafts.some((draft) => draft.text === bootText);
    const text = allStart ? bootText : headlineOf(event);
    const bad = event.kind === "crash" || event.kind === "lose" || event.kind === "violation" || event.kind === "fail";
    this.drafts.push({ at: event.at, event: index, text, bad, changes: [], log: [], node });
  }

  private lineOf(event: TraceEvent, index: number, node: NodeId | undefined): LogLine | undefined {
    const text = effectText(event, this.run.trace.events, index);
    if (text === undefined) return undefined;
    const lane =
      node === undefined ? (event.kind === "lose" ? (this.laneOf.get(event.from) ?? -1) : -1) : this.laneOf.get(node)!;
    const bad = event.kind === "crash" || event.kind === "lose" || event.kind === "violation" || event.kind === "fail";
    return { lane, text, ...(bad ? { bad } : {}) };
  }

  /** Applies an event to its node's displayed state, and returns the difference. */
  private changesOf(event: TraceEvent, index: number): NodeState | undefined {
    if (!("node" in event) || event.node === undefined) return undefined;
    const lane = this.laneOf.get(event.node)!;
    if (event.kind === "crash") return this.changed(lane, { condition: "down", role: "" }, {});
    if (event.kind === "pause") return this.changed(lane, { condition: "paused" });
    if (event.kind === "resume") return this.changed(lane, { condition: "up" });
    const view = this.changes.get(index)?.view;
    if (view) return this.changed(lane, { condition: "up", role: view.role ?? "" }, fieldsOf(view));
    if (Object.hasOwn(this.run.protocols, event.node)) return undefined;
    // A scripted client has no state, so show its current call and last result.
    if (event.kind === "invoke")
      return this.changed(lane, {}, { ...this.kept(lane), calls: called(event.operation, valueLengthMax) });
    if (event.kind === "complete") return this.changed(lane, {}, { "last result": data(event.result, valueLengthMax) });
    return undefined;
  }

  private kept(lane: number): { readonly [name: string]: string } {
    return Object.fromEntries(this.shown[lane]!.values);
  }

  private changed(
    lane: number,
    { condition, role }: { readonly condition?: "up" | "down" | "paused"; readonly role?: string },
    fields?: { readonly [name: string]: string },
  ): NodeState | undefined {
    const node = this.shown[lane]!;
    const before = { ...node };
    if (condition !== undefined) node.condition = condition;
    if (role !== undefined) node.role = role;
    const differences = fields ? differencesOf(node.values, fields) : [];
    for (const [name, value] of differences) {
      if (value === null) node.values.delete(name);
      else node.values.set(name, value);
    }
    if (fields && Object.keys(fields).join("\n") !== node.order.join("\n")) node.order = Object.keys(fields);
    const state: NodeState = {
      lane,
      fields: differences,
      ...(node.role === before.role ? {} : { role: node.role }),
      ...(node.order === before.order ? {} : { order: node.order }),
      ...(node.condition === before.condition ? {} : { condition: node.condition }),
    };
    return Object.keys(state).length > 2 || differences.length > 0 ? state : undefined;
  }
}

const bootText = "all nodes start";

function isFirstBoot(event: TraceEvent): boolean {
  return event.kind === "start" && event.saved === null && event.at === 0;
}

function fieldsOf(view: NodeView): { readonly [name: string]: string } {
  const fields: Record<string, string> = {};
  for (const [name, value] of Object.entries(view.fields ?? {})) fields[name] = data(value as Data, valueLengthMax);
  // A view with its own `decision` text already has the value among its fields, under a better name.
  if (view.decided !== undefined && view.decision === undefined) fields["decided"] = data(view.decided, valueLengthMax);
  return fields;
}

function differencesOf(
  before: ReadonlyMap<string, string>,
  after: { readonly [name: string]: string },
): (readonly [string, string | null])[] {
  const gone = [...before.keys()].filter((name) => !Object.hasOwn(after, name)).map((name) => [name, null] as const);
  return [...gone, ...Object.entries(after).filter(([name, value]) => before.get(name) !== value)];
}

/** A step may change a node twice (a crash within a step): the later change wins. */
function mergeInto(list: NodeState[], state: NodeState): void {
  const at = list.findIndex((other) => other.lane === state.lane);
  if (at < 0) {
    list.push(state);
    return;
  }
  const fields = new Map([...list[at]!.fields, ...state.fields]);
  list[at] = { ...list[at]!, ...state, fields: [...fields] };
}
