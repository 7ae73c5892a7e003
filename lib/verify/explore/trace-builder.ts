/** Builds the trace of a path that the checker found: the events that a simulation writes, with steps for time. */
import type { Data, NodeId } from "../../base/protocol";
import type { Effect, HandlerError } from "../../base/step";
import type { DeliverEvent, TraceEvent } from "../../base/trace/trace";
import type { Outcome } from "./handlers";
import type { NodeAction, ProtocolRows } from "./protocol-rows";

/** The trace event of a handler call that threw. None of the call's effects happen, and it has no resulting state. */
export function failedEvent(error: HandlerError, at: number, id: number): TraceEvent {
  const { input, node } = error;
  const commonFields = { at, node, effectsKept: 0 };
  if (input.kind === "start") return { kind: "start", ...commonFields, saved: input.saved };
  if (input.kind === "timer") return { kind: "timer", ...commonFields, timer: input.timer };
  return { kind: "deliver", ...commonFields, id, from: input.from, message: input.message };
}

/** Turns the checker's actions into trace events, and numbers their messages and operations. */
export class TraceBuilder {
  readonly events: TraceEvent[] = [];
  /** The deliveries that had no effect and changed no state. */
  readonly ignored: DeliverEvent[] = [];
  /** The interned id of each node's state before the step being added. */
  #statesBefore: readonly number[] = [];
  /** For each node and interned message, the trace ids of the copies in flight to that node, oldest first. */
  readonly #inFlight: Map<number, number[]>[];
  /** On a persistent network, the trace ids of the messages delivered so far. A further delivery is a duplicate. */
  readonly #deliveredIds = new Set<number>();
  /** The sent messages by id, with their fields in the order in which the sender wrote them. */
  readonly #sentMessages = new Map<number, Data>();
  /** For each node, the trace ids of the operations that it has invoked and not completed. */
  readonly #openOperations: number[][];
  #lastMessageId = 0;
  #lastOperationId = 0;

  /** @param subject the explored system: options (`setting`), interned data (`catalogue`), local states (`cells`) */
  constructor(private readonly subject: ProtocolRows) {
    this.#inFlight = subject.nodes.map(() => new Map<number, number[]>());
    this.#openOperations = subject.nodes.map(() => []);
  }

  #nameOf(node: number): NodeId {
    return this.subject.setting.nodes[node]!;
  }

  /** Adds the events of one action. */
  add({ node, action }: NodeAction, stepNumber: number): void {
    const name = this.#nameOf(node);
    switch (action.kind) {
      case "restart": {
        const saved = this.#savedData.get(node) ?? null;
        this.events.push({ kind: "start", node: name, at: stepNumber, saved, ...outcomeFields(action.outcome) });
        return this.#addOutcome(node, action.outcome, stepNumber);
      }
      case "timer":
        this.events.push({
          kind: "timer",
          node: name,
          at: stepNumber,
          timer: action.timer,
          ...outcomeFields(action.outcome),
        });
        return this.#addOutcome(node, action.outcome, stepNumber);
      case "deliver":
        return this.#deliver(node, action.message, action.stays, action.outcome, stepNumber);
      case "crash":
        return this.#crash(node, action.savedLost, stepNumber);
      case "drop":
      case "down":
        return this.#lose(node, action.message, action.kind, stepNumber);
    }
  }

  /** Each node's saved data, as of the steps added so far. */
  readonly #savedData = new Map<number, Data>();

  #deliver(node: number, message: number, isDuplicated: boolean, outcome: Outcome, at: number): void {
    const { from, to } = this.subject.catalogue.envelope(message, node);
    const persistent = this.subject.setting.network === "persistent";
    const ids = this.#inFlightIds(node, message);
    const id = ids[0]!;
    const contents = this.#sentMessages.get(id)!;
    if (isDuplicated || this.#deliveredIds.has(id)) this.events.push({ kind: "duplicate", at, id, from, to });
    if (persistent) this.#deliveredIds.add(id);
    else if (!isDuplicated) ids.shift();
    const event: DeliverEvent = {
      kind: "deliver",
      node: to,
      at,
      id,
      from,
      message: contents,
      ...outcomeFields(outcome),
    };
    this.events.push(event);
    if (outcome.effects.length === 0 && outcome.state === this.#statesBefore[node]) this.ignored.push(event);
    this.#addOutcome(node, outcome, at);
  }

  #crash(node: number, savedLost: boolean, at: number): void {
    const name = this.#nameOf(node);
    this.events.push({ kind: "crash", node: name, at });
    if (!savedLost) return;
    this.#savedData.delete(node);
    this.events.push({ kind: "condition", node: name, at, what: "loses its saved data", losesDisk: true });
  }

  #lose(node: number, message: number, why: "drop" | "down", at: number): void {
    const { from, to } = this.subject.catalogue.envelope(message, node);
    const id = this.#inFlightIds(node, message).shift()!;
    const contents = this.#sentMessages.get(id)!;
    this.events.push({ kind: "lose", at, id, from, to, message: contents, why: why === "drop" ? "loss" : "down" });
  }

  #inFlightIds(node: number, message: number): number[] {
    const idsByMessage = this.#inFlight[node]!;
    if (!idsByMessage.has(message)) idsByMessage.set(message, []);
    return idsByMessage.get(message)!;
  }

  /** Records a handler's effects, and the crash that interrupted them, if any. */
  #addOutcome(node: number, { effects, effectsKept, savedLost = false }: Outcome, at: number): void {
    for (const effect of effects.slice(0, effectsKept)) this.#addEffect(node, effect, at);
    if (effectsKept !== undefined) this.#crash(node, savedLost, at);
  }

  /** Adds an effect's event to the trace. Setting or cancelling a timer has no event. */
  #addEffect(node: number, effect: Effect, at: number): void {
    const name = this.#nameOf(node);
    switch (effect.kind) {
      case "send": {
        const id = ++this.#lastMessageId;
        this.#sentMessages.set(id, effect.message);
        const to = this.subject.setting.nodes.indexOf(effect.to);
        const message = this.subject.catalogue.message(node, this.subject.catalogue.values.intern(effect.message));
        this.events.push({ kind: "send", node: name, at, id, to: effect.to, message: effect.message });
        const ids = this.#inFlightIds(to, message);
        if (this.subject.setting.network !== "persistent" || ids.length === 0) ids.push(id);
        break;
      }
      case "save":
        this.#savedData.set(node, effect.saved);
        this.events.push({ kind: "save", node: name, at, saved: effect.saved });
        break;
      case "invoke": {
        const op = ++this.#lastOperationId;
        this.#openOperations[node]!.push(op);
        this.events.push({ kind: "invoke", node: name, at, op, operation: effect.operation });
        break;
      }
      case "complete": {
        const op = this.#openOperations[node]!.pop()!;
        this.events.push({ kind: "complete", node: name, at, op, result: effect.result });
        break;
      }
      default:
        break;
    }
  }

  /** Called after each step. Records as lost the messages that were removed because their receiver is down for good. */
  reconcile(at: number): void {
    const { catalogue, nodes, states } = this.subject;
    this.#statesBefore = nodes.map(({ cells }, node) => cells.partsOf(states.get(node)).state);
    if (catalogue.setting.network === "persistent") return;
    for (const [node, idsByMessage] of this.#inFlight.entries()) {
      const inbox = catalogue.inboxes.contents(nodes[node]!.cells.inbox(states.get(node)));
      for (const [message, ids] of idsByMessage) {
        const { from, to } = catalogue.envelope(message, node);
        const remainingCopies = inbox.filter((other) => other === message).length;
        for (const id of ids.splice(0, ids.length - remainingCopies)) {
          this.events.push({ kind: "lose", at, id, from, to, message: this.#sentMessages.get(id)!, why: "down" });
        }
      }
    }
  }

  /** The trace id of the in-flight message whose handler threw; 0 if the input was not a message. */
  idOf(error: HandlerError): number {
    if (error.input.kind !== "message") return 0;
    const { nodes } = this.subject.setting;
    const message = this.subject.catalogue.message(
      nodes.indexOf(error.input.from),
      this.subject.catalogue.values.intern(error.input.message),
    );
    return this.#inFlightIds(nodes.indexOf(error.node), message)[0] ?? 0;
  }
}

/** A handler call's random `choices`, and how many effects preceded a crash, as trace fields; omitted if empty. */
function outcomeFields({ choices, effectsKept }: Outcome): { choices?: readonly number[]; effectsKept?: number } {
  return {
    ...(choices.length === 0 ? {} : { choices }),
    ...(effectsKept === undefined ? {} : { effectsKept }),
  };
}
