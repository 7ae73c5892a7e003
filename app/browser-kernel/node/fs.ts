/** `node:fs` in a tab: an in-memory file system that lasts as long as the kernel. */

interface Entry {
  /** Undefined for a folder. */
  content: Uint8Array | undefined;
  mtimeMs: number;
}

const entriesByPath = new Map<string, Entry>([
  ["/", { content: undefined, mtimeMs: 0 }],
  ["/tmp", { content: undefined, mtimeMs: 0 }],
  ["/course", { content: undefined, mtimeMs: 0 }],
]);
let temporaryFolderCount = 0;

type Encoding = string | { readonly encoding?: string | null } | null | undefined;
type Data = string | Uint8Array;

function toAbsolute(path: unknown): string {
  const parts: string[] = [];
  const text = String(path);
  for (const part of (text.startsWith("/") ? text : `/course/${text}`).split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/";
const bytesOf = (data: Data): Uint8Array => (typeof data === "string" ? new TextEncoder().encode(data) : data.slice());

const missingFileNote =
  "In a browser, cells can read only the files that cells have written. Put the data into a cell, or run the course with Node.";

function throwFsError(code: string, text: string, syscall: string, path: string): never {
  const note = code === "ENOENT" ? `\n${missingFileNote}` : "";
  throw Object.assign(new Error(`${code}: ${text}, ${syscall} '${path}'${note}`), { code, syscall, path });
}

function requireEntry(path: string, syscall: string): Entry {
  return entriesByPath.get(path) ?? throwFsError("ENOENT", "no such file or directory", syscall, path);
}

export const existsSync = (path: unknown): boolean => entriesByPath.has(toAbsolute(path));

export function statSync(path: unknown, options: { readonly throwIfNoEntry?: boolean } = {}): object | undefined {
  const entry = entriesByPath.get(toAbsolute(path));
  if (entry === undefined) return options.throwIfNoEntry === false ? undefined : requireEntry(toAbsolute(path), "stat");
  const { content, mtimeMs } = entry;
  return {
    size: content?.length ?? 0,
    mtimeMs,
    isFile: () => content !== undefined,
    isDirectory: () => content === undefined,
  };
}

export function readFileSync(path: unknown, encoding?: Encoding): Data {
  const name = toAbsolute(path);
  const { content } = requireEntry(name, "open");
  if (content === undefined) return throwFsError("EISDIR", "illegal operation on a directory", "read", name);
  const encodingName = typeof encoding === "object" ? encoding?.encoding : encoding;
  return encodingName === undefined || encodingName === null
    ? Buffer.from(content)
    : Buffer.from(content).toString(encodingName as "utf8");
}

export function writeFileSync(path: unknown, data: Data): void {
  const name = toAbsolute(path);
  requireEntry(folderOf(name), "open");
  if (entriesByPath.has(name) && entriesByPath.get(name)!.content === undefined) {
    throwFsError("EISDIR", "illegal operation on a directory", "open", name);
  }
  entriesByPath.set(name, { content: bytesOf(data), mtimeMs: Date.now() });
}

export function appendFileSync(path: unknown, data: Data): void {
  const oldBytes = entriesByPath.get(toAbsolute(path))?.content ?? new Uint8Array();
  const newBytes = bytesOf(data);
  const allBytes = new Uint8Array(oldBytes.length + newBytes.length);
  allBytes.set(oldBytes);
  allBytes.set(newBytes, oldBytes.length);
  writeFileSync(path, allBytes);
}

export function mkdirSync(path: unknown, options: { readonly recursive?: boolean } = {}): void {
  const name = toAbsolute(path);
  if (entriesByPath.has(name)) {
    if (options.recursive !== true) throwFsError("EEXIST", "file already exists", "mkdir", name);
    return;
  }
  if (options.recursive === true) mkdirSync(folderOf(name), options);
  else requireEntry(folderOf(name), "mkdir");
  entriesByPath.set(name, { content: undefined, mtimeMs: Date.now() });
}

export function mkdtempSync(prefix: string): string {
  temporaryFolderCount += 1;
  const name = toAbsolute(`${prefix}${String(temporaryFolderCount).padStart(6, "0")}`);
  mkdirSync(name);
  return name;
}

export function readdirSync(path: unknown): string[] {
  const name = toAbsolute(path);
  requireEntry(name, "scandir");
  const prefix = name === "/" ? "/" : `${name}/`;
  const descendants = [...entriesByPath.keys()].filter(
    (entryPath) => entryPath !== "/" && entryPath.startsWith(prefix),
  );
  return descendants
    .flatMap((entryPath) => (entryPath.slice(prefix.length).includes("/") ? [] : [entryPath.slice(prefix.length)]))
    .toSorted();
}

export function rmSync(path: unknown, options: { readonly recursive?: boolean; readonly force?: boolean } = {}): void {
  const name = toAbsolute(path);
  if (!entriesByPath.has(name)) return options.force === true ? undefined : void requireEntry(name, "lstat");
  const isFolder = entriesByPath.get(name)!.content === undefined;
  if (isFolder && options.recursive !== true) throwFsError("ERR_FS_EISDIR", "path is a directory", "rm", name);
  for (const entryPath of Array.from(entriesByPath.keys()))
    if (entryPath === name || entryPath.startsWith(`${name}/`)) entriesByPath.delete(entryPath);
}

export const unlinkSync = (path: unknown): void => rmSync(path);

export function renameSync(from: unknown, to: unknown): void {
  const oldPath = toAbsolute(from);
  const newPath = toAbsolute(to);
  requireEntry(oldPath, "rename");
  for (const [path, entry] of Array.from(entriesByPath)) {
    if (path !== oldPath && !path.startsWith(`${oldPath}/`)) continue;
    entriesByPath.delete(path);
    entriesByPath.set(newPath + path.slice(oldPath.length), entry);
  }
}
