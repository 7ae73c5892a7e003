/**
 * Builds a module that re-exports only the declarations that answers import from `distlab`. TypeScript reads every
 * reachable file, and for the whole library that takes longer than the checks.
 */
import { dirname, join } from "node:path";

const anyImport = /["']distlab["']/g;
const namedImport = /^import\s+(?:type\s+)?\{([^}]*)\}\s+from\s+["']distlab["']/gm;

/** The file system that holds the declarations. */
interface Files {
  fileExists(path: string): boolean;
  readFile(path: string): string | undefined;
}

/** The names that a text imports from the library; null where one of its imports is not by name. */
export function importedNames(text: string): readonly string[] | null {
  const imports = [...text.matchAll(namedImport)];
  if (imports.length !== [...text.matchAll(anyImport)].length) return null;
  return imports.flatMap(([, list = ""]) => namesIn(list).map(({ original }) => original));
}

/** Parses an import or export list such as `type A, B as C`. */
function namesIn(list: string): readonly { readonly original: string; readonly name: string }[] {
  return list.split(",").flatMap((one) => {
    const [original = "", name = original] = one
      .trim()
      .replace(/^type\s+/, "")
      .split(/\s+as\s+/);
    return original === "" ? [] : [{ original, name }];
  });
}

const declaration = /^export (?:declare )?(?:abstract )?(?:function|const|class|interface|type|enum) (\w+)/gm;
const list = /^export (?:type )?\{([^}]*)\} from "([^"]+)"/gm;
const everything = /^export (?:type )?\* from "([^"]+)"/gm;

export const wholeLibrary = 'export * from "./index";';

/**
 * The text of a module beside the library's declarations that exports these names. With one that is not found it
 * exports everything, so that TypeScript can say which names are like it.
 * @param index the library's `index.d.ts`
 */
export function importedTypes(files: Files, index: string, names: ReadonlySet<string>): string {
  const lines: string[] = [];
  for (const name of names) {
    const found = declaredIn(files, index, name);
    if (found === null) return wholeLibrary;
    const file = found.path.replace(/\.d\.ts$/, "");
    lines.push(`export { ${found.name === name ? name : `${found.name} as ${name}`} } from ${JSON.stringify(file)};`);
  }
  return ['export type * from "./structures/newer-arrays";', ...lines].join("\n");
}

interface Found {
  readonly path: string;
  /** The exported name in that file. */
  readonly name: string;
}

function declaredIn(files: Files, path: string, wanted: string): Found | null {
  const { own, listed, modules } = exportsOf(files, path);
  if (own.has(wanted)) return { path, name: wanted };
  const there = listed.get(wanted);
  if (there !== undefined) return declaredIn(files, there.path, there.name);
  for (const module of modules) {
    const found = declaredIn(files, module, wanted);
    if (found !== null) return found;
  }
  return null;
}

interface Exports {
  readonly own: ReadonlySet<string>;
  readonly listed: ReadonlyMap<string, Found>;
  readonly modules: readonly string[];
}

const known = new Map<string, Exports>();

function exportsOf(files: Files, path: string): Exports {
  const before = known.get(path);
  if (before !== undefined) return before;
  const text = files.readFile(path) ?? "";
  const fileOf = (module: string): string => {
    const place = join(dirname(path), module);
    return files.fileExists(`${place}.d.ts`) ? `${place}.d.ts` : join(place, "index.d.ts");
  };
  const listed = [...text.matchAll(list)].flatMap(([, names = "", module = ""]) =>
    namesIn(names).map(({ original, name }) => [name, { path: fileOf(module), name: original }] as const),
  );
  const exports = {
    own: new Set([...text.matchAll(declaration)].map(([, name = ""]) => name)),
    listed: new Map(listed),
    modules: [...text.matchAll(everything)].map(([, module = ""]) => fileOf(module)),
  };
  known.set(path, exports);
  return exports;
}
