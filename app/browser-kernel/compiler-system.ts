/** TypeScript's `System` interface over in-memory files, for the compiler in a browser. */
import { fingerprintOf } from "../notebook/fingerprint";

let files: ReadonlyMap<string, string> = new Map();
let folders: ReadonlySet<string> = new Set();

/** Sets the files that the compiler finds, by absolute path. */
export function setCompilerFiles(contents: { readonly [path: string]: string }): void {
  files = new Map(Object.entries(contents));
  const ancestors = new Set(["/", "/course", "/course/node_modules"]);
  for (const path of files.keys()) {
    for (let end = path.lastIndexOf("/"); end > 0; end = path.lastIndexOf("/", end - 1))
      ancestors.add(path.slice(0, end));
  }
  folders = ancestors;
}

const noopWatcher = { close: () => undefined };

export function compilerSystem(): object {
  return {
    newLine: "\n",
    useCaseSensitiveFileNames: true,
    args: [],
    getCurrentDirectory: () => "/course",
    getExecutingFilePath: () => "/ts/typescript.js",
    readFile: (path: string) => files.get(path),
    fileExists: (path: string) => files.has(path),
    directoryExists: (path: string) => folders.has(path.replace(/(.)\/$/, "$1")),
    getDirectories: (path: string) =>
      [...folders].flatMap((folder) => {
        const relativePath = folder.startsWith(`${path}/`) ? folder.slice(path.length + 1) : "";
        return relativePath === "" || relativePath.includes("/") ? [] : [relativePath];
      }),
    readDirectory: () => [],
    resolvePath: (path: string) => path,
    realpath: (path: string) => path,
    watchFile: () => noopWatcher,
    watchDirectory: () => noopWatcher,
    write: () => undefined,
    exit: () => undefined,
    createHash: fingerprintOf,
    getEnvironmentVariable: () => "",
    setTimeout: (callback: () => void, milliseconds: number) => setTimeout(callback, milliseconds),
    clearTimeout: (timer: number) => clearTimeout(timer),
  };
}
