/** `distlab next`: shows the first exercise without full points, and how to start it. */
import type { Command } from "commander";
import { grading } from "distlab";
import { prepareAnswers } from "../../work/disk/answers";
import { CourseReader } from "../../course/map";
import { inReadingOrder } from "../../course/reading-order";
import { attemptsIn } from "../../work/attempts";
import { DiskStore } from "../../work/disk/disk-store";
import { placesOf, shownPath, tellUnsaved } from "../context";
import type { Context } from "../context";

export function define(command: Command, context: Context): void {
  command.action(() => next(context));
}

async function next(context: Context): Promise<void> {
  const { root, out } = context;
  const places = placesOf(context);
  const [records, chapters] = await Promise.all([
    attemptsIn(new DiskStore(places)),
    new CourseReader(places, "overview").chapters(),
  ]);
  // The current maximum points, as in `distlab list`. A stored maximum may be outdated.
  const points = new Map(chapters.flatMap(({ exercises }) => exercises.map((one) => [one.id, one.points])));
  const ids = inReadingOrder(grading.exerciseIds(root));
  const id = ids.find((one) => (records[one]?.best ?? 0) < (points.get(one) ?? (records[one]?.maxScore || 1)));
  if (id === undefined) {
    out.line(ids.length === 0 ? "There are no exercises." : "Every exercise has all its points. Well done!");
    return;
  }
  const exercise = grading.loadExercise(root, id);
  const record = records[id];
  out.line(
    `${out.style("bold", exercise.title)}  ${record ? `${record.best} of ` : ""}${grading.pointsOf(exercise)} points`,
  );
  for (const remark of await prepareAnswers(places, [id], tellUnsaved(context))) out.line(remark);
  out.line(`  edit    ${shownPath(context, `exercises/${id}.ts`)}`);
  out.line(`  check   distlab check ${id} --watch`);
  out.line(`  hint    distlab hint ${id}`);
}
