// Reads and restores a chapter's original text. The reader's version is backed up first.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isChapter } from "./chapter-base";
import { ChapterCopies } from "./chapter-copies";
import { exclusively, keepAside, readIfPresent, unixLines, writeAtomically } from "./files";
import { Checkout } from "../../course/git";
import type { Places } from "../../course/places";

/**
 * A chapter's current file and its original; null if there is no such chapter. In a checkout, Jupyter saves into the
 * course's own file, so the original comes from git.
 * @param name "05-two-generals.ipynb"
 */
async function courseFile({ course }: Places, name: string): Promise<{ present: Buffer; original: Buffer } | null> {
  const present = await readIfPresent(join(course, "notebooks", name));
  if (present === null || !isChapter(name, present)) return null;
  const git = new Checkout(course);
  const committed = (await git.isTop()) ? await git.fileAt("HEAD", `notebooks/${name}`) : null;
  return { present, original: committed ?? present };
}

/** Compares contents, ignoring line endings, which git may convert on Windows. */
const hasText = (file: Buffer, text: Buffer): boolean => unixLines(file).equals(unixLines(text));

/** A chapter's original text, without side effects. Null for a notebook that is not a chapter. */
export const courseTextOf = async (places: Places, name: string): Promise<string | null> =>
  (await courseFile(places, name))?.original.toString("utf8") ?? null;

export interface Original {
  readonly content: Buffer;
  /** The path of the reader's backup, relative to the learner's folder; null if none was needed. */
  readonly kept: string | null;
}

/** A chapter's original text, after backing up the reader's version. Null for a notebook that is not a chapter. */
export async function originalOf(places: Places, name: string, now: Date): Promise<Original | null> {
  const file = await courseFile(places, name);
  if (file === null) return null;
  const copy = await new ChapterCopies(places).find(name);
  const mine = copy === null ? file.present : await readFile(copy);
  const kept = hasText(mine, file.original) ? null : await keepAside(places.learner, `notebooks/${name}`, mine, now);
  return { content: file.original, kept };
}

/** Brings a chapter back to the course's text. @returns null for a notebook that is no chapter */
export async function resetChapter(places: Places, name: string, now: Date): Promise<Original | null> {
  const file = await courseFile(places, name);
  if (file === null) return null;
  const { original, present } = file;
  const aside = (mine: Uint8Array): Promise<string> => keepAside(places.learner, `notebooks/${name}`, mine, now);
  const copies = new ChapterCopies(places);
  // Update the copy first, so that only the reader's own changes count as differences.
  await copies.find(name);
  const kept = await exclusively(places.learner, async () => {
    const copy = await readIfPresent(copies.pathOf(name));
    const path = copy === null || hasText(copy, original) ? null : await aside(copy);
    await copies.remove(name);
    return path;
  });
  if (hasText(present, original)) return { content: original, kept };
  const alsoKept = await aside(present);
  await writeAtomically(copies.chapterPath(name), original);
  return { content: original, kept: kept ?? alsoKept };
}
