/** `distlab list`: the chapters, their exercises, and the learner's progress. */
import type { Command } from "commander";
import { CourseReader } from "../../course/map";
import type { ChapterInfo } from "../../course/map";
import { answeredOf } from "../../course/questions";
import { timeFor } from "../../course/reading-order";
import { Records } from "../../work/records";
import { attemptsIn, type AllAttempts } from "../../work/attempts";
import { DiskStore } from "../../work/disk/disk-store";
import { standingInWords, standingOf } from "../../course/standing";
import type { Standing } from "../../course/standing";
import { placesOf } from "../context";
import type { Context } from "../context";
import { columns, counted } from "../terminal";

export function define(command: Command, context: Context): void {
  command
    .option("--json", "print [{id, title, minutes, exercises: [{id, title, points}]}] instead")
    .action((flags: { readonly json?: true }) => list(flags.json === true, context));
}

async function list(json: boolean, context: Context): Promise<void> {
  const chapters = await new CourseReader(placesOf(context), "overview").chapters();
  if (json) {
    const rows = chapters.map(({ id, title, minutes, exercises }) => ({ id, title, minutes, exercises }));
    context.out.line(JSON.stringify(rows, null, 2));
    return;
  }
  const store = new DiskStore(placesOf(context));
  const records = new Records(store);
  const [progress, made, earned] = await Promise.all([records.progress(), records.predictions(), attemptsIn(store)]);
  if (chapters.length === 0) context.out.line("There are no chapters in notebooks/ yet.");
  const rows = chapters.map((chapter) => {
    const standing = standingOf({
      exercises: chapter.exercises.map(({ id, points }) => ({ points, best: earned[id]?.best ?? 0 })),
      predictions: answeredOf(chapter.questions, made),
    });
    return row(chapter, standing, progress.chapters[chapter.id] !== undefined, earned, context);
  });
  for (const [index, line] of columns(rows).entries()) {
    context.out.line(line);
    for (const { id, points } of chapters[index]!.exercises) context.out.line(exercise(id, points, earned, context));
  }
  for (const { path, fault } of chapters) {
    if (fault !== null) context.error.line(`${context.error.style("yellow", "warning:")} ${path}: ${fault}`);
  }
  if (progress.leftOff !== null) {
    context.out.line(`\nYou left off in ${progress.leftOff.chapter}: distlab start continues there.`);
  }
}

/** Formats an exercise's line: its id and points. */
function exercise(id: string, points: number | null, earned: AllAttempts, { out }: Context): string {
  const best = earned[id]?.best ?? 0;
  const told = points === null ? "" : `  ${best > 0 ? `${best} of ` : ""}${counted(points, "point")}`;
  const mark = points !== null && best >= points ? out.style("green", "✓") : " ";
  return `       ${mark} ${id}${out.style("dim", told)}`;
}

function row(
  { id: name, own, title, minutes, exercises: tasks }: ChapterInfo,
  standing: Standing,
  begun: boolean,
  earned: AllAttempts,
  { out }: Context,
): string[] {
  const best = tasks.reduce((sum, { id }) => sum + (earned[id]?.best ?? 0), 0);
  const number = own ? "" : (/^\d+/.exec(name)?.[0] ?? "");
  const points = tasks.reduce((sum, { points: some }) => sum + (some ?? 0), 0);
  const exercises =
    tasks.length === 0
      ? ""
      : `${counted(tasks.length, "exercise")}, ${best > 0 ? `${best} of ` : ""}${counted(points, "point")}`;
  const hasTasks = standing.exercises + standing.predictions > 0;
  const howFar = hasTasks ? standingInWords(standing, begun) : "not begun";
  return [
    standing.done ? out.style("green", "✓") : howFar === "not begun" ? " " : out.style("cyan", "▸"),
    out.style("bold", number),
    title,
    out.style("dim", minutes === null ? "" : timeFor(name, minutes)),
    out.style("dim", exercises),
    howFar === "not begun" ? "" : howFar,
  ];
}
