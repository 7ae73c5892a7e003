// Parses, recognizes and hashes chapter files.
import { createHash } from "node:crypto";
import { readNotebook } from "../../notebook/notebook";
import type { Notebook } from "../../notebook/notebook";
import { cellMarks } from "../chapter-marks";
import type { ChapterBase } from "../chapter-marks";
import { digest } from "./files";
import { parseNotebook } from "../../notebook/nbformat";
import { isObject } from "../../notebook/json";

/** A short digest of a cell's text. */
export const markOf = (text: string): string => createHash("sha256").update(text).digest("hex").slice(0, 8);

/**
 * Parses a notebook file into the page's model.
 * @throws Error that says what is wrong with it
 */
export const parseChapter = (file: Uint8Array): Notebook => readNotebook(parseNotebook(Buffer.from(file).toString()));

/**
 * Whether a notebook is a chapter of the course, and not one of the learner's own: its metadata names the chapter, as
 * its file does. @param name "05-two-generals.ipynb"
 */
export function isChapter(name: string, file: Uint8Array): boolean {
  try {
    const about = parseChapter(file).metadata["distlab"];
    return isObject(about) && `${String(about["id"])}.ipynb` === name;
  } catch {
    return false;
  }
}

/** @throws Error when the file is not a notebook */
export function baseOf(file: Uint8Array): ChapterBase {
  return { file: digest(file), cells: cellMarks(parseNotebook(Buffer.from(file).toString()), markOf) };
}
