/** Types of the answers to the exercises of chapter 23. */
import type { Data } from "../model/data";
import type { NodeId, Out } from "../protocol";

/** An answer to `23-testing/shrink`. */
export interface Shrink {
  /** Some of these steps, in the same order, that still fail. No remaining step can be left out. */
  shrink(steps: string[], fails: (steps: string[]) => boolean): string[];
}

/**
 * From a client: it wants the lock for the turn with this number, or gives it back. Each client counts its own turns.
 */
export type LockRequest = { kind: "Acquire" | "Release"; turn: number };
/** From the server: you have the lock for this turn. */
export type LockGrant = { kind: "Granted"; turn: number };
/** The lock server's state: whatever you need. It is empty at first. */
export type LockMemory = { [key: string]: Data };

/** An answer to `23-testing/fool-the-tests`. */
export interface FoolTheTests {
  /** Runs when a client's request arrives at the lock server. */
  receive(memory: LockMemory, request: LockRequest, client: NodeId, out: Out<LockGrant>): void;
}
