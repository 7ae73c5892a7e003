/** A protocol's run in words, and as a trace: the same that a simulation writes, with steps for time. */
import { sameData } from "../../model/data";
import type { Bound, FaultBounds } from "../../options/fault-bounds";
import type { Data, NodeId } from "../../protocol";
import { ownFields } from "../../sequential/own-fields";
import type { Effect, HandlerError } from "../../step";
import { snapshots, viewOf } from "../../trace/replay";
import type { Traced } from "../../trace/replay";
import { dataText, messageText } from "../../trace/text";
import type { TraceEvent } from "../../trace/trace";
import { PrintedRun, withConclusion } from "./exploration";
import type { Conclusion, Counterexample } from "./exploration";
import type { WayOn } from "./graph";
import { withoutGuards } from "./guards";
import type { Outcome } from "./handlers";
import { aliasAdvice, aliasesIn } from "./hidden-state";
import type { Setting } from "./options";
import type { Path } from "./subject";
import type { Doing, ProtocolRows } from "./protocol-rows";
import { counted } from "../../text/plural";

/** Builds the counterexample for a path, whose last part is the continuation `wayOn`. */
export function tell(
  subject: ProtocolRows,
  { steps, states }: Path<readonly Doing[]>,
  concludeHere: () => Conclusion,
  wayOn: WayOn | undefined,
): Counterexample {
  const { nodes, protocols, knockedOut, network, properties } = subject.setting;
  const teller = new Teller(subject);
  const { events, lines } = teller;
  // No node can restart in step 1, so these are first boots with crashes in them. They replace those of step 0.
  const crashesInBoot = steps[1]?.[0]!.action.kind === "restart";
  for (const [at, state] of states.entries()) {
    if (crashesInBoot && at === 0) continue;
    subject.states.load(state);
    for (const doing of steps[at]!) teller.add(doing, crashesInBoot && at === 1 ? 0 : at);
    if (at === 1) lines.push(lines.splice(0).join("; "));
    teller.reconcile(at);
  }
  const after = wayOn?.states.length ?? 0;
  const last = states.length - after - 1;
  if (last >= 0) subject.states.load(states[last]!);
  const conclusion = concludeHere();
  const { error } = conclusion;
  const at = error ? last + 1 : last;
  if (error) events.push(failedEvent(error, at, teller.idOf(error)));
  if (error && at > 0) lines.push(error.message);
  const node = error?.node ?? (at === 0 ? undefined : nodes[(steps[at]!.find(isInterrupted) ?? steps[at]![0]!).node]);
  const origin = `found by explore: ${subject.text}`;
  const traced: Traced = {
    trace: { nodes, time: "steps", events: withConclusion(events, conclusion, at, node), origin },
    protocols: Object.fromEntries(nodes.map((name, place) => [name, withoutGuards(protocols[place]!, knockedOut)])),
    watched: properties,
    isOrdered: network === "ordered",
  };
  if (last >= 0) confirm(subject, traced, states.at(-1)!);
  const sequel = wayOn && {
    lines: lines.slice(at),
    end: wayOn.end,
    reasons: nodes.map((_, place) => reasonOf(subject, place, teller, wayOn.end)),
  };
  return new PrintedRun(traced, conclusion, lines.slice(0, at), at, sequel, teller.opening);
}

const isInterrupted = ({ action }: Doing): boolean => "outcome" in action && action.outcome.effectsKept !== undefined;

/** Why a node gets no further in the current row: what can still happen to it, and what it has missed. */
function reasonOf(subject: ProtocolRows, place: number, teller: Teller, end: WayOn["end"]): string {
  const { setting, catalogue, states } = subject;
  const name = setting.nodes[place]!;
  const { cells } = subject.nodes[place]!;
  const cell = states.get(place);
  const isOver = end === "over" || end === "only faults";
  if (cells.isDown(cell)) return `${name} is down${isOver ? ", and cannot restart" : ""}.`;
  const timers = cells.timers(cell).map((timer) => `its timer ${timer.name}`);
  const coming = catalogue.inboxes.next(cells.inbox(cell)).map((message) => {
    const envelope = catalogue.envelope(message, place);
    return `${messageText(envelope.message)} from ${envelope.from}`;
  });
  const left = [...timers, ...coming];
  const sentences = [`${name} has no timer, and no message is on its way to it`];
  if (left.length > 0)
    sentences[0] = `${name} has only ${some(left)} left${isOver ? ", which cannot change anything" : ""}`;
  const lost = teller.events.flatMap((event) =>
    event.kind === "lose" && event.to === name
      ? `${messageText(event.message)} from ${event.from} (step ${event.at})`
      : [],
  );
  if (lost.length > 0) sentences.push(`It missed ${some(lost)}`);
  if (teller.ignored[place]!.length > 0) sentences.push(`It ignored ${some(teller.ignored[place]!)}`);
  const state = cells.state(cell);
  const isScript = place >= setting.members.length;
  if (!isScript) sentences.push(`Its state is ${dataText(viewOf(setting.protocols[place], state).fields ?? state)}`);
  return `${sentences.join(". ")}.`;
}

/** `a, b and c`, or `a, b and 7 more`. */
function some(items: readonly string[]): string {
  const shown = items.length > 3 ? [...items.slice(0, 2), `${items.length - 2} more`] : items;
  return shown.length === 1 ? shown[0]! : `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)!}`;
}

/** Plays a run again from its trace alone, and compares where each node ends. */
function confirm({ states, world }: ProtocolRows, run: Traced, last: number): void {
  states.load(last);
  const replayed = snapshots(run);
  for (const node of world.nodes) {
    const state = replayed.findLast((snapshot) => snapshot.node === node)?.state ?? null;
    if (sameData(state, world.state(node))) continue;
    const aliases = replayed.flatMap((snapshot) => (snapshot.node === node ? aliasesIn(snapshot.state) : []));
    if (aliases.length > 0)
      throw new Error(`the run cannot be repeated: on ${node}, ${aliasAdvice([...new Set(aliases)])}`);
    throw new Error(
      `the run cannot be repeated: ${node} ends in ${JSON.stringify(state)} instead of ` +
        `${JSON.stringify(world.state(node))}; its protocol is not a pure function of its input`,
    );
  }
}

/** The event of a handler's run that ends with an error. Nothing of it took place: it has no state after it. */
function failedEvent(error: HandlerError, at: number, id: number): TraceEvent {
  const { input, node } = error;
  const handled = { at, node, effectsKept: 0 };
  if (input.kind === "start") return { kind: "start", ...handled, saved: input.saved };
  if (input.kind === "timer") return { kind: "timer", ...handled, timer: input.timer };
  return { kind: "deliver", ...handled, id, from: input.from, message: input.message };
}

class Teller {
  readonly events: TraceEvent[] = [];
  readonly lines: string[] = [];
  /** The first starts in which something is sent, in words. */
  readonly opening: string[] = [];
  /** For each node, the messages that it received without any effect, in words. */
  readonly ignored: string[][];
  /** The number of each node's state before the step being described. */
  private statesBefore: readonly number[] = [];
  /** For each node, the ids of messages on their way to it, oldest first, by the message's number. */
  private readonly onTheirWay: Map<number, number[]>[];
  private readonly arrived = new Set<number>();
  /** The sent messages by id, with their fields in the order in which the sender wrote them. */
  private readonly sent = new Map<number, Data>();
  private readonly openOperations: number[][];
  private lastMessage = 0;
  private lastOperation = 0;

  constructor(private readonly subject: ProtocolRows) {
    this.onTheirWay = subject.nodes.map(() => new Map<number, number[]>());
    this.ignored = subject.nodes.map(() => []);
    this.openOperations = subject.nodes.map(() => []);
  }

  private name(node: number): NodeId {
    return this.subject.setting.nodes[node]!;
  }

  add({ node, action }: Doing, at: number): void {
    const name = this.name(node);
    switch (action.kind) {
      case "restart": {
        const saved = this.savedBefore.get(node) ?? null;
        this.events.push({ kind: "start", node: name, at, saved, ...drawn(action.outcome) });
        return this.handled(node, at === 0 ? "" : `${name} restarts`, action.outcome, at);
      }
      case "timer":
        this.events.push({ kind: "timer", node: name, at, timer: action.timer, ...drawn(action.outcome) });
        return this.handled(node, `${name}'s timer ${action.timer} fires`, action.outcome, at);
      case "deliver":
        return this.deliver(node, action.message, action.stays, action.outcome, at);
      case "crash":
        return this.crash(node, action.savedLost, at);
      case "drop":
      case "down":
        return this.lose(node, action.message, action.kind, at);
    }
  }

  /** Each node's saved data, as of the steps described so far. */
  private readonly savedBefore = new Map<number, Data>();

  private deliver(node: number, message: number, stays: boolean, outcome: Outcome, at: number): void {
    const { from, to } = this.subject.catalogue.envelope(message, node);
    const persistent = this.subject.setting.network === "persistent";
    const ids = this.ids(node, message);
    const id = ids[0]!;
    const contents = this.sent.get(id)!;
    if (stays || this.arrived.has(id)) this.events.push({ kind: "duplicate", at, id, from, to });
    if (persistent) this.arrived.add(id);
    else if (!stays) ids.shift();
    this.events.push({ kind: "deliver", node: to, at, id, from, message: contents, ...drawn(outcome) });
    if (outcome.effects.length === 0 && outcome.state === this.statesBefore[node]) {
      this.ignored[node]!.push(`${messageText(contents)} from ${from} (step ${at})`);
    }
    const what = `${to} receives ${messageText(contents)} from ${from}`;
    this.handled(node, stays ? `${what}, and a copy is still on its way` : what, outcome, at);
  }

  private crash(node: number, savedLost: boolean, at: number): void {
    const name = this.name(node);
    this.events.push({ kind: "crash", node: name, at });
    if (savedLost) this.loseDisk(node, at);
    this.lines.push(savedLost ? `${name} crashes and loses its saved data` : `${name} crashes`);
  }

  private loseDisk(node: number, at: number): void {
    this.savedBefore.delete(node);
    this.events.push({ kind: "condition", node: this.name(node), at, what: "loses its saved data" });
  }

  private lose(node: number, message: number, why: "drop" | "down", at: number): void {
    const { from, to } = this.subject.catalogue.envelope(message, node);
    const id = this.ids(node, message).shift()!;
    const contents = this.sent.get(id)!;
    this.events.push({ kind: "lose", at, id, from, to, message: contents, why: why === "drop" ? "loss" : "down" });
    const what = `${messageText(contents)} from ${from} to ${to} is lost`;
    this.lines.push(why === "drop" ? what : `${what}: ${to} is down`);
  }

  private ids(node: number, message: number): number[] {
    const known = this.onTheirWay[node]!;
    if (!known.has(message)) known.set(message, []);
    return known.get(message)!;
  }

  /** Records a handler's effects, and the crash that interrupted them, if any. */
  private handled(node: number, what: string, outcome: Outcome, at: number): void {
    const name = this.name(node);
    const kept = outcome.effectsKept ?? outcome.effects.length;
    const texts = outcome.effects.slice(0, kept).flatMap((effect) => this.effect(node, effect, at) ?? []);
    if (outcome.effectsKept !== undefined) {
      this.events.push({ kind: "crash", node: name, at });
      if (outcome.savedLost) this.loseDisk(node, at);
      texts.push(
        `and crashes before it can do ${kept === 0 ? "anything" : "more"}${outcome.savedLost ? ", losing its saved data" : ""}`,
      );
    }
    if (what !== "" || outcome.effectsKept !== undefined)
      this.lines.push([what || `${name} starts`, ...texts].join(", "));
    else if (outcome.effects.some(({ kind }) => kind === "send"))
      this.opening.push([`${name} starts`, ...texts].join(", "));
  }

  /** Adds an effect's event to the trace and returns its description. Timer effects have neither. */
  private effect(node: number, effect: Effect, at: number): string | undefined {
    const name = this.name(node);
    switch (effect.kind) {
      case "send": {
        const id = ++this.lastMessage;
        this.sent.set(id, effect.message);
        const to = this.subject.setting.nodes.indexOf(effect.to);
        const message = this.subject.catalogue.message(node, this.subject.catalogue.values.intern(effect.message));
        this.events.push({ kind: "send", node: name, at, id, to: effect.to, message: effect.message });
        const ids = this.ids(to, message);
        if (this.subject.setting.network !== "persistent" || ids.length === 0) ids.push(id);
        return `sends ${messageText(effect.message)} to ${effect.to}`;
      }
      case "save":
        this.savedBefore.set(node, effect.saved);
        this.events.push({ kind: "save", node: name, at, saved: effect.saved });
        return `saves ${dataText(ownFields(effect.saved))}`;
      case "invoke": {
        const op = ++this.lastOperation;
        this.openOperations[node]!.push(op);
        this.events.push({ kind: "invoke", node: name, at, op, operation: effect.operation });
        return `calls ${dataText(effect.operation)}`;
      }
      case "complete": {
        const op = this.openOperations[node]!.pop()!;
        this.events.push({ kind: "complete", node: name, at, op, result: effect.result });
        return `gets the result ${dataText(effect.result)}`;
      }
      default:
        return undefined;
    }
  }

  /** Called after each step. Records as lost the messages that were removed because their receiver is down for good. */
  reconcile(at: number): void {
    const { catalogue, nodes, states } = this.subject;
    this.statesBefore = nodes.map(({ cells }, node) => cells.partsOf(states.get(node)).state);
    if (catalogue.setting.network === "persistent") return;
    for (const [node, known] of this.onTheirWay.entries()) {
      const inbox = catalogue.inboxes.contents(nodes[node]!.cells.inbox(states.get(node)));
      for (const [message, ids] of known) {
        const { from, to } = catalogue.envelope(message, node);
        const left = inbox.filter((other) => other === message).length;
        for (const id of ids.splice(0, ids.length - left)) {
          this.events.push({ kind: "lose", at, id, from, to, message: this.sent.get(id)!, why: "down" });
        }
      }
    }
  }

  /** The id of a message that is on its way, for an event that is added from outside. */
  idOf(error: HandlerError): number {
    if (error.input.kind !== "message") return 0;
    const { nodes } = this.subject.setting;
    const message = this.subject.catalogue.message(
      nodes.indexOf(error.input.from),
      this.subject.catalogue.values.intern(error.input.message),
    );
    return this.ids(nodes.indexOf(error.node), message)[0] ?? 0;
  }
}

/** An outcome's `choices` and `effectsKept` as trace fields, omitted if empty. */
function drawn({ choices, effectsKept }: Outcome): { choices?: readonly number[]; effectsKept?: number } {
  return {
    ...(choices.length === 0 ? {} : { choices }),
    ...(effectsKept === undefined ? {} : { effectsKept }),
  };
}

/** A one-line summary of the exploration's options. */
export function describe(setting: Setting): string {
  const names = [...new Set(setting.protocols.map((protocol) => protocol.name))].join(" + ");
  const count = setting.nodes.length;
  const parts = [`${names}, ${counted(count, "node")}`, `${setting.time} time`];
  parts.push(`${setting.network} network`);
  for (const [fault, bound] of Object.entries(setting.faults) as [keyof FaultBounds, Bound | undefined][]) {
    if (bound !== undefined && bound !== 0) parts.push(boundText(bound, faultWords[fault]));
  }
  if (setting.firings !== Infinity) parts.push(countText(setting.firings, ["timer firing", "timer firings"]));
  if (setting.knockedOut.size > 0)
    parts.push(`without ${[...setting.knockedOut].map((name) => `"${name}"`).join(", ")}`);
  for (const group of setting.symmetry) parts.push(`${group.join(", ")} interchangeable`);
  return parts.join("; ");
}

type Word = readonly [one: string, many: string];

const faultWords: { readonly [fault in keyof Required<FaultBounds>]: Word } = {
  crashes: ["crash", "crashes"],
  restarts: ["restart", "restarts"],
  lostSaves: ["lost save", "lost saves"],
  drops: ["lost message", "lost messages"],
  duplicates: ["duplicate", "duplicates"],
};

function boundText(bound: Bound, word: Word): string {
  if (typeof bound === "number") return countText(bound, word);
  return Object.entries(bound)
    .map(([node, most]) => `${countText(most, word)} of ${node}`)
    .join(", ");
}

function countText(most: number, [one, many]: Word): string {
  if (most === Infinity) return `any number of ${many}`;
  return `at most ${counted(most, one, many)}`;
}
