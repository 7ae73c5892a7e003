/**
 * `assignment.json`, beside an assignment's reports: what it was graded with, so that the next `distlab grade` needs no
 * options and gives the same marks.
 */
import { join, relative, resolve } from "node:path";
import { decodeText } from "../course/encoding";
import type { ChapterExercises, WeekAssignment } from "../course/plan/plan";
import { readIfPresent, writeAtomically } from "../work/disk/files";
import { isJsonFields, parseJsonFields } from "../work/json-fields";

export const assignmentFile = "assignment.json";

/** The options of `distlab grade` that affect the marks, by the names of their flags. */
export interface MarkingOptions {
  readonly week?: string | undefined;
  readonly exercise?: readonly string[] | undefined;
  readonly stage?: number | undefined;
  readonly deadline?: string | undefined;
  /** The path of the week's class list. Absolute, except in the file, where it is relative to the folder. */
  readonly roster?: string | undefined;
  /** A path like `roster`, or false for `--no-groups`. */
  readonly groups?: string | false | undefined;
  /** The assignment's name in the gradebook. */
  readonly assignment?: string | undefined;
  /** A secret text that is hashed to choose the seeds, which are the same for the whole class. */
  readonly seedFrom?: string | undefined;
}

export interface Assignment {
  /** The options that the teacher has given so far. `exercise` has ids. */
  readonly options: MarkingOptions;
  /** The ids of the exercises that count, from `options` or `week`. Omitted if neither names any. */
  readonly exercises?: readonly string[] | undefined;
  readonly stage?: number | undefined;
  readonly timeZone?: string | undefined;
  /** What course.json said of the week. */
  readonly week?: WeekAssignment | undefined;
  /** What the chapters that were named stood for. */
  readonly chapterExercises?: ChapterExercises;
  /** The teacher has confirmed that the submissions are this assignment's, although most have no answer to it. */
  readonly hasFewAnswers?: true | undefined;
  /** The values of `--extension` with which the reports were written, and which extensions.csv does not have yet. */
  readonly formerExtensions?: readonly string[];
}

export const withPaths = (options: MarkingOptions, convert: (path: string) => string): MarkingOptions => ({
  ...options,
  roster: options.roster && convert(options.roster),
  groups: options.groups && convert(options.groups),
});

export async function saveAssignment(out: string, assignment: Assignment): Promise<void> {
  const options = withPaths(assignment.options, (path) => relative(out, path).replaceAll("\\", "/"));
  await writeAtomically(join(out, assignmentFile), `${JSON.stringify({ ...assignment, options }, null, 2)}\n`);
}

const isOption = ([name, value]: [string, unknown]): boolean => {
  if (name === "exercise") return Array.isArray(value) && value.every((id) => typeof id === "string");
  if (name === "stage") return Number.isInteger(value);
  return typeof value === "string" || (name === "groups" && value === false);
};

/**
 * @returns undefined if `out` has no such file
 * @throws Error if an edit has damaged the file
 */
export async function readAssignmentFile(out: string): Promise<Assignment | undefined> {
  const path = join(out, assignmentFile);
  const bytes = await readIfPresent(path);
  if (bytes === null) return undefined;
  const fields = parseJsonFields(decodeText(bytes));
  const options = fields?.["options"];
  if (!isJsonFields(options) || !Object.entries(options).every(isOption))
    throw new Error(
      `${path} is not JSON with valid "options". Undo your edit, or delete the file and give the options again`,
    );
  return { ...fields, options: withPaths(options, (file) => resolve(out, file)) };
}

/**
 * The number that an assignment's week has now, after weeks were inserted or moved: that of the week most like it.
 * Undefined if it was not graded by a week, or no week shares an exercise with it.
 */
export function currentWeekOf(assignment: Assignment, weeks: readonly WeekAssignment[]): number | undefined {
  if (assignment.options.week === undefined) return undefined;
  const { exercises = [], stage } = assignment.week ?? assignment;
  const graded = new Set(exercises);
  const likeness = (week: WeekAssignment): number =>
    (graded.symmetricDifference(new Set(week.exercises)).size === 0 ? 4 : 0) +
    (week.stage === stage ? 4 : 0) +
    (week.title === assignment.week?.title ? 2 : 0) +
    (week.number === Number(assignment.options.week) ? 1 : 0);
  const sharing = weeks.filter((week) => !graded.isDisjointFrom(new Set(week.exercises)));
  return sharing.toSorted((a, b) => likeness(b) - likeness(a))[0]?.number;
}
