/** Loads a user's file as a protocol for real processes: a store as in chapter 24, or options for `explore`. */
import { nodeNames, scriptedClient, storeClient, toSimulation } from "distlab";
import type { AnyProtocol, ExploreOptions, KeyValueOperation, NodeId, Store, StoreOperation } from "distlab";
import type { ClusterProtocol } from "./catalogue";

/** Few enough that a load brings snapshots within seconds. */
const snapshotEvery = 100;
const processesMax = 26;

/** @throws Error that says what the file must export */
export async function loadOwn(name: string, module: NonNullable<ClusterProtocol["module"]>): Promise<ClusterProtocol> {
  process.setSourceMapsEnabled(true);
  const exported = (await import(module.url)) as Partial<Store> & {
    readonly default?: Partial<Store & ExploreOptions>;
  };
  const store = [exported, exported.default].find((each) => typeof each?.server === "function");
  if (store !== undefined) return { name, module, ...storeOf(store as Store) };
  if (exported.default?.protocol !== undefined) {
    return { name, module, ...systemOf(exported.default as ExploreOptions, module.nodes) };
  }
  throw new Error(
    "it exports neither a store nor a protocol; write export function server(config) { … }, or export default { protocol, properties }",
  );
}

type Described = Omit<ClusterProtocol, "name">;

function storeOf(store: Store): Described {
  const view: AnyProtocol["view"] = (state) => {
    const { leads, compacted, committed } = store.view(state as never);
    const fields = { ...(leads === null ? {} : { epoch: leads }), committed: compacted + committed.length };
    return leads === null ? { fields } : { role: "leader", fields };
  };
  return {
    summary: "a store",
    nodesDefault: 3,
    servers(count) {
      const servers = nodeNames(count);
      const server = store.server({ servers, snapshotEvery });
      if (typeof server?.start !== "function") throw new Error("server(config) must return { name, start, onMessage }");
      // A file that has just been begun may have no view yet.
      const shown =
        typeof store.view === "function"
          ? Object.assign(Object.create(Object.getPrototypeOf(server)) as object, server, { view })
          : server;
      return Object.fromEntries(servers.map((node) => [node, shown]));
    },
    client: (servers, operations, thinkMs) =>
      storeClient({ servers, operations: operations.map(forStore), thinkMs }) as unknown as AnyProtocol,
  };
}

/** A store has no compare-and-set: a load writes the value instead. */
const forStore = (operation: KeyValueOperation): StoreOperation =>
  operation.kind === "compareAndSet"
    ? { kind: "put", key: operation.key, value: String(operation.value) }
    : (operation as StoreOperation);

function systemOf(setup: ExploreOptions, asked: number | undefined): Described {
  const isOpen = setup.nodes === undefined && typeof setup.protocol.start === "function" && !setup.protocol.members;
  const simulation = toSimulation(isOpen && asked !== undefined ? { ...setup, nodes: asked } : setup);
  const protocols = simulation.protocol as { readonly [node: NodeId]: AnyProtocol };
  const members = Object.keys(protocols);
  if (asked !== undefined && asked !== members.length) {
    throw new Error(`--nodes is ${asked}, but the file names its nodes: ${members.join(", ")}`);
  }
  const scripts = Object.entries(simulation.clients ?? {}).map(([node, script]) => [
    node,
    scriptedClient(node, script),
  ]);
  const all: typeof protocols = { ...protocols, ...Object.fromEntries(scripts) };
  const names = Object.keys(all);
  if (names.length > processesMax)
    throw new Error(`it has ${names.length} nodes; at most ${processesMax} can be processes`);
  const odd = names.find((node) => !/^\w[\w.-]*$/.test(node) || /^you\d+$/.test(node));
  if (odd !== undefined) {
    throw new Error(
      `a node is called "${odd}"; a process needs a name of letters, digits, - and _, and not you1, you2, …`,
    );
  }
  return {
    summary: "a protocol",
    nodesDefault: members.length,
    servers: () => all,
    judged: { properties: simulation.properties ?? [], nodes: members },
  };
}
