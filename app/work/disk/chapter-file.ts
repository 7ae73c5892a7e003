// Parses, recognises and hashes chapter files on disk, for merging a learner's copy with the course's version.
import { isUtf8 } from "node:buffer";
import { createHash } from "node:crypto";
import { readNotebook } from "../../notebook/notebook";
import type { Notebook } from "../../notebook/notebook";
import { digestsOf } from "../chapter-digests";
import type { ChapterDigests } from "../chapter-digests";
import { digest } from "./files";
import { parseNotebook } from "../../notebook/nbformat";
import { isObject } from "../../notebook/json";

/** A short digest of a cell's text. */
export const shortDigest = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 8);

// A merge asks about each of its three files several times. Nothing changes a file's bytes in place.
const parsedFiles = new WeakMap<Uint8Array, Notebook>();
const digestsByFile = new WeakMap<Uint8Array, ChapterDigests>();

/**
 * Parses a notebook file into the page's model.
 * @throws Error that says what is wrong with the file
 */
export const parseChapter = (file: Uint8Array): Notebook =>
  parsedFiles.getOrInsertComputed(file, () => readNotebook(parseNotebook(Buffer.from(file).toString())));

/**
 * Whether a notebook is a chapter of the course, and not one of the learner's own. A chapter's metadata has an id that
 * matches its file name.
 * @param name the file name, such as "05-two-generals.ipynb"
 */
export function isChapter(name: string, file: Uint8Array): boolean {
  try {
    const metadata = parseChapter(file).metadata["distlab"];
    return isObject(metadata) && `${String(metadata["id"])}.ipynb` === name;
  } catch {
    return false;
  }
}

/** Whether the file at this path of the course is a chapter that can be read without loss. */
export const isChapterAt = (path: string, file: Uint8Array): boolean =>
  path.startsWith("notebooks/") && isUtf8(file) && isChapter(path.slice("notebooks/".length), file);

/**
 * The digests of a chapter file and its cells, which serve as a merge base.
 * @throws Error if the file is not a notebook
 */
export function chapterDigestsOf(file: Uint8Array): ChapterDigests {
  return digestsByFile.getOrInsertComputed(file, () =>
    digestsOf(digest(file), parseNotebook(Buffer.from(file).toString()), shortDigest),
  );
}
