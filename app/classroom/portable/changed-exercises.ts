/** Compares the course's exercises with those of a handout, so that a teacher knows what would change for the class. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { pointsOf } from "../../../lib/course/grading/exercise";
import { exerciseFiles, exerciseIds } from "../../../lib/course/grading/loader";
import { readChapterHeader } from "../../course/chapter-headers";
import { courseRoot } from "../../course/paths";
import { filesAt } from "../../course/published-files";
import { exerciseOf } from "../../notebook/exercise";
import { isObject } from "../../notebook/json";
import type { Cell } from "../../notebook/notebook";
import { parseChapter } from "../../work/disk/chapter-file";
import { listFilesBelow } from "../../work/disk/files";
import { makeJudge } from "../bundle-judge";
import { checksPaths } from "../../course/references";
import { hasOtherLayoutThan } from "../migrations/handout-layout";

function textAt(root: string, path: string): string | null {
  const isFile = statSync(join(root, path), { throwIfNoEntry: false })?.isFile() === true;
  return isFile ? readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n") : null;
}

/** The cells of a chapter; none if it is missing or unreadable. */
function cellsAt(root: string, path: string): readonly Cell[] {
  try {
    return parseChapter(readFileSync(join(root, path))).cells;
  } catch {
    return [];
  }
}

/** An exercise's task in its chapter: the text from the last heading down to the cell that checks the answer. */
function taskIn(cells: readonly Cell[], id: string): string {
  const above = cells.slice(0, cells.findIndex((cell) => exerciseOf(cell) === id) + 1);
  const texts = above.flatMap(({ kind, source }) => (kind === "markdown" ? [source] : []));
  return texts
    .slice(
      Math.max(
        0,
        texts.findLastIndex((text) => /^#{1,3} /m.test(text)),
      ),
    )
    .join("\n");
}

/** Null if the checks do not load, as those of an older handout may not. */
async function pointsIn(root: string, id: string): Promise<number | null> {
  const scratch = await mkdtemp(join(tmpdir(), "distlab-handout-"));
  try {
    // A handout need not have the packages that bundle checks, so this course's are used.
    return pointsOf((await makeJudge(courseRoot(), exerciseFiles(root, id).checks, scratch)).exercise);
  } catch {
    return null;
  } finally {
    await rm(scratch, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** An exercise's points as its chapter states them, for a handout whose checks this version cannot load. */
function statedPointsIn(root: string, id: string): unknown {
  const { exercises } = readChapterHeader(root, posix.dirname(id));
  return (Array.isArray(exercises) ? exercises : []).filter(isObject).find((entry) => entry["id"] === id)?.["points"];
}

export interface ExerciseChanges {
  /** A line for each of the handout's exercises whose task, checks or points differ from the course's. */
  readonly changes: readonly string[];
  /** A sentence, if the checks could not be compared. */
  readonly doubt?: string;
}

export async function changedExercises(root: string, handout: string): Promise<ExerciseChanges> {
  const hasOtherLayout = hasOtherLayoutThan(root, handout);
  const handedOut = exerciseIds(handout);
  if (handedOut.length === 0) return { changes: [] };
  const comparisons = new Map<string, boolean>();
  const differs = (path: string): boolean =>
    comparisons.getOrInsertComputed(path, () => textAt(root, path) !== textAt(handout, path));
  const chapters = new Map<string, readonly Cell[]>();
  const cellsOf = (folder: string, path: string): readonly Cell[] =>
    chapters.getOrInsertComputed(join(folder, path), () => cellsAt(folder, path));
  const checksFiles = new Set(filesAt(root, "test/exercises"));
  const ids = new Set(exerciseIds(root));
  // The labs' rules and faults are in the library.
  const haveLabsChanged = (await listFilesBelow(root, "lib/course/labs")).some(differs);
  const isLab = (id: string): boolean =>
    /\bstages\b|\brepairExercise\b|\bgrading\.challenge\(/.test(textAt(root, `test/exercises/${id}.checks.ts`) ?? "");
  // A design exercise (`grading.design`) is judged by the code in these folders, apart from that which only draws.
  const modelFiles = await Promise.all(
    ["lib/load", "lib/course/designs"].map((folder) => listFilesBelow(root, folder)),
  );
  const hasModelChanged = modelFiles.flat().some((path) => !/picture|player/.test(path) && differs(path));
  const hasJudgeChanged = (id: string): boolean =>
    textAt(root, `test/exercises/${id}.checks.ts`)?.includes("grading.design(")
      ? hasModelChanged
      : haveLabsChanged && isLab(id);
  const hasTaskChanged = (id: string): boolean => {
    const chapter = `notebooks/${posix.dirname(id)}.ipynb`;
    if (differs(`test/exercises/${id}.ts`)) return true;
    // A chapter that was held back has shown the class no task.
    if (!existsSync(join(handout, chapter))) return false;
    return differs(chapter) && taskIn(cellsOf(root, chapter), id) !== taskIn(cellsOf(handout, chapter), id);
  };
  const lines: string[] = [];
  for (const id of handedOut) {
    const changes = !ids.has(id) ? ["removed"] : hasTaskChanged(id) ? ["task"] : [];
    if (hasOtherLayout) {
      const [before, after] = [handout, root].map((folder) => statedPointsIn(folder, id));
      if (typeof before === "number" && typeof after === "number" && before !== after)
        changes.push(`points (${before} → ${after})`);
    } else if (ids.has(id) && checksPaths(root, id, checksFiles).some(differs)) {
      const before = await pointsIn(handout, id);
      const after = await pointsIn(root, id);
      changes.push("checks", ...(before === after ? [] : [`points (${before ?? "unknown"} → ${after ?? "unknown"})`]));
    } else if (ids.has(id) && hasJudgeChanged(id)) {
      // `pointsIn` would load the same checks with the same library twice.
      changes.push("checks");
    }
    if (changes.length > 0) lines.push(`${id}: ${changes.join(", ")}`);
  }
  if (!hasOtherLayout) return { changes: lines };
  const doubt =
    "The earlier handout has its library in other folders, so only tasks and points were compared. A check may have changed too.";
  return { changes: lines, doubt };
}
