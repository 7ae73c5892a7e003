/**
 * What `require` gives a cell in a browser: the library, tslab's display, a small part of Node, and cells' own files.
 */
import type { Modules } from "../kernel/cell-runner";
import type { DisplayContent, SideOutput } from "../kernel/tslab";
import { evaluate } from "./evaluate";
import { requireModule, loaded, provide } from "./node/require";

type ModuleFunction = (exports: object, require: (id: string) => unknown, module: { exports: object }) => void;

export class CellModules implements Modules {
  readonly require: (id: string) => unknown;
  readonly #sources = new Map<string, string>();
  readonly #loaded = new Map<string, { exports: object }>();

  constructor(write: (content: DisplayContent, update: boolean) => void) {
    displayThrough(write);
    this.require = (id) => (id.startsWith(".") ? this.#load(id) : requireModule(id));
  }

  update(outputs: readonly SideOutput[]): void {
    for (const { path, data } of outputs) {
      this.#loaded.delete(path);
      this.#sources.set(path, data);
    }
  }

  /** A file that a cell made with `@module`. */
  #load(id: string): unknown {
    const name = id.replace(/^\.\//, "").replace(/\.[jt]s$/, "");
    const path = [...this.#sources.keys()].find((one) => one.endsWith(`/${name}.js`));
    if (path === undefined)
      throw new Error(
        `there is no file ${id}: in a browser, cells can import only files that other cells have written`,
      );
    const known = this.#loaded.get(path);
    if (known !== undefined) return known.exports;
    const module = { exports: {} };
    // Cache the module before running it, to allow circular imports.
    this.#loaded.set(path, module);
    const make = evaluate(`(function (exports, require, module) {${this.#sources.get(path)!}\n})`, path);
    (make as ModuleFunction)(module.exports, this.require, module);
    return module.exports;
  }
}

type Write = (content: DisplayContent, update: boolean) => void;

/** Connects tslab's `display` and the library's `show` to the cell's output. */
function displayThrough(write: Write): void {
  const jupyter = require("tslab/dist/jupyter.js") as { lastWriteDisplayData: Write };
  jupyter.lastWriteDisplayData = write;
  // The library looks for its kernel under this path in the module cache.
  loaded["/tslab/dist/jupyter.js"] = { exports: jupyter };
  provide("tslab", () => require("tslab/dist/public.js") as unknown);
}
