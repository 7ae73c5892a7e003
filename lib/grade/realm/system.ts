/**
 * A whole system that an answer has written, as ordinary protocols. The nodes' states stay where the answer runs
 * (guest-nodes.ts). On the host, a state is the node's input history, as text: one line for each step since it started.
 * The guest holds the latest state of each node; any other state is rebuilt by replaying its history, so the protocols
 * are pure.
 */
import { frozenCopy } from "../../model/data";
import type { Data } from "../../model/data";
import type { AnyProtocol, NodeId, Out } from "../../protocol";
import { Recorder } from "../../step";
import { Misstep } from "../../step/types";
import { AnswerError } from "./answer";
import type { Answer } from "./answer";
import type { Detail, NodeLimits, NodeReply, Patch, Recipe } from "./guest-nodes";
import { withCleanUp } from "../../step/interrupt";

/** The nodes that an answer's function describes. */
export interface System<View extends Data = Data> {
  /** The fast protocol, for many runs. Its states and saves are opaque, and a save cannot be torn. */
  readonly protocol: AnyProtocol;
  /** The same protocol, with the answer's own states and saved data: for `explore`, and for a run that is shown. */
  readonly withStates: AnyProtocol;
  /**
   * The view of a state of either protocol. It is frozen, and the parts that a step has not changed are the same
   * objects.
   */
  viewOf(state: Data): View;
  /** How many characters of JSON a node of either protocol has saved. */
  sizeOf(saved: Data): number;
  /** Whether a handler has read its clock so far. */
  readsClock(): boolean;
}

/** Options of `systemFrom`. */
export interface SystemOptions {
  /** The exported function that says what a judge may see of a state. Default: none, and every view is null. */
  readonly view?: string;
  /**
   * The nodes that run the answer. If they are named, a judge can read only the `kind` of what they send each other
   * under `protocol`, and runs are faster. Default: none.
   */
  readonly peers?: readonly NodeId[];
}

/**
 * For scale: in the course's store, a handler call takes about a hundred steps, and a node's life under twenty
 * thousand.
 */
export const nodeLimits: NodeLimits = {
  stepsInCall: 1_000_000,
  stepsInLife: 50_000_000,
  effectsInCall: 5000,
  message: 100_000,
  data: 1_000_000,
};

/**
 * The system whose protocol the answer's function `name` returns.
 * @throws AnswerError where the answer does not export these functions
 */
export function systemFrom<View extends Data = Data>(
  answer: Answer,
  name: string,
  args: readonly Data[],
  { view, peers }: SystemOptions = {},
): System<View> {
  for (const exported of view === undefined ? [name] : [name, view]) answer.handler(exported);
  const recipe: Recipe = [name, args, view ?? null, nodeLimits];
  const nodes = new Nodes(answer, JSON.stringify(recipe), peers);
  const views = new WeakMap<object, Data>();
  const viewOf = (state: Data): Data => {
    if (isObject(state) && lifeField in state) return state[lifeField]!.view;
    if (isObject(state) && pastField in state) return state["view"]!;
    if (!isObject(state) || !Object.isFrozen(state)) return nodes.adopted(state).view;
    if (!views.has(state)) views.set(state, nodes.adopted(state).view);
    return views.get(state)!;
  };
  return {
    protocol: opaque(name, nodes),
    withStates: open(name, nodes),
    viewOf: viewOf as (state: Data) => View,
    sizeOf: (saved) => (saved === null ? 0 : isSavedText(saved) ? saved[0]!.length : JSON.stringify(saved).length),
    readsClock: () => nodes.readsClock,
  };
}

/** A node's input history since its boot, and its current view. */
interface Life {
  readonly node: NodeId;
  readonly past: string;
  readonly view: Data;
}

/** The result of a step. */
interface Stepped extends Life {
  readonly state: Data;
}

type AnyOut = Out<Data, string, Data>;
type Fields = { [field: string]: Data };

const pastField = "distlab$past";
/**
 * A symbol survives the cloning of a draft, and is never printed. `explore` drops it, and continues from the state
 * alone.
 */
const lifeField = Symbol("life");
type OpenState = Fields & { [lifeField]?: Life };

const isObject = (value: unknown): value is OpenState => typeof value === "object" && value !== null;
const isSavedText = (saved: Data): saved is readonly string[] => Array.isArray(saved) && saved[1] === pastField;

const startInput = (self: NodeId, saved: string): string => `"start",${JSON.stringify(self)},${JSON.stringify(saved)}`;
const messageInput = (from: NodeId, message: Data): string =>
  `"onMessage",${JSON.stringify(from)},${isObject(message) && pastField in message ? String(message[pastField]) : JSON.stringify(message)}`;
const timerInput = (timer: string): string => `"onTimer",${JSON.stringify(timer)},null`;

function opaque(name: string, nodes: Nodes): AnyProtocol {
  const go = (state: Fields, input: string, out: AnyOut): void => {
    const life = { node: state["node"] as NodeId, past: state[pastField] as string, view: state["view"]! };
    const { past, view } = nodes.step(life, input, out, 0);
    state[pastField] = past;
    state["view"] = view;
  };
  return {
    name,
    start(node, saved, out) {
      const state = { node, [pastField]: "", view: null };
      go(state, startInput(node, isSavedText(saved) ? saved[0]! : JSON.stringify(saved)), out);
      return state;
    },
    onMessage: (state, message, from, out) => go(state as Fields, messageInput(from, message), out),
    onTimer: (state, timer, out) => go(state as Fields, timerInput(timer), out),
  };
}

function open(name: string, nodes: Nodes): AnyProtocol {
  const go = (draft: Data, input: string, out: AnyOut): void => {
    const known = isObject(draft) ? draft[lifeField] : undefined;
    const { state, ...life } = nodes.step(known ?? nodes.adopted(draft), input, out, 1);
    if (!isObject(draft)) return;
    if (Array.isArray(draft)) draft.length = 0;
    for (const field of Object.keys(draft)) delete draft[field];
    Object.assign(draft, state, { [lifeField]: life });
  };
  return {
    name,
    start(node, saved, out) {
      const input = startInput(node, JSON.stringify(saved));
      const { state, ...life } = nodes.step({ node, past: "", view: null }, input, out, 1);
      return isObject(state) ? Object.assign(state, { [lifeField]: life }) : state;
    },
    onMessage: (state, message, from, out) => go(state, messageInput(from, message), out),
    onTimer: (state, timer, out) => go(state, timerInput(timer), out),
  };
}

/** A step of an answer's node, recorded for feedback. */
export interface NodeStep {
  readonly printed: readonly string[];
  /** Repeats the step in the instrumented copy. @returns its observations, unvalidated */
  seenIn(counted: Answer, withOrigins?: boolean): unknown;
}

let listener: ((step: NodeStep) => void) | undefined;

/** The steps that answers' nodes take while `run` runs. */
export function nodeStepsIn(run: () => void): readonly NodeStep[] {
  const steps: NodeStep[] = [];
  listener = (step) => steps.push(step);
  withCleanUp(run, () => (listener = undefined));
  return steps;
}

/** The history that each of a guest's slots holds. Only one run is active at a time, so systems share them. */
type Slots = Map<NodeId, { readonly number: number; recipe: string; past: string | undefined }>;
const slotsByAnswer = new WeakMap<object, Slots>();

const asksMost = 1000;
const broken = (): Misstep => new Misstep("broke what it runs on");

/** Takes the steps of one system's nodes. */
class Nodes {
  readsClock = false;
  private readonly ask: (request: string) => string;
  private readonly slots: Slots;

  constructor(
    { askNodes }: Answer,
    private readonly recipe: string,
    private readonly peers: readonly NodeId[] = [],
  ) {
    if (askNodes === undefined) throw new AnswerError("missing", "this kind of answer cannot run a whole system");
    this.ask = askNodes;
    this.slots = slotsByAnswer.get(askNodes) ?? new Map();
    slotsByAnswer.set(askNodes, this.slots);
  }

  /** A life that begins with this state. */
  adopted(state: Data): Life {
    const past = `[[null],"state",null,${JSON.stringify(state)}]\n`;
    const { view, fault } = replyIn(this.send({ node: "", past: "", view: null }, past, 0));
    if (fault !== undefined) throw new Misstep(String(fault));
    this.slots.get("")!.past = past;
    return { node: "", past, view: patched(null, view) };
  }

  /** Runs a handler in the guest, and applies its effects here. @throws Misstep */
  step(life: Life, input: string, out: AnyOut, detail: Detail): Stepped {
    let clock = this.readsClock ? unnoticedClock(out) : null;
    let choices = "";
    for (let asked = 0; asked <= asksMost; asked++) {
      const line = `[[${clock}${choices}],${input}]\n`;
      const said = this.send(life, line, listener === undefined ? detail : 2);
      const reply = replyIn(said);
      if (reply.asks !== undefined) {
        if (reply.isIntact === true) this.slots.get(life.node)!.past = life.past;
        if (reply.asks === 0) clock = this.clockOf(out);
        else choices += `,${choiceOf(reply.asks, out)}`;
        continue;
      }
      if (listener !== undefined) listener(this.told(life, line, reply));
      if (reply.hasReadClock === true) this.clockOf(out);
      if (reply.fault !== undefined) throw new Misstep(String(reply.fault).slice(0, 1000));
      perform(reply, said, out, detail, this.peers);
      const past = life.past + line;
      this.slots.get(life.node)!.past = past;
      return { node: life.node, past, view: patched(life.view, reply.view), state: (reply.state ?? null) as Data };
    }
    throw new Misstep(`called choose more than ${asksMost} times`);
  }

  private clockOf(out: AnyOut): number {
    this.readsClock = true;
    return out.localTime;
  }

  private told(life: Life, line: string, { printed }: NodeReply): NodeStep {
    return {
      printed: Array.isArray(printed) ? printed.slice(0, 101).map((text) => String(text).slice(0, 300)) : [],
      seenIn: (counted, withOrigins = false) => {
        const copy = new Nodes(counted, this.recipe);
        const { seen, fault } = replyIn(copy.send(life, line, withOrigins ? 3 : 2));
        if (fault === undefined) copy.slots.get(life.node)!.past = life.past + line;
        return seen;
      },
    };
  }

  /** Sends one step to the node, first replaying its history if the guest holds another state. Invalidates the slot. */
  private send({ node, past }: Life, line: string, detail: Detail): string {
    let slot = this.slots.get(node);
    if (slot === undefined) this.slots.set(node, (slot = { number: this.slots.size, recipe: "", past: undefined }));
    const isThere = past === "" || (slot.past === past && slot.recipe === this.recipe);
    slot.past = undefined;
    slot.recipe = this.recipe;
    if (!isThere) {
      for (const [at, earlier] of past.trimEnd().split("\n").entries()) {
        const reply = replyIn(this.ask(`[${slot.number},0,${earlier}${at === 0 ? `,${this.recipe}` : ""}]`));
        if (reply.fault !== undefined || reply.asks !== undefined)
          throw new Misstep("is not deterministic: the same steps gave another result");
      }
    }
    return this.ask(`[${slot.number},${detail},${line}${past === "" ? `,${this.recipe}` : ""}]`);
  }
}

function choiceOf(options: number, out: AnyOut): number {
  if (!(Number.isInteger(options) && options > 0 && options <= 100_000)) throw broken();
  return out.choose(Array.from({ length: options }, (_, index) => index));
}

/** Reads the clock without marking it as read: a trace records the clock only for steps that use it. */
function unnoticedClock(out: AnyOut): number | null {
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

function replyIn(said: string): NodeReply {
  if (said.startsWith("{}")) return {};
  const end = said.indexOf("\n");
  const reply = dataIn(end === -1 ? said : said.slice(0, end));
  if (!isObject(reply)) throw broken();
  return reply as NodeReply;
}

function dataIn(text: string): Data {
  try {
    return JSON.parse(text) as Data;
  } catch {
    throw broken();
  }
}

/** Applies a reply's effects. `out` validates its arguments. */
function perform(
  { state = null }: NodeReply,
  said: string,
  out: AnyOut,
  detail: Detail,
  peers: readonly NodeId[],
): void {
  // Refuses excessive nesting and `__proto__` fields.
  if (detail > 0) frozenCopy(state, "state");
  for (let from = said.indexOf("\n") + 1, count = 1; from > 0; count++) {
    if (count > nodeLimits.effectsInCall) throw broken();
    const next = said.indexOf("\n", from) + 1;
    const line = said.slice(from, next === 0 ? undefined : next - 1);
    from = next;
    if (detail > 0 || !performUnread(line, out, peers)) performEffect(line, out);
  }
}

const sending = /^\["send","([\w-]+)",\{"kind":"(\w+)"/;

/**
 * Passes on saves and peer messages unparsed, since only the answer reads them. @returns whether it handled the effect
 */
function performUnread(line: string, out: AnyOut, peers: readonly NodeId[]): boolean {
  if (line.startsWith("=") && line !== "=null") {
    out.save(Object.freeze([line.slice(1), pastField]));
    return true;
  }
  const [, to = "", kind = ""] = sending.exec(line) ?? [];
  if (!peers.includes(to)) return false;
  out.send(to, Object.freeze({ kind, [pastField]: line.slice(to.length + 11, -1) }));
  return true;
}

function performEffect(line: string, out: AnyOut): void {
  if (line.startsWith("=")) return out.save(dataIn(line.slice(1)));
  const effect = dataIn(line);
  if (!Array.isArray(effect)) throw broken();
  if (effect[0] === "send") out.send(effect[1] as NodeId, effect[2] as Data);
  else if (effect[0] === "setTimer") out.setTimer(effect[1] as string, effect[2] as [number, number]);
  else out.cancelTimer(String(effect[1]));
}

function patched(before: Data, patch: Patch | undefined, depth = 0): Data {
  if (patch === undefined) return before;
  if (!Array.isArray(patch) || depth > 200) throw broken();
  if (patch[0] === "value") return frozenCopy(patch[1] as Data, "the view");
  if (patch[0] === "list" && Array.isArray(before) && Array.isArray(patch[2])) {
    // Spreading is quick for a frozen list, and `slice` is not.
    const items = [...(before as readonly Data[])];
    if (patch[1] < items.length) items.length = Math.max(0, Math.trunc(patch[1]));
    for (const item of patch[2] as readonly Data[]) items.push(frozenCopy(item, "the view"));
    return Object.freeze(items);
  }
  if (patch[0] !== "fields" || !isObject(before) || !isObject(patch[1])) throw broken();
  const fields: Fields = {};
  for (const field in before) fields[field] = before[field]!;
  for (const [field, inner] of Object.entries(patch[1] as { readonly [field: string]: Patch })) {
    if (field === "__proto__") throw broken();
    fields[field] = patched(Object.hasOwn(before, field) ? before[field]! : null, inner, depth + 1);
  }
  return Object.freeze(fields);
}
