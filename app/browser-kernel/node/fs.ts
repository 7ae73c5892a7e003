/** `node:fs` in a tab: an in-memory file system that lasts as long as the kernel. */

interface Entry {
  /** Undefined for a folder. */
  content: Uint8Array | undefined;
  mtimeMs: number;
}

const entries = new Map<string, Entry>([
  ["/", { content: undefined, mtimeMs: 0 }],
  ["/tmp", { content: undefined, mtimeMs: 0 }],
  ["/course", { content: undefined, mtimeMs: 0 }],
]);
let temporaryCount = 0;

type Encoding = string | { readonly encoding?: string | null } | null | undefined;
type Data = string | Uint8Array;

function absolute(path: unknown): string {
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

function fail(code: string, text: string, call: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${text}, ${call} '${path}'`), { code, syscall: call, path });
}

function entryOf(path: string, call: string): Entry {
  return entries.get(path) ?? fail("ENOENT", "no such file or directory", call, path);
}

export const existsSync = (path: unknown): boolean => entries.has(absolute(path));

export function statSync(path: unknown, options: { readonly throwIfNoEntry?: boolean } = {}): object | undefined {
  const found = entries.get(absolute(path));
  if (found === undefined) return options.throwIfNoEntry === false ? undefined : entryOf(absolute(path), "stat");
  const { content, mtimeMs } = found;
  return {
    size: content?.length ?? 0,
    mtimeMs,
    isFile: () => content !== undefined,
    isDirectory: () => content === undefined,
  };
}

export function readFileSync(path: unknown, encoding?: Encoding): Data {
  const name = absolute(path);
  const { content } = entryOf(name, "open");
  if (content === undefined) return fail("EISDIR", "illegal operation on a directory", "read", name);
  const wanted = typeof encoding === "object" ? encoding?.encoding : encoding;
  return wanted === undefined || wanted === null
    ? Buffer.from(content)
    : Buffer.from(content).toString(wanted as "utf8");
}

export function writeFileSync(path: unknown, data: Data): void {
  const name = absolute(path);
  entryOf(folderOf(name), "open");
  if (entries.has(name) && entries.get(name)!.content === undefined) {
    fail("EISDIR", "illegal operation on a directory", "open", name);
  }
  entries.set(name, { content: bytesOf(data), mtimeMs: Date.now() });
}

export function appendFileSync(path: unknown, data: Data): void {
  const before = entries.get(absolute(path))?.content ?? new Uint8Array();
  const more = bytesOf(data);
  const all = new Uint8Array(before.length + more.length);
  all.set(before);
  all.set(more, before.length);
  writeFileSync(path, all);
}

export function mkdirSync(path: unknown, options: { readonly recursive?: boolean } = {}): void {
  const name = absolute(path);
  if (entries.has(name)) {
    if (options.recursive !== true) fail("EEXIST", "file already exists", "mkdir", name);
    return;
  }
  if (options.recursive === true) mkdirSync(folderOf(name), options);
  else entryOf(folderOf(name), "mkdir");
  entries.set(name, { content: undefined, mtimeMs: Date.now() });
}

export function mkdtempSync(prefix: string): string {
  temporaryCount += 1;
  const name = absolute(`${prefix}${String(temporaryCount).padStart(6, "0")}`);
  mkdirSync(name);
  return name;
}

export function readdirSync(path: unknown): string[] {
  const name = absolute(path);
  entryOf(name, "scandir");
  const inside = name === "/" ? "/" : `${name}/`;
  const below = [...entries.keys()].filter((one) => one !== "/" && one.startsWith(inside));
  return below.flatMap((one) => (one.slice(inside.length).includes("/") ? [] : [one.slice(inside.length)])).toSorted();
}

export function rmSync(path: unknown, options: { readonly recursive?: boolean; readonly force?: boolean } = {}): void {
  const name = absolute(path);
  if (!entries.has(name)) return options.force === true ? undefined : void entryOf(name, "lstat");
  const isFolder = entries.get(name)!.content === undefined;
  if (isFolder && options.recursive !== true) fail("ERR_FS_EISDIR", "path is a directory", "rm", name);
  for (const one of Array.from(entries.keys())) if (one === name || one.startsWith(`${name}/`)) entries.delete(one);
}

export const unlinkSync = (path: unknown): void => rmSync(path);

export function renameSync(from: unknown, to: unknown): void {
  const [old, next] = [absolute(from), absolute(to)];
  entryOf(old, "rename");
  for (const [path, entry] of Array.from(entries)) {
    if (path !== old && !path.startsWith(`${old}/`)) continue;
    entries.delete(path);
    entries.set(next + path.slice(old.length), entry);
  }
}
