/**
 * Reads untrusted archives in memory. Nothing is written to disk, so path traversal is impossible. Entries are read
 * only when needed, and an archive with an unsafe path is rejected as a whole.
 */
import type { Readable } from "node:stream";
import PostalMime from "postal-mime";
import { fromBufferPromise, getFileNameLowLevel, validateFileName } from "yauzl";
import type { Entry, ZipFile } from "yauzl";
import { readWork } from "../../work/work-file";
import { refuseLarge, Unreadable } from "./listing";
import type { Item, Source } from "./listing";
import { isTar, untarred } from "./tar";
import type { Packed } from "./tar";

/**
 * Opens an archive. Its format is detected from the content, not the name.
 * @throws Unreadable
 */
export async function archiveSource(bytes: Buffer): Promise<Source> {
  try {
    const all = await unpacked(bytes);
    const fault = all.map(({ path }) => validateFileName(path)).find((found) => found !== null);
    if (fault !== undefined) throw new Unreadable(fault);
    return sourceOf(all);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const isOther = /end of central directory|cut off|incorrect header|unexpected end/i.test(reason);
    throw new Unreadable(`was refused: ${isOther ? "it is no .zip or .tar archive, or only a part of one" : reason}`);
  }
}

async function unpacked(bytes: Buffer): Promise<readonly Packed[]> {
  if (isText(bytes)) return saved(bytes);
  if (isTar(bytes)) return await untarred(bytes);
  return isMail(bytes) ? await attached(bytes) : await zipped(bytes);
}

/** An e-mail begins with a header, such as `Received:`. */
const isMail = (bytes: Buffer): boolean => /^\uFEFF?(?:From |[A-Za-z][\w-]*:)/.test(bytes.toString("utf8", 0, 100));

/** The files that are attached to a saved e-mail; where there are none, its text. */
async function attached(bytes: Buffer): Promise<readonly Packed[]> {
  const { attachments, text = "", date = "" } = await PostalMime.parse(bytes);
  const sent = Date.parse(date) || 0;
  // Skip inline attachments, such as a signature's logo.
  const files = attachments.flatMap(({ filename, related, content }) =>
    !filename || related === true ? [] : [inMemory(filename, Buffer.from(content as ArrayBuffer), sent)],
  );
  if (files.length > 0) return files;
  if (text.trim() === "") throw new Unreadable("it is an e-mail with no attachment and no text");
  return [inMemory("message.txt", Buffer.from(text), sent)];
}

function inMemory(path: string, bytes: Buffer, modified: number): Packed {
  const open: Item["open"] = async (bytesMax) => {
    refuseLarge(bytes.length, bytesMax);
    return { bytes, modified };
  };
  return { path, kind: "file", open };
}

const isText = (bytes: Buffer): boolean => /^\s*\{/.test(bytes.toString("utf8", 0, 100));

/** Reads the JSON file in which a site exports a learner's work. */
function saved(bytes: Buffer): readonly Packed[] {
  const { files } = readWork(bytes.toString("utf8"));
  return Object.entries(files).map(([path, { text, at }]) => inMemory(path, Buffer.from(text), Date.parse(at)));
}

/** Builds the folder tree, adding the parent folders that an archive does not list. */
function sourceOf(all: readonly Packed[]): Source {
  const folders = new Map<string, Map<string, Item>>([["", new Map()]]);
  const add = (path: string, item: Omit<Item, "name">): void => {
    const [, folder = "", name = path] = /^(.*)\/([^/]+)$/.exec(path) ?? [];
    if (!folders.has(folder)) add(folder, { kind: "folder", open: nothing });
    const items = folders.get(folder)!;
    // Two files may have one path; a folder that is listed twice is one.
    const key = item.kind === "folder" ? `${name}/` : `${name}/${items.size}`;
    items.set(key, { name, ...item });
    if (item.kind === "folder" && !folders.has(path)) folders.set(path, new Map());
  };
  for (const { path, ...item } of all) {
    const plain = path
      .split("/")
      .filter((part) => part !== "" && part !== ".")
      .join("/");
    if (plain !== "") add(plain, item);
  }
  return async (folder) => [...(folders.get(folder)?.values() ?? [])];
}

const nothing = async (): Promise<never> => {
  throw new Unreadable("is a folder");
};

async function zipped(bytes: Buffer): Promise<readonly Packed[]> {
  const zip = await fromBufferPromise(bytes, { decodeStrings: false });
  const all: Packed[] = [];
  for await (const entry of zip.eachEntry()) {
    const path = nameOf(entry);
    if (entry.isEncrypted()) throw new Unreadable(`"${path}" is encrypted; it must be packed without a password`);
    all.push({ path, kind: kindOf(entry, path), open: (bytesMax) => unzipped(zip, entry, bytesMax) });
  }
  return all;
}

const [isUtf8, unicodePath] = [0x800, 0x7075];

/** Decodes an entry's name. macOS writes UTF-8 without the flag; other unflagged names are read as CP437. */
function nameOf({ fileNameRaw, generalPurposeBitFlag, extraFields }: Entry): string {
  const text = fileNameRaw.toString("utf8");
  const isSilent = (generalPurposeBitFlag & isUtf8) === 0 && !extraFields.some(({ id }) => id === unicodePath);
  const flag = isSilent && Buffer.from(text).equals(fileNameRaw) ? isUtf8 : generalPurposeBitFlag;
  return getFileNameLowLevel(flag, fileNameRaw, extraFields, false);
}

const [typeMask, symbolicLink, folder, regular] = [0o170000, 0o120000, 0o040000, 0o100000];

function kindOf({ externalFileAttributes }: Entry, path: string): Item["kind"] {
  const type = (externalFileAttributes >>> 16) & typeMask;
  if (type === symbolicLink) return "symbolic link";
  if (path.endsWith("/") || type === folder) return "folder";
  return type === 0 || type === regular ? "file" : "other";
}

async function unzipped(zip: ZipFile, entry: Entry, bytesMax: number): ReturnType<Item["open"]> {
  refuseLarge(entry.uncompressedSize, bytesMax);
  try {
    // The zip library fails the stream if it exceeds the declared size.
    const bytes = await collected(await zip.openReadStreamPromise(entry));
    return { bytes, modified: entry.getLastModDate().getTime() };
  } catch (error) {
    throw new Unreadable(`is refused, as it cannot be unpacked: ${error instanceof Error ? error.message : "broken"}`);
  }
}

async function collected(stream: Readable): Promise<Buffer> {
  const parts: Buffer[] = [];
  for await (const part of stream) parts.push(part as Buffer);
  return Buffer.concat(parts);
}
