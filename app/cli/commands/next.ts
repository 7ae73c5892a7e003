/** `distlab next`: shows the first exercise without full points, those of the main path first, and how to start it. */
import type { Command } from "commander";
import { grading } from "distlab";
import { prepareAnswers } from "../../work/disk/answers";
import { CourseReader } from "../../course/course-reader";
import { isOptional } from "../../course/optional-exercises";
import { inReadingOrder } from "../../course/reading-order";
import { readAttempts } from "../../work/attempts";
import { DiskStore } from "../../work/disk/disk-store";
import { courseFoldersOf, displayPath, saveFailureReporter } from "../context";
import type { Context } from "../context";

export function define(command: Command, context: Context): void {
  command.action(() => showNextExercise(context));
}

async function showNextExercise(context: Context): Promise<void> {
  const { root, out } = context;
  const folders = courseFoldersOf(context);
  const [records, chapters] = await Promise.all([
    readAttempts(new DiskStore(folders)),
    new CourseReader(folders, "overview").chapters(),
  ]);
  // Take each exercise's maximum points from the course: the maximum saved with an attempt may be outdated.
  const maxPointsById = new Map(
    chapters.flatMap(({ exercises }) => exercises.map((candidate) => [candidate.id, candidate.points])),
  );
  const deeperIds = new Set(chapters.flatMap(({ deeper }) => deeper?.exercises ?? []));
  const ids = inReadingOrder(grading.exerciseIds(root).filter((id) => !isOptional(id))).toSorted(
    (left, right) => Number(deeperIds.has(left)) - Number(deeperIds.has(right)),
  );
  const id = ids.find(
    (candidate) =>
      (records[candidate]?.best ?? 0) < (maxPointsById.get(candidate) ?? (records[candidate]?.maxScore || 1)),
  );
  if (id === undefined) {
    out.line(ids.length === 0 ? "There are no exercises." : "Every exercise has all its points. Well done!");
    return;
  }
  const exercise = grading.loadExercise(root, id);
  const record = records[id];
  out.line(
    `${out.style("bold", exercise.title)}  ${record ? `${record.best} of ` : ""}${grading.pointsOf(exercise)} points`,
  );
  for (const remark of await prepareAnswers(folders, [id], saveFailureReporter(context))) out.line(remark);
  out.line(`  edit    ${displayPath(context, `exercises/${id}.ts`)}`);
  out.line(`  check   distlab check ${id} --watch`);
  out.line(`  hint    distlab hint ${id}`);
}
