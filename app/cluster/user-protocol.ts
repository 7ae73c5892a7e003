/**
 * Loads a user's file as a protocol for real processes: a key-value store as in chapter 24, or options for `explore`.
 */
import { nodeNames, scriptedClient, storeClient, toSimulation } from "distlab";
import type { AnyProtocol, ExploreOptions, KeyValueOperation, NodeId, Store, StoreOperation } from "distlab";
import type { ClusterProtocol } from "./built-in-protocols";

/** The snapshot interval, in log entries. It is small, so that a store under load takes snapshots within seconds. */
const snapshotEvery = 100;
const maxProcesses = 26;

/** Imports the bundle of the user's file. @throws Error if it exports neither a store nor a protocol */
export async function loadUserProtocol(
  name: string,
  module: NonNullable<ClusterProtocol["module"]>,
): Promise<ClusterProtocol> {
  process.setSourceMapsEnabled(true);
  const moduleExports = (await import(module.url)) as Partial<Store> & {
    readonly default?: Partial<Store & ExploreOptions>;
  };
  const store = [moduleExports, moduleExports.default].find((candidate) => typeof candidate?.server === "function");
  if (store !== undefined) return { name, module, ...fromStore(store as Store) };
  if (moduleExports.default?.protocol !== undefined) {
    return { name, module, ...fromExploreOptions(moduleExports.default as ExploreOptions, module.nodes) };
  }
  throw new Error(
    "it exports neither a store nor a protocol; write export function server(config) { … }, or export default { protocol, properties }",
  );
}

type UnnamedProtocol = Omit<ClusterProtocol, "name">;

function fromStore(store: Store): UnnamedProtocol {
  const view: AnyProtocol["view"] = (state) => {
    // `compacted` counts the log entries that a snapshot has replaced.
    const { leads: leaderEpoch, compacted, committed } = store.view(state as never);
    const fields = { ...(leaderEpoch === null ? {} : { epoch: leaderEpoch }), committed: compacted + committed.length };
    return leaderEpoch === null ? { fields } : { role: "leader", fields };
  };
  return {
    defaultNodeCount: 3,
    servers(count) {
      const servers = nodeNames(count);
      const server = store.server({ servers, snapshotEvery });
      if (typeof server?.start !== "function") throw new Error("server(config) must return { name, start, onMessage }");
      // An unfinished store may not export `view` yet.
      const serverWithView =
        typeof store.view === "function"
          ? Object.assign(Object.create(Object.getPrototypeOf(server)) as object, server, { view })
          : server;
      return Object.fromEntries(servers.map((node) => [node, serverWithView]));
    },
    client: (servers, operations, thinkMs) =>
      storeClient({ servers, operations: operations.map(toStoreOperation), thinkMs }) as unknown as AnyProtocol,
  };
}

/** A store has no compare-and-set: the generated workload writes the value instead. */
const toStoreOperation = (operation: KeyValueOperation): StoreOperation =>
  operation.kind === "compareAndSet"
    ? { kind: "put", key: operation.key, value: String(operation.value) }
    : (operation as StoreOperation);

function fromExploreOptions(setup: ExploreOptions, requestedNodes: number | undefined): UnnamedProtocol {
  const allowsAnyNodeCount =
    setup.nodes === undefined && typeof setup.protocol.start === "function" && !setup.protocol.members;
  const simulation = toSimulation(
    allowsAnyNodeCount && requestedNodes !== undefined ? { ...setup, nodes: requestedNodes } : setup,
  );
  const protocols = simulation.protocol as { readonly [node: NodeId]: AnyProtocol };
  const members = Object.keys(protocols);
  if (requestedNodes !== undefined && requestedNodes !== members.length) {
    throw new Error(`--nodes is ${requestedNodes}, but the file names its nodes: ${members.join(", ")}`);
  }
  const scripts = Object.entries(simulation.clients ?? {}).map(([node, script]) => [
    node,
    scriptedClient(node, script),
  ]);
  const allProtocols: typeof protocols = { ...protocols, ...Object.fromEntries(scripts) };
  const names = Object.keys(allProtocols);
  if (names.length > maxProcesses)
    throw new Error(`it has ${names.length} nodes; at most ${maxProcesses} can be processes`);
  // you1, you2, … are reserved for the clients that execute typed commands (`commandClientName`).
  const invalidName = names.find((node) => !/^\w[\w.-]*$/.test(node) || /^you\d+$/.test(node));
  if (invalidName !== undefined) {
    throw new Error(
      `a node is called "${invalidName}"; a process needs a name of letters, digits, - and _, and not you1, you2, …`,
    );
  }
  return {
    defaultNodeCount: members.length,
    servers: () => allProtocols,
    propertyCheck: { properties: simulation.properties ?? [], nodes: members },
  };
}
