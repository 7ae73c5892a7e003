/** Finds, reads and writes the notebooks of `distlab run`. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, isAbsolute, join, relative, resolve, sep } from "node:path";
import { digest, writeAtomically } from "../../work/disk/files";
import { formatNotebook, parseNotebook } from "../../notebook/nbformat";
import type { Notebook } from "../../notebook/nbformat";
import { inReadingOrder } from "../../course/reading-order";
import type { Context } from "../context";
import { CommandError, UsageError } from "../errors";
import { nearest } from "../suggest";

export interface NotebookFile {
  /** Absolute. */
  readonly path: string;
  /** How reports name it: relative to the course if it lies in it, with forward slashes. */
  readonly name: string;
  readonly notebook: Notebook;
  /** The hash of the file as it was read. */
  readonly digest: string;
  /** Why the file cannot be read; the notebook is then an empty one. */
  readonly fault?: string;
}

const nothing: Notebook = { nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [] };

const extension = ".ipynb";

/** The paths of the notebooks in a folder's `notebooks/`, in reading order. */
export function allNotebooks(root: string): string[] {
  const folder = join(root, "notebooks");
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const notebooks = names.filter((name) => name.endsWith(extension) && !name.startsWith("."));
  return inReadingOrder(notebooks).map((name) => join(folder, name));
}

/** Resolves a path, a chapter's name or its number to a file. @throws UsageError */
export function findNotebook(typed: string, { root, learner, cwd }: Context): string {
  const path = resolve(cwd, typed);
  if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) return path;
  const chapters = [...new Set([learner, root].flatMap(allNotebooks))];
  const idOf = (chapter: string) => basename(chapter, extension);
  const word = basename(typed, extension);
  const number = /^\d+$/.test(word) ? word.padStart(2, "0") : undefined;
  const found = chapters.find((chapter) => idOf(chapter) === word || idOf(chapter).split("-")[0] === number);
  if (found !== undefined && !typed.includes("/")) return found;
  const near = nearest(word, chapters.map(idOf));
  const remedy = near === undefined ? "distlab list names the chapters." : `Did you mean ${near}?`;
  throw new UsageError(`there is no notebook "${typed}"`, remedy);
}

/**
 * Reads a notebook; one that cannot be read comes back with its fault, so that the others still run.
 * @param copy the learner's copy of this chapter, which is read instead
 */
export async function readNotebook(path: string, root: string, copy: string | null = null): Promise<NotebookFile> {
  const inside = relative(root, path);
  const outside = inside.startsWith("..") || isAbsolute(inside);
  const name = outside ? path : inside.split(sep).join("/");
  try {
    const text = await readFile(copy ?? path, "utf8");
    return { path: copy ?? path, name, notebook: parseNotebook(text), digest: digest(text) };
  } catch (error) {
    const fault = error instanceof Error ? error.message : String(error);
    return { path: copy ?? path, name, notebook: nothing, digest: "", fault };
  }
}

/** Writes the notebook, unless the file has changed since it was read. @returns whether its bytes changed */
export async function writeNotebook(file: NotebookFile, notebook: Notebook): Promise<boolean> {
  if (digest(await readFile(file.path, "utf8")) !== file.digest) {
    throw new CommandError(`${file.name} has changed while it ran; nothing was written`, "Run the command again.");
  }
  const text = formatNotebook(notebook);
  if (digest(text) === file.digest) return false;
  await writeAtomically(file.path, text);
  return true;
}
