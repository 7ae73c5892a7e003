/** Reads the files of a commit, as git would write them into a checkout. */
import { lstat, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import type { Checkout } from "../../../course/git";
import type { HandoutFile } from "../handout-files";

/** By path. */
type Files = ReadonlyMap<string, HandoutFile>;

/** Reads the ordinary files among these paths. Links and missing files are left out. */
export async function readFiles(folder: string, paths: readonly string[]): Promise<Files> {
  const files = await pLimit(16).map(paths, async (path) => {
    const entry = await lstat(join(folder, path)).catch(() => null);
    return entry?.isFile() === true ? [{ path, bytes: await readFile(join(folder, path)), mode: entry.mode }] : [];
  });
  return new Map(files.flat().map((file) => [file.path, file]));
}

/**
 * Reads those of the paths that a commit has. Git's filters apply, and the checkout and its index stay as they are.
 * @param scratch a folder for temporary files
 */
export async function filesAt(
  git: Checkout,
  commit: string,
  paths: readonly string[],
  scratch: string,
): Promise<Files> {
  if (paths.length === 0) return new Map();
  const folder = join(scratch, "commit");
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  // Each process has its own index, since one that is killed may leave a lock behind.
  const index = join(scratch, `index-${process.pid}`);
  await git.with({ index }).run("read-tree", commit);
  const present = new Set((await git.with({ index }).run("ls-files", "-z")).split("\0"));
  const input = paths.flatMap((path) => (present.has(path) ? `${path}\0` : [])).join("");
  await git.with({ index, input }).run("checkout-index", `--prefix=${folder}/`, "--stdin", "-z");
  return readFiles(folder, paths);
}
