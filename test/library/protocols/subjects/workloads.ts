/** What clients ask for. Every value is written once, so that a read tells which write it has seen. */
import type { KeyValueOperation, Random } from "distlab";

export const list = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** From 1 to `most`. Short lists are common: a later write often repairs what an earlier one broke. */
export const few = (random: Random, most: number): number => Math.floor(Math.exp(random.next() * Math.log(most + 1)));

export type RegisterOperation = { kind: "read" } | { kind: "write"; value: string };

export function ofRegister(random: Random, client: string, count: number): RegisterOperation[] {
  const reads = random.pick([0, 0.3, 0.6]);
  return list(count, (index) =>
    random.chance(reads) ? { kind: "read" } : { kind: "write", value: `${client}${index};` },
  );
}

/** Two clients that work during the faults, and the latecomer, who reads, writes and reads again. */
export function registerClients(random: Random, most = 10): Record<string, RegisterOperation[]> {
  return {
    Ann: ofRegister(random, "a", few(random, most)),
    Bob: ofRegister(random, "b", few(random, most)),
    Zoe: [{ kind: "read" }, { kind: "write", value: "z;" }, { kind: "read" }],
  };
}

export function ofStore(random: Random, client: string, count: number, reads = 0.5): KeyValueOperation[] {
  return list(count, (index) =>
    random.chance(reads)
      ? { kind: "get", key: "x" }
      : { kind: random.chance(0.7) ? "append" : "put", key: "x", value: `${client}${index};` },
  );
}
