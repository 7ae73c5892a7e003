/** The `require` of cells in a browser: the library, tslab's display, a small part of Node, and `@module` cells. */
import type { ModuleLoader } from "../kernel/runtime/cell-runner";
import type { DisplayContent, SideOutput } from "../kernel/compiler/tslab";
import { Importers } from "../kernel/runtime/import-graph";
import { evaluate } from "./evaluate";
import { requireModule, requireCache, registerModule } from "./node/require";

type ModuleFunction = (exports: object, require: (id: string) => unknown, module: { exports: object }) => void;

export class CellModules implements ModuleLoader {
  readonly require: (id: string) => unknown;
  /** The JavaScript of each cell marked `@module`, by the path under which other cells import it. */
  readonly #sources = new Map<string, string>();
  readonly #moduleCache = new Map<string, { exports: object }>();
  readonly #importers = new Importers();

  /** @param write receives the rich output that cells display */
  constructor(write: (content: DisplayContent, isUpdate: boolean) => void) {
    connectDisplay(write);
    this.require = (id) => this.#load(id);
  }

  /** Registers newly compiled module cells. They and their importers are reloaded at their next import. */
  update(outputs: readonly SideOutput[]): void {
    for (const { path, data } of outputs) this.#sources.set(path, data);
    for (const stale of this.#importers.takeStale(outputs.map(({ path }) => path))) this.#moduleCache.delete(stale);
  }

  /** Loads a package, or the module that a cell marked `@module` has defined. */
  #load(id: string, importer?: string): unknown {
    if (!id.startsWith(".")) return requireModule(id);
    const name = id.replace(/^\.\//, "").replace(/\.[jt]s$/, "");
    const path = [...this.#sources.keys()].find((candidate) => candidate.endsWith(`/${name}.js`));
    if (path === undefined)
      throw new Error(
        `there is no file ${id}: in a browser, cells can import only files that other cells have written`,
      );
    this.#importers.add(path, importer);
    const cached = this.#moduleCache.get(path);
    if (cached !== undefined) return cached.exports;
    const module = { exports: {} };
    // Cache the module before running it, to allow circular imports.
    this.#moduleCache.set(path, module);
    try {
      const moduleFunction = evaluate(`(function (exports, require, module) {${this.#sources.get(path)!}\n})`, path);
      (moduleFunction as ModuleFunction)(module.exports, (imported) => this.#load(imported, path), module);
    } catch (error) {
      this.#moduleCache.delete(path);
      throw error;
    }
    return module.exports;
  }
}

type DisplayWriter = (content: DisplayContent, isUpdate: boolean) => void;

/** Connects tslab's `display` and the library's `show` to the cell's output. */
function connectDisplay(write: DisplayWriter): void {
  const jupyter = require("tslab/dist/jupyter.js") as { lastWriteDisplayData: DisplayWriter };
  jupyter.lastWriteDisplayData = write;
  // The library looks for its kernel under this path in the module cache.
  requireCache["/tslab/dist/jupyter.js"] = { exports: jupyter };
  registerModule("tslab", () => require("tslab/dist/public.js") as unknown);
}
