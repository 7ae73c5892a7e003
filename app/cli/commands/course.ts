/** `distlab course`: writes our plan for a term as course.json, or checks the one that is there and lists its weeks. */
import { mkdir, readFile, realpath, writeFile } from "node:fs/promises";
import { basename, join, relative } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { Command } from "commander";
import { messageOf } from "../../../lib/base/text/error-message";
import { counted } from "../../../lib/base/text/plural";
import { findableAnswerWarnings, readFindableAnswers } from "../../course/plan/findable-answers";
import { formatPlanFile } from "../../course/plan/format-plan-file";
import type { PlanFile } from "../../course/plan/parse-plan-file";
import { planFileName, type CoursePlan } from "../../course/plan/plan";
import { publicationOf } from "../../course/plan/publication";
import { planFolderOf, readCoursePlan } from "../../course/plan/read-plan";
import { earlyReleaseWarnings, releasesOf, withheldNotices } from "../../course/plan/releases";
import twelveWeeks from "../../course/plan/twelve-weeks.json";
import { includedFiles } from "../../course/published-files";
import { deadlineText, machineTimeZone, weeksAfter } from "../../course/times/times";
import { writeAtomically } from "../../work/disk/files";
import { courseFoldersOf, type Context } from "../context";
import { UsageError } from "../errors";
import { alignColumns } from "../terminal";
import { recordExtensions, usualReportFolders } from "./last-extensions";
import { deadlineArgument, loadRoster } from "./teacher-inputs";

interface Flags {
  readonly title?: string;
  /** The first week's deadline. */
  readonly firstDue?: string;
}

const helpFooter = `
The new file has twelve weeks, of which the first is published, and this machine's
time zone. Edit it, and run this command again to check it. That also replaces a
chapter in handIn or release by its exercises. site, handout and grade follow the
file. docs/instructor.md describes its fields.`;

export function define(command: Command, context: Context): void {
  command
    .option("--title <title>", "the title of a new course")
    .option("--first-due <time>", "its first deadline (2027-03-01 or 2027-03-01T18:00); the others follow weekly")
    .addHelpText("after", helpFooter)
    .action((flags: Flags) => writeOrCheck(flags, context));
}

function startingFile({ title, firstDue }: Flags, schemaFolder: string): PlanFile {
  const timeZone = machineTimeZone();
  const first = firstDue === undefined ? undefined : deadlineArgument("--first-due", firstDue, timeZone);
  const dueOf = (index: number): string | undefined =>
    first === undefined ? undefined : deadlineText(weeksAfter(first, index, timeZone), timeZone);
  return {
    $schema: `${schemaFolder}/app/course/plan/course.schema.json`,
    version: 2,
    title: title || twelveWeeks.title,
    timeZone,
    weeks: twelveWeeks.weeks.map((week, index) => ({
      ...week,
      due: dueOf(index),
      publish: index === 0 ? "chapters" : "nothing",
    })),
  };
}

/** Rewrites course.json if it names a chapter where exercises are expected, or has no `version`. Its meaning stays. */
async function writeChaptersOut(path: string, { chapterExercises }: CoursePlan, { root, out }: Context): Promise<void> {
  const { parsePlanFile } = await import("../../course/plan/parse-plan-file");
  const { withChaptersWrittenOut } = await import("../../course/plan/resolve-plan");
  const file = parsePlanFile(await readFile(path));
  const writtenOut = withChaptersWrittenOut(file, root);
  if (isDeepStrictEqual(writtenOut, file)) return;
  await writeAtomically(await realpath(path), formatPlanFile(writtenOut));
  if (file.version === undefined)
    out.line(
      `Added "version": 2 to ${planFileName}. A chapter that you add from now on stands for its main exercises.`,
    );
  for (const [chapter, ids] of Object.entries(chapterExercises))
    out.line(`Wrote ${chapter} out, so that no update changes it: ${ids.map((id) => basename(id)).join(", ")}`);
  out.line("");
}

async function writeOrCheck(flags: Flags, context: Context): Promise<void> {
  const folders = courseFoldersOf(context);
  const folder = planFolderOf(folders);
  const path = join(folder, planFileName);
  const existing = await readCoursePlan(folders);
  if (existing !== undefined && (flags.title ?? flags.firstDue) !== undefined)
    throw new UsageError(`${path} exists, and stays as it is`, "Edit it, or delete it to start again.");
  if (existing === undefined) {
    await mkdir(folder, { recursive: true });
    const schemaFolder = relative(folder, context.root).replaceAll("\\", "/") || ".";
    await writeFile(path, formatPlanFile(startingFile(flags, schemaFolder)), { flag: "wx" });
    context.out.line(`Wrote ${path}. Edit it, and then publish with: npx distlab site --out site\n`);
  }
  await recordExtensions(usualReportFolders(context), context);
  const plan = (await readCoursePlan(folders))!;
  includedFiles(folder, plan.include, plan);
  await writeChaptersOut(path, plan, context);
  for (const line of describePlan(plan)) context.out.line(line);
  const lists = { termRoster: plan.roster, termGroups: plan.groups };
  // Only grading needs the lists, which may not exist yet, or on this machine.
  const roster = await loadRoster(lists, folder).catch((error: unknown) =>
    context.error.line(`Warning: ${messageOf(error)}`),
  );
  const people = roster?.people ?? [];
  const groups = new Set(people.flatMap(({ group }) => group ?? []));
  if (people.length > 0)
    context.out.line(`The class: ${counted(people.length, "learner")}, ${counted(groups.size, "group")}.`);
  for (const line of await describeOthers(plan, folders.course)) context.out.line(line);
  const now = Date.now();
  const releases = releasesOf(plan, now);
  for (const notice of withheldNotices(plan, releases, now)) context.out.line(notice);
  const findable = findableAnswerWarnings(plan, readFindableAnswers(folders.course));
  for (const warning of [...plan.warnings, ...findable, ...earlyReleaseWarnings(plan, releases, now)])
    context.error.line(`Warning: ${warning}`);
}

const shortNames = (ids: readonly string[]): string => ids.map((id) => id.replace(/^(\d\d)-.*/, "$1")).join(" ");

const publishedTexts = { nothing: "not published", chapters: "published", solutions: "published with solutions" };

function describePlan(plan: CoursePlan): readonly string[] {
  const { title, timeZone, weeks } = publicationOf(
    plan.weeks.flatMap(({ chapters }) => chapters),
    { plan },
  ).plan!;
  const rows = weeks.map((week) => [
    String(week.number).padStart(2),
    week.title,
    shortNames(week.chapters),
    counted(plan.weeks[week.number - 1]!.handIn.length, "exercise"),
    week.due === undefined ? "no deadline" : `due ${deadlineText(week.due, timeZone!)}`,
    publishedTexts[week.publish],
  ]);
  return [timeZone === undefined ? title : `${title} (times in ${timeZone})`, ...alignColumns(rows)];
}

/** Says what becomes of the notebooks that no week names, and which of them the weeks need and learners do not get. */
async function describeOthers(plan: CoursePlan, root: string): Promise<readonly string[]> {
  const { notebookIdsOf, prerequisitesAmong } = await import("../../course/plan/resolve-plan");
  const { describeLeftOut, includedChaptersOf } = await import("./publishing-options");
  const { weeks, leftOut, include } = plan;
  const taught = [...new Set(weeks.flatMap(({ chapters }) => chapters))];
  const publication = publicationOf(notebookIdsOf(root), { plan, added: includedChaptersOf(include) });
  const others = [...publication.chapters].filter((id) => !taught.includes(id));
  const lines: string[] = [];
  if (others.length > 0)
    lines.push(
      `Published from the start, below the weeks: ${counted(others.length, "notebook")} that no week names.`,
      '  To publish only your weeks, which also builds faster, write "leaveOut": "others".',
    );
  if (leftOut.length > 0) lines.push(`Left out: ${counted(leftOut.length, "notebook")}.`);
  lines.push(...describeLeftOut(publication, []));
  const needs = new Map(taught.map((id) => [id, prerequisitesAmong(leftOut, id, root)]));
  for (const id of leftOut) {
    const dependents = taught.filter((chapter) => needs.get(chapter)!.includes(id));
    if (dependents.length > 0) lines.push(`  ${id} is left out, but these build on it: ${shortNames(dependents)}`);
  }
  return lines;
}
