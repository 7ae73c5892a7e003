/**
 * Polls for changed files just before a cell is compiled, instead of using the system's file watchers. A notification
 * at any other time breaks tslab, and exhausted or slow watchers would leave a cell with stale files.
 */
import { existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type ts from "@tslab/typescript-for-tslab";

/** The values of `ts.FileWatcherEventKind`. */
const happened = { created: 0, changed: 1, deleted: 2 } as const;

interface Watched {
  readonly path: string;
  readonly callback: ts.FileWatcherCallback;
  /** The modification time and size; undefined if the file is missing. */
  version: string | undefined;
}

function versionOf(path: string): string | undefined {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat === undefined ? undefined : `${stat.mtimeMs} ${stat.size}`;
}

export class PolledFiles {
  readonly #watched = new Set<Watched>();

  /**
   * Replaces the compiler's `watchFile`. Declaration files are not watched: what a kernel has loaded stays as it is
   * until it is restarted, and so do its types.
   */
  watch(path: string, callback: ts.FileWatcherCallback): ts.FileWatcher {
    if (path.endsWith(".d.ts")) return { close: () => undefined };
    const watched = { path, callback, version: versionOf(path) };
    this.#watched.add(watched);
    return { close: () => void this.#watched.delete(watched) };
  }

  /** Calls the callback of every file that has changed since the last poll. */
  poll(): void {
    // A copy, because a callback may add watchers.
    for (const watched of Array.from(this.#watched)) {
      const { version } = watched;
      const now = versionOf(watched.path);
      if (now === version) continue;
      watched.version = now;
      const kind = version === undefined ? happened.created : now === undefined ? happened.deleted : happened.changed;
      watched.callback(watched.path, kind);
    }
  }
}

const endings = [".ts", ".tsx", ".d.ts", ".js", ".jsx", "/index.ts", "/index.tsx", "/index.d.ts", "/index.js"];

/** Whether an import path resolves to a file. */
function isThere(path: string): boolean {
  if (path.endsWith(".json")) return existsSync(path);
  const base = path.replace(/\.jsx?$/, "");
  return endings.some((ending) => existsSync(base + ending));
}

/** Candidate paths for an import from `folder`; for a package, in every `node_modules` above it. */
function placesOf(name: string, folder: string, root: string): string[] {
  const folders = folder === root ? [root, besideChapters(root)] : [folder];
  if (name.startsWith(".")) return folders.map((place) => resolve(place, name));
  const packageName = name.split("/", name.startsWith("@") ? 2 : 1).join("/");
  const found: string[] = [];
  for (let above = folder; ; above = dirname(above)) {
    found.push(join(above, "node_modules", packageName, "package.json"));
    if (above === dirname(above)) return found;
  }
}

/** The absolute paths of unresolved imports. The compiler caches such failures permanently. */
export class MissingFiles {
  readonly #root: string;
  readonly #paths = new Set<string>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Records the unresolved imports in a cell's diagnostics. */
  note(diagnostics: readonly { readonly messageText: string; readonly fileName?: string }[]): void {
    for (const { messageText, fileName = "" } of diagnostics) {
      const [, name] = /^Cannot find module '([^']*)'/.exec(messageText) ?? [];
      if (name === undefined) continue;
      const folder = resolve(this.#root, dirname(fileName));
      for (const path of placesOf(name, folder, this.#root)) this.#paths.add(path);
    }
  }

  /** Whether a missing import now exists, as a file or a module cell. If so, clears the list. */
  hasAppeared(modules: Iterable<string>): boolean {
    const made = new Set(Array.from(modules, (name) => join(this.#root, name)));
    const appeared = [...this.#paths].some((path) => made.has(path) || isThere(path));
    if (appeared) this.#paths.clear();
    return appeared;
  }
}

/** The chapters' folder below the root. Relative imports in cells are also resolved from there. */
export function besideChapters(root: string): string {
  return join(root, "notebooks");
}
