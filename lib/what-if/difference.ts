/**
 * How two futures differ, in sentences that matter to a reader: an answer that a client gets, a decision, a new leader, a
 * property that fails. Only where all these are the same do times and states count, and then single messages: they differ
 * in every second run and say little.
 */
import { canonical } from "../model/data";
import { changes } from "../draw/space/changes";
import { brief, data, operation as called, timeText } from "../draw/words";
import type { Data, NodeId, NodeView } from "../protocol";
import type { Traced } from "../trace/replay";
import type { Difference } from "./messages";

/** What became of one thing in a run, for example of C's role: in order, each once. */
interface Turn {
  readonly at: number;
  readonly event: number;
  /** What is compared. */
  readonly key: string;
  /** Whom it is about, `C`, and what happens: `becomes leader`, `became leader`. */
  readonly who: string;
  readonly does: string;
  readonly did: string;
  /** The sentence for a run in which it does not happen. */
  readonly never: string;
  /** Said after the time: why a property is broken. */
  readonly why?: string;
  /** A consequence that needs no telling: a leader that crashes leads no more. */
  readonly isObvious?: boolean;
}

type Turns = Map<string, Turn[]>;

/** For every node, client and property the first thing that went another way, earliest first. */
export function differencesBetween(original: Traced, changed: Traced): readonly Difference[] {
  const words = new Words(original, changed);
  const outcomes = [outcomesOf(original), outcomesOf(changed)] as const;
  const levels = [
    () => compared(...outcomes, words),
    () => [...delays(...outcomes, words), ...compared(statesOf(original), statesOf(changed), words)],
    () => compared(messagesOf(original), messagesOf(changed), words),
  ];
  for (const level of levels) {
    const found = level();
    if (found.length > 0) return found.toSorted((first, second) => first.at - second.at);
  }
  return [];
}

function compared(before: Turns, after: Turns, words: Words): readonly Difference[] {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((subject) => {
    const [one = [], other = []] = [before.get(subject), after.get(subject)];
    const index = (one.length > other.length ? one : other).findIndex((_, at) => one[at]?.key !== other[at]?.key);
    const [was, is] = [one[index], other[index]];
    return index < 0 || (is?.isObvious && !was) ? [] : words.difference(was, is);
  });
}

/** The same outcomes at other times. Less than this is only another draw of the latencies. */
const noticeable = 0.05;

function delays(before: Turns, after: Turns, words: Words): readonly Difference[] {
  return [...after].flatMap(([subject, turns]) => {
    const pairs = turns.map((is, index) => [before.get(subject)?.[index], is] as const);
    const [was, is] = pairs.find(([one, other]) => one && Math.abs(one.at - other.at) > noticeable * one.at) ?? [];
    return was && is && !is.isObvious ? words.difference(was, is) : [];
  });
}

class Words {
  constructor(
    private readonly original: Traced,
    private readonly changed: Traced,
  ) {}

  difference(was: Turn | undefined, is: Turn | undefined): Difference {
    return {
      at: Math.min(was?.at ?? Infinity, is?.at ?? Infinity),
      text: this.sentences(was, is),
      changed: is && `${is.who} ${is.does} ${when(this.changed, is)}`,
      original: was && `${was.who} ${was.does} ${when(this.original, was)}`,
      where: is ? { run: "after", event: is.event } : { run: "before", event: was!.event },
    };
  }

  private sentences(was: Turn | undefined, is: Turn | undefined): string {
    const [then, now] = [was && when(this.original, was), is && when(this.changed, is)];
    if (!is) return `${was!.never}. Before the change, it ${was!.did} ${then}${was!.why ?? ""}.`;
    const verb = (adverb: string): string => is.does.replace(/^(is )?/, `$1${adverb} `);
    if (!was) return `${is.who} ${verb("now")} ${now}${is.why ?? ""}.`;
    if (was.key === is.key) return `${is.who} ${verb("still")}, but ${now} instead of ${then}.`;
    return `${is.who} ${verb("now")} ${now}. Before the change, it ${was.did} ${then}.`;
  }
}

function when({ trace }: Traced, { at }: Turn): string {
  return `at ${timeText(trace.time, Math.round(at * 10) / 10)}`;
}

function add(turns: Turns, subject: string, turn: Turn): void {
  const list = turns.get(subject);
  if (!list) turns.set(subject, [turn]);
  else if (list.at(-1)!.key !== turn.key) list.push(turn);
}

const leading = new Set(["leader", "coordinator", "primary", "master", "sequencer", "holder"]);

/** What happened to every node's role and decision, to every operation of a client, and to the properties. */
function outcomesOf(run: Traced): Turns {
  const turns: Turns = new Map();
  const { events } = run.trace;
  const views = new Map<NodeId, NodeView | undefined>();
  for (const { event, node: who, view } of changes(run)) {
    const last = views.get(who);
    views.set(who, view);
    // Nearly every event leaves both as they were.
    if (view && last && view.role === last.role && view.decided === last.decided) continue;
    const place = { at: events[event]!.at, event, who };
    if (view?.decided !== undefined) {
      const value = data(view.decided, 40);
      const words = { does: `decides ${value}`, did: `decided ${value}`, never: `${who} does not decide ${value}` };
      add(turns, `decision ${who}`, { ...place, key: canonical(view.decided), ...words });
    }
    const [role = "", held = ""] = [view?.role, turns.get(`lead ${who}`)?.at(-1)?.key];
    // A role that a node only passes through is no turn that a reader waits for.
    if (leading.has(role)) {
      const words = { does: `becomes ${role}`, did: `became ${role}`, never: `${who} does not become ${role}` };
      add(turns, `lead ${who}`, { ...place, key: role, ...words });
    } else if (held !== "") {
      const words = view ? { does: `steps down as ${held}`, did: "stepped down" } : { does: "crashes", did: "crashed" };
      add(turns, `lead ${who}`, { ...place, key: "", ...words, never: `${who} stays ${held}`, isObvious: !view });
    }
  }
  addOperations(turns, run);
  for (const [event, one] of events.entries()) {
    if (one.kind !== "violation" && one.kind !== "fail") continue;
    const [, property, why = one.what] = (one.kind === "violation" && /^(.+?): (.*)$/s.exec(one.what)) || [];
    const who = one.kind === "fail" ? "A handler" : property ? `The property “${property}”` : "A property";
    const words = { does: "fails", did: "failed", never: `${who} no longer fails`, why: `: ${why.replace(/\.$/, "")}` };
    add(turns, who, { at: one.at, event, key: who, who, ...words });
  }
  return turns;
}

/** Which operation is begun first may differ: each is known by its client and its place there. */
function addOperations(turns: Turns, { trace: { events } }: Traced): void {
  const operations = new Map<number, { readonly subject: string; readonly who: string }>();
  const begun = new Map<NodeId, number>();
  for (const [event, one] of events.entries()) {
    if (one.kind === "invoke") {
      const place = (begun.get(one.node) ?? 0) + 1;
      begun.set(one.node, place);
      const who = `${one.node}'s “${called(one.operation, 30).replace(/^\{(.*)\}$/, "$1")}”`;
      operations.set(one.op, { subject: `operation ${one.node} ${place}`, who });
    } else if (one.kind === "complete") {
      const { subject, who } = operations.get(one.op)!;
      const result = one.result === null ? "nothing" : data(one.result, 40);
      const isWrite = one.result === null && /“(?:put|write|set)\b/.test(who);
      const words = isWrite
        ? { does: "is acknowledged", did: "was acknowledged" }
        : { does: `returns ${result}`, did: `returned ${result}` };
      add(turns, subject, {
        at: one.at,
        event,
        key: canonical(one.result),
        who,
        ...words,
        never: `${who} gets no answer`,
      });
    }
  }
}

/** The values that each field of each node takes, one after the other. */
function statesOf(run: Traced): Turns {
  const turns: Turns = new Map();
  for (const { event, node, view } of changes(run)) {
    for (const [name, value] of Object.entries(view?.fields ?? {})) {
      const [subject, key] = [JSON.stringify([node, name]), canonical(value as Data)];
      if (turns.get(subject)?.at(-1)?.key === key) continue;
      const [who, text] = [`${node}'s “${name}”`, value === null ? "empty" : data(value as Data, 40)];
      const words = { does: `becomes ${text}`, did: `became ${text}`, never: `${who} does not become ${text}` };
      add(turns, subject, { at: run.trace.events[event]!.at, event, key, who, ...words });
    }
  }
  return turns;
}

/** What arrives on each link, one after the other. */
function messagesOf({ trace: { events } }: Traced): Turns {
  const turns: Turns = new Map();
  for (const [event, one] of events.entries()) {
    if (one.kind !== "deliver") continue;
    const [subject, what] = [JSON.stringify([one.from, one.node]), `${brief(one.message)} from ${one.from}`];
    const count = turns.get(subject)?.length ?? 0;
    const key = `${count} ${canonical(one.message)}`;
    const never = `${one.node} receives ${count === 0 ? "nothing" : "one message fewer"} from ${one.from}`;
    add(turns, subject, {
      at: one.at,
      event,
      key,
      who: one.node,
      does: `receives ${what}`,
      did: `received ${what}`,
      never,
    });
  }
  return turns;
}
