/** Runs PGlite (PostgreSQL in WebAssembly) in memory in a browser. A database is dumped on close, so it can reopen. */

import { compileWebAssembly } from "./worker-scope";

interface Database {
  close(): Promise<void>;
  dumpDataDir(compression: "none"): Promise<Blob>;
}

interface Options {
  readonly dataDir?: string;
  readonly [option: string]: unknown;
}

export interface PGliteModule {
  readonly PGlite: { create(options: Options): Promise<Database> };
}

/** Dumps of closed databases, by data folder. */
const closedDatabases = new Map<string, Blob>();

/** Wraps PGlite's module so that data folders live in memory. @param files its WebAssembly and data files, by name */
export function postgresInMemory(
  { PGlite }: PGliteModule,
  files: { readonly [name: string]: ArrayBuffer },
): PGliteModule {
  const modules = Promise.all(["pglite.wasm", "initdb.wasm"].map((name) => compileWebAssembly(files[name]!)));
  const create = async (options: Options = {}): Promise<Database> => {
    const [pgliteWasmModule, initdbWasmModule] = await modules;
    const { dataDir = "memory://", ...otherOptions } = options;
    const isFolder = !dataDir.startsWith("memory://");
    const dump = isFolder ? closedDatabases.get(dataDir) : undefined;
    const database = await PGlite.create({
      ...otherOptions,
      pgliteWasmModule,
      initdbWasmModule,
      // This only imitates a Blob, because WebKit cannot read a real one in a worker with an opaque origin.
      fsBundle: { arrayBuffer: async () => files["pglite.data"] },
      ...(dump === undefined ? {} : { loadDataDir: dump }),
    });
    if (!isFolder) return database;
    const close = database.close.bind(database);
    database.close = async () => {
      closedDatabases.set(dataDir, await database.dumpDataDir("none"));
      await close();
    };
    return database;
  };
  return { PGlite: { create } };
}
