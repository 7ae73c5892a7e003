/** What abd-register.test.ts and abd-register.gate.test.ts both use. */
import { abdRegisterWith, explore, linearizable } from "distlab";
import { models } from "distlab";
import type { AbdHandlers, AbdOperation, AbdOptions, Exploration } from "distlab";

export const read = { kind: "read" } as const;
export const write = (value: string): AbdOperation => ({ kind: "write", value });
export const isRegister = linearizable(models.register());

/** Two writers, of which one reads twice: the smallest clients with which each of the twins below goes wrong. */
export const writersAndReads = { U: [write("u")], V: [write("v"), read, read] };

/** Every interleaving with three replicas, where each operation may begin at any moment. */
export function exploreTwin(
  replaced: Partial<AbdHandlers>,
  clients: AbdOptions["clients"] = writersAndReads,
): Exploration {
  const protocol = abdRegisterWith(replaced)({ clients, asks: "one by one", retryMs: Infinity, pauseMs: [1, 9] });
  return explore({ protocol, properties: [isRegister], symmetry: [["A", "B", "C"]] });
}
