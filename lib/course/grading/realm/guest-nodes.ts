/**
 * Runs the nodes of a lab's answer inside the sandbox. This is part of the guest (guest.ts), the grader's code beside
 * the answer. Node states stay here, and the host (system.ts) sends one request per handler call. The functions are
 * evaluated from their source text, so they must be self-contained, and the host does not trust them.
 */
import type { Probe, Program } from "../compiler/program";
import { watchBuiltins } from "./guest-builtins";
import type { Rejection } from "./invalid-effect-line";

/** The guest's helpers for formatting and console output. */
interface TextTools {
  /** Formats a thrown value. */
  formatError(error: unknown): string;
  /** The console's mode: whether it is muted, and a buffer that captures output while it is set. */
  readonly consoleMode: { isQuiet: boolean; lines: string[] | undefined };
}

/** The guest's helpers for plain data. */
interface DataTools {
  /** The class of the answer's errors. `fault` is the kind of error, such as "missing", or empty. */
  readonly Fault: new (fault: string, message: string) => { readonly fault: string; readonly message: string };
  /** Thrown to abort a handler that needs a value from the host. */
  readonly HostQuery: new (asks: readonly unknown[]) => object;
  /** Returns the value, or throws a `Fault` if it is not plain data. */
  expectPlain(value: unknown, path: string): unknown;
}

/** A node's resource limits. All are counts, so they are the same on every machine. */
export interface NodeLimits {
  /** Loop iterations and function calls: per handler call, and from a node's boot to its crash. */
  readonly stepsInCall: number;
  readonly stepsInLife: number;
  readonly effectsInCall: number;
  /** Size limits in characters of JSON: for a message, and for a state, save or view. */
  readonly message: number;
  readonly data: number;
}

/**
 * How to create a node's protocol: call the export `name` with `args`. `view` names the export that maps a state to its
 * view, the part that the lab's judge may read.
 */
export type ProtocolRecipe = readonly [name: string, args: readonly unknown[], view: string | null, limits: NodeLimits];

/** The host's inputs to a step: the clock reading, if known, and the random choices in order. */
type HostInputs = readonly [clock: number | null, ...choices: number[]];

/** The input of one step in a node's life, which lasts from a boot to a crash. */
export type NodeStepInput =
  /** `saved` is JSON. */
  | readonly [told: HostInputs, kind: "start", self: string, saved: string]
  /** A life that begins with a given state. */
  | readonly [told: HostInputs, kind: "state", nothing: null, state: unknown]
  | readonly [told: HostInputs, kind: "onMessage", from: string, message: unknown]
  | readonly [told: HostInputs, kind: "onTimer", timer: string, nothing: null];

/**
 * A reply's level of detail. 0 has the effects and the view's patch; 1 adds the state; 2 adds console output and the
 * lines that ran; 3 adds the statement that caused each change.
 */
export type Detail = 0 | 1 | 2 | 3;

/** A request to run one step of the node with the index `slot`. Only a life's first step has a `recipe`. */
type NodeRequest = readonly [
  slot: number,
  detail: Detail,
  line: NodeStepInput,
  recipe?: ProtocolRecipe | null,
  rejected?: Rejection,
];

/**
 * How a value has changed: it is replaced, a list keeps its first items (of which some may change) and gains others,
 * or some fields have changed.
 */
export type Patch =
  | readonly [kind: "value", value: unknown]
  | readonly [kind: "list", kept: number, added: readonly unknown[], changed?: { readonly [index: string]: Patch }]
  | readonly [kind: "fields", changed: { readonly [field: string]: Patch }];

/** The first line of a reply. Each further line is an effect: `[method, ...args]`, or `=` and what is saved. */
export interface NodeReply {
  /** The change to the node's view, if there is one. */
  readonly view?: Patch;
  readonly hasReadClock?: boolean;
  /** The warnings that the step has made, and those that it has withdrawn. */
  readonly remarks?: readonly (readonly [text: string, isWithdrawn: boolean])[];
  /** The change to the state. Only changes travel, because the journals of sequential code grow with the run. */
  readonly state?: Patch;
  /** The handler's error, worded to follow the handler's name. */
  readonly fault?: string;
  /** With `fault`: the state is over its size limit. */
  readonly isGrowth?: boolean;
  /** A query: the host must choose among this many options, or for 0 read the clock, and then repeat the request. */
  readonly asks?: number;
  /** With `asks`: whether the state is as it was before the step. */
  readonly isIntact?: boolean;
  readonly printed?: readonly string[];
  /** For an instrumented answer: the lines that ran and the local variables (a `StepObservation`). */
  readonly seen?: unknown;
}

type Fields = { [name: string]: unknown };
type Callable = (...args: unknown[]) => unknown;

type FieldPatches = { [field: string]: Patch };

/** A running node, from its boot to its crash. */
interface NodeInstance {
  readonly protocol: Fields;
  readonly viewOf: Callable | undefined;
  readonly limits: NodeLimits;
  state: unknown;
  /** A copy of the view that the host has. */
  view: unknown;
  /**
   * What the next patch of the state is computed from. It must equal the host's `history.state` (system.ts), or be
   * undefined: the next patch is then the whole state, which is right whatever the host has.
   */
  sentState: unknown;
  /** The number of handler calls so far. */
  steps: number;
  /** The work charged against `stepsInLife` so far: loop iterations, calls, and the size of effects. */
  budgetSpent: number;
  /** Serialises the node's saves as JSON. */
  serialiseSave: ((saved: unknown) => string) | undefined;
  /** The handler call at which the state is validated next, and the state's size at the last validation. */
  validateAt: number;
  size: number;
}

/** Creates the request handler for nodes in the caller's realm. */
export function createLocalNodes(program: Program, textTools: TextTools, data: DataTools): (request: string) => string {
  const values = makeValueTools(data, makeCopier());
  const out = makeOut(data, values, makeSaveWriter(values));
  const lifecycle = makeLifecycle(program, data, values, makeViewDiffer(values), {
    ...out,
    checkBuiltins: () => undefined,
  });
  return makeNodeHandler(program, makeAccounting(program, textTools, data, out), out, lifecycle);
}

/** The source text of the same handler, for a sandbox. */
export const nodesSource: string = `((program, words, data) => {
  const values = (${makeValueTools.toString()})(data, (${makeCopier.toString()})());
  const out = (${makeOut.toString()})(data, values, (${makeSaveWriter.toString()})(values));
  const checkBuiltins = (${watchBuiltins.toString()})([["out", out.out]], data.Fault);
  const lives = (${makeLifecycle.toString()})(program, data, values, (${makeViewDiffer.toString()})(values), { ...out, checkBuiltins });
  return (${makeNodeHandler.toString()})(program, (${makeAccounting.toString()})(program, words, data, out), out, lives);
})`;

type ValueTools = ReturnType<typeof makeValueTools>;
type StepOut = ReturnType<typeof makeOut>;

/** Copies plain data, and recognises the parts that need no copy. */
function makeCopier() {
  const { freeze, isFrozen } = Object;
  const { isArray } = Array;
  const NativeMap = Map;
  /** Whether the value is a primitive or deeply frozen. `earlier` is as for `deepCopy`. */
  const isImmutable = (value: unknown, earlier?: unknown, depth = 0): boolean => {
    if (value === earlier || typeof value !== "object" || value === null) return true;
    if (depth > 200 || !isFrozen(value)) return false;
    const parts = earlier as Fields | undefined;
    if (isArray(value)) return value.every((item, at) => isImmutable(item, parts?.[at], depth + 1));
    for (const field in value) if (!isImmutable((value as Fields)[field], parts?.[field], depth + 1)) return false;
    return true;
  };
  /**
   * A deep copy that shares immutable parts, and preserves aliasing and freezing.
   * @param earlier an earlier copy that the answer has never held: the parts that it shares are known to be immutable
   */
  const deepCopy = (value: unknown, earlier: unknown, copies: Map<unknown, unknown> = new NativeMap()): unknown => {
    if (value === earlier || typeof value !== "object" || value === null) return value;
    const wasFrozen = isFrozen(value);
    if (wasFrozen && isImmutable(value, earlier)) return value;
    if (copies.has(value)) return copies.get(value);
    const copy = (isArray(value) ? value.slice() : { ...value }) as Fields;
    const parts = earlier as Fields | undefined;
    copies.set(value, copy);
    if (isArray(copy)) for (let at = 0; at < copy.length; at++) copy[at] = deepCopy(copy[at], parts?.[at], copies);
    else for (const field in copy) copy[field] = deepCopy(copy[field], parts?.[field], copies);
    return wasFrozen ? freeze(copy) : copy;
  };
  return { isImmutable, deepCopy };
}

/** Fast helpers for plain data: error paths are built only for invalid values. */
function makeValueTools({ Fault, expectPlain }: DataTools, copier: ReturnType<typeof makeCopier>) {
  const { freeze, getPrototypeOf, isFrozen, keys, prototype } = Object;
  const { isArray } = Array;
  const { isFinite } = Number;
  const { stringify } = JSON;
  const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null;
  const notPlain = -Infinity;
  /** The lengths of long immutable lists, such as the parts of a journal, which every validation would measure again. */
  const lengths = new WeakMap<object, number>();
  const isConstant = (item: unknown): boolean => lengths.has(item as object) || copier.isImmutable(item);
  /** Subtracts a value's approximate JSON length from `max`, and stops once the result is negative. */
  const remainingLength = (value: unknown, max: number, depth: number): number => {
    if (typeof value === "string") return max - value.length - 2;
    if (!isObject(value)) return value === null || typeof value === "boolean" || isFinite(value) ? max - 1 : notPlain;
    let left = depth > 200 ? notPlain : max - 2;
    if (isArray(value)) {
      const isFrozenList = isFrozen(value);
      if (isFrozenList && lengths.has(value)) return max - lengths.get(value)!;
      for (let index = 0; index < value.length && left >= 0; index++)
        left = remainingLength(value[index], left, depth + 1);
      if (isFrozenList && left >= 0 && max - left > 200 && value.every(isConstant)) lengths.set(value, max - left);
      return left;
    }
    const parent = getPrototypeOf(value) as object | null;
    if (parent !== prototype && parent !== null && getPrototypeOf(parent) !== null) return notPlain;
    for (const field in value) if (left >= 0) left = remainingLength(value[field], left - field.length, depth + 1);
    return left;
  };
  const tooLongError = (label: string, max: number): unknown =>
    new Fault(
      `long ${label}`,
      `${label} has more than ${max} characters as JSON; look for something that keeps growing`,
    );
  /** Throws unless the value is plain data within the size limit. @returns its approximate JSON length */
  const check = (value: unknown, label: string, max: number): number => {
    const left = remainingLength(value, max, 0);
    if (left >= 0) return max - left;
    if (value === undefined) throw new Fault("not plain data", `${label} is nothing; it must be plain data`);
    if (left === notPlain) expectPlain(value, label);
    throw tooLongError(label, max);
  };
  /** Validates a value and returns its JSON. `label` names the value in errors. */
  const textOf = (value: unknown, label: string, max: number): string => {
    check(value, label, max);
    const text = stringify(value);
    if (text.length > max) throw tooLongError(label, max);
    return text;
  };
  const deepFreeze = (value: unknown): unknown => {
    if (!isObject(value)) return value;
    if (isArray(value)) for (let index = 0; index < value.length; index++) deepFreeze(value[index]);
    else for (const field in value) deepFreeze(value[field]);
    return freeze(value);
  };
  return { isObject, isArray, keys, check, textOf, deepFreeze, ...copier };
}

/** The cached JSON of the last save, as a tree. */
interface JsonCache {
  /** The value itself, if it is immutable: a primitive or a deeply frozen object. */
  value: unknown;
  /** The value's JSON. */
  text: string;
  /** An object's keys; undefined for an array. */
  fields: string[] | undefined;
  /** The caches of the array's items or the object's fields. */
  readonly parts: JsonCache[];
  /** How many of `parts` are in use; the rest are left over from a longer value. */
  count: number;
  /** The `"key":` prefix, if this value is a field of an object. */
  name: string;
}

/** Serialises saved data incrementally: parts that are unchanged since the previous save reuse their JSON. */
function makeSaveWriter({ isObject, isArray, isImmutable, textOf }: ValueTools) {
  const { getPrototypeOf, prototype } = Object;
  const { stringify } = JSON;
  /** Stands in the cache for a mutable object, whose parts must be compared again at each save. */
  const mutableMarker = {};
  const blank = (): JsonCache => ({ value: mutableMarker, text: "", fields: undefined, parts: [], count: 0, name: "" });
  /** @returns whether the text has changed */
  const write = (value: unknown, cache: JsonCache, max: number, depth: number): boolean => {
    if (value === cache.value) return false;
    const isConstant = isImmutable(value);
    if (!isObject(value) || depth > 6 || isConstant || !(isArray(value) || getPrototypeOf(value) === prototype)) {
      cache.text = textOf(value, "saved", max);
      cache.value = isConstant ? value : cache;
      return true;
    }
    const fields = isArray(value) ? undefined : (cache.fields ?? []);
    let isDirty = cache.value !== mutableMarker || cache.text === "" || fields !== cache.fields;
    let count = 0;
    const { parts } = cache;
    if (fields === undefined) {
      for (const item of value as unknown as unknown[])
        isDirty = write(item, (parts[count++] ??= blank()), max, depth + 1) || isDirty;
    } else {
      for (const field in value) {
        isDirty = write(value[field], (parts[count] ??= blank()), max, depth + 1) || isDirty;
        if (fields[count] !== field)
          [isDirty, fields[count], parts[count]!.name] = [true, field, `${stringify(field)}:`];
        count += 1;
      }
    }
    if (!isDirty && count === cache.count) return false;
    let text = "";
    for (let index = 0; index < count; index++)
      text += `${index === 0 ? "" : ","}${fields ? `${parts[index]!.name}` : ""}${parts[index]!.text}`;
    if (text.length > max) throw new RangeError("too long");
    cache.text = fields ? `{${text}}` : `[${text}]`;
    cache.value = mutableMarker;
    cache.fields = fields;
    cache.count = count;
    return true;
  };
  return (max: number): ((saved: unknown) => string) => {
    let cache = blank();
    return (saved) => {
      try {
        write(saved, cache, max, 0);
        return cache.text;
      } catch {
        cache = blank();
        // The slow path throws an error that names the invalid part.
        return textOf(saved, "saved", max);
      }
    };
  };
}

/** Compares views and states, and computes patches. */
function makeViewDiffer({ isObject, isArray, keys }: ValueTools) {
  const commonPrefix = (before: readonly unknown[], after: readonly unknown[]): number => {
    let at = 0;
    while (at < before.length && at < after.length && (before[at] === after[at] || isSame(before[at], after[at]))) at++;
    return at;
  };
  const isSame = (before: unknown, after: unknown): boolean => {
    if (before === after) return true;
    if (!isObject(before) || !isObject(after)) return false;
    if (isArray(before))
      return isArray(after) && before.length === after.length && commonPrefix(before, after) === after.length;
    for (const field in after) if (!(field in before && isSame(before[field], after[field]))) return false;
    for (const field in before) if (!(field in after)) return false;
    return !isArray(after);
  };
  const patchOf = (before: unknown, after: unknown): Patch => {
    if (isArray(before) && isArray(after)) {
      const prefixLength = commonPrefix(before, after);
      return ["list", prefixLength, after.slice(prefixLength)];
    }
    if (!isObject(before) || !isObject(after) || isArray(before) || isArray(after)) return ["value", after];
    if (keys(before).some((field) => !(field in after))) return ["value", after];
    const changed: { [field: string]: Patch } = {};
    for (const field in after)
      if (!isSame(before[field], after[field])) changed[field] = patchOf(before[field], after[field]);
    return ["fields", changed];
  };
  /** The patches of those of these fields that differ. Undefined if sending the whole value is safer or shorter. */
  const fieldPatchesOf = (before: Fields, after: Fields, fields: readonly string[]): FieldPatches | undefined => {
    const changed: FieldPatches = {};
    let count = 0;
    for (const field of fields) {
      // JSON would lose an undefined field or `__proto__`.
      if (after[field] === undefined || field === "__proto__") return undefined;
      const patch = statePatchOf(before[field], after[field]);
      if (patch === undefined) continue;
      changed[field] = patch;
      if (++count > 100) return undefined;
    }
    return changed;
  };
  /** Unlike a view's patch, it keeps the order of fields, and looks into the items of lists. Undefined for no change. */
  const statePatchOf = (before: unknown, after: unknown): Patch | undefined => {
    if (before === after) return undefined;
    if (!isObject(before) || !isObject(after) || isArray(before) !== isArray(after)) return ["value", after];
    if (isArray(before) && isArray(after)) {
      const kept = Math.min(before.length, after.length);
      const changed = fieldPatchesOf(before, after, keys(after).slice(0, kept));
      if (changed === undefined) return ["value", after];
      const isSameList = keys(changed).length === 0 && before.length === after.length;
      return isSameList ? undefined : ["list", kept, after.slice(kept), changed];
    }
    const fields = keys(after);
    const keepsOrder = keys(before).every((field, at) => field === fields[at]);
    const changed = keepsOrder ? fieldPatchesOf(before, after, fields) : undefined;
    if (changed === undefined) return ["value", after];
    return keys(changed).length === 0 ? undefined : ["fields", changed];
  };
  return { isSame, patchOf, statePatchOf };
}

/** The `out` that all handlers receive: it serialises each effect at once, and records queries for the host. */
function makeOut({ Fault, HostQuery }: DataTools, { textOf }: ValueTools, writer: ReturnType<typeof makeSaveWriter>) {
  const newStep = (limits: NodeLimits | undefined, hostInputs: HostInputs) => ({
    limits,
    hostInputs,
    /** The effects so far, serialised one per line. */
    effects: "",
    /** The number of effects so far. */
    count: 0,
    /** The number of `out.choose` calls so far. */
    choices: 0,
    node: undefined as NodeInstance | undefined,
    rejected: undefined as Rejection | undefined,
    hasReadClock: false,
    /** The entries of `NodeReply.remarks` so far, serialised, each after a comma. */
    remarks: "",
    /** The pending query. It is also thrown, but a handler may catch that. */
    asks: undefined as number | undefined,
  });
  const current = { step: newStep(undefined, [null]) };
  const text = (value: unknown, label: string): string => textOf(value, label, current.step.limits!.message);
  const addEffect = (effect: string): void => {
    const { step } = current;
    const max = step.limits!.effectsInCall;
    if (step.count === step.rejected?.effect) throw new Fault("", step.rejected.reason);
    if (++step.count > max) throw new Fault("", `called out more than ${max} times; look for a loop that floods`);
    step.effects += `\n${effect}`;
  };
  const queryHost = (optionCount: number): number => {
    const { step } = current;
    const answer = step.hostInputs[optionCount === 0 ? 0 : ++step.choices] ?? null;
    if (answer === null) throw new HostQuery([(step.asks ??= optionCount)]);
    return answer;
  };
  const refuse = (method: string) => (): never => {
    throw new Fault("", `called out.${method}, which is only for the clients that judge your system`);
  };
  const addRemark = (remark: unknown, isWithdrawn: boolean): void => {
    if (current.step.remarks.length < 5000) current.step.remarks += `,[${text(remark, "a warning")},${isWithdrawn}]`;
  };
  const out = Object.freeze({
    get localTime(): number {
      current.step.hasReadClock = true;
      return queryHost(0);
    },
    send: (to: unknown, message: unknown) =>
      addEffect(`["send",${text(to, "the receiver")},${text(message, "message")}]`),
    setTimer: (timer: unknown, after: unknown) =>
      addEffect(`["setTimer",${text(timer, "timer")},${text(after, "after")}]`),
    cancelTimer: (timer: unknown) => addEffect(`["cancelTimer",${text(timer, "timer")}]`),
    save(saved: unknown) {
      addEffect(`=${(current.step.node!.serialiseSave ??= writer(current.step.limits!.data))(saved)}`);
    },
    choose(options: readonly unknown[]) {
      if (!(options.length > 0)) throw new Fault("", "called choose with an empty list");
      return options[queryHost(options.length)];
    },
    guard: (_name: unknown, condition: unknown) => condition,
    remark: (remark: unknown) => addRemark(remark, false),
    withdrawRemark: (remark: unknown) => addRemark(remark, true),
    invoke: refuse("invoke"),
    complete: refuse("complete"),
  });
  /** Resets `out` for a new handler call, and returns the record of that call. */
  const begin = (limits: NodeLimits, hostInputs: HostInputs) => (current.step = newStep(limits, hostInputs));
  return { out, begin };
}

/** Creates the functions that boot a node, call its handlers, validate its state and diff its view. */
function makeLifecycle(
  program: Program,
  { Fault }: DataTools,
  { isObject, keys, check, deepFreeze, deepCopy }: ValueTools,
  { isSame, patchOf, statePatchOf }: ReturnType<typeof makeViewDiffer>,
  { out, checkBuiltins }: StepOut & { readonly checkBuiltins: () => void },
) {
  const { parse } = JSON;
  const counters = { steps: 0, budgetSpent: 0, validateAt: 0, size: 0 };
  const caches = { view: undefined, sentState: undefined, serialiseSave: undefined };
  let sharedExports: object | undefined;
  const getFunction = (owner: Fields, name: string, ownerName: string): Callable => {
    if (typeof owner[name] === "function") return owner[name] as Callable;
    throw new Fault("missing", `${ownerName} has no ${name}; it should be a function`);
  };
  /** A boot reloads the answer's module, as a process would: nodes share no variables, and a crash loses them. */
  const createNode = ([name, args, view, limits]: ProtocolRecipe, isBoot: boolean): NodeInstance => {
    checkBuiltins();
    const exported = (isBoot ? program.run() : (sharedExports ??= program.run())) as Fields;
    const protocol = getFunction(exported, name, "the answer")(...args);
    if (!isObject(protocol)) throw new Fault("missing", `${name} must return a protocol, with start and onMessage`);
    const viewOf = view === null ? undefined : getFunction(exported, view, "the answer");
    return { protocol, viewOf, limits, state: null, ...caches, ...counters };
  };
  const handle = (node: NodeInstance, input: NodeStepInput): void => {
    const { protocol, state } = node;
    if (input[1] === "state") return void (node.state = input[3]);
    const handler = getFunction(protocol, input[1], "the protocol");
    if (input[1] === "start") return void (node.state = handler.call(protocol, input[2], parse(input[3]), out));
    const returned =
      input[1] === "onTimer"
        ? handler.call(protocol, state, input[2], out)
        : handler.call(protocol, state, deepFreeze(input[3]), input[2], out);
    if (!isObject(returned) || returned === state || !isObject(state) || keys(state).length === 0) return;
    if (keys(state).every((field) => field in returned)) {
      throw new Fault("", "returned a new state, which is not used: change the state that the handler is given");
    }
  };
  /** Validation is slower than a step, so it runs often only in a node's first steps and while the state grows fast. */
  const validateState = (node: NodeInstance): void => {
    if (node.steps < node.validateAt) return;
    const size = check(node.state, "state", node.limits.data);
    node.validateAt = node.steps + (size > 2 * node.size ? 1 : node.steps < 44 ? 1 + (node.steps >> 2) : 12);
    node.size = size;
  };
  const viewChange = (node: NodeInstance): Patch | undefined => {
    if (node.viewOf === undefined) return undefined;
    const view = node.viewOf(node.state);
    if (node.view !== undefined && isSame(node.view, view)) return undefined;
    check(view, "the view", node.limits.data);
    const patch = patchOf(node.view, view);
    node.view = deepCopy(view, node.view);
    return patch;
  };
  const stateChange = (node: NodeInstance): Patch | undefined => {
    const patch = statePatchOf(node.sentState, node.state);
    // The model checker makes a node only to load a state and take one step, so a copy would be wasted.
    const livesOn = node.steps > 2;
    if (livesOn) node.sentState = deepCopy(node.state, node.sentState);
    return patch;
  };
  return { createNode, handle, validateState, viewChange, stateChange, deepCopy };
}

/**
 * Step accounting, failure messages and the observation of steps for feedback. `program.left` reads the answer's
 * remaining budget of loop iterations and calls, and `program.grant` sets it.
 */
function makeAccounting(
  program: Program,
  { formatError, consoleMode }: TextTools,
  { Fault }: DataTools,
  { out }: StepOut,
) {
  const reasonOf = (error: unknown, { stepsInCall }: NodeLimits): string => {
    if (program.left() < 0) {
      return `was stopped after ${stepsInCall} steps (loop iterations and calls); look for a loop that never ends`;
    }
    if (error instanceof Fault) return error.fault === "" ? error.message : `failed: ${error.message}`;
    const isFrozen = /read.only|not extensible|(?:Cannot|Unable to) (?:delete|add)/.test(formatError(error));
    return `failed with ${formatError(error)}${isFrozen ? "; messages are frozen, so copy them first" : ""}`;
  };
  const isGrowth = (error: unknown): boolean =>
    program.left() >= 0 && error instanceof Fault && error.fault === "long state";
  /** Charges a handler call, and the characters of its effects, to the node's budget. Throws if that is exceeded. */
  const charge = (node: NodeInstance, characters: number): void => {
    const { stepsInCall, stepsInLife } = node.limits;
    node.steps += 1;
    node.budgetSpent += stepsInCall - program.left() + (characters >> 2);
    if (node.budgetSpent <= stepsInLife && program.left() >= 0) return;
    const advice = "look for work, messages or saved data that keep growing";
    throw new Fault("", `was stopped: the node has taken more than ${stepsInLife} steps since it started; ${advice}`);
  };
  /** Collects the instrumented answer's line hits and variables. The steps that this takes are refunded. */
  const collectCoverage = (node: NodeInstance, probe?: Probe): unknown => {
    const remaining = program.left();
    program.grant(node.limits.stepsInCall);
    const coverage = program.lookAtStep?.([node.state, out], probe);
    program.grant(remaining);
    return coverage ?? null;
  };
  /** Computes the view in the middle of a handler, where it may throw. The steps that this takes are refunded. */
  const tryView = ({ viewOf, state }: NodeInstance): unknown => {
    const remaining = program.left();
    try {
      return viewOf?.(state) ?? null;
    } catch {
      return null;
    } finally {
      program.grant(remaining);
    }
  };
  /**
   * Runs a handler, and stores its console output and coverage (`seen`) in `feedback`. With `step`, whose `count` is
   * the number of effects so far, each change is also traced to its statement.
   */
  const runObserved = (
    node: NodeInstance,
    feedback: { printed: string[]; seen: unknown },
    run: () => void,
    step?: { readonly count: number },
  ): void => {
    collectCoverage(node, step && (() => ({ effects: step.count, state: node.state, view: tryView(node) })));
    consoleMode.lines = feedback.printed;
    try {
      run();
    } finally {
      consoleMode.lines = undefined;
      feedback.seen = collectCoverage(node);
    }
  };
  return { reasonOf, isGrowth, charge, runObserved, consoleMode };
}

/** Creates the request handler, which runs one step of a node and serialises the reply. */
function makeNodeHandler(
  program: Program,
  { reasonOf, isGrowth, charge, runObserved, consoleMode }: ReturnType<typeof makeAccounting>,
  { begin }: StepOut,
  { createNode, handle, validateState, viewChange, stateChange, deepCopy }: ReturnType<typeof makeLifecycle>,
): (request: string) => string {
  const { parse, stringify } = JSON;
  const nodes: NodeInstance[] = [];
  /** Each node's last backup, unless it was restored. It speeds up the next one. */
  const backups: unknown[] = [];
  /**
   * The message kinds and timers whose handlers have queried the host. A query reruns the handler, so for these inputs
   * the state is backed up first.
   */
  const queryingInputs = new Set<unknown>();
  const replyTo = ([slot, detail, input, recipe, rejected]: NodeRequest): string => {
    const limits = recipe?.[3] ?? nodes[slot]!.limits;
    const step = begin(limits, input[0]);
    step.rejected = rejected;
    const inputKey = input[1] === "onMessage" ? (input[3] as Fields | null)?.["kind"] : input[2];
    const backup =
      !recipe && queryingInputs.has(inputKey)
        ? (backups[slot] = deepCopy(nodes[slot]!.state, backups[slot]))
        : undefined;
    const feedback = detail >= 2 ? { printed: [], seen: null } : undefined;
    let fields: string;
    program.grant(limits.stepsInCall);
    try {
      const node = recipe ? (nodes[slot] = createNode(recipe, input[1] === "start")) : nodes[slot]!;
      step.node = node;
      if (feedback === undefined) handle(node, input);
      else runObserved(node, feedback, () => handle(node, input), detail === 3 ? step : undefined);
      if (step.asks !== undefined) throw new RangeError("the handler has caught its question");
      validateState(node);
      const view = viewChange(node);
      charge(node, step.effects.length);
      fields = view === undefined ? "" : `,"view":${stringify(view)}`;
      // The host forgets the state in a step for which it does not ask.
      if (detail === 0) node.sentState = undefined;
      const state = detail === 0 ? undefined : stateChange(node);
      if (state !== undefined) fields += `,"state":${stringify(state)}`;
    } catch (error) {
      if (step.asks !== undefined) {
        if (queryingInputs.size < 100) queryingInputs.add(inputKey);
        if (backup !== undefined) nodes[slot]!.state = backup;
        backups[slot] = undefined;
        return `{"asks":${step.asks},"isIntact":${backup !== undefined || Boolean(recipe)}}`;
      }
      fields = `,"fault":${stringify(reasonOf(error, limits) + (program.locate?.(error)?.suffix ?? ""))}`;
      if (isGrowth(error)) fields += ',"isGrowth":true';
    }
    if (step.hasReadClock) fields += ',"hasReadClock":true';
    if (step.remarks !== "") fields += `,"remarks":[${step.remarks.slice(1)}]`;
    if (feedback !== undefined)
      fields += `,"printed":${stringify(feedback.printed)},"seen":${stringify(feedback.seen)}`;
    return `{${fields.slice(1)}}${step.effects}`;
  };
  return (request) => {
    // Node steps do not count against the check's budget.
    const remaining = program.left();
    consoleMode.isQuiet = true;
    const reply = replyTo(parse(request) as NodeRequest);
    program.grant(remaining);
    return reply;
  };
}
