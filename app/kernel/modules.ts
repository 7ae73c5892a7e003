/** The `require` of cells: the library, tslab, packages resolved from the root, and TypeScript files below the root. */
import { readFileSync } from "node:fs";
import Module, { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { courseRoot, libraryFolder } from "../course/paths";
import { besideChapters } from "./polled-files";
import type { SideOutput } from "./tslab";

/** A compiled file that has been loaded, or is being loaded. */
interface Loaded {
  readonly exports: unknown;
  readonly loaded: boolean;
}

export class CellModules {
  readonly require: NodeJS.Require;
  readonly #tslab: unknown;
  readonly #sources = new Map<string, string>();
  readonly #loaded = new Map<string, Loaded>();
  #library: unknown;

  constructor(root: string, tslab: unknown) {
    this.#tslab = tslab;
    const beside = besideChapters(root);
    const fromChapters = this.#wrap(createRequire(join(beside, "cell.js")), beside);
    const own = this.#wrap(createRequire(join(root, "cell.js")), root);
    this.require = new Proxy(own, {
      apply: (target, self, args: [string]) => {
        const isBeside = args[0].startsWith(".") && !this.#isThere(args[0], root) && this.#isThere(args[0], beside);
        return Reflect.apply(isBeside ? fromChapters : target, self, args);
      },
    });
  }

  /** Whether a relative import finds something from a folder. */
  #isThere(id: string, folder: string): boolean {
    if (this.#sourceOf(id, folder) !== undefined) return true;
    try {
      createRequire(join(folder, "cell.js")).resolve(id);
      return true;
    } catch {
      return false;
    }
  }

  /** Registers newly compiled files, which are reloaded at their next import. */
  update(outputs: readonly SideOutput[]): void {
    for (const { path, data } of outputs) {
      this.#loaded.delete(path);
      this.#sources.set(path, data);
    }
  }

  /**
   * An interrupt runs no `finally`, so a file that was being loaded would stay cached with half of its exports. It is
   * reloaded the next time, and so are the files that have imported it meanwhile.
   */
  forgetUnfinished(): void {
    for (const [path] of sinceUnfinished([...this.#loaded])) this.#loaded.delete(path);
    const { cache } = this.require;
    const since = sinceUnfinished(Object.entries(cache) as [string, NodeJS.Module][]);
    const spoiled = new Set(since.map(([, module]) => module).filter(({ loaded }) => !loaded));
    // The loop also visits what it adds.
    for (const one of spoiled) for (const [, module] of since) if (module.children.includes(one)) spoiled.add(module);
    for (const [path, module] of since) if (spoiled.has(module)) delete cache[path];
  }

  #wrap(real: NodeJS.Require, folder: string): NodeJS.Require {
    return new Proxy(real, {
      apply: (target, self, args: [string]) => {
        const [id] = args;
        if (id === "tslab") return this.#tslab;
        // The narrow entries are parts of the whole library, and the compiler lets a cell see only their names.
        if (/^distlab(?:\/core|\/protocols)?$/.test(id))
          return (this.#library ??= withCountedProtocols(() => target(libraryFolder())));
        const own = this.#load(id, folder);
        return own === undefined ? Reflect.apply(target, self, args) : own.exports;
      },
    });
  }

  /** The compiled file that an import means. */
  #sourceOf(id: string, folder: string): string | undefined {
    if (!id.startsWith(".") && !id.startsWith("/")) return undefined;
    const joined = join(folder, id).replaceAll("\\", "/");
    return [joined, `${joined}.js`, joined.replace(/\.[jt]sx?$/, ".js")].find((one) => this.#sources.has(one));
  }

  #load(id: string, folder: string): Loaded | undefined {
    const path = this.#sourceOf(id, folder);
    if (path === undefined) return undefined;
    const known = this.#loaded.get(path);
    if (known !== undefined) return known;
    const module = new Module(path);
    module.filename = path;
    module.paths = nodeModulesAbove(path);
    module.require = this.#wrap(createRequire(path), dirname(path));
    // Cached before it has loaded, to allow circular imports.
    this.#loaded.set(path, module);
    try {
      // Node's own compile step of a CommonJS module has no public name.
      Reflect.apply(Reflect.get(module, "_compile") as () => void, module, [this.#sources.get(path)!, path]);
    } catch (error) {
      this.#loaded.delete(path);
      throw error;
    }
    module.loaded = true;
    // The compiler leaves this mark out, as for cells. Without it, a default import would be the whole module.
    if (Object.hasOwn(Object(module.exports), "default"))
      Reflect.defineProperty(module.exports, "__esModule", { value: true });
    return module;
  }
}

/** The first file that has not finished loading, and all that started after it. */
function sinceUnfinished<File extends Loaded>(files: readonly [string, File][]): readonly [string, File][] {
  const first = files.findIndex(([, { loaded }]) => !loaded);
  return first < 0 ? [] : files.slice(first);
}

/** Loads the library with the protocols that have counters (app/bin/count-protocols.mjs) in place of the plain ones. */
function withCountedProtocols(load: () => unknown): unknown {
  const built = JSON.parse(readFileSync(join(courseRoot(), "app/dist/counted-protocols.json"), "utf8")) as object;
  const folder = join(libraryFolder(), "dist/protocols");
  const counted = new Map(Object.entries(built).map(([name, code]) => [join(folder, `${name}.js`), code as string]));
  const plain = Reflect.get(Module.prototype, "_compile") as (code: string, path: string) => unknown;
  Reflect.set(Module.prototype, "_compile", function (this: Module, code: string, path: string, ...rest: unknown[]) {
    return Reflect.apply(plain, this, [counted.get(path) ?? code, path, ...rest]) as unknown;
  });
  try {
    return load();
  } finally {
    Reflect.set(Module.prototype, "_compile", plain);
  }
}

function nodeModulesAbove(path: string): string[] {
  const folders: string[] = [];
  for (let folder = dirname(path); ; folder = dirname(folder)) {
    folders.push(join(folder, "node_modules"));
    if (folder === dirname(folder)) return folders;
  }
}
