/**
 * A copy of the course to hand out. It has no solutions, but answers can still be found in the library and in those
 * checks that compare an answer with a reference implementation.
 */
import { spawnSync } from "node:child_process";
import { copyFile, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { exerciseFiles, exerciseIds } from "../../../lib/grade/loader";
import { isOwn } from "../../course/map";
import { readPublished } from "../../course/summaries";
import { parseNotebook } from "../../notebook/nbformat";

/** Solutions, known mistakes, and the course's own tests, which use both. The checks stay. */
const leftOut = /^(solutions\/|test\/(?!exercises\/)|\.ci\/|bench\/)/;

/** Placeholders for files that are referred to elsewhere, but would reveal answers. */
const replaced: ReadonlyMap<string, string> = new Map([
  // The browser kernel's solutions, which a package ships prebuilt.
  ["app/dist/browser-kernel/solutions.json", "{}"],
  // The teacher's guide has the answers to predictions, and the usual mistakes.
  [
    "docs/instructor.md",
    "# Teaching with distlab\n\nThis copy of the course is for learners. The guide for teachers is in the complete course.\n",
  ],
]);

/** Folders of generated files and user data, which are not copied. */
const made = /^(node_modules|dist|coverage|\.git|\.distlab|\.ipynb_checkpoints)$/;

/**
 * Writes the copy. Exercises are reset to their stubs.
 * @returns the number of files
 * @throws Error if the folder is not empty
 */
export async function writeHandout(root: string, out: string): Promise<number> {
  if (existsSync(out) && (await readdir(out)).length > 0) {
    throw new Error(`${out} is not empty; name a new folder`);
  }
  const stubs = new Map(exerciseIds(root).map((id) => [`exercises/${id}.ts`, exerciseFiles(root, id).stub]));
  const paths = (await filesOf(root, stubs)).filter((path) => !leftOut.test(path));
  for (const path of paths) {
    await mkdir(dirname(join(out, path)), { recursive: true });
    const instead = path.endsWith(".ipynb") ? await readPublished(join(root, path), false) : replaced.get(path);
    if (instead !== undefined) await writeFile(join(out, path), instead);
    else await copyFile(stubs.get(path) ?? join(root, path), join(out, path));
  }
  return paths.length;
}

/** Untracked files that are handed out too: chapters' pictures, and the files of checks. */
const added = /^(test\/exercises\/|notebooks\/\d\d-[^/]+\/.+\.(svg|png|jpe?g|gif|webp)$)/i;

/** Whether a notebook's metadata id matches its file name. That of a renamed copy with answers does not. */
async function isChapter(root: string, path: string): Promise<boolean> {
  const [, id] = /^notebooks\/(\d\d-[^/]+)\.ipynb$/.exec(path) ?? [];
  if (id === undefined) return false;
  try {
    return !isOwn(id, parseNotebook(await readFile(join(root, path), "utf8")).metadata["distlab"]);
  } catch {
    // An unreadable notebook is not handed out.
    return false;
  }
}

/**
 * The course's files: those tracked by git, or all files of a package. Among untracked files, only exercises and
 * chapters are included, since others may be grades or backed-up answers.
 */
async function filesOf(root: string, stubs: ReadonlyMap<string, string>): Promise<readonly string[]> {
  const known = listedByGit(root, []);
  if (known.length === 0) return await walked(root, "");
  const fresh: string[] = [];
  for (const path of listedByGit(root, ["--others", "--exclude-standard"]))
    if (added.test(path) || stubs.has(path) || (await isChapter(root, path))) fresh.push(path);
  return [...known, ...fresh].filter((path) => existsSync(join(root, path)));
}

function listedByGit(root: string, options: readonly string[]): readonly string[] {
  const how = { encoding: "utf8", maxBuffer: 64 * 1024 * 1024 } as const;
  const git = spawnSync("git", ["-C", root, "ls-files", "-z", ...options], how);
  return git.status === 0 ? git.stdout.split("\0").filter((path) => path !== "") : [];
}

async function walked(root: string, folder: string): Promise<readonly string[]> {
  const entries = await readdir(join(root, folder), { withFileTypes: true });
  const found = await Promise.all(
    entries.map(async (entry): Promise<readonly string[]> => {
      const path = folder === "" ? entry.name : `${folder}/${entry.name}`;
      // A package ships built.
      const isMade = made.test(entry.name) && !(entry.name === "dist" && !existsSync(join(root, "app/bin/build.mjs")));
      if (isMade) return [];
      return entry.isDirectory() ? await walked(root, path) : [path];
    }),
  );
  return found.flat();
}
