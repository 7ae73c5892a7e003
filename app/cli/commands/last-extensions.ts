/**
 * Carries the end of each week's last extension from the grading reports into course.json, as "extendedUntil", which
 * holds the week's solutions back. The reports are not committed, so a workflow that publishes a fresh clone has only
 * that field.
 */
import { globSync } from "node:fs";
import { readFile, realpath } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { messageOf } from "../../../lib/base/text/error-message";
import { assignmentFile, type Assignment } from "../../classroom/assignment";
import { readAssignment } from "../../classroom/migrations/assignment";
import { readExtensions } from "../../classroom/roster/extensions";
import { decodeText } from "../../course/encoding";
import { withField, withWeeksEdited } from "../../course/plan/format-plan-file";
import { minutesLate, planFileName, type CoursePlan, type Week } from "../../course/plan/plan";
import { planFolderOf, readCoursePlan } from "../../course/plan/read-plan";
import { deadlineText, machineTimeZone, readDeadline } from "../../course/times/times";
import { writeAtomically } from "../../work/disk/files";
import { courseFoldersOf, type Context } from "../context";

/** What one folder of reports says about more time. */
interface Extended {
  readonly assignment: Assignment;
  /** The assignment's own `--deadline`, and the last row of each name in extensions.csv. */
  readonly times: readonly number[];
  /** The times of the rows that a later row has corrected. */
  readonly corrected: readonly number[];
}

/** The folders of reports where `grade --week` and the manual's examples put them, such as reports/week-1 and reports-1. */
export const usualReportFolders = ({ cwd }: Context): readonly string[] =>
  globSync([`reports*/${assignmentFile}`, `reports*/*/${assignmentFile}`], { cwd }).map((path) =>
    resolve(cwd, dirname(path)),
  );

/** Undefined if the folder has no assignment with a deadline. */
async function readExtended(folder: string, plan: CoursePlan, { root, cwd }: Context): Promise<Extended | undefined> {
  const assignment = await readAssignment(folder, root, cwd);
  if (assignment === undefined) return undefined;
  const timeZone = plan.timeZone ?? assignment.timeZone ?? machineTimeZone();
  const { deadline } = assignment.options;
  if ((deadline ?? assignment.week?.deadline) === undefined) return undefined;
  const rows = await readExtensions(folder, timeZone);
  const lastRows = new Set(new Map(rows.map((row) => [row.learner, row])).values());
  return {
    assignment,
    times: [...[...lastRows].map((row) => row.deadline), ...(deadline ? [readDeadline(deadline, timeZone)] : [])],
    corrected: rows.filter((row) => !lastRows.has(row)).map((row) => row.deadline),
  };
}

/**
 * By exercise, since weeks get other numbers when one is inserted. A lab that was graded up to a `stage` that no week
 * asks for counts for all weeks of that lab, so that none of their solutions goes out early.
 */
function isForWeek({ exercises = [], stage }: Assignment, { handIn }: Week, { weeks }: CoursePlan): boolean {
  const isPlanned = (lab: string): boolean =>
    weeks.some((week) => week.handIn.some(({ id, upTo }) => id === lab && upTo?.stage === stage));
  return handIn.some(
    ({ id, upTo }) => exercises.includes(id) && (upTo === undefined || upTo.stage === stage || !isPlanned(id)),
  );
}

/**
 * The plan with the extensions in these folders of reports that are not over yet. A time in course.json moves back only
 * if a folder has corrected that very time, because a folder need not have all extensions of its week.
 */
export async function withExtensions(
  plan: CoursePlan,
  folders: readonly string[],
  context: Context,
): Promise<CoursePlan> {
  const all = await Promise.all(folders.map((folder) => readExtended(folder, plan, context)));
  const weeks = plan.weeks.map((week) => {
    const own = all.flatMap((one) => (one !== undefined && isForWeek(one.assignment, week, plan) ? one : []));
    const ahead = own
      .flatMap(({ times }) => times)
      .filter((time) => time > (week.due ?? 0) && minutesLate(Date.now(), time) === 0);
    const { extendedUntil: recorded } = week;
    const isKept = recorded !== undefined && !own.some(({ corrected }) => corrected.includes(recorded));
    const times = isKept ? [recorded, ...ahead] : ahead;
    return { ...week, extendedUntil: times.length === 0 ? undefined : Math.max(...times) };
  });
  const isExtended = weeks.some(({ extendedUntil }) => extendedUntil !== undefined);
  return { ...plan, timeZone: plan.timeZone ?? (isExtended ? machineTimeZone() : undefined), weeks };
}

/** The weeks of `extended` whose last extension is not the one in `plan`. */
export const newlyExtended = (plan: CoursePlan, extended: CoursePlan): readonly Week[] =>
  extended.weeks.filter(({ extendedUntil }, index) => extendedUntil !== plan.weeks[index]!.extendedUntil);

/** Writes what `withExtensions` finds into course.json, if there is one, and says so. A failure is only a warning. */
export async function recordExtensions(folders: readonly string[], context: Context): Promise<void> {
  const plan = await readCoursePlan(courseFoldersOf(context));
  if (plan === undefined) return;
  try {
    const extended = await withExtensions(plan, folders, context);
    const { timeZone } = extended;
    const texts = new Map(
      newlyExtended(plan, extended).map(({ number, extendedUntil }) => [
        number,
        extendedUntil === undefined ? undefined : deadlineText(extendedUntil, timeZone!),
      ]),
    );
    if (texts.size === 0) return;
    // `writeAtomically` would replace a symbolic link by a file.
    const path = await realpath(join(planFolderOf(courseFoldersOf(context)), planFileName));
    const edited = withWeeksEdited(decodeText(await readFile(path)), (week, number) =>
      texts.has(number) ? withField(week, "extendedUntil", texts.get(number)) : week,
    );
    await writeAtomically(path, plan.timeZone === undefined ? withField(edited, "timeZone", timeZone) : edited);
    for (const [number, text] of texts)
      context.error.line(
        `${planFileName} now says that week ${number} is ${text === undefined ? "no longer extended" : `extended until ${text}`}. ` +
          "Commit it before you publish that week's solutions.",
      );
  } catch (error) {
    context.error.line(
      `Warning: ${planFileName} may lack an extension, which holds solutions back: ${messageOf(error)}`,
    );
  }
}
