/** Compares the course's exercises with those of a handout, so that a teacher knows what would change for the class. */
import { readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { pointsOf } from "../../../lib/grade/exercise";
import { exerciseIds, loadExercise } from "../../../lib/grade/loader";
import { listFilesBelow } from "../../work/disk/files";

function textAt(root: string, path: string): string | null {
  const isFile = statSync(join(root, path), { throwIfNoEntry: false })?.isFile() === true;
  return isFile ? readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n") : null;
}

/** The paths of an exercise's checks, and of the files that they import, apart from the library. */
function checksPaths(root: string, id: string): readonly string[] {
  const paths = new Set([`test/exercises/${id}.checks.ts`]);
  for (const path of paths)
    for (const [, name = ""] of (textAt(root, path) ?? "").matchAll(/\bfrom "(\.[^"]+)"/g))
      paths.add(posix.join(path, "..", /\.(?:ts|json)$/.test(name) ? name : `${name}.ts`));
  return [...paths];
}

/** Null if the checks do not load, as those of an older handout may not. */
function pointsIn(root: string, id: string): number | null {
  try {
    return pointsOf(loadExercise(root, id));
  } catch {
    return null;
  }
}

/** @returns a line for each of the handout's exercises whose task, checks or points differ from the course's */
export async function changedExercises(root: string, handout: string): Promise<readonly string[]> {
  const differs = (path: string): boolean => textAt(root, path) !== textAt(handout, path);
  const ids = new Set(exerciseIds(root));
  // The labs' rules and faults are in the library.
  const haveLabsChanged = (await listFilesBelow(root, "lib/labs")).some(differs);
  const isLab = (id: string): boolean =>
    /\bstages\b|\bgrading\.challenge\(/.test(textAt(root, `test/exercises/${id}.checks.ts`) ?? "");
  return exerciseIds(handout).flatMap((id) => {
    if (!ids.has(id)) return [`${id}: removed`];
    const changes = differs(`test/exercises/${id}.ts`) ? ["task"] : [];
    if (checksPaths(root, id).some(differs) || (haveLabsChanged && isLab(id))) {
      const [before, after] = [pointsIn(handout, id), pointsIn(root, id)];
      changes.push("checks", ...(before === after ? [] : [`points (${before ?? "unknown"} → ${after ?? "unknown"})`]));
    }
    return changes.length === 0 ? [] : [`${id}: ${changes.join(", ")}`];
  });
}
