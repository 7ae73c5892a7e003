/** TypeScript's `System` interface, implemented over in-memory files. */
import { fingerprintOf } from "../notebook/needs/fingerprint";

let files: ReadonlyMap<string, string> = new Map();
let folders: ReadonlySet<string> = new Set();

/** Sets the files that the compiler finds, by absolute path. */
export function setCompilerFiles(given: { readonly [path: string]: string }): void {
  files = new Map(Object.entries(given));
  const above = new Set(["/", "/course", "/course/node_modules"]);
  for (const path of files.keys()) {
    for (let end = path.lastIndexOf("/"); end > 0; end = path.lastIndexOf("/", end - 1)) above.add(path.slice(0, end));
  }
  folders = above;
}

const closed = { close: () => undefined };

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
        const inside = folder.startsWith(`${path}/`) ? folder.slice(path.length + 1) : "";
        return inside === "" || inside.includes("/") ? [] : [inside];
      }),
    readDirectory: () => [],
    resolvePath: (path: string) => path,
    realpath: (path: string) => path,
    watchFile: () => closed,
    watchDirectory: () => closed,
    write: () => undefined,
    exit: () => undefined,
    createHash: fingerprintOf,
    getEnvironmentVariable: () => "",
    setTimeout: (work: () => void, milliseconds: number) => setTimeout(work, milliseconds),
    clearTimeout: (timer: number) => clearTimeout(timer),
  };
}
