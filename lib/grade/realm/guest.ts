/**
 * The guest: the grader's code inside the answer's realm. It takes a request as text, calls the answer, and returns the
 * reply as text. In a sandbox it is evaluated from its source text, so it must be self-contained; in a notebook it gets
 * the functions that a cell declares. It is not trusted: an answer gains nothing by tampering with it, since a reply
 * only ever counts as the answer's own output.
 */
import type { Program } from "../compiler/compile";
import { nodesHere, nodesSource } from "./guest-nodes";

/** A request to the guest. `objectId` is 0 for the answer's exports, otherwise what an earlier request created. */
export interface GuestRequest {
  readonly kind: "load" | "copy" | "value" | "has" | "call" | "calls" | "create" | "handle" | "grant" | "look";
  readonly objectId: number;
  readonly name: string;
  readonly args?: readonly unknown[];
  /** For `call`: whether the arguments must be left as they are. */
  readonly pure?: boolean;
  /** For `handle`: the index of `out` among the arguments, or -1; and whether the first is a draft of a state. */
  readonly out?: number;
  readonly draft?: boolean;
  /** The host's answers to this handler's queries so far, in order. */
  readonly told?: readonly unknown[];
  /** For `grant`: how many steps the answer may take from now on. */
  readonly steps?: number;
  /** Whether to mute console output, as in a replay. */
  readonly quiet?: boolean;
}

/** One call of a method of `out` by a handler. */
export type GuestEffect = readonly [method: string, ...args: unknown[]];

/** The guest's reply. */
export type GuestReply =
  | { readonly kind: "names"; readonly names: readonly string[] }
  | { readonly kind: "value"; readonly value: unknown; readonly nothing?: boolean }
  | { readonly kind: "has"; readonly has: boolean }
  | { readonly kind: "created"; readonly objectId: number }
  | {
      readonly kind: "handled";
      readonly value: unknown;
      readonly nothing?: boolean;
      readonly state: unknown;
      readonly effects: readonly GuestEffect[];
    }
  /** The handler needs a value from the host. Repeat the request with that value added to `told`. */
  | { readonly kind: "asks"; readonly asks: readonly [method: string, ...args: unknown[]] }
  | { readonly kind: "fault"; readonly fault: string; readonly message: string }
  | { readonly kind: "printed"; readonly lines: readonly string[] }
  | { readonly kind: "granted" };

/** Creates a guest in the caller's realm, for an answer that is already loaded there. */
export function guestHere(program: Program, codes: readonly unknown[]): Guest {
  const words = makeWords();
  const data = makeData(words, codes);
  const objects = makeObjects(data, words);
  const handle = makeHandle(words, data, makeRecorder(data, program), objects);
  const perform = makePerform(program, words, data, handle, objects);
  return { console: words.console, answer: makeGuest(words, data, perform, program, nodesHere(program, words, data)) };
}

export interface Guest {
  /** The answer's `console`. */
  readonly console: { readonly [way: string]: (...given: unknown[]) => void };
  /** Answers a request with a reply, both as text. */
  readonly answer: (request: string) => string;
}

/** The guest's source text, assembled from self-contained functions. */
export const guestSource: string = `((program, codes) => {
  "use strict";
  const words = (${makeWords.toString()})();
  globalThis.console = words.console;
  const data = (${makeData.toString()})(words, codes);
  const recorder = (${makeRecorder.toString()})(data, program);
  const objects = (${makeObjects.toString()})(data, words);
  const handle = (${makeHandle.toString()})(words, data, recorder, objects);
  const perform = (${makePerform.toString()})(program, words, data, handle, objects);
  return (${makeGuest.toString()})(words, data, perform, program, ${nodesSource}(program, words, data));
})`;

type Fields = { [name: string]: unknown };
type Words = ReturnType<typeof makeWords>;
type DataTools = ReturnType<typeof makeData>;
type Recorder = ReturnType<typeof makeRecorder>;
type Objects = ReturnType<typeof makeObjects>;
type Perform = { readonly [kind in GuestRequest["kind"]]: (request: GuestRequest) => GuestReply };

/** Formats values, and captures the answer's console output. */
function makeWords() {
  const { stringify } = JSON;
  const printed: string[] = [];
  let unseen = 0;
  /** While `lines` is set, output goes there. */
  const manner = { isQuiet: false, lines: undefined as string[] | undefined };
  const shorten = (text: string): string => (text.length > 300 ? `${text.slice(0, 299)}…` : text);
  /** Serializes arguments, to detect mutation. */
  const texts = (values: readonly unknown[]): readonly unknown[] => values.map((value) => stringify(value));
  const describe = (value: unknown): string => {
    if (value === undefined) return "nothing";
    if (typeof value === "function") return "a function";
    if (typeof value === "number" || typeof value === "bigint" || typeof value === "symbol") return String(value);
    return shorten(stringify(value) ?? String(value));
  };
  const told = (error: unknown): string => {
    if (typeof error !== "object" || error === null) return describe(error);
    const { name, message } = error as Fields;
    return shorten(typeof message === "string" ? `${String(name)}: ${message}` : describe(error));
  };
  const print = (...given: unknown[]): void => {
    if (manner.isQuiet && manner.lines === undefined) return;
    const lines = manner.lines ?? printed;
    if (lines.length >= 100) {
      if (lines === printed) unseen += 1;
      return;
    }
    let line = "";
    for (const item of given) {
      if (line !== "") line += " ";
      line += typeof item === "string" ? shorten(item) : describe(item);
    }
    lines[lines.length] = shorten(line);
  };
  const say = { log: print, info: print, warn: print, error: print, debug: print, table: print, trace: print };
  const allLines = (): readonly string[] => (unseen === 0 ? printed : [...printed, `… and ${unseen} more`]);
  return { describe, told, lines: allLines, shorten, texts, manner, console: Object.freeze(say) };
}

/** Validates outgoing plain data and decodes incoming arguments. Also defines the thrown classes `Fault` and `Asks`. */
function makeData({ describe, shorten }: Words, codes: readonly unknown[]) {
  const [{ keys, getPrototypeOf }, { isArray }, { isFinite }] = [Object, Array, Number];
  let characters = 0;
  class Fault {
    constructor(
      readonly fault: string,
      readonly message: string,
    ) {}
  }
  class Asks {
    constructor(readonly asks: readonly unknown[]) {}
  }
  const anyData = "null, a boolean, a finite number, a string, or an array or object of these";
  const noClass = "plain data: use an array for a Set, and an object literal for a Map or a class";
  const wrong = (path: string, what: string, allowed = anyData): never => {
    throw new Fault("not plain data", `${shorten(path)} is ${what}; it must be ${allowed}`);
  };
  const checkFields = (value: object, path: string, depth: number): void => {
    if (isArray(value)) {
      for (let index = 0; index < value.length; index++) check(value[index], `${path}[${index}]`, depth + 1);
      return;
    }
    const above = getPrototypeOf(value) as object | null;
    // A plain object's prototype, in any realm, has no prototype itself.
    if (above !== null && getPrototypeOf(above) !== null)
      wrong(path, "an object of a class, a Map or the like", noClass);
    for (const field of keys(value)) check((value as Fields)[field], `${path}.${field}`, depth + 1);
  };
  const check = (value: unknown, path: string, depth: number): void => {
    if (value === null || typeof value === "boolean") return;
    if (typeof value === "string") {
      // Check the size before serializing, which takes memory.
      characters += value.length;
      if (characters <= 8_000_000) return;
      throw new Fault("not plain data", `${path} makes this more than 8,000,000 characters long`);
    }
    if (typeof value === "number" && isFinite(value)) return;
    if (typeof value !== "object") return wrong(path, describe(value));
    if (depth > 200) wrong(path, "too deep, or contains itself");
    if (typeof (value as Fields)["then"] === "function") {
      wrong(path, "a promise (everything happens at once, without async)");
    }
    checkFields(value, path, depth);
  };
  const plain = (value: unknown, path: string): unknown => {
    characters = 0;
    if (value !== undefined) check(value, path, 0);
    return value;
  };
  /** Resolves the placeholders for code and undefined in arguments. */
  const received = (value: unknown): unknown => {
    if (typeof value !== "object" || value === null) return value;
    const fields = value as Fields;
    if (typeof fields["$defined"] === "number") return codes[fields["$defined"]];
    if (fields["$undefined"] === true) return undefined;
    for (const field of keys(fields)) fields[field] = received(fields[field]);
    return fields;
  };
  return { Fault, Asks, plain, received };
}

/** The `out` of a handler: it records effects, and queries the host for the clock, choices and guards. */
function makeRecorder({ Fault, Asks, plain }: DataTools, program: Program) {
  const { parse, stringify } = JSON;
  return (said: readonly unknown[], effects: GuestEffect[]): object => {
    let asked = 0;
    const ask = (...asks: unknown[]): unknown => {
      asked += 1;
      if (asked > said.length) throw new Asks(asks);
      return said[asked - 1];
    };
    const note = (...effect: [string, ...unknown[]]): void => {
      for (let index = 1; index < effect.length; index++) plain(effect[index], `what is given to ${effect[0]}`);
      if (effects.length >= 100_000) throw new Fault("out of time", "the handler asks for more than 100,000 things");
      // Copy the effect now: the handler may mutate it later.
      const text = stringify(effect);
      program.spend(100 + text.length);
      effects[effects.length] = parse(text) as GuestEffect;
    };
    return Object.freeze({
      get localTime() {
        return ask("localTime");
      },
      send: (to: unknown, message: unknown) => note("send", to, message),
      setTimer: (timer: unknown, after: unknown) => note("setTimer", timer, after),
      cancelTimer: (timer: unknown) => note("cancelTimer", timer),
      save: (saved: unknown) => note("save", saved),
      invoke: (operation: unknown) => note("invoke", operation),
      complete: (result: unknown) => note("complete", result),
      guard: (name: unknown, condition: unknown) => ask("guard", String(name), condition === true),
      choose: (options: readonly unknown[]) => options[ask("choose", options.length) as number],
    });
  };
}

/** The table of the answer's exports and created objects, by id. */
function makeObjects({ Fault, Asks }: DataTools, { told, texts }: Words) {
  const plainPrototype = Object.prototype as unknown as Fields;
  const objects: unknown[] = [undefined];
  const find = (objectId: number, name: string): unknown => {
    if (name === "") return objects[objectId];
    const found = (objects[objectId] as Fields)[name];
    // Members inherited from `Object.prototype` are not exports.
    return found === plainPrototype[name] ? undefined : found;
  };
  const missing = (name: string, what: string) =>
    new Fault("missing", `the answer has no ${name}; it should be ${what}`);
  const run = ({ objectId, name }: GuestRequest, args: unknown[]): unknown => {
    const callee = find(objectId, name);
    if (typeof callee !== "function") throw missing(name, "a function");
    try {
      return Reflect.apply(callee as () => unknown, objects[objectId], args);
    } catch (error) {
      if (error instanceof Fault || error instanceof Asks) throw error;
      throw new Fault("threw", `${name || "the answer"} threw ${told(error)}`);
    }
  };
  /** @throws Fault with the index of the first mutated argument */
  const expectUnchanged = (before: readonly unknown[], args: readonly unknown[]): void => {
    const after = texts(args);
    const changed = before.findIndex((text, index) => text !== after[index]);
    if (changed >= 0) throw new Fault("changed an argument", String(changed));
  };
  return { objects, find, missing, run, expectUnchanged };
}

/** Runs one of the answer's handlers, and returns its effects and new state. */
function makeHandle(
  { texts }: Words,
  { plain, received }: DataTools,
  recorder: Recorder,
  kept: Objects,
): Perform["handle"] {
  const { run, expectUnchanged } = kept;
  return (request) => {
    const effects: GuestEffect[] = [];
    const args = (request.args ?? []) as unknown[];
    const first = request.draft === true ? 1 : 0;
    for (let index = first; index < args.length; index++) args[index] = received(args[index]);
    const { out = -1 } = request;
    // A handler must not mutate messages. They are compared, not frozen: in a cell, a write to a frozen object fails
    // silently.
    const messages = args.map((argument, index) => (index < first || index === out ? null : argument));
    const before = texts(messages);
    if (out >= 0) args[out] = recorder(request.told ?? [], effects);
    const value = plain(run(request, args), `what ${request.name} returned`);
    expectUnchanged(before, messages);
    const state = request.draft === true ? plain(args[0], "the state") : null;
    return { kind: "handled", value, nothing: value === undefined, state, effects };
  };
}

/** The handler for each kind of request. */
function makePerform(
  program: Program,
  { describe, told, texts }: Words,
  { Fault, plain, received }: DataTools,
  handle: Perform["handle"],
  { objects, find, missing, run, expectUnchanged }: Objects,
): Perform {
  const { keys } = Object;
  const argumentsOf = ({ args = [] }: GuestRequest): unknown[] => args.map((argument) => received(argument));
  return {
    grant({ steps = 0 }) {
      program.grant(steps);
      return { kind: "granted" };
    },
    load() {
      try {
        objects[0] = program.run();
      } catch (error) {
        const where = program.locate?.(error) ?? "";
        throw new Fault("does not load", `the answer threw ${told(error)} when it was loaded${where}`);
      }
      return { kind: "names", names: keys(objects[0] as object).filter((name) => name !== "__esModule") };
    },
    copy() {
      const copy = program.run();
      return { kind: "created", objectId: copy === objects[0] ? 0 : objects.push(copy) - 1 };
    },
    look: ({ objectId }) => ({ kind: "value", value: program.look?.(objects[objectId] as object) }),
    has: ({ objectId, name }) => ({ kind: "has", has: typeof find(objectId, name) === "function" }),
    value({ objectId, name }) {
      const value = find(objectId, name);
      if (value === undefined || typeof value === "function") throw missing(name, "a value");
      return { kind: "value", value: plain(value, name) };
    },
    call(request) {
      const args = argumentsOf(request);
      const before = request.pure === true ? texts(args) : [];
      const value = plain(run(request, args), `what ${request.name || "the answer"} returned`);
      expectUnchanged(before, args);
      return { kind: "value", value };
    },
    calls({ objectId, args = [] }) {
      const values = args.map((call) => {
        const [name, ...given] = received(call) as [string, ...unknown[]];
        return run({ kind: "call", objectId, name }, given) ?? null;
      });
      // Read the results only now, to expose one that a later call has mutated.
      return { kind: "value", value: plain(values, "what the answer returned") };
    },
    create(request) {
      const value = run(request, argumentsOf(request));
      if ((typeof value !== "object" || value === null) && typeof value !== "function") {
        const message = `${request.name} returned ${describe(value)}; it should return something with methods`;
        throw new Fault("missing", message);
      }
      return { kind: "created", objectId: objects.push(value) - 1 };
    },
    handle,
  };
}

/** Takes requests and answers them. It never throws, except on stack overflow. */
function makeGuest(
  words: Words,
  data: DataTools,
  perform: Perform,
  program: Program,
  nodes: (text: string) => string,
): (text: string) => string {
  const { told, lines, manner } = words;
  const { Fault, Asks } = data;
  const { parse, stringify } = JSON;
  const replyTo = (text: string): string => {
    try {
      const request = parse(text) as GuestRequest;
      manner.isQuiet = request.quiet === true;
      // Charge steps for the size of the request.
      program.spend(100 + text.length);
      return stringify(perform[request.kind](request));
    } catch (error) {
      if (error instanceof Asks) return stringify({ kind: "asks", asks: error.asks });
      if (error instanceof Fault) return stringify({ kind: "fault", fault: error.fault, message: error.message });
      return stringify({ kind: "fault", fault: "threw", message: `the answer threw ${told(error)}` });
    }
  };
  return (text) => {
    if (text[0] === "[") return nodes(text);
    if (text === "printed") return stringify({ kind: "printed", lines: lines() });
    const reply = replyTo(text);
    // Report an exhausted budget even if the answer caught the error.
    return program.left() < 0 ? stringify({ kind: "fault", fault: "out of time", message: "" }) : reply;
  };
}
