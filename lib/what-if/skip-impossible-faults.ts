/** Skips the faults that a reader's crash has made impossible, and brings them back if the node restarts in time. */
import type { Millis, NodeId } from "../protocol";
import type { Fault } from "../sim";

/** The faults that need a running node, and the restarts that belong to their crashes. */
const kinds = ["crash", "restart", "pause", "slow", "clock"] as const;
type NodeFault = Extract<Fault, { kind: (typeof kinds)[number] }>;

const isNodeFault = (fault: Fault): fault is NodeFault => kinds.some((kind) => kind === fault.kind);
const startOf = (fault: NodeFault): Millis => fault.atMs ?? 0;

/** The crash that keeps a fault's node down when that fault begins. */
function crashDuring(faults: readonly Fault[], fault: NodeFault): Fault | undefined {
  const last = faults
    .filter((other) => other.kind === "crash" || other.kind === "restart")
    .filter((other) => other !== fault && other.node === fault.node && other.atMs <= startOf(fault))
    .toSorted((a, b) => a.atMs - b.atMs)
    .at(-1);
  return last?.kind === "crash" && (last.restartAtMs ?? Infinity) >= startOf(fault) ? last : undefined;
}

export interface FaultPlan {
  readonly faults: readonly Fault[];
  readonly skipped: readonly Fault[];
}

/** @param edited the faults with the reader's crash or restart of `node`, and without the crashes that might contradict it */
export function withPossibleFaults(before: FaultPlan, edited: readonly Fault[], node: NodeId, atMs: Millis): FaultPlan {
  const isLater = (fault: Fault): fault is NodeFault =>
    isNodeFault(fault) && fault.node === node && startOf(fault) >= atMs;
  const needsRunningNode = (fault: NodeFault): boolean => fault.kind !== "crash" && fault.kind !== "restart";
  const faults = edited.filter((fault) => !(isLater(fault) && needsRunningNode(fault) && crashDuring(edited, fault)));
  const candidates = [...before.skipped, ...before.faults.filter((fault) => isLater(fault) && !faults.includes(fault))];
  for (const fault of candidates.filter(isLater).toSorted((a, b) => startOf(a) - startOf(b))) {
    const crash = crashDuring(faults, fault);
    const hidesCrash = faults.some((other) => other.kind === "crash" && crashDuring([fault], other));
    // Only the reader ends the reader's crash.
    const isPossible =
      fault.kind === "restart" ? crash && isLater(crash) && startOf(crash) > atMs : !crash && !hidesCrash;
    if (isPossible) faults.push(fault);
  }
  return { faults, skipped: candidates.filter((fault) => !faults.includes(fault)) };
}
