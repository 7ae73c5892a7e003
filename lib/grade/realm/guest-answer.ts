/**
 * An answer as its checks see it, wherever it runs: in a realm of its own, or in this one. Only strings go to it and
 * come back, so it behaves alike in both: what it is given are copies, made on the other side.
 */
import type { Data } from "../../model/data";
import { sameData } from "../../model/data";
import { AnswerError, isCode } from "./answer";
import type { Answer, AnswerFault, AnyHandler, Argument, Handle } from "./answer";
import { callLog } from "../feedback/call-log";
import type { Copy, WhichCopy } from "../feedback/call-log";
import type { GuestReply, GuestRequest } from "./guest";
import { changedText } from "../checks/pure";
import type { Place } from "./place";

export type { Place } from "./place";

/** An answer that is judged, and what it printed. */
export interface JudgedAnswer extends Answer {
  /** At most 100 lines, cut short, and a last one that says how many more there were. */
  printed(): readonly string[];
  readonly place: Place;
}

/**
 * How many steps an answer may take in one check: iterations of its loops and calls of its functions, and some for each
 * time that it is called and for what is handed to it. Of all right answers that the course has, the one that takes the
 * most takes 11 million; an endless loop uses this up in less than half a second.
 */
export const stepsMax = 100_000_000;

/**
 * Loads an answer.
 * @param steps how many it may take in one check. Default 100 million
 * @throws AnswerError when it fails or does not end while it is loaded
 */
export function guestAnswer(place: Place, steps: number = stepsMax): JudgedAnswer {
  const client = new RpcClient(place, steps);
  client.grant();
  const loaded = client.ask({ kind: "load", objectId: 0, name: "" });
  const exports = loaded.kind === "names" && Array.isArray(loaded.names) ? loaded.names.map(String) : [];
  client.grant();
  return {
    exports,
    value: (name) => client.value({ kind: "value", objectId: 0, name }),
    ...partOf(client, 0),
    callPure: (name, ...args) =>
      client.value({ kind: "call", objectId: 0, name, args: client.arguments(args), pure: true }),
    create(name, ...args) {
      const made = client.ask({ kind: "create", objectId: 0, name, args: client.arguments(args) });
      if (made.kind !== "created" || typeof made.objectId !== "number") throw broken();
      return handleOf(client, made.objectId);
    },
    inOneCheck: (run) => client.inOneCheck(run),
    askNodes: (request) => place.send(request),
    printed: () => client.printed(),
    place,
  };
}

function partOf(client: RpcClient, objectId: number): Pick<Handle, "call" | "handler"> {
  return {
    call: (name, ...args) => client.value({ kind: "call", objectId, name, args: client.arguments(args) }),
    handler<Handler extends AnyHandler>(name: string): Handler {
      if (!client.has(objectId, name))
        throw new AnswerError("missing", `the answer has no ${name}; it should be a function`);
      const handler = (...args: unknown[]): unknown => client.handle(objectId, name, args);
      return handler as unknown as Handler;
    },
  };
}

function handleOf(client: RpcClient, objectId: number): Handle {
  return {
    ...partOf(client, objectId),
    has: (method) => client.has(objectId, method),
    callAll: (calls) =>
      client.value({ kind: "calls", objectId, name: "", args: client.arguments(calls) }) as readonly Data[],
  };
}

/** The host's side of the JSON requests and replies between a check and the guest. */
class RpcClient {
  /** The error that stopped the answer; later requests in this check rethrow it. */
  private stopped: AnswerError | undefined;
  /** The functions that are known to be there, by object and name: checks ask for the same one again and again. */
  private readonly found = new Set<string>();
  /** The source texts of the code that has been set up, by its number. */
  private readonly sources = new Map<number, string>();

  constructor(
    private readonly place: Place,
    private steps: number,
  ) {}

  /** @throws AnswerError if the guest reports a fault or sends a malformed reply */
  ask(request: GuestRequest): GuestReply {
    if (this.stopped !== undefined) throw this.stopped;
    const asked = JSON.stringify(request);
    const said = this.place.send(asked);
    const reply = parsed(said);
    if (request.args !== undefined && reply.kind !== "asks") {
      const objectId = reply.kind === "created" ? reply.objectId : request.objectId;
      callLog()?.add({ request, asked, said, objectId, copy: this.copy });
    }
    if (reply.kind !== "fault") return reply;
    const fault = faultOf(reply.fault);
    if (fault === "changed an argument") {
      throw new AnswerError(fault, changedText(request.name, Number(reply.message), request.kind === "handle"));
    }
    if (fault !== "out of time" || reply.message !== "") throw new AnswerError(fault, String(reply.message));
    this.stopped = new AnswerError(fault, endless(request, this.steps));
    // An answer that loops in one check usually loops in the next, so lower its budget.
    if (this.steps === stepsMax) this.steps = stepsMax / 4;
    throw this.stopped;
  }

  private readonly copy = (which: WhichCopy, place = this.place): Copy => {
    const send = (request: GuestRequest): string => {
      const said = place.send(JSON.stringify({ ...request, quiet: true }));
      const reply = parsed(said);
      if (reply.kind === "fault" && reply.fault === "out of time") throw new AnswerError("out of time", reply.message);
      return said;
    };
    const made = (said: string): number | undefined => (parsed(said) as { readonly objectId?: number }).objectId;
    const exports = which === "judged" ? 0 : made(send({ kind: "copy", objectId: 0, name: "" }));
    if (exports === undefined || (exports === 0 && which === "fresh")) throw broken();
    const objects = new Map<number, number | undefined>();
    const defined = (field: string, value: unknown): unknown =>
      field === "$defined" ? place.define(this.sources.get(value as number)!) : value;
    return (call, asked = call.asked) => {
      const request = JSON.parse(asked, defined) as GuestRequest;
      const objectId = request.objectId === 0 ? exports : objects.get(request.objectId);
      if (objectId === undefined) throw broken();
      const said = send({ ...request, objectId });
      if (request.kind === "create") objects.set(call.objectId, made(said));
      return said;
    };
  };

  /** Resets the answer's step budget. */
  grant(): void {
    this.stopped = undefined;
    this.ask({ kind: "grant", objectId: 0, name: "", steps: this.steps });
  }

  /** Runs one check on a fresh budget. Rethrows a budget error even if a simulation or the check has caught it. */
  inOneCheck<Result>(run: () => Result): Result {
    this.grant();
    let result: Result;
    try {
      result = run();
    } catch (error) {
      throw this.stopped ?? error;
    }
    // A result obtained after the answer was stopped is meaningless.
    if (this.stopped !== undefined) throw this.stopped;
    return result;
  }

  value(request: GuestRequest): Data {
    const reply = this.ask(request);
    if (reply.kind !== "value") throw broken();
    return (reply.value ?? null) as Data;
  }

  has(objectId: number, name: string): boolean {
    if (this.stopped !== undefined) throw this.stopped;
    const key = `${objectId} ${name}`;
    if (this.found.has(key)) return true;
    const reply = this.ask({ kind: "has", objectId, name });
    const has = reply.kind === "has" && reply.has === true;
    if (has) this.found.add(key);
    return has;
  }

  printed(): readonly string[] {
    const reply = parsed(this.place.send("printed"));
    return reply.kind === "printed" && Array.isArray(reply.lines) ? reply.lines.slice(0, 101).map(String) : [];
  }

  /** Encodes arguments for the guest, and defines each `Code` among them in its realm. */
  arguments(args: readonly Argument[]): readonly unknown[] {
    return args.map((argument) => this.argument(argument));
  }

  private argument(argument: Argument): unknown {
    if (argument === undefined) return { $undefined: true };
    // A random generator has state, so each use gets its own instance.
    if (isCode(argument)) {
      const $defined = this.place.define(argument.$code);
      this.sources.set($defined, argument.$code);
      return { $defined };
    }
    if (typeof argument !== "object" || argument === null) return argument;
    if (Array.isArray(argument)) return this.arguments(argument as readonly Argument[]);
    return Object.fromEntries(
      Object.entries(argument).map(([field, item]) => [field, this.argument(item as Argument)]),
    );
  }

  /** Runs a handler in the guest, then applies its state changes and effects here. */
  handle(objectId: number, name: string, args: readonly unknown[]): unknown {
    const at = args.findIndex((argument) => isOut(argument));
    const out = at === -1 ? undefined : (args[at] as OutLike);
    const draft = isDraft(args[0]) ? args[0] : undefined;
    const given = args.map((argument, index) =>
      index === at ? null : argument === undefined ? { $undefined: true } : argument,
    );
    const told: unknown[] = [];
    for (;;) {
      const reply = this.ask({
        kind: "handle",
        objectId,
        name,
        args: given,
        out: at,
        draft: draft !== undefined,
        told,
      });
      if (reply.kind === "asks" && out && told.length < 10_000) {
        told.push(answered(out, reply.asks));
        continue;
      }
      if (reply.kind !== "handled" || !Array.isArray(reply.effects)) throw broken();
      if (draft) replaceFields(draft, reply.state);
      for (const effect of reply.effects as readonly unknown[]) replay(out, effect);
      return reply.nothing === true ? undefined : reply.value;
    }
  }
}

type OutLike = { readonly localTime: unknown } & Readonly<Record<string, (...args: unknown[]) => unknown>>;

function isOut(value: unknown): value is OutLike {
  return typeof value === "object" && value !== null && typeof (value as { send?: unknown }).send === "function";
}

type Draft = Record<string, unknown> | unknown[];

function isDraft(value: unknown): value is Draft {
  return typeof value === "object" && value !== null && !isOut(value) && !Object.isFrozen(value);
}

/** Answers a guest's query: the clock, a random choice, or whether a guard has been knocked out. */
function answered(out: OutLike, asks: unknown): unknown {
  if (!Array.isArray(asks)) throw broken();
  const [method, first, second] = asks as readonly unknown[];
  if (method === "localTime") return out.localTime;
  if (method === "guard") return out["guard"]!(String(first), second === true);
  if (method !== "choose" || typeof first !== "number" || !(first >= 0 && first <= 100_000)) throw broken();
  return out["choose"]!(Array.from({ length: first }, (_, index) => index));
}

const effectMethods = new Set(["send", "setTimer", "cancelTimer", "save", "invoke", "complete"]);

function replay(out: OutLike | undefined, effect: unknown): void {
  if (!Array.isArray(effect) || !out) throw broken();
  const [method, ...args] = effect as readonly unknown[];
  if (typeof method !== "string" || !effectMethods.has(method)) throw broken();
  out[method]!(...args);
}

/** Copies the new state into the draft. Unchanged fields keep their identity, so a save costs only the changes. */
function replaceFields(draft: Draft, state: unknown): void {
  if (typeof state !== "object" || state === null || Array.isArray(state) !== Array.isArray(draft)) throw broken();
  if (Array.isArray(draft)) {
    draft.splice(0, draft.length, ...(state as unknown[]));
    return;
  }
  const next = state as Readonly<Record<string, unknown>>;
  for (const field of Object.keys(draft)) if (!Object.hasOwn(next, field)) delete draft[field];
  for (const [field, value] of Object.entries(next)) {
    if (!Object.hasOwn(draft, field) || !isSame(draft[field], value)) draft[field] = value;
  }
}

/** `sameData` with a fast path by JSON: reordered fields give a text of the same length. */
function isSame(before: unknown, now: unknown): boolean {
  if (before === now) return true;
  const [one, other] = [JSON.stringify(before), JSON.stringify(now)];
  return one === other || (one?.length === other?.length && sameData(before, now));
}

/** The nesting limit of a reply. A `__proto__` field is refused too, since it could set a prototype. */
const deepest = 210;

function parsed(text: string): GuestReply {
  let reply: unknown;
  try {
    reply = JSON.parse(text);
  } catch {
    throw broken();
  }
  if (typeof reply !== "object" || reply === null || !(isPlainlyTame(text) || isTame(reply, 0))) throw broken();
  return reply as GuestReply;
}

/** Fast path: a short reply cannot be too deep. Escapes are excluded, since `\u005f` could hide `__proto__`. */
const isPlainlyTame = (text: string): boolean =>
  text.length < 2 * deepest && !text.includes("__proto__") && !text.includes("\\u");

function isTame(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  if (depth > deepest || Object.hasOwn(value, "__proto__")) return false;
  for (const item of Object.values(value)) if (!isTame(item, depth + 1)) return false;
  return true;
}

const faults: readonly string[] = [
  "missing",
  "threw",
  "changed an argument",
  "not plain data",
  "out of time",
  "does not load",
];

function faultOf(fault: unknown): AnswerFault {
  return (faults.includes(String(fault)) ? fault : "threw") as AnswerFault;
}

/** The message for an exhausted budget. It names the current call, although all calls of a check share the budget. */
function endless({ kind, name }: GuestRequest, steps: number): string {
  const what = kind === "load" ? "the answer" : name || "the answer";
  const many = `${Math.round(steps / 1e6)} million steps (turns of loops, and calls)`;
  return `${what} was stopped: the answer took more than ${many} in one check; look for a loop that never ends`;
}

function broken(): AnswerError {
  return new AnswerError("threw", "the answer broke what it runs on");
}
