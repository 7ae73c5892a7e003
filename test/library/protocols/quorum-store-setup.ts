/** What quorum-store.test.ts and quorum-store.gate.test.ts both use. */
import { explore, linearizable, models } from "distlab";
import { quorumStore } from "distlab";
import type { Exploration, QuorumOperation, QuorumStoreOptions } from "distlab";

export const read = { kind: "read" } as const;
export const write = (value: string): QuorumOperation => ({ kind: "write", value });
const isRegister = linearizable(models.register());
export const strict = { replicas: 3, writeQuorum: 2, readQuorum: 2 };

/** Every interleaving with three replicas and nobody who asks twice. */
export const every = (options: Omit<QuorumStoreOptions, "replicas">): Exploration =>
  explore({
    protocol: quorumStore({ replicas: 3, asks: "just enough", retryMs: Infinity, ...options }),
    properties: [isRegister],
    symmetry: [["A", "B", "C"]],
  });

export const twoWrites = { U: [write("u1"), write("u2")], R: [read] };
