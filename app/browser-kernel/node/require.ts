/** `require` in a tab: resolves modules registered by name, and the library's files. */

/** A CommonJS module wrapper. */
type ModuleFunction = (
  exports: object,
  require: Require,
  module: { exports: object },
  filename: string,
  dirname: string,
) => void;

export interface Require {
  (id: string): unknown;
  resolve(id: string): string;
  /** Modules that are loaded already, by path. */
  readonly cache: { [path: string]: { readonly exports: unknown } };
}

/** The function that creates each registered module, by module name. */
const factories = new Map<string, () => unknown>();
/** The exports of the registered modules that have been required, by module name. */
const instances = new Map<string, unknown>();
/** The library's files, by absolute path. */
const files = new Map<string, ModuleFunction>();

export const requireCache: Require["cache"] = {};

/** Registers a module. `factory` runs when the module is first required. */
export function registerModule(name: string, factory: () => unknown): void {
  factories.set(name, factory);
  instances.delete(name);
}

export interface BundledFiles {
  readonly [path: string]: ModuleFunction;
}

/** Registers files by absolute path. */
export function registerFiles(bundle: BundledFiles): void {
  for (const [path, file] of Object.entries(bundle)) files.set(path, file);
}

function throwNotFound(id: string): never {
  const text = `Cannot find module '${id}': in a browser, cells have the course's library and a small part of Node`;
  throw Object.assign(new Error(text), { code: "MODULE_NOT_FOUND" });
}

/** @throws Error with the code MODULE_NOT_FOUND for an unknown module */
export function requireModule(id: string): unknown {
  const name = id.replace(/^node:/, "");
  if (!instances.has(name)) instances.set(name, (factories.get(name) ?? throwNotFound(id))());
  return instances.get(name);
}

function load(path: string): unknown {
  const cached = requireCache[path];
  if (cached !== undefined) return cached.exports;
  const module = { exports: {} };
  // Cache the module before running it, to allow circular imports.
  requireCache[path] = module;
  files.get(path)!(module.exports, requireFrom(path), module, path, path.slice(0, path.lastIndexOf("/")));
  return module.exports;
}

/** The `require` of a file. */
export function requireFrom(from: string): Require {
  const resolve = (id: string): string => {
    if (!id.startsWith(".")) return id;
    const path = decodeURIComponent(new URL(id, `file://${from}`).pathname);
    return (
      [path, `${path}.js`, `${path.replace(/\/$/, "")}/index.js`].find((candidate) => files.has(candidate)) ??
      throwNotFound(id)
    );
  };
  const requireById = (id: string): unknown => (id.startsWith(".") ? load(resolve(id)) : requireModule(id));
  return Object.assign(requireById, { resolve, cache: requireCache });
}
