/** Reads the headers (`metadata.distlab`) of the course's chapters, for commands that need none of their cells. */
import { closeSync, existsSync, fstatSync, openSync, readFileSync, readSync } from "node:fs";
import { join, posix } from "node:path";
import { courseMetadataOf, type JsonObject } from "../notebook/json";
import { exerciseFactsIn } from "./exercise-metadata";

/** The file with a chapter's header in a grader for Gradescope or Classroom 50, which has no notebooks. */
export const packedHeaderPath = (chapter: string): string => `headers/${chapter}.json`;

/** A file's last `length` bytes, or all if it has fewer. */
function readTail(path: string, length: number): Buffer {
  const file = openSync(path, "r");
  try {
    const tail = Buffer.allocUnsafe(length);
    return tail.subarray(0, readSync(file, tail, { position: Math.max(0, fstatSync(file).size - length) }));
  } finally {
    closeSync(file);
  }
}

/** Empty if the chapter is missing or cannot be read. */
export function readChapterHeader(root: string, chapter: string): JsonObject {
  const path = join(root, "notebooks", `${chapter}.ipynb`);
  try {
    if (!existsSync(path)) return JSON.parse(readFileSync(join(root, packedHeaderPath(chapter)), "utf8")) as JsonObject;
    // In Jupyter's layout the metadata follows the cells, which then need not be read.
    const tail = readTail(path, 65_536);
    const start = tail.lastIndexOf('\n "metadata"');
    const text = start < 0 ? readFileSync(path, "utf8").trim() : `{${tail.toString("utf8", start)}`;
    return courseMetadataOf(JSON.parse(text) as JsonObject);
  } catch {
    return {};
  }
}

/** The `ids` that their chapters' headers mark as `optional`. */
export function optionalAmong(root: string, ids: readonly string[]): ReadonlySet<string> {
  const chapters = new Set(ids.map((id) => posix.dirname(id)));
  const headers = new Map([...chapters].map((chapter) => [chapter, readChapterHeader(root, chapter)]));
  return new Set(ids.filter((id) => exerciseFactsIn(headers.get(posix.dirname(id))!, id).optional));
}
