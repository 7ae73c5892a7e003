/**
 * Detects when a protocol's `start` gives the same object to several nodes (`start: () => initial`) and handlers then
 * change it. The simulator mutates states in place, so one node would write into another's state.
 */
import type { Data } from "../model/data";
import { isDeeplyFrozen } from "../model/deeply-frozen";

export class SharedParts {
  /** Every state that `start` has returned, and the objects in its top-level fields. */
  private readonly seen = new Set<object>();
  /** The objects that `start` returned twice, as they were at that time. */
  private readonly shared = new Map<object, { readonly description: string; readonly json: string }>();

  /** Registers a state that `start` has returned, and its top-level fields. */
  add(protocol: string, state: Data): void {
    if (typeof state !== "object" || state === null || !this.register(state, protocol, "")) return;
    if (Array.isArray(state)) return;
    for (const field in state) {
      const part = (state as { readonly [field: string]: Data })[field];
      if (typeof part === "object" && part !== null) this.register(part, protocol, field);
    }
  }

  /** Registers an object, and returns whether it is new. A mutable object that is not new is recorded as shared. */
  private register(part: object, protocol: string, field: string): boolean {
    if (!this.seen.has(part)) return this.seen.add(part).size > 0;
    if (!this.shared.has(part) && !isDeeplyFrozen(part)) {
      const description = `${protocol}: start returns the same ${field === "" ? "state" : `state.${field}`} each time`;
      this.shared.set(part, { description, json: JSON.stringify(part) });
    }
    return false;
  }

  /** A warning for each shared object that has changed. */
  get remarks(): readonly string[] {
    return [...this.shared]
      .filter(([part, { json: originalJson }]) => hasChanged(part, originalJson))
      .map(
        ([, { description }]) =>
          `${description}, so one node's changes reach the others and outlive crashes. Build it anew inside start.`,
      );
  }
}

function hasChanged(part: object, originalJson: string): boolean {
  try {
    return JSON.stringify(part) !== originalJson;
  } catch {
    return true;
  }
}
