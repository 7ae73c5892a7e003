// Writing files so that a reader, a crash or a full disk never meets half of one: the new text goes to a temporary
// file in the same folder, is forced to the disk, and takes the old one's place in one step.
import { createHash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, open, readdir, readFile, stat, unlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { renameWithPatience } from "../../../lib/real/storage/rename";
import { isVersionOf, keptPlace } from "../kept";
import { errorCode } from "../store";

export { errorCode };

const temporary = /^\.distlab-[0-9a-f]{12}\.tmp$/;

/** SHA-256 in hexadecimal: what a version of a file is known by. */
export function digest(content: string | Uint8Array): string {
  return createHash("sha256").update(content).digest("hex");
}

/** The bytes of a file, or null when there is none. */
export async function readIfPresent(path: string): Promise<Buffer | null> {
  try {
    return await readFile(path);
  } catch (error) {
    if (["ENOENT", "ENOTDIR"].includes(errorCode(error) ?? "")) return null;
    throw error;
  }
}

/** Line ends are git's business on Windows: they are not the learner's changes. */
export const unixLines = (content: Buffer): Buffer =>
  content.includes("\r\n") ? Buffer.from(content.toString("latin1").replaceAll("\r\n", "\n"), "latin1") : content;

/**
 * A text for a file that has Windows line ends throughout: those stay, or every line of it would count as changed.
 * @param text with any line ends
 */
export function withLineEndsOf(old: Buffer | null, text: Buffer): Buffer {
  if (old === null || !old.includes("\r\n") || text.includes("\r\n")) return text;
  if (/(?<!\r)\n/.test(old.toString("latin1"))) return text;
  return Buffer.from(text.toString("latin1").replaceAll("\n", "\r\n"), "latin1");
}

const previous = new Map<string, Promise<unknown>>();

/** Runs `task` when every earlier task for the same path has ended, so that "compare, then write" is one step. */
export async function exclusively<Result>(path: string, task: () => Promise<Result>): Promise<Result> {
  const before = previous.get(path) ?? Promise.resolve();
  const mine = before.then(task, task);
  const settled = mine.catch(() => {});
  previous.set(path, settled);
  try {
    return await mine;
  } finally {
    if (previous.get(path) === settled) previous.delete(path);
  }
}

/** Makes a folder and those that it lies in. */
export async function makeFolder(folder: string): Promise<void> {
  try {
    await mkdir(folder, { recursive: true });
  } catch (error) {
    if (errorCode(error) !== "ENOENT") throw error;
    // So Node says on a read-only disk. The first folder that is missing tells the reason.
    let missing = folder;
    while (!existsSync(dirname(missing))) missing = dirname(missing);
    await mkdir(missing);
    throw error;
  }
}

async function syncFolder(folder: string): Promise<void> {
  if (process.platform === "win32") return;
  const handle = await open(folder, "r");
  try {
    await handle.sync();
  } catch {
    // Some file systems cannot; the rename has still happened.
  } finally {
    await handle.close();
  }
}

/**
 * Replaces or creates `path`.
 * @param verify runs when the new text is safely on the disk and only the last step is left; if it throws, the old
 *   file stays. Comparing versions here leaves other programs the shortest time to slip in between.
 */
export async function writeAtomically(
  path: string,
  content: string | Uint8Array,
  verify: () => Promise<void> = async () => {},
): Promise<void> {
  const folder = dirname(path);
  const old = await stat(path).catch(() => null);
  const part = join(folder, `.distlab-${randomBytes(6).toString("hex")}.tmp`);
  try {
    const handle = await open(part, "wx");
    try {
      if (old !== null) await handle.chmod(old.mode & 0o777);
      await handle.writeFile(content);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await verify();
    await renameWithPatience(part, path);
  } catch (error) {
    await unlink(part).catch(() => {});
    throw error;
  }
  await syncFolder(folder);
}

/** Removes what a killed server left half-written in `folder` and the folders right below it. */
export async function sweepTemporaries(folder: string, depth = 1): Promise<void> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  for (const entry of entries) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && depth > 0) await sweepTemporaries(path, depth - 1);
    else if (entry.isFile() && temporary.test(entry.name)) await unlink(path).catch(() => {});
  }
}

/**
 * Puts a copy of `content` into the learner's `.distlab/kept/`, under the file's own path and the time, unless the same
 * text of this file is there already.
 * @returns where it is, relative to the learner's folder, with `/`
 */
export async function keepAside(learner: string, apiPath: string, content: Uint8Array, now: Date): Promise<string> {
  const place = keptPlace(apiPath, now.toISOString());
  const folder = dirname(join(learner, place));
  await makeFolder(folder);
  for (const name of await readdir(folder)) {
    const isVersion = isVersionOf(apiPath, name);
    if (isVersion && (await readFile(join(folder, name))).equals(content)) return `${dirname(place)}/${name}`;
  }
  await writeAtomically(join(learner, place), content);
  return place;
}

/** The files below a folder, with `/`; hidden ones and installed packages left out. Links to folders are not followed. */
export async function filesBelow(root: string, folder: string): Promise<string[]> {
  const entries = await readdir(join(root, folder), { withFileTypes: true }).catch(() => []);
  const found = entries
    .filter(({ name }) => !name.startsWith(".") && name !== "node_modules" && name !== "__pycache__")
    .map(async (entry) => {
      const path = `${folder}/${entry.name}`;
      if (entry.isDirectory()) return filesBelow(root, path);
      const info = await stat(join(root, path)).catch(() => null);
      return info?.isFile() === true ? [path] : [];
    });
  return (await Promise.all(found)).flat().toSorted();
}
