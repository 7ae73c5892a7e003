/** Every run of a tiny cluster, in the order of their length, up to a fixed number of states. */
import type { FaultBounds } from "../../options/fault-bounds";
import { nodeNames } from "../../protocol";
import type { AnyProtocol, Property } from "../../protocol";
import { explore } from "../../verify/explore";
import type { Exploration } from "../../verify/explore";
import { linearizable } from "../../verify/history";
import { storeClient } from "./client";
import { LedgerProperties, noSnapshots } from "./ledger";
import type { StoreSystems } from "./system";
import { model } from "./trial";
import type { StoreOperation } from "./types";

/** The bounds of a search. */
export interface TinyCluster {
  readonly size: number;
  /** Of the only client. */
  readonly operations: readonly StoreOperation[];
  readonly firings: number;
  readonly faults: FaultBounds;
  /** How many states the quick and the thorough check visit at most. */
  readonly states: readonly [quick: number, thorough: number];
}

/** What a search found, and what it looked for. */
export interface Searched {
  readonly exploration: Exploration;
  readonly properties: readonly Property[];
}

/** Undefined for a store that reads its clock, since the search has no time. */
export function searchTiny(systems: StoreSystems, tiny: TinyCluster, states: number): Searched | undefined {
  const { size, operations, firings, faults } = tiny;
  const config = { servers: nodeNames(size), snapshotEvery: noSnapshots };
  const system = systems(config);
  const protocol: Record<string, AnyProtocol> = Object.fromEntries(
    config.servers.map((name) => [name, system.withStates]),
  );
  if (operations.length > 0) protocol["ann"] = storeClient({ servers: config.servers, operations }) as AnyProtocol;
  const properties = [
    ...(size > 1 ? new LedgerProperties(system, config, false).properties : []),
    ...(operations.length > 0 ? [linearizable(model)] : []),
  ];
  const exploration = explore({
    protocol,
    properties,
    time: "asynchronous",
    firings,
    faults,
    limits: { states },
    onFailure: "report",
    onProgress: () => undefined,
  });
  return exploration.failure?.error.message.includes("read its clock") ? undefined : { exploration, properties };
}
