/**
 * Finds the lines that ran in each step, by replaying a run's handlers with coverage counters on. Only a kernel loads
 * the protocols with counters; elsewhere a step has no hits.
 */
import { ownField, sameData } from "../model/data";
import type { AnyProtocol, Data, NodeId } from "../protocol";
import { ownFields } from "../model/own-fields";
import { isService } from "../sequential/service";
import { HandlerError } from "../step";
import type { Transition } from "../step";
import { stepAgain } from "../trace/replay";
import type { Traced } from "../trace/replay";
import type { TraceEvent } from "../trace/trace";
import { briefly, changesBetween, Hits, isSame } from "./hits";
import { counting } from "./marks";
import type { CodeFile, RunLines, StepLines } from "./model";

/** A long run is processed in parts of this many events. */
export const partEvents = 5000;

/** A cell's counters carry its text. Those of the library's protocols carry only a key, since a page has these files. */
export type CountedFile = CodeFile | string;

/** @param around an event that the lines must cover */
export function linesOfRun(run: Traced, around = 0): RunLines<CountedFile> {
  const { events } = run.trace;
  const first = Math.floor(Math.min(around, events.length - 1) / partEvents) * partEvents;
  const last = Math.min(first + partEvents, events.length) - 1;
  const files: CountedFile[] = [];
  const hits = new Hits();
  const count = (file: CountedFile, site: number, outcome?: 0 | 1): void => {
    const known = files.indexOf(file);
    hits.add(known < 0 ? files.push(file) - 1 : known, site, outcome);
  };
  const states = new Map<NodeId, Data>();
  const steps: StepLines[] = [];
  const lines = { files, steps, ...(events.length > partEvents ? { part: [first, last] as const } : {}) };
  /** @returns whether the handler has done the same as before */
  const replay = (index: number): boolean => {
    const event = events[index]!;
    if (event.kind === "crash") states.delete(event.node);
    if (!isHandled(event) || !ownField(run.protocols, event.node)) return true;
    const { node, at, effectsKept } = event;
    const before = states.get(node) ?? null;
    const done = attempt(() => stepAgain(run, before, event));
    if (!isAsRecorded(events, index, done)) return false;
    if (done) states.set(node, done.state);
    if (index < first) return true;
    const note = !done ? "The handler failed in this step." : effectsKept === undefined ? undefined : crashed(node);
    const ran = hits.take();
    const silence = ran.length === 0 && done ? silenceOf(run.protocols[node]!, event, done.state) : undefined;
    steps.push({
      event: index,
      node,
      when: run.trace.time === "ms" ? `${Number(at.toFixed(1))} ms` : `step ${at}`,
      hits: ran,
      changes: done ? changesBetween(ownFields(before), ownFields(done.state)) : [],
      ...(event.kind === "deliver" ? { locals: [`from ${event.from}: ${briefly(event.message)}`] } : {}),
      ...(silence === undefined ? {} : { silence }),
      ...(note === undefined ? {} : { note }),
    });
    return true;
  };
  const firstOther = (from: number, to: number): number | undefined => {
    for (let index = from; index <= to; index++) if (!replay(index)) return index;
    return undefined;
  };
  const differsAt = firstOther(0, first - 1) ?? counting(count, () => firstOther(first, last));
  return differsAt === undefined ? lines : { ...lines, differsAt };
}

/** Explains a step of sequential code or of a service in which only library code ran. */
function silenceOf(protocol: AnyProtocol, event: Handled, state: Data): string | undefined {
  const { node } = event;
  if (isService(protocol)) {
    if (event.kind === "start")
      return `${node} starts with ${event.saved === null ? "its first state" : "the state on its disk"}.`;
    return `The library handles this request for ${node}, a ${protocol.name}, in one atomic step.`;
  }
  const waits = protocol.view?.(state).fields?.["waits for"];
  if (typeof waits !== "string") return undefined;
  if (waits === "nothing") return `${node} has no further line to run, and waits for nothing.`;
  if (event.kind === "timer" && event.timer.startsWith("retry"))
    return `${node} has had no reply, so it sends its call again. Its code still waits for ${waits}.`;
  return `No line of ${node}'s code begins in this step. It waits for ${waits}.`;
}

const crashed = (node: NodeId): string => `${node} crashed during this step, so only some of its effects took place.`;

type Handled = Extract<TraceEvent, { kind: "start" | "timer" | "deliver" }>;

function isHandled(event: TraceEvent): event is Handled {
  return event.kind === "start" || event.kind === "timer" || event.kind === "deliver";
}

/** Undefined where the handler fails. */
function attempt(perform: () => Transition): Transition | undefined {
  try {
    return perform();
  } catch (error) {
    if (error instanceof HandlerError) return undefined;
    throw error;
  }
}

/** Whether a handler has sent and saved what the trace says, and has failed only where it failed before. */
function isAsRecorded(events: readonly TraceEvent[], index: number, done: Transition | undefined): boolean {
  const { node, effectsKept } = events[index] as TraceEvent & { readonly node: NodeId; readonly effectsKept?: number };
  const [sent, saved]: [Data[], Data[]] = [[], []];
  for (let at = index + 1; at < events.length && !isHandled(events[at]!); at++) {
    const event = events[at]!;
    if (event.kind === "fail") return true;
    if (event.kind === "send" && event.node === node) sent.push([event.to, event.message]);
    // After a disk fault, the disk's content differs from what the node saved.
    if (event.kind === "save" && event.node === node && !event.fate) saved.push(event.saved);
  }
  if (!done) return false;
  const effects = done.effects.slice(0, effectsKept);
  const sends = effects.flatMap((effect) => (effect.kind === "send" ? [[effect.to, effect.message]] : []));
  const saves = effects.flatMap((effect) => (effect.kind === "save" ? [effect.saved] : []));
  // The first test is quicker, and nearly always enough.
  const isEqual = (one: Data, other: Data): boolean => isSame(one, other) || sameData(one, other);
  return isEqual(sends, sent) && saved.every((one) => saves.some((other) => isEqual(one, other)));
}
