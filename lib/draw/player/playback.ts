/**
 * The playback logic: a player's position, and the states and log shown there. Pure, so it can be tested without a
 * browser.
 */
import type { LogLine, NodeState, PlayerModel } from "./model";

/**
 * A field of a node's displayed state. If the current step changed it, `isNew` is true and `before` is any old value.
 */
export interface ShownField {
  readonly name: string;
  readonly value: string;
  readonly before?: string;
  readonly isNew: boolean;
}

/** A node's displayed state at a step. `lane` is the node's index in the diagram. */
export interface ShownNode {
  readonly lane: number;
  readonly role: string;
  readonly condition: "up" | "down" | "paused";
  readonly fields: readonly ShownField[];
  /** Whether the current step involves this node. */
  readonly isCurrent: boolean;
  /** Whether the current step changed the node's role or its `condition`. */
  readonly roleChanged: boolean;
}

/** A node's state, accumulated from the changes of successive steps. */
interface AccumulatedState {
  role: string;
  condition: "up" | "down" | "paused";
  /** The field names, in display order. */
  order: readonly string[];
  /** Each field's formatted value, by name. */
  readonly values: Map<string, string>;
}

/** Every node's state after the step at `index`; -1 is the beginning. */
export function statesAt(model: PlayerModel, index: number): readonly ShownNode[] {
  const nodes = model.layout.lanes.map((): AccumulatedState => ({
    role: "",
    condition: "up",
    order: [],
    values: new Map(),
  }));
  for (const state of model.states) applyChange(nodes[state.lane], state);
  for (let at = 0; at < index; at++)
    for (const change of model.steps[at]?.changes ?? []) applyChange(nodes[change.lane], change);
  const before = nodes.map((node) => ({ role: node.role, condition: node.condition, values: new Map(node.values) }));
  const current = model.steps[index];
  for (const change of current?.changes ?? []) applyChange(nodes[change.lane], change);
  return nodes.map((node, lane) => ({
    lane,
    role: node.role,
    condition: node.condition,
    fields: node.order.flatMap((name) => shownField(name, node.values, before[lane]!.values)),
    isCurrent: current?.log.some((line) => line.lane === lane) ?? false,
    roleChanged: index > 0 && (node.role !== before[lane]!.role || node.condition !== before[lane]!.condition),
  }));
}

function applyChange(node: AccumulatedState | undefined, { role, fields, order, condition }: NodeState): void {
  if (!node) return;
  if (role !== undefined) node.role = role;
  if (condition !== undefined) node.condition = condition;
  if (order !== undefined) node.order = order;
  for (const [name, value] of fields) {
    if (value === null) node.values.delete(name);
    else node.values.set(name, value);
  }
}

function shownField(
  name: string,
  values: ReadonlyMap<string, string>,
  before: ReadonlyMap<string, string>,
): readonly ShownField[] {
  const value = values.get(name);
  if (value === undefined) return [];
  const oldValue = before.get(name);
  // Do not highlight the fields of a node that has just started: all of them are new.
  const isNew = oldValue !== value && before.size > 0;
  return [{ name, value, isNew, ...(isNew && oldValue !== undefined ? { before: oldValue } : {}) }];
}

/** The index of the last step at or above a y coordinate of the diagram, or -1. */
export function stepAtHeight(model: PlayerModel, y: number): number {
  let index = -1;
  for (const [at, step] of model.steps.entries()) if (step.y <= y + 1e-6) index = at;
  return index;
}

/** A line of the log, with the step that it belongs to. */
export interface ShownLine extends LogLine {
  readonly step: number;
}

/** The last lines up to a step, of all nodes or of one; lines of no particular node (lane -1) are always included. */
export function logUpTo(
  model: PlayerModel,
  index: number,
  lane: number | undefined,
  maxLines: number,
): readonly ShownLine[] {
  const lines: ShownLine[] = [];
  for (let at = Math.min(index, model.steps.length - 1); at >= 0 && lines.length < maxLines; at--) {
    const stepLines = (model.steps[at]?.log ?? []).filter(
      (line) => lane === undefined || line.lane === lane || line.lane < 0,
    );
    lines.unshift(...stepLines.map((line) => ({ ...line, step: at })));
  }
  return lines.slice(-maxLines);
}

/** How fast the playhead (the line that marks the current time) moves down the diagram at normal speed. */
export const pixelsPerSecond = 55;

/** Advances playback by `seconds`: returns the playhead's position, the step reached, and whether the run has ended. */
export function advance(
  model: PlayerModel,
  from: { readonly y: number; readonly index: number },
  seconds: number,
  speed: number,
): { readonly y: number; readonly index: number; readonly ended: boolean } {
  const last = model.steps.at(-1)!.y;
  const y = Math.min(last, from.y + seconds * speed * pixelsPerSecond);
  const index = Math.max(from.index, stepAtHeight(model, y));
  return { y, index, ended: y >= last };
}

/** Formats a step's time: `12.5 ms` or `step 7`. */
export function timeOf(model: PlayerModel, index: number): string {
  const at = model.steps[Math.max(0, index)]!.at;
  return model.time === "ms" ? `${String(Math.round(at * 10) / 10)} ms` : `step ${at}`;
}
