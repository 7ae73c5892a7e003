/** Reads a trace as steps, each with its node's state before and after, by running the handlers again. */
import type { Data, NodeId } from "../../protocol";
import { ownFields } from "../../model/own-fields";
import { HandlerError } from "../../step";
import type { Effect } from "../../step";
import { stepAgain } from "../../trace/replay";
import type { Traced } from "../../trace/replay";
import type { TraceEvent } from "../../trace/trace";
import type { LabSystem } from "../scene";
import type { LabStep } from "./story";

/** A step with all that its frame is made from. */
export interface RunStep extends LabStep {
  readonly first: TraceEvent;
  readonly sentIn?: RunStep;
  readonly isAtServer: boolean;
  /** All of the handler's effects. If the node crashed in the step, only `effectsKept` of them took place. */
  readonly effects: readonly Effect[];
  readonly effectsKept?: number | undefined;
  /** Whether the message has arrived before, or after a later one on the same link. */
  readonly arrival?: "again" | "late" | undefined;
  readonly error?: HandlerError;
}

type Snapshot = { readonly state: Data; readonly view: unknown };
type Handled = Extract<TraceEvent, { kind: "start" | "deliver" | "timer" }>;

const nothing: Snapshot = { state: null, view: null };

export function readSteps(run: Traced, servers: readonly NodeId[], system: LabSystem): readonly RunStep[] {
  const reader = new StepReader(run, servers, system);
  for (const event of run.trace.events) reader.read(event);
  return reader.steps;
}

class StepReader {
  readonly steps: RunStep[] = [];
  private count = 0;
  /** The states that the handlers continue from. */
  private readonly states = new Map<NodeId, Data>();
  /** Each node's steps, with their indices in `steps`. */
  private readonly byNode = new Map<NodeId, (readonly [place: number, step: RunStep])[]>();
  private readonly senders = new Map<number, { readonly step: RunStep | undefined; readonly message: Data }>();
  private readonly arrived = new Set<number>();
  private readonly newestOnLink = new Map<string, number>();

  constructor(
    private readonly run: Traced,
    private readonly servers: readonly NodeId[],
    private readonly system: LabSystem,
  ) {}

  read(event: TraceEvent): void {
    const { kind } = event;
    if (kind === "send") this.senders.set(event.id, { step: this.lastOf(event.node), message: event.message });
    else if (kind === "lose" || kind === "duplicate") this.add(event, event.to, this.envelope(event));
    else if (kind === "crash" && this.lastOf(event.node)?.effectsKept === undefined) this.add(event, event.node, {});
    else if (kind === "start" || kind === "timer") this.add(event, event.node, this.handle(event));
    else if (kind === "deliver") {
      this.add(event, event.node, { ...this.envelope(event), arrival: this.arrivalOf(event), ...this.handle(event) });
    }
  }

  private lastOf(node: NodeId): RunStep | undefined {
    return this.byNode.get(node)?.at(-1)?.[1];
  }

  private envelope({ id, from }: { readonly id: number; readonly from: NodeId }): Partial<RunStep> {
    const { step, message = null } = this.senders.get(id) ?? {};
    return { from, message, ...(step && { sentIn: step }) };
  }

  private arrivalOf({ id, from, node }: Extract<TraceEvent, { kind: "deliver" }>): RunStep["arrival"] {
    if (this.arrived.has(id)) return "again";
    this.arrived.add(id);
    const link = `${from}->${node}`;
    if (id < (this.newestOnLink.get(link) ?? 0)) return "late";
    this.newestOnLink.set(link, id);
    return undefined;
  }

  private handle(event: Handled): Partial<RunStep> {
    const { node, effectsKept } = event;
    const last = this.lastOf(node);
    try {
      const { state, effects } = stepAgain(this.run, this.states.get(node) ?? null, event);
      this.states.set(node, state);
      const view = this.servers.includes(node) ? shared(last?.view, this.system.viewOf(state)) : null;
      const sent = effects.slice(0, effectsKept).filter((effect) => effect.kind === "send");
      return { after: shared(last?.after, ownFields(state)) as Data, view, effects, effectsKept, sent };
    } catch (error) {
      if (error instanceof HandlerError) return { error };
      throw error;
    }
  }

  private add(first: TraceEvent, node: NodeId, own: Partial<RunStep>): void {
    const last = this.lastOf(node);
    const { after = null, view = null } = last ?? {};
    const place = this.steps.length;
    const step: RunStep = {
      number: first.kind === "start" && last === undefined && this.count === 0 ? 0 : ++this.count,
      kind: first.kind as LabStep["kind"],
      first,
      node,
      isAtServer: this.servers.includes(node),
      message: null,
      before: after,
      after,
      viewBefore: view,
      view,
      effects: [],
      sent: [],
      state: (other) => this.snapshot(other, place).state,
      viewOf: (other) => this.snapshot(other, place).view,
      ...own,
    };
    this.steps.push(step);
    if (step.kind === "lose" || step.kind === "duplicate") return;
    if (last === undefined) this.byNode.set(node, []);
    this.byNode.get(node)!.push([place, step]);
  }

  /** All first starts count as one moment. A step with a crash in it still shows what its node had in memory. */
  private snapshot(node: NodeId, place: number): Snapshot {
    const [own, step] = this.byNode.get(node)?.findLast(([at, { number }]) => at <= place || number === 0) ?? [];
    const isDown = step === undefined || step.kind === "crash" || (step.effectsKept !== undefined && own !== place);
    return isDown ? nothing : { state: step.after, view: step.view };
  }
}

/** `now`, with the objects of `old` wherever the two are equal. A long run then needs memory only for its changes. */
function shared(old: unknown, now: unknown): unknown {
  if (old === now || typeof old !== "object" || typeof now !== "object" || old === null || now === null) return now;
  if (Array.isArray(old) !== Array.isArray(now)) return now;
  const fields = old as { readonly [field: string]: unknown };
  const parts = Object.entries(now).map(([field, part]) => [field, shared(fields[field], part)] as const);
  if (parts.length === Object.keys(old).length && parts.every(([field, part]) => part === fields[field])) return old;
  return Array.isArray(now) ? parts.map(([, part]) => part) : Object.fromEntries(parts);
}
