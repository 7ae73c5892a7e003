/**
 * Runs a sequential node's generators, one for its main code and one for each request that it serves. A generator
 * cannot be copied, so the state holds a journal of its inputs, and replaying that journal restores it. That is only
 * needed where a run branches: otherwise the generator itself is still there, and goes on.
 */
import { frozenCopy, sameData, thawedCopy } from "../model/data";
import { printed } from "../options/errors";
import type { Data, Millis, NodeId, Out } from "../protocol";
import type { Diagnostics } from "../step/types";
import { appended, emptyJournal, entriesOf } from "./journal";
import type { Journal } from "./journal";
import { outcomeOf, runLocal } from "./local";
import type { LocalEntry, ThrownErrors } from "./local";
import { callId, noteResult, replyTo } from "./messages";
import type { Answered, CallRequest } from "./messages";
import { isSteps, remark, watchingOperations } from "./operation";
import type { Steps, StepWish } from "./steps";

/** One running generator. `request` is null for the main code. */
export type Task = { readonly from: NodeId; readonly request: CallRequest | null; journal: Journal };

/** An open call, or a sleep, which has no request. */
export type Wait = {
  readonly task: number;
  readonly ticket: number;
  readonly to: NodeId;
  readonly request: CallRequest | null;
};

/** The execution state of a sequential node. Free slots in its lists are null. */
export type Running = {
  readonly self: NodeId;
  readonly boot: number;
  calls: number;
  tasks: (Task | null)[];
  /** The open calls and sleeps, by slot. */
  waits: (Wait | null)[];
  /** The deduplication table; null unless `once` is set. */
  answered: Answered | null;
};

/**
 * A sequential node's saved data. The boot count prevents a reply to a call before a crash from matching a new call.
 */
export type SequentialSaved = { readonly boot: number; readonly data: Data };

/** A generator, and how many tickets it has been given. */
interface Live {
  readonly steps: Steps<unknown>;
  tickets: number;
}

/** The code and caches that all nodes of a protocol share. */
export interface Program {
  readonly retryMs: Millis;
  begin(self: NodeId, task: Task): Steps<unknown>;
  /**
   * Suspended generators, keyed by the identity of their journals. Resuming removes one, so no other branch finds it.
   */
  readonly waiting: WeakMap<Journal, Live>;
  readonly errors: ThrownErrors;
}

/** This many commands without a wait are taken for a loop that never ends. */
const inARowMax = 10_000;

/** One step of a sequential node. */
export class Tasks {
  private readonly running: Running;

  constructor(
    private readonly program: Program,
    private readonly state: { readonly running: Running },
    private readonly out: Out<Data, string, Data> & Diagnostics,
  ) {
    this.running = state.running;
  }

  start(from: NodeId, request: CallRequest | null): void {
    const task = { from, request, journal: emptyJournal() };
    const place = freePlace(this.running.tasks);
    this.running.tasks[place] = task;
    watchingOperations(this.out, () => this.goOn(place, { steps: this.begin(task), tickets: 0 }, undefined));
  }

  hearReply(from: NodeId, reply: CallRequest): void {
    const slot = this.running.waits.findIndex(
      (wait) => wait?.request && wait.to === from && wait.request["id"] === reply["id"],
    );
    if (slot < 0) return;
    this.out.cancelTimer(timerOf(this.running.waits[slot]!, slot));
    this.resume(slot, reply["result"] ?? null);
  }

  fire(timer: string): void {
    const slot = Number(timer.split(" ")[1] ?? 0);
    const wait = this.running.waits[slot];
    if (wait?.request) this.ask(wait, slot);
    else if (wait) this.resume(slot, null);
  }

  private begin(task: Task): Steps<unknown> {
    const steps = this.program.begin(this.running.self, task) as Steps<unknown> | undefined;
    if (isSteps(steps)) return steps[Symbol.iterator]();
    throw new TypeError(`${task.request?.kind ?? "main"} is a plain function; write it as a generator, with a star`);
  }

  private resume(slot: number, result: Data): void {
    const { task: place, ticket } = this.running.waits[slot]!;
    const task = this.running.tasks[place]!;
    const live = this.program.waiting.get(task.journal) ?? watchingOperations({}, () => this.replayed(place));
    this.program.waiting.delete(task.journal);
    release(this.running.waits, slot);
    task.journal = appended(task.journal, [ticket, result]);
    watchingOperations(this.out, () => this.goOn(place, live, [ticket, thawedCopy(result)]));
  }

  private goOn(place: number, live: Live, given: unknown): void {
    const task = this.running.tasks[place]!;
    let answer = given;
    for (let count = 0; count < inARowMax; count++) {
      const next = live.steps.next(answer);
      if (next.done) return this.end(place, next.value);
      const wish = checked(next.value);
      if (wish.kind === "refuse") throw wish.error;
      if (wish.kind === "wait") return void this.program.waiting.set(task.journal, live);
      if (wish.kind === "call" || wish.kind === "sleep") answer = this.open(place, live.tickets++, wish);
      else if (wish.kind === "local") answer = this.local(task, wish);
      else answer = this.cancel(place, wish.tickets);
    }
    throw new RangeError(`the code took ${inARowMax} steps without waiting; a loop needs a call or node.sleep(…)`);
  }

  private local(task: Task, { run }: Extract<StepWish, { kind: "local" }>): unknown {
    this.out.inspectLocal?.(run);
    const entry = runLocal(run, this.state, this.out, this.program.errors);
    task.journal = appended(task.journal, entry);
    return outcomeOf(entry, this.program.errors);
  }

  private open(task: number, ticket: number, wish: Extract<StepWish, { kind: "call" | "sleep" }>): number {
    const { running } = this;
    const slot = freePlace(running.waits);
    if (wish.kind === "sleep") {
      const wait = (running.waits[slot] = { task, ticket, to: "", request: null });
      this.out.setTimer(timerOf(wait, slot), [wish.ms, wish.maxMs ?? wish.ms]);
    } else {
      const request = frozenCopy({ ...wish.request, id: callId(running.boot, ++running.calls, slot) }, "request");
      this.ask((running.waits[slot] = { task, ticket, to: wish.to, request }), slot);
    }
    return ticket;
  }

  private ask(wait: Wait, slot: number): void {
    this.out.send(wait.to, wait.request);
    this.out.setTimer(timerOf(wait, slot), [this.program.retryMs, this.program.retryMs]);
  }

  private cancel(task: number, tickets: readonly number[]): void {
    for (const [slot, wait] of this.running.waits.entries()) {
      if (wait?.task !== task || !tickets.includes(wait.ticket)) continue;
      this.out.cancelTimer(timerOf(wait, slot));
      release(this.running.waits, slot);
    }
  }

  private end(place: number, returned: unknown): void {
    const { tasks, answered } = this.running;
    const { from, request } = tasks[place]!;
    release(tasks, place);
    const id = request?.["id"];
    if (isSteps(returned)) {
      const text = `${request?.kind ?? "main"} returned a call or a generator without running it; write return yield* …`;
      if (id !== undefined) throw new TypeError(text);
      remark(text);
    }
    if (id === undefined) return;
    const result = frozenCopy(nothingAsNull(returned), "the result");
    if (answered) noteResult(answered, from, id, result, request!.kind);
    this.out.send(from, replyTo(id, result));
  }

  /** Replays a task's code up to where it waits, without any effects. */
  private replayed(place: number): Live {
    const task = this.running.tasks[place]!;
    const entries = entriesOf(task.journal);
    const steps = this.begin(task);
    const opened: StepWish[] = [];
    let used = 0;
    let next = steps.next();
    while (!next.done && used <= entries.length && !(next.value.kind === "wait" && used === entries.length)) {
      const wish = next.value;
      if (wish.kind === "call" || wish.kind === "sleep") next = steps.next(opened.push(wish) - 1);
      else if (wish.kind === "cancel") next = steps.next();
      else if (wish.kind === "local") next = steps.next(outcomeOf(entries[used++] as LocalEntry, this.program.errors));
      else if (wish.kind === "wait" && isWakeup(entries[used], wish.tickets))
        next = steps.next(thawedCopy(entries[used++]));
      else throw new Error(replayDiffers);
    }
    const waits = this.running.waits.filter((wait) => wait?.task === place);
    if (!next.done && used === entries.length && waits.every((wait) => isSameWait(wait!, opened[wait!.ticket])))
      return { steps, tickets: opened.length };
    throw new Error(replayDiffers);
  }
}

const replayDiffers =
  "the code did something else when it was run again on the same replies. A replay does not keep the order of an " +
  "object's fields: loop over Object.keys(…).sort(). Nor does it restore variables that other code changes: keep " +
  "those in the node's state, and return them from node.local(…)";

const isWakeup = (entry: Data | undefined, tickets: readonly number[]): boolean =>
  Array.isArray(entry) && entry.length === 2 && tickets.includes(entry[0]);

/**
 * Steps that return nothing give undefined, also in the lists of `node.all` and `node.first`; a message has null for
 * that.
 */
function nothingAsNull(result: unknown, depth = 0): Data {
  // A list that contains itself is left for `frozenCopy` to refuse.
  const isList = Array.isArray(result) && depth < 4;
  return isList ? result.map((item) => nothingAsNull(item, depth + 1)) : ((result ?? null) as Data);
}

function isSameWait({ to, request }: Wait, wish: StepWish | undefined): boolean {
  if (request === null) return wish?.kind === "sleep";
  return wish?.kind === "call" && wish.to === to && sameData({ ...wish.request, id: request["id"] }, request);
}

function checked(wish: StepWish | undefined): StepWish {
  if (["call", "sleep", "wait", "cancel", "local", "refuse"].includes(wish?.kind ?? "")) return wish!;
  if (isSteps(wish)) throw new TypeError("the code has a yield without its star; write yield* before each call");
  throw new TypeError(`the code yielded ${printed(wish)}; it may only use yield* with a call or a method of its node`);
}

function timerOf({ request }: Wait, slot: number): string {
  const name = request ? "retry" : "sleep";
  return slot === 0 ? name : `${name} ${slot}`;
}

function freePlace(list: readonly unknown[]): number {
  const place = list.indexOf(null);
  return place < 0 ? list.length : place;
}

/** Frees a slot and trims trailing nulls, so that equal situations are equal states. */
function release(list: unknown[], place: number): void {
  list[place] = null;
  while (list.at(-1) === null) list.pop();
}
