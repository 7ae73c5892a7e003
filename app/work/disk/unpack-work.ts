// Unpacks a work file (a reader's work, exported from a browser) into a temporary folder. The folder is laid out like a
// copy of the course, so that `distlab import` can treat both alike.
import { mkdir, mkdtempDisposable, readFile, utimes, writeFile, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseWorkFile } from "../work-file";
import { checkSize } from "../../course/size-limits";

/**
 * Calls `callback` with the unpacked folder, and then removes the folder.
 * @throws Error if the file is not a work file, or is damaged
 */
export async function unpackWork(path: string, callback: (folder: string) => Promise<void>): Promise<void> {
  checkSize("a file of saved work", path, (await stat(path)).size);
  const { files } = parseWorkFile(await readFile(path, "utf8"));
  await using scratch = await mkdtempDisposable(join(tmpdir(), "distlab-work-"));
  const folder = scratch.path;
  for (const [name, { text, at }] of Object.entries(files)) {
    // A browser's merge bases have another format. Chapters go to notebooks/, where the import infers their base.
    const targetPath = join(folder, ...name.replace(/^\.distlab\/notebooks\//, "notebooks/").split("/"));
    await mkdir(dirname(targetPath), { recursive: true });
    await writeFile(targetPath, text);
    await utimes(targetPath, new Date(at), new Date(at));
  }
  await mkdir(join(folder, "exercises"), { recursive: true });
  await callback(folder);
}
