/** One node of a run: its state, its disk and its clock, and what it is in the middle of. */
import type { Script, ScriptCommand } from "../model/clients";
import type { AnyProtocol, Data, NodeId } from "../protocol";
import type { Survives } from "./faults";

/** A script that is under way. */
export interface ScriptState {
  readonly generator: ReturnType<Script>;
  /** What it waits for, with the call's operation. */
  waitsFor: { readonly command: ScriptCommand; readonly operation: number } | undefined;
}

/** A message that has arrived. */
export interface Arrival {
  readonly kind: "message";
  readonly from: NodeId;
  readonly message: Data;
  readonly id: number;
  readonly sender: SimulatedNode;
}

/** A node, whoever decides what happens to it next. */
export class SimulatedNode {
  state: Data = null;
  up = false;
  readonly disk = new Disk();
  /** How often its handlers have run. */
  steps = 0;
  /** The operation that it began last and that has not returned, as an index into the history; -1 if there is none. */
  openOperation = -1;
  script: ScriptState | undefined;

  constructor(
    readonly id: NodeId,
    /** Its place among the nodes. */
    readonly index: number,
    readonly protocol: AnyProtocol | undefined,
    /** What it runs instead of a protocol. */
    readonly plays: Script | undefined,
  ) {}
}

/** A node's disk: what it saved, and what a crash leaves of it. */
export class Disk {
  /** What a boot would find now. */
  holds: Data = null;
  /** What it held before the last save. */
  private before: Data = null;
  /** How many faults make it lose, and tear, what it is given to save. */
  losing = 0;
  tearing = 0;

  /** Returns what became of it, where it is not all there. */
  save(saved: Data): "lost" | "torn" | undefined {
    if (this.losing > 0) return "lost";
    this.before = this.holds;
    this.holds = this.tearing > 0 ? torn(this.before, saved) : saved;
    return this.tearing > 0 ? "torn" : undefined;
  }

  /** The node crashes. Returns what became of its disk, where that is not as it was. */
  crash(survives: Survives): "lost" | "torn" | undefined {
    switch (survives) {
      case "kept":
        return undefined;
      case "lost":
        this.holds = null;
        this.before = null;
        return "lost";
      case "previous":
        this.holds = this.before;
        return "lost";
      case "torn":
        this.holds = torn(this.before, this.holds);
        return "torn";
    }
  }
}

/**
 * A save that was cut short: the first half is new, the rest as before. An object's fields count, in their order, or
 * an array's items; of anything else nothing is new.
 */
export function torn(before: Data, after: Data): Data {
  if (typeof before !== "object" || before === null || typeof after !== "object" || after === null) return before;
  if (Array.isArray(before) !== Array.isArray(after)) return before;
  const fields = Object.keys(after);
  const half = Math.ceil(fields.length / 2);
  if (Array.isArray(after)) return Object.freeze([...after.slice(0, half), ...(before as readonly Data[]).slice(half)]);
  const mixed: Record<string, Data> = {};
  fields.forEach((field, index) => {
    const from = (index < half ? after : before) as { readonly [field: string]: Data };
    if (Object.hasOwn(from, field)) mixed[field] = from[field]!;
  });
  return Object.freeze(mixed);
}
