/** `distlab list`: the chapters, their exercises, and the learner's progress. */
import type { Command } from "commander";
import { CourseReader } from "../../course/course-reader";
import { isOptional, withoutOptional } from "../../course/optional-exercises";
import type { ChapterInfo } from "../../course/course-reader";
import { answerStatusOf } from "../../course/questions";
import { formatChapterDuration } from "../../course/reading-order";
import { ProgressRecords } from "../../work/progress-records";
import { readAttempts, type AttemptRecords } from "../../work/attempts";
import { DiskStore } from "../../work/disk/disk-store";
import { formatCompletion, chapterCompletionOf } from "../../course/completion";
import type { ChapterCompletion } from "../../course/completion";
import { courseFoldersOf } from "../context";
import type { Context } from "../context";
import { alignColumns, formatCount } from "../terminal";

export function define(command: Command, context: Context): void {
  command
    .option("--json", "print [{id, title, minutes, exercises: [{id, title, points}]}] instead")
    .action((flags: { readonly json?: true }) => listChapters(flags.json === true, context));
}

async function listChapters(json: boolean, context: Context): Promise<void> {
  // "overview" skips what is slow to read: the search entries and the short-answer notebooks.
  const chapters = await new CourseReader(courseFoldersOf(context), "overview").chapters();
  if (json) {
    const rows = chapters.map(({ id, title, minutes, exercises }) => ({
      id,
      title,
      minutes,
      exercises: withoutOptional(exercises),
    }));
    context.out.line(JSON.stringify(rows, null, 2));
    return;
  }
  const store = new DiskStore(courseFoldersOf(context));
  const records = new ProgressRecords(store);
  const [progress, predictions, attempts] = await Promise.all([
    records.progress(),
    records.predictions(),
    readAttempts(store),
  ]);
  if (chapters.length === 0) context.out.line("There are no chapters in notebooks/ yet.");
  const rows = chapters.map((chapter) => {
    const completion = chapterCompletionOf({
      exercises: chapter.exercises.map(({ id, points }) => ({ id, points, best: attempts[id]?.best ?? 0 })),
      predictions: answerStatusOf(chapter.questions, predictions),
      deeper: chapter.deeper,
    });
    return chapterRow(chapter, completion, progress.chapters[chapter.id] !== undefined, attempts, context);
  });
  for (const [index, line] of alignColumns(rows).entries()) {
    context.out.line(line);
    for (const { id, points } of chapters[index]!.exercises)
      context.out.line(formatExercise(id, points, attempts, context));
  }
  for (const { path, fault: readError } of chapters) {
    if (readError !== null) context.error.line(`${context.error.style("yellow", "warning:")} ${path}: ${readError}`);
  }
  if (progress.leftOff !== null) {
    context.out.line(`\nYou left off in ${progress.leftOff.chapter}: distlab start continues there.`);
  }
}

/** Formats an exercise's line: its id and points. */
function formatExercise(id: string, points: number | null, attempts: AttemptRecords, { out }: Context): string {
  const bestScore = attempts[id]?.best ?? 0;
  const pointsText =
    points === null ? "" : `  ${bestScore > 0 ? `${bestScore} of ` : ""}${formatCount(points, "point")}`;
  const mark = points !== null && bestScore >= points ? out.style("green", "✓") : " ";
  return `       ${mark} ${id}${out.style("dim", isOptional(id) ? `${pointsText}, optional` : pointsText)}`;
}

function chapterRow(
  { id: name, own: isUserNotebook, title, minutes, exercises: allExercises }: ChapterInfo,
  completion: ChapterCompletion,
  isStarted: boolean,
  attempts: AttemptRecords,
  { out }: Context,
): string[] {
  const exercises = withoutOptional(allExercises);
  const bestScore = exercises.reduce((sum, { id }) => sum + (attempts[id]?.best ?? 0), 0);
  const number = isUserNotebook ? "" : (/^\d+/.exec(name)?.[0] ?? "");
  const points = exercises.reduce((sum, { points: exercisePoints }) => sum + (exercisePoints ?? 0), 0);
  const exercisesText =
    exercises.length === 0
      ? ""
      : `${formatCount(exercises.length, "exercise")}, ${bestScore > 0 ? `${bestScore} of ` : ""}${formatCount(points, "point")}`;
  const hasTasks = completion.exercises + completion.predictions > 0;
  const progressText = hasTasks ? formatCompletion(completion, isStarted) : "not begun";
  return [
    completion.done ? out.style("green", "✓") : progressText === "not begun" ? " " : out.style("cyan", "▸"),
    out.style("bold", number),
    title,
    out.style("dim", minutes === null ? "" : formatChapterDuration(name, minutes)),
    out.style("dim", exercisesText),
    progressText === "not begun" ? "" : progressText,
  ];
}
