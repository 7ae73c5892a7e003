/** Checks a run's properties after each event, with any scheduler. */
import { noVerdictText } from "../options/common";
import type { Property, World, Data, Envelope, NodeId, Operation } from "../protocol";
import type { Cluster } from "./cluster";
import type { SimulatedNode } from "./node";
import type { Scheduler } from "./scheduler";

/** A violated invariant: an `always` property that does not hold. */
export interface Broken {
  readonly property: string;
  /** A sentence that describes the violation. */
  readonly what: string;
}

export class Properties {
  private readonly always: readonly Property[];
  /** The `sometimes` properties that have not held yet. */
  private waiting: readonly Property[];

  constructor(
    private readonly all: readonly Property[],
    private readonly world: World,
    /** Describes the current point of the run, for the error if a property throws. */
    private readonly place: () => string,
  ) {
    this.always = all.filter((property) => property.kind === "always");
    this.waiting = all.filter((property) => property.kind === "sometimes");
  }

  /** The names of the `canAlwaysReach` properties, which one run cannot decide. */
  get notJudged(): readonly string[] {
    return this.all.filter(({ kind }) => kind === "canAlwaysReach").map(({ name }) => name);
  }

  /** The names of the `sometimes` properties that never held. */
  get neverHeld(): readonly string[] {
    return this.waiting.map((property) => property.name);
  }

  /** Checks all properties, and returns the first `always` that fails. */
  judge(): Broken | undefined {
    if (this.waiting.length > 0) {
      const stillPending = this.waiting.filter((property) => this.ask(property) !== true);
      if (stillPending.length < this.waiting.length) this.waiting = stillPending;
    }
    for (const property of this.always) {
      const verdict = this.ask(property);
      if (verdict === true) continue;
      if (verdict !== false && typeof verdict !== "string") {
        throw new Error(`${noVerdictText(property.name, verdict)} (${this.place()})`);
      }
      return { property: property.name, what: verdict === false ? "it does not hold" : verdict };
    }
    return undefined;
  }

  /** Evaluates a predicate. If it throws, the error names the predicate and the point of the run. */
  ask(predicate: Pick<Property, "name" | "holds">): boolean | string {
    try {
      return predicate.holds(this.world);
    } catch (error) {
      const text = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
      throw new Error(`"${predicate.name}" threw ${text} (${this.place()})`, { cause: error });
    }
  }
}

/** The `World` that properties see: a live view of the nodes, without copying. */
export class SimulatedWorld<Node extends SimulatedNode> implements World {
  constructor(
    private readonly cluster: Cluster<Node>,
    private readonly scheduler: Pick<Scheduler<Node>, "messages">,
  ) {}

  /** Nodes with a protocol: a scripted client has no state to look at. */
  get nodes(): readonly NodeId[] {
    return this.cluster.withProtocol;
  }

  state(node: NodeId): Data {
    return this.cluster.node(node).state;
  }

  saved(node: NodeId): Data {
    return this.cluster.node(node).disk.holds;
  }

  get messages(): readonly Envelope[] {
    return this.scheduler.messages;
  }

  get history(): readonly Operation[] {
    return this.cluster.recording.history;
  }
}
