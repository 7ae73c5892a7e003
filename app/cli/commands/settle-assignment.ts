/**
 * Decides what `distlab grade` grades (`settleAssignment`). A flag wins over the options that the assignment's folder
 * remembers, and those win over course.json until the week is changed there.
 */
import { glob } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { messageOf } from "../../../lib/base/text/error-message";
import { assignmentFile, currentWeekOf, type Assignment, type MarkingOptions } from "../../classroom/assignment";
import { readAssignment } from "../../classroom/migrations/assignment";
import { readLastResults } from "../../classroom/reports/changed-scores";
import type { Person } from "../../classroom/roster/people";
import { otherWeeksOf } from "../../classroom/roster/earlier-corrections";
import { abbreviateList } from "../../classroom/submissions/answers";
import { assignmentOf, type CoursePlan, type WeekAssignment } from "../../course/plan/plan";
import { planFolderOf, readCoursePlan } from "../../course/plan/read-plan";
import { machineTimeZone, readTimeZone } from "../../course/times/times";
import { asArgument, courseFoldersOf, type Context } from "../context";
import { UsageError } from "../errors";
import { resolveGradedIds } from "./exercise-arguments";
import { deadlineArgument, type InputSources } from "./teacher-inputs";

export interface AssignmentFlags extends MarkingOptions {
  readonly out?: string;
  /** Individual deadlines, such as `ada=2026-03-08`. */
  readonly extension?: readonly string[];
  /** Confirms what the last run has questioned: entries by hand, missing answers, hand-in times, or exercises. */
  readonly confirm?: true;
}

export interface SettledAssignment {
  /** The reports' folder, as the teacher would type it. */
  readonly out: string;
  readonly assignment: Assignment;
  readonly sources: InputSources;
  /** The options that count although the command lacks them, as they would be typed. */
  readonly remembered: readonly string[];
}

const folderOfWeek = (number: number | string): string => join("reports", `week-${Number(number)}`);

export async function settleAssignment(flags: AssignmentFlags, context: Context): Promise<SettledAssignment> {
  const { root, cwd } = context;
  const out = flags.out ?? (flags.week === undefined ? undefined : folderOfWeek(flags.week));
  if (out === undefined) throw new UsageError("name a folder for the reports with --out, or a week with --week");
  const folder = resolve(cwd, out);
  const found = await readAssignment(folder, root, cwd).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  const plan = await readCoursePlan(courseFoldersOf(context), found?.chapterExercises);
  const named = flags.exercise && (await resolveGradedIds(context, flags.exercise, found?.chapterExercises));
  const namedWeek = flags.week === undefined ? undefined : assignmentOf(plan, flags.week);
  const weeks = weeksOf(plan);
  if (namedWeek && flags.out === undefined) await refuseMovedWeeks(namedWeek.number, weeks, context);
  if (namedWeek && flags.out === undefined && !found) await refuseRenamedFolder(namedWeek.number, weeks, context);
  const last = found && isSameAssignment(found, named?.ids, namedWeek, weeks) ? found : undefined;
  const lastNumber = last && (currentWeekOf(last, weeks) ?? last.options.week);
  const week = namedWeek ?? (lastNumber === undefined ? undefined : assignmentOf(plan, lastNumber));
  const kept = last === undefined ? {} : optionsStillValid(last, week);
  if (namedWeek) refuseRememberedPart(namedWeek, kept, flags, out);
  const options: MarkingOptions = {
    week: week && String(week.number),
    exercise: named?.ids ?? kept.exercise,
    stage: flags.stage ?? kept.stage,
    deadline: flags.deadline ?? kept.deadline,
    roster: flags.roster === undefined ? kept.roster : resolve(cwd, flags.roster),
    groups: flags.groups === undefined ? kept.groups : flags.groups && resolve(cwd, flags.groups),
    assignment: flags.assignment ?? kept.assignment,
    seedFrom: flags.seedFrom ?? kept.seedFrom,
  };
  if (found === undefined && (options.groups ?? plan?.groups) === undefined) await refuseLostGroups(folder, context);
  const timeZone = plan?.timeZone ?? readTimeZone(last?.timeZone ?? machineTimeZone());
  const exercises = options.exercise ?? week?.exercises;
  const stage = options.stage ?? week?.stage;
  // A change of course.json or of assignment.json is no slip of the command line.
  const isTyped = (flags.exercise ?? flags.stage) !== undefined || (namedWeek && last?.options.week === undefined);
  if (last?.exercises && isTyped && flags.confirm !== true) refuseDroppedMarks(last, { exercises, stage }, out);
  const chapterExercises = Object.entries({
    ...last?.chapterExercises,
    ...(week && plan?.chapterExercises),
    ...named?.chapterExercises,
  });
  const inPlanFolder = (path: string | undefined): string | undefined =>
    path && resolve(planFolderOf(courseFoldersOf(context)), path);
  return {
    out,
    assignment: {
      options,
      exercises,
      stage,
      timeZone,
      week,
      chapterExercises: Object.fromEntries(
        chapterExercises.filter(([, ids]) => ids.some((id) => exercises?.includes(id))),
      ),
      hasFewAnswers: last?.hasFewAnswers,
    },
    sources: {
      folder,
      timeZone,
      deadline:
        options.deadline === undefined ? week?.deadline : deadlineArgument("--deadline", options.deadline, timeZone),
      extensions: flags.extension ?? [],
      formerExtensions: last?.formerExtensions ?? [],
      roster: options.roster,
      groups: options.groups || undefined,
      termRoster: inPlanFolder(plan?.roster),
      termGroups: options.groups === undefined ? inPlanFolder(plan?.groups) : undefined,
    },
    remembered: describeRemembered(options, flags, cwd),
  };
}

const weeksOf = (plan: CoursePlan | undefined): readonly WeekAssignment[] =>
  plan?.weeks.flatMap(({ number, handIn }) => (handIn.length === 0 ? [] : assignmentOf(plan, number))) ?? [];

/** A folder may be used again for another assignment, which then gets none of its options. */
function isSameAssignment(
  last: Assignment,
  named: readonly string[] | undefined,
  week: WeekAssignment | undefined,
  weeks: readonly WeekAssignment[],
): boolean {
  if (named === undefined && week && last.options.week !== undefined) return currentWeekOf(last, weeks) === week.number;
  const exercises = named ?? week?.exercises;
  return exercises === undefined || (last.exercises?.some((id) => exercises.includes(id)) ?? true);
}

/** An option that overrode the week is dropped once course.json says something new, such as a moved deadline. */
function optionsStillValid({ options, week: before }: Assignment, week: WeekAssignment | undefined): MarkingOptions {
  if (week === undefined) return options;
  const isNew = (field: keyof WeekAssignment): boolean =>
    before === undefined ? options.week === undefined : !isDeepStrictEqual(before[field], week[field]);
  return {
    ...options,
    ...(isNew("exercises") && { exercise: undefined }),
    ...(isNew("stage") && { stage: undefined }),
    ...(isNew("deadline") && week.deadline !== undefined && { deadline: undefined }),
  };
}

/** Refuses a typed week whose folder remembers other exercises or another stage, perhaps from one look at them. */
function refuseRememberedPart(week: WeekAssignment, kept: MarkingOptions, flags: AssignmentFlags, out: string): void {
  const refuse = (name: "exercise" | "stage", remembered: string, own: string | undefined): never => {
    const wayToWeek = own === undefined ? `delete "${name}" in ${assignmentFile}` : `add --${name} ${own}`;
    throw new UsageError(
      `${out} was graded with --${name} ${remembered}, but week ${week.number} has ${own ?? "every stage"}. No report was changed`,
      `To grade what the week has, ${wayToWeek}. To go on as before, add --${name} ${remembered}.`,
    );
  };
  const { exercise, stage } = kept;
  if (exercise && !flags.exercise && !isDeepStrictEqual(new Set(exercise), new Set(week.exercises)))
    refuse("exercise", exercise.join(" "), week.exercises.join(" "));
  if (stage !== undefined && flags.stage === undefined && stage !== week.stage)
    refuse("stage", String(stage), week.stage?.toString());
}

/** Refuses to replace reports by those on a part of their exercises or stages. */
function refuseDroppedMarks(last: Assignment, now: Pick<Assignment, "exercises" | "stage">, out: string): void {
  const dropped = [
    ...(last.exercises ?? []).filter((id) => now.exercises?.includes(id) === false),
    ...((now.stage ?? Infinity) < (last.stage ?? Infinity) ? [`the stages after ${now.stage}`] : []),
  ];
  if (dropped.length === 0) return;
  throw new UsageError(
    `${out} has marks and feedback for ${abbreviateList(dropped, 3)}, which this command leaves out. No report was changed`,
    "For a look at a part, name another folder with --out. If the rest no longer counts, add --confirm.",
  );
}

/** Refuses to begin a week again while another folder has its reports, with the teacher's entries. */
async function refuseRenamedFolder(
  number: number,
  weeks: readonly WeekAssignment[],
  { root, cwd }: Context,
): Promise<void> {
  for await (const path of glob(`{reports/*,*}/${assignmentFile}`, { cwd })) {
    const other = dirname(path);
    const assignment = await readAssignment(resolve(cwd, other), root, cwd).catch(() => undefined);
    if (assignment === undefined || currentWeekOf(assignment, weeks) !== number) continue;
    throw new UsageError(
      `${other} has the reports of week ${number}, and ${folderOfWeek(number)} has none. No report was changed`,
      `To go on with them, add --out ${asArgument(other)}, or rename that folder. To begin again, add --out ${folderOfWeek(number)}.`,
    );
  }
}

/** The assignments in the folders beside `folder` whose names differ only in a number, the highest number first. */
async function assignmentsBeside(
  folder: string,
  { root, cwd }: Context,
): Promise<readonly { readonly name: string; readonly assignment: Assignment }[]> {
  const names = (await otherWeeksOf(folder)).toSorted((a, b) => b.localeCompare(a, "en", { numeric: true }));
  const found = [];
  for (const name of names) {
    const assignment = await readAssignment(join(dirname(folder), name), root, cwd).catch(() => undefined);
    if (assignment !== undefined) found.push({ name, assignment });
  }
  return found;
}

/** Refuses a week whose points by hand and extensions are in another week's folder, or whose folder has another week's. */
async function refuseMovedWeeks(number: number, weeks: readonly WeekAssignment[], context: Context): Promise<void> {
  // There is no week 0, so every week's folder is beside this one.
  const graded = await assignmentsBeside(resolve(context.cwd, folderOfWeek(0)), context);
  const moves = graded.flatMap(({ name, assignment }) => {
    const from = Number(/^week-(\d+)$/.exec(name)?.[1]);
    const to = currentWeekOf(assignment, weeks) ?? from;
    return Number.isNaN(from) || to === from ? [] : { from, to };
  });
  const own = graded.find(({ name }) => name === `week-${number}`);
  const ownIsInPlace = own !== undefined && currentWeekOf(own.assignment, weeks) === number;
  if (ownIsInPlace || !moves.some(({ from, to }) => from === number || to === number)) return;
  const inOrder = [
    ...moves.filter(({ from, to }) => to > from),
    ...moves.filter(({ from, to }) => to < from).toReversed(),
  ];
  throw new UsageError(
    `course.json has changed since you graded: ${inOrder.map(({ from, to }) => `week ${from} is now week ${to}`).join(", ")}. No report was changed`,
    `So that your entries stay with their week, rename ${inOrder.map(({ from, to }) => `${folderOfWeek(from)} to ${folderOfWeek(to)}`).join(", then ")}. Move aside a folder that is in the way.`,
  );
}

/** Without groups in course.json, nothing says whether a new assignment has those of the last one. */
async function refuseLostGroups(folder: string, context: Context): Promise<void> {
  const isEarlier = (name: string): boolean => name.localeCompare(basename(folder), "en", { numeric: true }) < 0;
  const previous = (await assignmentsBeside(folder, context)).find(({ name }) => isEarlier(name));
  const groups = previous?.assignment.options.groups;
  if (!groups) return;
  throw new UsageError(
    `${previous.name} was graded in groups, and this command names none`,
    `Add --groups ${asArgument(relative(context.cwd, groups))} or --no-groups, or name the file under "groups" in course.json.`,
  );
}

/**
 * Refuses a roster if most of its times are in another assignment's reports, and fewer in this one's: with last week's
 * list, every learner would be on time. Once the teacher has confirmed the times, both reports have them.
 */
export async function refuseOtherWeeksTimes(
  { assignment, sources: { folder, roster, deadline } }: SettledAssignment,
  people: readonly Person[],
  context: Context,
): Promise<void> {
  const timed = people.filter(({ handedIn }) => handedIn !== undefined);
  if (roster === undefined || deadline === undefined || timed.length === 0) return;
  const countIn = async (reports: string): Promise<number> => {
    const results = await readLastResults(reports);
    return timed.filter(({ name, id, handedIn }) =>
      results.some((result) => result.handedIn === handedIn && (name ? result.name === name : result.id === id)),
    ).length;
  };
  const limit = Math.max(timed.length / 2, await countIn(folder));
  for (const { name, assignment: other } of await assignmentsBeside(folder, context)) {
    const isSame = isDeepStrictEqual([other.exercises, other.stage], [assignment.exercises, assignment.stage]);
    if (isSame || (await countIn(join(dirname(folder), name))) <= limit) continue;
    throw new UsageError(
      `${relative(context.cwd, roster)} has the hand-in times of ${name}. No report was changed`,
      "Give this assignment's list as --roster, or add --confirm if both were handed in together.",
    );
  }
}

/** The text of `--seed-from` is a secret, and is left out. */
function describeRemembered(options: MarkingOptions, flags: AssignmentFlags, cwd: string): readonly string[] {
  const { week, exercise, stage, deadline, roster, groups, assignment, seedFrom } = options;
  const texts: Record<keyof MarkingOptions, string | undefined> = {
    week: week && `--week ${week}`,
    exercise: exercise && `--exercise ${exercise.join(" ")}`,
    stage: stage === undefined ? undefined : `--stage ${stage}`,
    deadline: deadline && `--deadline ${asArgument(deadline)}`,
    roster: roster && `--roster ${asArgument(relative(cwd, roster))}`,
    groups: groups === false ? "--no-groups" : groups && `--groups ${asArgument(relative(cwd, groups))}`,
    assignment: assignment && `--assignment ${asArgument(assignment)}`,
    seedFrom: seedFrom === undefined ? undefined : "--seed-from …",
  };
  return Object.entries(texts).flatMap(([name, text]) => (text === undefined || name in flags ? [] : text));
}
