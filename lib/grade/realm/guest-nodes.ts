/**
 * The nodes of a whole system, where the answer runs: their states stay here, and a step is one request. Like the rest
 * of the guest, these functions are set up from their source text, must be self-contained, and are not trusted.
 * system.ts is the other side.
 */
import type { Program } from "../compiler/compile";
import type { Probe } from "../compiler/origins";
import { watchBuiltins } from "./guest-builtins";

/** The guest's helpers for formatting and console output. */
interface Words {
  told(error: unknown): string;
  readonly manner: { isQuiet: boolean; lines: string[] | undefined };
}

/** The guest's helpers for plain data. */
interface DataTools {
  readonly Fault: new (fault: string, message: string) => { readonly fault: string; readonly message: string };
  readonly Asks: new (asks: readonly unknown[]) => object;
  plain(value: unknown, path: string): unknown;
}

/** A node's resource limits. All are counts, so they are the same on every machine. */
export interface NodeLimits {
  readonly stepsInCall: number;
  readonly stepsInLife: number;
  readonly effectsInCall: number;
  /** Size limits in characters of JSON: for a message, and for a state, save or view. */
  readonly message: number;
  readonly data: number;
}

/** How the answer makes a system's protocol: `name(...args)`; `view` is the name of a function of a state. */
export type Recipe = readonly [name: string, args: readonly unknown[], view: string | null, limits: NodeLimits];

/** The host's inputs to a step: the clock reading, if known, and the random choices in order. */
type Told = readonly [clock: number | null, ...choices: number[]];

/** One step in a node's life, which lasts from a boot to a crash. */
export type Line =
  /** `saved` is JSON. */
  | readonly [told: Told, kind: "start", self: string, saved: string]
  /** A life that begins with a given state. */
  | readonly [told: Told, kind: "state", nothing: null, state: unknown]
  | readonly [told: Told, kind: "onMessage", from: string, message: unknown]
  | readonly [told: Told, kind: "onTimer", timer: string, nothing: null];

/**
 * A reply's level of detail. 0: effects and the view's patch; 1 adds the state; 2, output and line hits; 3, origins.
 */
export type Detail = 0 | 1 | 2 | 3;

/** A step of the life in `slot`. `recipe` comes with the first line of a life. */
type NodeRequest = readonly [slot: number, detail: Detail, line: Line, recipe?: Recipe];

/**
 * How a value has changed: it is replaced, a list keeps its first items and gains others, or some fields have changed.
 */
export type Patch =
  | readonly [kind: "value", value: unknown]
  | readonly [kind: "list", kept: number, added: readonly unknown[]]
  | readonly [kind: "fields", changed: { readonly [field: string]: Patch }];

/** The first line of a reply. Each further line is an effect: `[method, ...args]`, or `=` and what is saved. */
export interface NodeReply {
  readonly view?: Patch;
  readonly hasReadClock?: boolean;
  readonly state?: unknown;
  /** The handler's error, worded to follow the handler's name. */
  readonly fault?: string;
  /** The host must first choose one of so many options, or with 0 read the clock. */
  readonly asks?: number;
  /** With `asks`: whether the state is as it was before the step. */
  readonly isIntact?: boolean;
  readonly printed?: readonly string[];
  /** For an instrumented answer: a `SeenInStep`. */
  readonly seen?: unknown;
}

type Fields = { [name: string]: unknown };
type Callable = (...given: unknown[]) => unknown;

interface Life {
  readonly protocol: Fields;
  readonly viewOf: Callable | undefined;
  readonly limits: NodeLimits;
  state: unknown;
  /** A copy of the view that the host has. */
  view: unknown;
  steps: number;
  spent: number;
  /** Serializes the node's saves as JSON. */
  written: ((saved: unknown) => string) | undefined;
  /** The step at which the state is inspected next, and how large it was the last time. */
  inspectAt: number;
  size: number;
}

/** Creates the request handler for nodes in the caller's realm. */
export function nodesHere(program: Program, words: Words, data: DataTools): (request: string) => string {
  const values = makeValues(data);
  const out = makeOut(data, values, makeWriter(values));
  const lives = makeLives(program, data, values, makeViews(values), { ...out, checkBuiltins: () => undefined });
  return makeNodes(program, makeAccounts(program, words, data, out), out, lives);
}

/** The source text of the same handler, for a sandbox. */
export const nodesSource: string = `((program, words, data) => {
  const values = (${makeValues.toString()})(data);
  const out = (${makeOut.toString()})(data, values, (${makeWriter.toString()})(values));
  const checkBuiltins = (${watchBuiltins.toString()})([["out", out.out]], data.Fault);
  const lives = (${makeLives.toString()})(program, data, values, (${makeViews.toString()})(values), { ...out, checkBuiltins });
  return (${makeNodes.toString()})(program, (${makeAccounts.toString()})(program, words, data, out), out, lives);
})`;

type Values = ReturnType<typeof makeValues>;
type StepOut = ReturnType<typeof makeOut>;

/** Fast helpers for plain data: error paths are built only for invalid values. */
function makeValues({ Fault, plain }: DataTools) {
  const { freeze, getPrototypeOf, isFrozen, keys, prototype } = Object;
  const { isArray } = Array;
  const { isFinite } = Number;
  const { stringify } = JSON;
  const Copies = Map;
  const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null;
  const notPlain = -Infinity;
  /** Subtracts a value's approximate JSON length from `most`, and stops once the result is negative. */
  const fit = (value: unknown, most: number, depth: number): number => {
    if (typeof value === "string") return most - value.length - 2;
    if (!isObject(value)) return value === null || typeof value === "boolean" || isFinite(value) ? most - 1 : notPlain;
    let left = depth > 200 ? notPlain : most - 2;
    if (isArray(value)) {
      for (let at = 0; at < value.length && left >= 0; at++) left = fit(value[at], left, depth + 1);
      return left;
    }
    const above = getPrototypeOf(value) as object | null;
    if (above !== prototype && above !== null && getPrototypeOf(above) !== null) return notPlain;
    for (const field in value) if (left >= 0) left = fit(value[field], left - field.length, depth + 1);
    return left;
  };
  const tooLong = (what: string, most: number): unknown =>
    new Fault("", `failed: ${what} has more than ${most} characters as JSON; look for something that keeps growing`);
  /** @returns about how many characters it has */
  const check = (value: unknown, what: string, most: number): number => {
    const left = fit(value, most, 0);
    if (left >= 0) return most - left;
    if (value === undefined) throw new Fault("not plain data", `${what} is nothing; it must be plain data`);
    if (left === notPlain) plain(value, what);
    throw tooLong(what, most);
  };
  const textOf = (value: unknown, what: string, most: number): string => {
    check(value, what, most);
    const text = stringify(value);
    if (text.length > most) throw tooLong(what, most);
    return text;
  };
  const frozen = (value: unknown): unknown => {
    if (!isObject(value)) return value;
    if (isArray(value)) for (let at = 0; at < value.length; at++) frozen(value[at]);
    else for (const field in value) frozen(value[field]);
    return freeze(value);
  };
  /** A deep copy that shares frozen parts and preserves aliasing. */
  const copied = (value: unknown, copies: Map<unknown, unknown> = new Copies()): unknown => {
    if (!isObject(value) || isFrozen(value)) return value;
    if (copies.has(value)) return copies.get(value);
    const copy = (isArray(value) ? value.slice() : { ...value }) as Fields;
    copies.set(value, copy);
    if (isArray(copy)) for (let at = 0; at < copy.length; at++) copy[at] = copied(copy[at], copies);
    else for (const field in copy) copy[field] = copied(copy[field], copies);
    return copy;
  };
  return { isObject, isArray, keys, check, textOf, frozen, copied };
}

/** The cached JSON of the last save, as a tree. */
interface Written {
  /** The value itself, if it is immutable: a primitive or a frozen object. */
  value: unknown;
  text: string;
  /** Undefined for a list. */
  fields: string[] | undefined;
  readonly parts: Written[];
  count: number;
  /** In an object: `"field":`. */
  name: string;
}

/** Writes saved data as JSON. Most of a save is as it was in the one before, and only the rest is written anew. */
function makeWriter({ isObject, isArray, textOf }: Values) {
  const { getPrototypeOf, isFrozen, prototype } = Object;
  const { stringify } = JSON;
  const changing = {};
  const blank = (): Written => ({ value: changing, text: "", fields: undefined, parts: [], count: 0, name: "" });
  /** @returns whether the text has changed */
  const write = (value: unknown, last: Written, most: number, depth: number): boolean => {
    if (value === last.value) return false;
    if (!isObject(value) || depth > 6 || isFrozen(value) || !(isArray(value) || getPrototypeOf(value) === prototype)) {
      last.text = textOf(value, "saved", most);
      last.value = isObject(value) && !isFrozen(value) ? last : value;
      return true;
    }
    const fields = isArray(value) ? undefined : (last.fields ?? []);
    let isNew = last.value !== changing || last.text === "" || fields !== last.fields;
    let count = 0;
    const { parts } = last;
    if (fields === undefined) {
      for (const item of value as unknown as unknown[])
        isNew = write(item, (parts[count++] ??= blank()), most, depth + 1) || isNew;
    } else {
      for (const field in value) {
        isNew = write(value[field], (parts[count] ??= blank()), most, depth + 1) || isNew;
        if (fields[count] !== field) [isNew, fields[count], parts[count]!.name] = [true, field, `${stringify(field)}:`];
        count += 1;
      }
    }
    if (!isNew && count === last.count) return false;
    let text = "";
    for (let at = 0; at < count; at++)
      text += `${at === 0 ? "" : ","}${fields ? `${parts[at]!.name}` : ""}${parts[at]!.text}`;
    if (text.length > most) throw new RangeError("too long");
    last.text = fields ? `{${text}}` : `[${text}]`;
    last.value = changing;
    last.fields = fields;
    last.count = count;
    return true;
  };
  return (most: number): ((saved: unknown) => string) => {
    let last = blank();
    return (saved) => {
      try {
        write(saved, last, most, 0);
        return last.text;
      } catch {
        last = blank();
        // The slow path throws an error that names the invalid part.
        return textOf(saved, "saved", most);
      }
    };
  };
}

/** Compares views and computes patches. */
function makeViews({ isObject, isArray, keys }: Values) {
  const sameItems = (before: readonly unknown[], now: readonly unknown[]): number => {
    let at = 0;
    while (at < before.length && at < now.length && (before[at] === now[at] || isSame(before[at], now[at]))) at++;
    return at;
  };
  const isSame = (before: unknown, now: unknown): boolean => {
    if (before === now) return true;
    if (!isObject(before) || !isObject(now)) return false;
    if (isArray(before)) return isArray(now) && before.length === now.length && sameItems(before, now) === now.length;
    for (const field in now) if (!(field in before && isSame(before[field], now[field]))) return false;
    for (const field in before) if (!(field in now)) return false;
    return !isArray(now);
  };
  const patchOf = (before: unknown, now: unknown): Patch => {
    if (isArray(before) && isArray(now)) {
      const kept = sameItems(before, now);
      return ["list", kept, now.slice(kept)];
    }
    if (!isObject(before) || !isObject(now) || isArray(before) || isArray(now)) return ["value", now];
    if (keys(before).some((field) => !(field in now))) return ["value", now];
    const changed: { [field: string]: Patch } = {};
    for (const field in now)
      if (!isSame(before[field], now[field])) changed[field] = patchOf(before[field], now[field]);
    return ["fields", changed];
  };
  return { isSame, patchOf };
}

/** The `out` of all steps: it serializes each effect at once, and records queries for the host. */
function makeOut({ Fault, Asks }: DataTools, { textOf }: Values, writer: ReturnType<typeof makeWriter>) {
  const blank = (limits: NodeLimits | undefined, told: Told) => ({
    limits,
    told,
    effects: "",
    count: 0,
    choices: 0,
    life: undefined as Life | undefined,
    hasReadClock: false,
    /** The pending query. It is also thrown, but a handler may catch that. */
    asks: undefined as number | undefined,
  });
  const now = { step: blank(undefined, [null]) };
  const text = (value: unknown, what: string): string => textOf(value, what, now.step.limits!.message);
  const note = (effect: string): void => {
    const { step } = now;
    const most = step.limits!.effectsInCall;
    if (++step.count > most) throw new Fault("", `called out more than ${most} times; look for a loop that floods`);
    step.effects += `\n${effect}`;
  };
  const ask = (options: number): number => {
    const { step } = now;
    const answer = step.told[options === 0 ? 0 : ++step.choices] ?? null;
    if (answer === null) throw new Asks([(step.asks ??= options)]);
    return answer;
  };
  const refuse = (method: string) => (): never => {
    throw new Fault("", `called out.${method}, which is only for the clients that judge your system`);
  };
  const out = Object.freeze({
    get localTime(): number {
      now.step.hasReadClock = true;
      return ask(0);
    },
    send: (to: unknown, message: unknown) => note(`["send",${text(to, "the receiver")},${text(message, "message")}]`),
    setTimer: (timer: unknown, after: unknown) => note(`["setTimer",${text(timer, "timer")},${text(after, "after")}]`),
    cancelTimer: (timer: unknown) => note(`["cancelTimer",${text(timer, "timer")}]`),
    save(saved: unknown) {
      note(`=${(now.step.life!.written ??= writer(now.step.limits!.data))(saved)}`);
    },
    choose(options: readonly unknown[]) {
      if (!(options.length > 0)) throw new Fault("", "called choose with an empty list");
      return options[ask(options.length)];
    },
    guard: (_name: unknown, condition: unknown) => condition,
    invoke: refuse("invoke"),
    complete: refuse("complete"),
  });
  const begin = (limits: NodeLimits, told: Told) => (now.step = blank(limits, told));
  return { out, begin };
}

/** A node from its boot to its crash. */
function makeLives(
  program: Program,
  { Fault }: DataTools,
  { isObject, keys, check, frozen, copied }: Values,
  { isSame, patchOf }: ReturnType<typeof makeViews>,
  { out, checkBuiltins }: StepOut & { readonly checkBuiltins: () => void },
) {
  const { parse } = JSON;
  const newborn = { state: null, view: undefined, steps: 0, spent: 0, written: undefined, inspectAt: 0, size: 0 };
  let shared: object | undefined;
  const called = (owner: Fields, name: string, whose: string): Callable => {
    if (typeof owner[name] === "function") return owner[name] as Callable;
    throw new Fault("missing", `${whose} has no ${name}; it should be a function`);
  };
  /** A boot gets a fresh copy of the file, as a process would: nodes share no variables, and a crash loses them. */
  const born = ([name, args, view, limits]: Recipe, isBoot: boolean): Life => {
    checkBuiltins();
    const exported = (isBoot ? program.run() : (shared ??= program.run())) as Fields;
    const protocol = called(exported, name, "the answer")(...args);
    if (!isObject(protocol)) throw new Fault("missing", `${name} must return a protocol, with start and onMessage`);
    const viewOf = view === null ? undefined : called(exported, view, "the answer");
    return { protocol, viewOf, limits, ...newborn };
  };
  const handle = (life: Life, line: Line): void => {
    const { protocol, state } = life;
    if (line[1] === "state") return void (life.state = line[3]);
    const handler = called(protocol, line[1], "the protocol");
    if (line[1] === "start") return void (life.state = handler.call(protocol, line[2], frozen(parse(line[3])), out));
    const returned =
      line[1] === "onTimer"
        ? handler.call(protocol, state, line[2], out)
        : handler.call(protocol, state, frozen(line[3]), line[2], out);
    if (!isObject(returned) || returned === state || !isObject(state) || keys(state).length === 0) return;
    if (keys(state).every((field) => field in returned)) {
      throw new Fault("", "returned a new state, which is not used: change the state that the handler is given");
    }
  };
  /**
   * Validates the state. That takes longer than a step, so it is done at first, now and then, and while it grows fast.
   */
  const inspect = (life: Life): void => {
    if (life.steps < life.inspectAt) return;
    const size = check(life.state, "state", life.limits.data);
    life.inspectAt = life.steps + (size > 2 * life.size ? 1 : life.steps < 44 ? 1 + (life.steps >> 2) : 12);
    life.size = size;
  };
  const viewChange = (life: Life): Patch | undefined => {
    if (life.viewOf === undefined) return undefined;
    const view = life.viewOf(life.state);
    if (life.view !== undefined && isSame(life.view, view)) return undefined;
    check(view, "the view", life.limits.data);
    const patch = patchOf(life.view, view);
    life.view = copied(view);
    return patch;
  };
  return { born, handle, inspect, viewChange, copied };
}

/** Step accounting, failure messages and the observation of steps for feedback. */
function makeAccounts(program: Program, { told, manner }: Words, { Fault }: DataTools, { out }: StepOut) {
  const reasonOf = (error: unknown, { stepsInCall }: NodeLimits): string => {
    if (program.left() < 0) {
      return `was stopped after ${stepsInCall} steps (turns of loops, and calls); look for a loop that never ends`;
    }
    if (error instanceof Fault) return error.fault === "" ? error.message : `failed: ${error.message}`;
    const isFrozen = /read.only|not extensible|(?:Cannot|Unable to) (?:delete|add)/.test(told(error));
    return `failed with ${told(error)}${isFrozen ? "; messages and saved data are frozen, so copy them first" : ""}`;
  };
  const charge = (life: Life, characters: number): void => {
    const { stepsInCall, stepsInLife } = life.limits;
    life.steps += 1;
    life.spent += stepsInCall - program.left() + (characters >> 2);
    if (life.spent <= stepsInLife && program.left() >= 0) return;
    const advice = "look for work, messages or saved data that keep growing";
    throw new Fault("", `was stopped: the node has taken more than ${stepsInLife} steps since it started; ${advice}`);
  };
  /** Reading variables takes steps, which are refunded. */
  const look = (life: Life, probe?: Probe): unknown => {
    const left = program.left();
    program.grant(life.limits.stepsInCall);
    const seen = program.lookAtStep?.([life.state, out], probe);
    program.grant(left);
    return seen ?? null;
  };
  /** In the middle of a step, the view may fail. Its steps do not count. */
  const viewNow = ({ viewOf, state }: Life): unknown => {
    const left = program.left();
    try {
      return viewOf?.(state) ?? null;
    } catch {
      return null;
    } finally {
      program.grant(left);
    }
  };
  const observed = (
    life: Life,
    shown: { printed: string[]; seen: unknown },
    run: () => void,
    followed?: { readonly count: number },
  ): void => {
    look(life, followed && (() => ({ effects: followed.count, state: life.state, view: viewNow(life) })));
    manner.lines = shown.printed;
    try {
      run();
    } finally {
      manner.lines = undefined;
      shown.seen = look(life);
    }
  };
  return { reasonOf, charge, observed, manner };
}

/** Takes the requests for nodes and answers them. */
function makeNodes(
  program: Program,
  { reasonOf, charge, observed, manner }: ReturnType<typeof makeAccounts>,
  { begin }: StepOut,
  { born, handle, inspect, viewChange, copied }: ReturnType<typeof makeLives>,
): (request: string) => string {
  const { parse, stringify } = JSON;
  const lives: Life[] = [];
  /** The inputs at which a handler has queried the host. It is then run again, so its state is copied beforehand. */
  const asking = new Set<unknown>();
  const replyTo = ([slot, detail, line, recipe]: NodeRequest): string => {
    const limits = recipe?.[3] ?? lives[slot]!.limits;
    const step = begin(limits, line[0]);
    const input = line[1] === "onMessage" ? (line[3] as Fields | null)?.["kind"] : line[2];
    const before = recipe === undefined && asking.has(input) ? copied(lives[slot]!.state) : undefined;
    const shown = detail >= 2 ? { printed: [], seen: null } : undefined;
    let fields: string;
    program.grant(limits.stepsInCall);
    try {
      const life = recipe === undefined ? lives[slot]! : (lives[slot] = born(recipe, line[1] === "start"));
      step.life = life;
      if (shown === undefined) handle(life, line);
      else observed(life, shown, () => handle(life, line), detail === 3 ? step : undefined);
      if (step.asks !== undefined) throw new RangeError("the handler has caught its question");
      inspect(life);
      const view = viewChange(life);
      charge(life, step.effects.length);
      fields = view === undefined ? "" : `,"view":${stringify(view)}`;
      if (detail > 0) fields += `,"state":${stringify(life.state)}`;
    } catch (error) {
      if (step.asks !== undefined) {
        if (asking.size < 100) asking.add(input);
        if (before !== undefined) lives[slot]!.state = before;
        return `{"asks":${step.asks},"isIntact":${before !== undefined || recipe !== undefined}}`;
      }
      fields = `,"fault":${stringify(reasonOf(error, limits) + (program.locate?.(error) ?? ""))}`;
    }
    if (step.hasReadClock) fields += ',"hasReadClock":true';
    if (shown !== undefined) fields += `,"printed":${stringify(shown.printed)},"seen":${stringify(shown.seen)}`;
    return `{${fields.slice(1)}}${step.effects}`;
  };
  return (request) => {
    // Node steps do not count against the check's budget.
    const left = program.left();
    manner.isQuiet = true;
    const reply = replyTo(parse(request) as NodeRequest);
    program.grant(left);
    return reply;
  };
}
