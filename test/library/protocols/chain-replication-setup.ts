/** What chain-replication.test.ts and chain-replication.gate.test.ts both use. */
import { chainReplication, explore, linearizable, models } from "distlab";
import type { ChainOperation, Property } from "distlab";

export const write = (value: number): ChainOperation => ({ kind: "write", value });
export const read: ChainOperation = { kind: "read" };
export const clients = { Ann: [write(480)], Ben: [read, write(450), read] };
export const noOldPrice = linearizable(models.register());

export const search = (properties: readonly Property[], knockedOut: readonly string[] = [], crashes = 0) =>
  explore({
    protocol: chainReplication({ replicas: 2, clients }),
    properties,
    knockedOut,
    time: "asynchronous",
    faults: { crashes: { B: crashes }, restarts: crashes },
    firings: 3,
  });
