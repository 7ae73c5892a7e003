/** `require` in a tab: resolves modules registered by name, and the library's files. */

/** A CommonJS module wrapper. */
type FileFunction = (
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

const makers = new Map<string, () => unknown>();
const made = new Map<string, unknown>();
const files = new Map<string, FileFunction>();

export const loaded: Require["cache"] = {};

/** Registers a module. `make` runs when the module is first required. */
export function provide(name: string, make: () => unknown): void {
  makers.set(name, make);
  made.delete(name);
}

export interface ProvidedFiles {
  readonly [path: string]: FileFunction;
}

/** Registers files by absolute path. */
export function provideFiles(given: ProvidedFiles): void {
  for (const [path, file] of Object.entries(given)) files.set(path, file);
}

function notFound(id: string): never {
  const text = `Cannot find module '${id}': in a browser, cells have the course's library and a small part of Node`;
  throw Object.assign(new Error(text), { code: "MODULE_NOT_FOUND" });
}

/** @throws Error with the code MODULE_NOT_FOUND for an unknown module */
export function requireModule(id: string): unknown {
  const name = id.replace(/^node:/, "");
  if (!made.has(name)) made.set(name, (makers.get(name) ?? notFound(id))());
  return made.get(name);
}

function load(path: string): unknown {
  const known = loaded[path];
  if (known !== undefined) return known.exports;
  const module = { exports: {} };
  // Cache the module before running it, to allow circular imports.
  loaded[path] = module;
  files.get(path)!(module.exports, requireFrom(path), module, path, path.slice(0, path.lastIndexOf("/")));
  return module.exports;
}

/** The `require` of a file. */
export function requireFrom(from: string): Require {
  const resolve = (id: string): string => {
    if (!id.startsWith(".")) return id;
    const path = decodeURIComponent(new URL(id, `file://${from}`).pathname);
    return [path, `${path}.js`, `${path.replace(/\/$/, "")}/index.js`].find((one) => files.has(one)) ?? notFound(id);
  };
  const find = (id: string): unknown => (id.startsWith(".") ? load(resolve(id)) : requireModule(id));
  return Object.assign(find, { resolve, cache: loaded });
}
