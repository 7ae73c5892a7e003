/** `distlab list`: the chapters, the main path through each, and the learner's progress. */
import type { Command } from "commander";
import { counted } from "../../../lib/base/text/plural";
import { formatCompletion, chapterCompletionOf, chapterPointsOf, withMainTasks } from "../../course/completion";
import type { LabOffer } from "../../course/api-types";
import { CourseReader } from "../../course/read-contents";
import { isOfferDone } from "../../course/place-on-route";
import { labOf, labOffersAfter } from "../../course/suggested-lab-stages";
import { formatDue, formatPoints, handInOf, isOpen } from "../../course/plan/follow-plan";
import type { CoursePlan } from "../../course/plan/plan";
import { formatChapterDuration } from "../../course/reading-order";
import { changedAnswerLines } from "./changed-answers";
import { courseFoldersOf } from "../context";
import type { Context } from "../context";
import { alignColumns } from "../terminal";
import { readStanding, type ChapterStanding, type Standing } from "./learner-position";

const helpFooter = `
A chapter's row adds up its main exercises, and --json lists them. They are the ones
for which its number stands in check and grade.`;

export function define(command: Command, context: Context): void {
  command
    .option("--json", "print [{id, title, minutes, exercises: [{id, title, points}]}] instead")
    .addHelpText("after", helpFooter)
    .action((flags: { readonly json?: true }) => listChapters(flags.json === true, context));
}

async function listChapters(json: boolean, context: Context): Promise<void> {
  if (json) {
    // "overview" skips what is slow to read: the search entries and the short-answer notebooks.
    const chapters = await new CourseReader(courseFoldersOf(context), "overview").chapters();
    const rows = chapters.map(({ id, title, minutes, exercises, deeper }) => ({
      id,
      title,
      minutes,
      exercises: exercises
        .filter((one) => !deeper?.exercises.includes(one.id))
        .map((one) => ({ id: one.id, title: one.title, points: one.points })),
    }));
    context.out.line(JSON.stringify(rows, null, 2));
    return;
  }
  const standing = await readStanding(context);
  const { chapters, progress } = standing;
  if (chapters.length === 0) context.out.line("There are no chapters in notebooks/ yet.");
  const rows = chapters.map((chapter) => chapterRow(chapter, progress.chapters[chapter.id] !== undefined, context));
  const aligned = alignColumns(rows);
  const lines =
    standing.plan === undefined
      ? aligned.flatMap((row, index) => [row, ...stepLines(chapters[index]!, standing, context)])
      : weekLines(standing.plan, standing, aligned, context);
  for (const line of lines) context.out.line(line);
  for (const line of changedAnswerLines(standing)) context.out.line(line);
}

/** The weeks with what to read and to hand in, and then the other chapters. @param rows the row of each chapter */
function weekLines(
  { title, weeks }: CoursePlan,
  { chapters }: Standing,
  rows: readonly string[],
  { out }: Context,
): string[] {
  const lines = [out.style("bold", title)];
  for (const week of weeks) {
    const items = handInOf(week, chapters);
    const facts = [
      ...(week.publish === "nothing" ? ["not published yet"] : []),
      ...(week.due === undefined ? [] : [`due ${formatDue(week.due)}`]),
      ...(items.length === 0 ? [] : [formatPoints(items)]),
    ];
    lines.push("", `${out.style("bold", `Week ${week.number}: ${week.title}`)}  ${facts.join(" · ")}`.trimEnd());
    if (week.note !== undefined) lines.push(`   ${week.note}`);
    lines.push(...week.chapters.flatMap((id) => rows[chapters.findIndex((chapter) => chapter.id === id)] ?? []));
    for (const item of items) {
      const stage = week.handIn.find(({ id }) => id === item.id)?.upTo?.stage;
      const name = stage === undefined ? item.id : `${item.id}, up to stage ${stage}`;
      const mark = isOpen(item) ? " " : out.style("green", "✓");
      lines.push(`       ${mark} ${out.style("dim", "hand in ")}  ${name}  ${out.style("dim", formatPoints([item]))}`);
    }
  }
  const others = rows.filter((_, index) => chapters[index]!.week === null);
  return others.length === 0 ? lines : [...lines, "", out.style("bold", "Other chapters"), ...others];
}

function describeExercise({ points, best, minutes }: ChapterStanding["exercises"][number]): string {
  if (points === null) return "";
  const score = `${best > 0 ? `${best} of ` : ""}${counted(points, "point")}`;
  return minutes === undefined ? score : `${score}, ${minutes} min`;
}

/** The steps after reading a chapter: its main exercises and problems, and then labs and deeper exercises. */
function stepLines(chapter: ChapterStanding, standing: Standing, { out }: Context): readonly string[] {
  const line = (label: string, text: string, isDone = false): string =>
    `       ${isDone ? out.style("green", "✓") : " "} ${out.style("dim", label.padEnd(8))}  ${text}`.trimEnd();
  const exerciseLine = (label: string, exercise: ChapterStanding["exercises"][number]): string =>
    line(label, `${exercise.id}  ${out.style("dim", describeExercise(exercise))}`, exercise.passed);
  const main = withMainTasks(chapter).exercises;
  const offers = labOffersAfter(chapter.id, standing.chapters);
  const offerLine = (offer: LabOffer): string =>
    line("lab", `${offer.title} (chapter ${labOf(offer).split("-")[0]})`, isOfferDone(standing.chapters, offer));
  return [
    ...offers.filter(({ first }) => first).map(offerLine),
    ...main.map((exercise) => exerciseLine("main", exercise)),
    ...(chapter.problems ?? []).map(({ title }) => line("problems", title)),
    ...offers.filter(({ first }) => !first).map(offerLine),
    ...chapter.exercises.flatMap((exercise) => (main.includes(exercise) ? [] : exerciseLine("deeper", exercise))),
  ];
}

function chapterRow(chapter: ChapterStanding, isStarted: boolean, { out }: Context): string[] {
  const { id: name, own: isUserNotebook, title, minutes } = chapter;
  const completion = chapterCompletionOf(chapter);
  const { earned, total } = chapterPointsOf(chapter);
  const number = isUserNotebook ? "" : (/^\d+/.exec(name)?.[0] ?? "");
  const pointsText = `${earned > 0 ? `${earned} of ` : ""}${counted(total, "point")}`;
  const exercisesText = total === 0 ? "" : `${counted(completion.exercises, "main exercise")}, ${pointsText}`;
  const hasTasks = completion.exercises + completion.predictions > 0;
  const progressText = hasTasks ? formatCompletion(completion, isStarted) : "not begun";
  const openPredictions = completion.predictions - completion.answered;
  const hasOnlyPredictionsLeft = !completion.done && total > 0 && earned === total;
  const remainder = hasOnlyPredictionsLeft ? `, ${counted(openPredictions, "prediction")} left` : "";
  return [
    completion.done ? out.style("green", "✓") : progressText === "not begun" ? " " : out.style("cyan", "▸"),
    out.style("bold", number),
    title,
    out.style("dim", minutes === null ? "" : formatChapterDuration(minutes, chapter.lab?.duration)),
    out.style("dim", exercisesText),
    progressText === "not begun" ? "" : progressText + remainder,
  ];
}
