/**
 * Wraps the nodes of a lab's answer as ordinary protocols for the simulator. The real states stay in the sandbox, with
 * the guest (guest-nodes.ts). Here on the host, a state is the node's input history as text, one line per step since
 * its boot. The guest holds each node's latest state; any other state is rebuilt by replaying its history, so the
 * protocols are pure.
 */
import { historySymbol } from "../../../base/data/copyable";
import { frozenCopy } from "../../../base/data/data";
import type { Data } from "../../../base/data/data";
import type { AnyProtocol, NodeId, Out } from "../../../base/protocol";
import { Recorder } from "../../../base/step";
import { Misstep, StateTooLong } from "../../../base/step/types";
import type { Diagnostics } from "../../../base/step/types";
import { AnswerError } from "./answer";
import type { Answer } from "./answer";
import type { Detail, NodeLimits, NodeReply, Patch, ProtocolRecipe } from "./guest-nodes";
import { rejectionReason } from "./invalid-effect-line";
import type { Rejection } from "./invalid-effect-line";
import { withCleanUp } from "../../../base/step/interrupt";

/** An answer's protocol, wrapped for the simulator, with functions to inspect its nodes. */
export interface System<View extends Data = Data> {
  /** The fast protocol, for many runs. Its states and saves are opaque, so torn writes cannot be simulated. */
  readonly protocol: AnyProtocol;
  /** The same protocol, with the answer's own states and saved data: for `explore`, and for a run that is shown. */
  readonly withStates: AnyProtocol;
  /**
   * The result of the answer's `view` function for a state of either protocol. It is frozen, and parts that a step has
   * not changed keep their identity.
   */
  viewOf(state: Data): View;
  /** How many characters of JSON a node of either protocol has saved. */
  sizeOf(saved: Data): number;
  /** Whether a handler has read its clock so far. */
  readsClock(): boolean;
}

/** Options of `systemFrom`. */
export interface SystemOptions {
  /** The name of the export that maps a state to the part that checks may read. Default: none; every view is null. */
  readonly view?: string;
  /**
   * The nodes that run the answer. Under `System.protocol`, messages to these nodes stay unparsed, which is faster, but
   * checks can read only their `kind`. Default: none.
   */
  readonly peers?: readonly NodeId[];
}

/**
 * Each node's resource limits. For scale: in the solution of the store lab, a handler call takes about a hundred steps
 * (loop iterations and calls), and a node under twenty thousand from boot to crash.
 */
export const nodeLimits: NodeLimits = {
  stepsInCall: 1_000_000,
  stepsInLife: 50_000_000,
  effectsInCall: 5000,
  message: 100_000,
  data: 1_000_000,
};

/**
 * Builds a `System` from the protocol that the answer's exported function `name` returns for `args`.
 * @throws AnswerError where the answer does not export these functions
 */
export function systemFrom<View extends Data = Data>(
  answer: Answer,
  name: string,
  args: readonly Data[],
  { view, peers }: SystemOptions = {},
): System<View> {
  for (const exported of view === undefined ? [name] : [name, view]) answer.handler(exported);
  const recipe: ProtocolRecipe = [name, args, view ?? null, nodeLimits];
  const nodes = new NodeClient(answer, JSON.stringify(recipe), peers);
  const views = new WeakMap<object, Data>();
  const viewOf = (state: Data): Data => {
    if (isObject(state) && historySymbol in state) return state[historySymbol]!.view;
    if (isObject(state) && historyField in state) return state["view"]!;
    if (!isObject(state) || !Object.isFrozen(state)) return nodes.adoptState(state).view;
    if (!views.has(state)) views.set(state, nodes.adoptState(state).view);
    return views.get(state)!;
  };
  return {
    protocol: opaqueProtocol(name, nodes),
    withStates: transparentProtocol(name, nodes),
    viewOf: viewOf as (state: Data) => View,
    sizeOf: (saved) => (saved === null ? 0 : isSavedText(saved) ? saved[0]!.length : JSON.stringify(saved).length),
    readsClock: () => nodes.readsClock,
  };
}

/** A node's input history since its boot, and its current view. */
interface NodeHistory {
  readonly node: NodeId;
  /** The node's inputs since its boot, as one line of JSON per step. */
  readonly past: string;
  readonly view: Data;
  /** The node's real state, frozen, if its latest step has asked for it. */
  readonly state?: Data;
}

type AnyOut = Out<Data, string, Data>;
type Fields = { [field: string]: Data };

/** The key of an opaque state's input history. It also tags unparsed messages and saves. */
const historyField = "distlab$past";
type TransparentState = Fields & { [historySymbol]?: NodeHistory };

const isObject = (value: unknown): value is TransparentState => typeof value === "object" && value !== null;
const isSavedText = (saved: Data): saved is readonly string[] => Array.isArray(saved) && saved[1] === historyField;

const startInput = (self: NodeId, saved: string): string => `"start",${JSON.stringify(self)},${JSON.stringify(saved)}`;
const messageInput = (from: NodeId, message: Data): string =>
  `"onMessage",${JSON.stringify(from)},${isObject(message) && historyField in message ? String(message[historyField]) : JSON.stringify(message)}`;
const timerInput = (timer: string): string => `"onTimer",${JSON.stringify(timer)},null`;

/** The fast protocol, whose states hold only a node's input history and view. */
function opaqueProtocol(name: string, nodes: NodeClient): AnyProtocol {
  const runStep = (state: Fields, input: string, out: AnyOut): void => {
    const history = { node: state["node"] as NodeId, past: state[historyField] as string, view: state["view"]! };
    const { past, view } = nodes.step(history, input, out, 0);
    state[historyField] = past;
    state["view"] = view;
  };
  return {
    name,
    start(node, saved, out) {
      const state = { node, [historyField]: "", view: null };
      runStep(state, startInput(node, isSavedText(saved) ? saved[0]! : JSON.stringify(saved)), out);
      return state;
    },
    onMessage: (state, message, from, out) => runStep(state as Fields, messageInput(from, message), out),
    onTimer: (state, timer, out) => runStep(state as Fields, timerInput(timer), out),
  };
}

/** The protocol whose states are copies of the answer's real states. */
function transparentProtocol(name: string, nodes: NodeClient): AnyProtocol {
  const runStep = (draft: Data, input: string, out: AnyOut): void => {
    const attachedHistory = isObject(draft) ? draft[historySymbol] : undefined;
    const history = nodes.step(attachedHistory ?? nodes.adoptState(draft), input, out, 1);
    if (!isObject(draft)) return;
    if (Array.isArray(draft)) draft.length = 0;
    for (const field of Object.keys(draft)) delete draft[field];
    Object.assign(draft, history.state, { [historySymbol]: history });
  };
  return {
    name,
    start(node, saved, out) {
      const input = startInput(node, JSON.stringify(saved));
      const history = nodes.step({ node, past: "", view: null }, input, out, 1);
      const { state = null } = history;
      return isObject(state)
        ? Object.assign(Array.isArray(state) ? [] : {}, state, { [historySymbol]: history })
        : state;
    },
    onMessage: (state, message, from, out) => runStep(state, messageInput(from, message), out),
    onTimer: (state, timer, out) => runStep(state, timerInput(timer), out),
  };
}

/** A step of an answer's node, recorded for feedback. */
export interface NodeStep {
  readonly node: NodeId;
  readonly printed: readonly string[];
  /** Replays the step in the instrumented answer. @returns the lines that ran and their variables, unvalidated */
  seenIn(instrumented: Answer, withOrigins?: boolean): unknown;
}

/** Receives each node step while `watchNodeSteps` runs. */
let listener: ((step: NodeStep) => void) | undefined;

export function watchNodeSteps<Result>(onStep: (step: NodeStep) => void, run: () => Result): Result {
  listener = onStep;
  return withCleanUp(run, () => (listener = undefined));
}

/** The steps that answers' nodes take while `run` runs. */
export function nodeStepsIn(run: () => void): readonly NodeStep[] {
  const steps: NodeStep[] = [];
  watchNodeSteps((step) => steps.push(step), run);
  return steps;
}

/**
 * For each node: its slot (index) in the guest, and the history of the state held there. Only one run is active at a
 * time, so all systems of an answer share the slots.
 */
type Slots = Map<NodeId, { readonly number: number; recipe: string; past: string | undefined }>;
const slotsByAnswer = new WeakMap<object, Slots>();

/** How often one handler call may ask the host for the clock or a random choice. */
const maxQueries = 1000;
const malformedReplyError = (): Misstep => new Misstep("broke what it runs on");

/** The RPC client that runs one system's handlers in the guest. */
class NodeClient {
  readsClock = false;
  private readonly request: (request: string) => string;
  private readonly slots: Slots;

  constructor(
    { askNodes }: Answer,
    /** The JSON that tells the guest which export creates a node's protocol, with which arguments and limits. */
    private readonly recipe: string,
    private readonly peers: readonly NodeId[] = [],
  ) {
    if (askNodes === undefined) throw new AnswerError("missing", "this kind of answer cannot run a whole system");
    this.request = askNodes;
    this.slots = slotsByAnswer.get(askNodes) ?? new Map();
    slotsByAnswer.set(askNodes, this.slots);
  }

  /** Loads a state into the guest, and returns a history that begins with that state. */
  adoptState(state: Data): NodeHistory {
    const past = `[[null],"state",null,${JSON.stringify(state)}]\n`;
    const { view, fault } = parseReply(this.send({ node: "", past: "", view: null }, past, 0));
    if (fault !== undefined) throw new Misstep(String(fault));
    this.slots.get("")!.past = past;
    return { node: "", past, view: applyPatch(null, view, "the view") };
  }

  /**
   * Runs a handler in the guest, and applies its effects here.
   * @param detail 0 requests effects and view; 1 adds the state, 2 the lines that ran, 3 the origin of each change
   * @throws Misstep if the answer's handler fails
   */
  step(history: NodeHistory, input: string, out: AnyOut, detail: Detail): NodeHistory {
    let clock = this.readsClock ? peekClock(out) : null;
    let choices = "";
    for (let queryCount = 0; queryCount <= maxQueries; queryCount++) {
      const line = `[[${clock}${choices}],${input}]\n`;
      const replyText = this.send(history, line, listener === undefined ? detail : 2);
      const reply = parseReply(replyText);
      // The handler `asks` for the clock (0) or a choice among that many options. `isIntact`: its state is unchanged.
      if (reply.asks !== undefined) {
        if (reply.isIntact === true) this.slots.get(history.node)!.past = history.past;
        if (reply.asks === 0) clock = this.clockOf(out);
        else choices += `,${choiceOf(reply.asks, out)}`;
        continue;
      }
      if (listener !== undefined) listener(this.recordStep(history, line, reply));
      if (reply.hasReadClock === true) this.clockOf(out);
      if (reply.remarks !== undefined) applyRemarks(reply.remarks, out as Diagnostics);
      if (reply.fault !== undefined) {
        const reason = String(reply.fault).slice(0, 1000);
        throw reply.isGrowth === true ? new StateTooLong(reason) : new Misstep(reason);
      }
      // The guest computes this patch from its `sentState`, which equals `history.state`.
      const state = detail === 0 ? null : applyPatch(history.state ?? null, reply.state, "state");
      const rejected = applyEffects(replyText, out, detail, this.peers);
      if (rejected) {
        const { fault = rejected.reason } = parseReply(this.send(history, line, 0, rejected));
        throw new Misstep(String(fault).slice(0, 1000));
      }
      const past = history.past + line;
      this.slots.get(history.node)!.past = past;
      return { node: history.node, past, view: applyPatch(history.view, reply.view, "the view"), state };
    }
    throw new Misstep(`called choose more than ${maxQueries} times`);
  }

  private clockOf(out: AnyOut): number {
    this.readsClock = true;
    return out.localTime;
  }

  private recordStep(history: NodeHistory, line: string, { printed }: NodeReply): NodeStep {
    return {
      node: history.node,
      printed: Array.isArray(printed) ? printed.slice(0, 101).map((text) => String(text).slice(0, 300)) : [],
      seenIn: (instrumented, withOrigins = false) => {
        const copy = new NodeClient(instrumented, this.recipe);
        const { seen, fault } = parseReply(copy.send(history, line, withOrigins ? 3 : 2));
        if (fault === undefined) copy.slots.get(history.node)!.past = history.past + line;
        return seen;
      },
    };
  }

  /** Sends one step to the node, first replaying the part of its history that the guest lacks. Invalidates the slot. */
  private send({ node, past }: NodeHistory, line: string, detail: Detail, rejected?: Rejection): string {
    let slot = this.slots.get(node);
    if (slot === undefined) this.slots.set(node, (slot = { number: this.slots.size, recipe: "", past: undefined }));
    const held = slot.recipe === this.recipe ? slot.past : undefined;
    slot.past = undefined;
    slot.recipe = this.recipe;
    if (past !== "" && held !== past) {
      const from = held !== undefined && past.startsWith(held) ? held.length : 0;
      for (const [index, pastLine] of past.slice(from).trimEnd().split("\n").entries()) {
        const recipe = from === 0 && index === 0 ? `,${this.recipe}` : "";
        const reply = parseReply(this.request(`[${slot.number},0,${pastLine}${recipe}]`));
        if (reply.fault !== undefined || reply.asks !== undefined)
          throw new Misstep("is not deterministic: the same steps gave another result");
      }
    }
    const recipe = past === "" ? this.recipe : "null";
    return this.request(
      `[${slot.number},${detail},${line},${recipe}${rejected ? `,${JSON.stringify(rejected)}` : ""}]`,
    );
  }
}

function choiceOf(optionCount: number, out: AnyOut): number {
  if (!(Number.isInteger(optionCount) && optionCount > 0 && optionCount <= 100_000)) throw malformedReplyError();
  return out.choose(Array.from({ length: optionCount }, (_, index) => index));
}

/** Reads the clock without marking it as read: a trace records the clock only for steps that use it. */
function peekClock(out: AnyOut): number | null {
  if (!(out instanceof Recorder)) return null;
  const { readClock } = out;
  try {
    return out.localTime;
  } catch {
    return null;
  } finally {
    out.readClock = readClock;
  }
}

function parseReply(replyText: string): NodeReply {
  if (replyText.startsWith("{}")) return {};
  const end = replyText.indexOf("\n");
  const reply = parseData(end === -1 ? replyText : replyText.slice(0, end));
  if (!isObject(reply)) throw malformedReplyError();
  return reply as NodeReply;
}

function parseData(text: string): Data {
  try {
    return JSON.parse(text) as Data;
  } catch {
    throw malformedReplyError();
  }
}

function applyRemarks(remarks: NonNullable<NodeReply["remarks"]>, host: Diagnostics): void {
  if (!Array.isArray(remarks) || !remarks.every(Array.isArray)) throw malformedReplyError();
  for (const [text, isWithdrawn] of remarks.slice(0, 100)) {
    if (typeof text !== "string") throw malformedReplyError();
    if (isWithdrawn === true) host.withdrawRemark?.(text.slice(0, 300));
    else host.remark?.(text.slice(0, 300));
  }
}

/** Applies a reply's effects, up to the first that `out` rejects. */
function applyEffects(replyText: string, out: AnyOut, detail: Detail, peers: readonly NodeId[]): Rejection | undefined {
  for (let from = replyText.indexOf("\n") + 1, count = 1; from > 0; count++) {
    if (count > nodeLimits.effectsInCall) throw malformedReplyError();
    const next = replyText.indexOf("\n", from) + 1;
    const line = replyText.slice(from, next === 0 ? undefined : next - 1);
    from = next;
    try {
      if (detail > 0 || !applyUnparsed(line, out, peers)) applyEffect(line, out);
    } catch (error) {
      return { effect: count - 1, reason: rejectionReason(error) };
    }
  }
  return undefined;
}

const sendEffectPattern = /^\["send","([\w-]+)",\{"kind":"(\w+)"/;

/**
 * Passes on saves and peer messages unparsed, since only the answer reads them. @returns whether it handled the effect
 */
function applyUnparsed(line: string, out: AnyOut, peers: readonly NodeId[]): boolean {
  if (line.startsWith("=") && line !== "=null") {
    out.save(Object.freeze([line.slice(1), historyField]));
    return true;
  }
  const [, to = "", kind = ""] = sendEffectPattern.exec(line) ?? [];
  if (!peers.includes(to)) return false;
  // The message's JSON follows `["send","`, the receiver and `",`: 11 characters besides `to`.
  out.send(to, Object.freeze({ kind, [historyField]: line.slice(to.length + 11, -1) }));
  return true;
}

function applyEffect(line: string, out: AnyOut): void {
  if (line.startsWith("=")) return out.save(parseData(line.slice(1)));
  const effect = parseData(line);
  if (!Array.isArray(effect)) throw malformedReplyError();
  if (effect[0] === "send") out.send(effect[1] as NodeId, effect[2] as Data);
  else if (effect[0] === "setTimer") out.setTimer(effect[1] as string, effect[2] as [number, number]);
  else out.cancelTimer(String(effect[1]));
}

/** @param label how an error names the value */
function applyPatch(before: Data, patch: Patch | undefined, label: string, depth = 0): Data {
  if (patch === undefined) return before;
  if (!Array.isArray(patch) || depth > 200) throw malformedReplyError();
  if (patch[0] === "value") return frozenCopy(patch[1] as Data, label);
  if (patch[0] === "list" && Array.isArray(before) && Array.isArray(patch[2])) {
    // Spreading is quick for a frozen list, and `slice` is not.
    const items = [...(before as readonly Data[])];
    if (patch[1] < items.length) items.length = Math.max(0, Math.trunc(patch[1]));
    for (const [index, itemPatch] of Object.entries<Patch>(patch[3] ?? {})) {
      if (!/^\d+$/.test(index) || Number(index) >= items.length) throw malformedReplyError();
      items[Number(index)] = applyPatch(items[Number(index)]!, itemPatch, `${label}[${index}]`, depth + 1);
    }
    for (const item of patch[2] as readonly Data[]) items.push(frozenCopy(item, `${label}[${items.length}]`));
    return Object.freeze(items);
  }
  if (patch[0] !== "fields" || !isObject(before) || !isObject(patch[1])) throw malformedReplyError();
  const fields: Fields = {};
  for (const field in before) fields[field] = before[field]!;
  for (const [field, fieldPatch] of Object.entries(patch[1] as { readonly [field: string]: Patch })) {
    if (field === "__proto__") throw malformedReplyError();
    const earlier = Object.hasOwn(before, field) ? before[field]! : null;
    fields[field] = applyPatch(earlier, fieldPatch, `${label}.${field}`, depth + 1);
  }
  return Object.freeze(fields);
}
