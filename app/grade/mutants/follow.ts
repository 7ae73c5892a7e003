/**
 * Updates the files that are derived from an exercise: the learner's file, which begins as the stub, and the line in
 * the chapter's metadata with its title and points.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { grading } from "distlab";
import { makeFolder, readIfPresent, writeAtomically } from "../../work/disk/files";
import { Checkout } from "../../course/git";
import { formatNotebook, parseNotebook } from "../../notebook/nbformat";
import { exerciseOf } from "../../notebook/exercise";
import { readNotebook } from "../../notebook/notebook";
import type { Json, JsonObject } from "../../notebook/json";
import { isObject } from "../../notebook/json";

/** @returns what was changed, or is left to do, in sentences */
export async function follow(root: string, id: string): Promise<readonly string[]> {
  return [...(await followStub(root, id)), ...(await followChecks(root, id))];
}

async function followStub(root: string, id: string): Promise<readonly string[]> {
  const path = `exercises/${id}.ts`;
  const stub = await readIfPresent(join(root, "test", path));
  const there = await readIfPresent(join(root, path));
  if (stub === null || there?.equals(stub) === true) return [];
  // What a learner has written stays: only the stub as it was committed is replaced.
  const before = await new Checkout(root).fileAt("HEAD", `test/${path}`);
  if (there !== null && before === null) {
    return [`${path} is not like the stub: if it holds no answer, run npx distlab reset ${id}`];
  }
  if (there !== null && before?.equals(there) !== true) return [];
  // The first exercise of a chapter has no folder yet.
  await makeFolder(dirname(join(root, path)));
  await writeAtomically(join(root, path), stub.toString("utf8"));
  return [`${path} is the new stub`];
}

async function followChecks(root: string, id: string): Promise<readonly string[]> {
  const path = `notebooks/${id.split("/")[0]}.ipynb`;
  if (!existsSync(join(root, path))) return [`${path} is missing: no chapter has this exercise`];
  const text = (await readIfPresent(join(root, path)))!.toString("utf8");
  const notebook = parseNotebook(text);
  const about = notebook.metadata["distlab"];
  if (!isObject(about)) return [];
  const listed = Array.isArray(about["exercises"]) ? about["exercises"] : [];
  const { title, checks } = grading.loadExercise(root, id);
  const entry: JsonObject = { id, points: grading.pointsOf({ checks }), title };
  const isThis = (one: Json): boolean => isObject(one) && one["id"] === id;
  const exercises = listed.some(isThis) ? listed.map((one) => (isThis(one) ? entry : one)) : [...listed, entry];
  const isChecked = readNotebook(notebook).cells.some((cell) => exerciseOf(cell) === id);
  const missing = isChecked ? [] : [`${path} needs a cell with: await check("${id}");`];
  const metadata = { ...notebook.metadata, distlab: { ...about, exercises } };
  const changed = formatNotebook({ ...notebook, metadata });
  if (changed === text) return missing;
  await writeAtomically(join(root, path), changed);
  return [`${path} says now: "${title}", ${String(entry["points"])} points`, ...missing];
}
