/** Helpers of the exercise commands: resolving ids, seed offsets, colours and `--stage`. */
import { createHash } from "node:crypto";
import { basename, isAbsolute, resolve } from "node:path";
import { InvalidArgumentError, Option } from "commander";
import { grading } from "distlab";
import { answerOrStubPath, answerPath } from "../../work/disk/answers";
import { readIfPresent } from "../../work/disk/files";
import { nonOptionalAmong, totalledAmong } from "../../course/chapter-exercises";
import { readChapterHeader } from "../../course/chapter-headers";
import type { ChapterExercises } from "../../course/plan/plan";
import { CourseReader } from "../../course/read-contents";
import { inReadingOrder } from "../../course/reading-order";
import { isSamePath } from "../../course/same-path";
import { isUntouched } from "../../course/unedited-stubs";
import { matchesChapter, refuseUnpublished } from "../chapter-arguments";
import { courseFoldersOf } from "../context";
import type { CheckContext, Context } from "../context";
import { UsageError } from "../errors";
import { nearest } from "../suggest";
import type { Writer } from "../terminal";
import { currentExercise, readStanding } from "./learner-position";

/**
 * Resolves arguments (exercise ids, exercise names or chapters) to exercise ids. Without arguments, returns the
 * exercises that the learner has started, or those of every chapter if `all` is set. A chapter stands for the exercises
 * that its page totals, or with `withDeeper` for all of them.
 */
export async function resolveExerciseIds(
  context: Context,
  args: readonly string[],
  all: boolean,
  withDeeper = false,
): Promise<readonly string[]> {
  const allIds = inReadingOrder(grading.exerciseIds(context.root));
  const ofChapters = (ids: readonly string[]): readonly string[] =>
    withDeeper ? ids : [...Map.groupBy(ids, chapterOf).values()].flatMap((own) => totalledAmong(context.root, own));
  for (const arg of args) if (!allIds.some((id) => matchesExercise(arg, id))) await refuseUnpublished(context, arg);
  if (args.length > 0)
    return [...new Set(args.flatMap((arg) => ofChapters(findMatchingIds(context.root, arg, allIds))))];
  if (all) return ofChapters(allIds);
  const startedFlags = await Promise.all(allIds.map((id) => isExerciseStarted(context, id)));
  return allIds.filter((_, index) => startedFlags[index]);
}

const chapterOf = (id: string): string => id.split("/")[0]!;

/** All exercises of the chapters that the arguments name. @param resolved what `resolveExerciseIds` made of them */
export function exercisesOfChapters(
  { root }: Context,
  args: readonly string[],
  resolved: readonly string[],
): readonly string[] {
  const chapters = new Set(
    resolved.map(chapterOf).filter((chapter) => args.some((arg) => matchesChapter(arg, chapter))),
  );
  return grading.exerciseIds(root).filter((id) => chapters.has(chapterOf(id)));
}

/** Those of these exercises that are on a main path, in its order. */
export async function mainAmong(context: Context, ids: readonly string[]): Promise<readonly string[]> {
  const chapters = await new CourseReader(courseFoldersOf(context), "overview").chapters(ids.map(chapterOf));
  const listed = chapters.flatMap(({ exercises }) => exercises.map(({ id }) => id));
  const deeperIds = new Set(chapters.flatMap(({ deeper }) => deeper?.exercises ?? []));
  return [...new Set([...listed, ...ids])].filter((id) => ids.includes(id) && !deeperIds.has(id));
}

/**
 * Warns of each of these exercises' chapters that cannot be read, since a chapter says which exercises are main
 * or deeper. `CourseReader` prints the warnings while it reads.
 */
export async function warnOfUnreadableChapters(context: Context, ids: readonly string[]): Promise<void> {
  await new CourseReader(courseFoldersOf(context), "overview").chapters(ids.map(chapterOf));
}

/**
 * Like `warnOfUnreadableChapters`, but only for chapters without a readable header. Grading needs only the header,
 * which marks the optional exercises.
 */
export async function warnOfUnreadableHeaders(context: Context, ids: readonly string[]): Promise<void> {
  const chapters = [...new Set(ids.map(chapterOf))];
  const lacking = chapters.filter((chapter) => Object.keys(readChapterHeader(context.root, chapter)).length === 0);
  if (lacking.length > 0) await warnOfUnreadableChapters(context, lacking);
}

/** For the help of the commands that grade. */
export const chapterSelectionHelp = `
A chapter stands for the exercises that its page totals. Name those under
"Going deeper" too, if they count.`;

/**
 * The exercises that a teacher's arguments select.
 * @param recorded what chapters stood for when the assignment was first graded, which they then still do
 * @returns with the ids, what each named chapter stands for
 * @throws UsageError if an argument is ambiguous
 */
export async function resolveGradedIds(
  context: Context,
  args: readonly string[],
  recorded: ChapterExercises = {},
): Promise<{ readonly ids: readonly string[]; readonly chapterExercises: ChapterExercises }> {
  const ids = new Set(args.length === 0 ? await resolveExerciseIds(context, [], true) : []);
  const chapterExercises: Record<string, readonly string[]> = {};
  for (const arg of args) {
    const matches = await resolveExerciseIds(context, [arg], true);
    const [chapter = "", ...others] = new Set(matches.map(chapterOf));
    if (others.length > 0)
      throw new UsageError(
        `"${arg}" matches ${[chapter, ...others].join(" and ")}; write the whole name of the one that counts`,
      );
    const named = matchesChapter(arg, chapter) ? (chapterExercises[chapter] = recorded[chapter] ?? matches) : matches;
    for (const id of named) ids.add(id);
  }
  await warnOfUnreadableHeaders(context, [...ids]);
  return { ids: [...ids], chapterExercises };
}

function matchesExercise(arg: string, id: string): boolean {
  const [chapter = "", name = ""] = id.split("/");
  return id === arg || name === arg || matchesChapter(arg, chapter);
}

function findMatchingIds(root: string, arg: string, allIds: readonly string[]): readonly string[] {
  const named = allIds.filter((id) => matchesExercise(arg, id));
  // A teacher's own exercise keeps its name when a later release adds an optional one of that name.
  const matches = named.length > 1 && named.every((id) => basename(id) === arg) ? nonOptionalAmong(root, named) : named;
  if (matches.length > 0) return matches;
  const suggestion =
    nearest(arg, allIds) ??
    nearest(
      arg,
      allIds.map((id) => id.split("/")[1] ?? ""),
    );
  const hint = suggestion === undefined ? "npx distlab list shows them" : `did you mean ${suggestion}?`;
  throw new UsageError(`there is no exercise or chapter with exercises "${arg}"; ${hint}`);
}

/**
 * Replaces the path of an answer by its exercise's id, and leaves any other argument as it is.
 * @param advice ends the message about a file that is no answer. VS Code's task passes whichever file is open
 */
export function exerciseNamedBy(arg: string, context: Context, advice = ""): string {
  if (!arg.endsWith(".ts") && !isAbsolute(arg)) return arg;
  const file = resolve(context.cwd, arg);
  const folders = courseFoldersOf(context);
  const id = grading.exerciseIds(context.root).find((one) => isSamePath(answerPath(folders, one), file));
  if (id !== undefined) return id;
  throw new UsageError(
    `${arg} is not an exercise`,
    `Open or name a file in exercises/, such as exercises/05-two-generals/idempotent-receiver.ts.${advice}`,
  );
}

/** Resolves an argument, which may be an answer's file, to exactly one exercise id, or throws. */
export async function resolveExerciseId(context: Context, arg: string): Promise<string> {
  const ids = await resolveExerciseIds(context, [exerciseNamedBy(arg, context)], false, true);
  if (ids.length === 1) return ids[0]!;
  throw new UsageError(`"${arg}" means ${ids.join(", ")}: which of them?`);
}

/** The exercise that the learner is working on. Throws if all are passed. */
export async function currentExerciseId(context: Context): Promise<string> {
  const id = currentExercise(await readStanding(context), inReadingOrder(grading.exerciseIds(context.root)));
  if (id === undefined) throw new UsageError("no exercise is left to do, so name one; npx distlab list shows them");
  return id;
}

/** Whether the learner's file differs from the exercise's starter code. */
export async function isExerciseStarted(context: CheckContext, id: string): Promise<boolean> {
  const { stub } = grading.exerciseFiles(context.root, id);
  const answer = answerOrStubPath(courseFoldersOf(context), id);
  const [answerBytes, stubBytes] = await Promise.all([answer, stub].map((path) => readIfPresent(path)));
  return answerBytes ? !isUntouched(id, answerBytes.toString(), stubBytes?.toString()) : false;
}

/**
 * Hashes the text of `check --seed-from` to an offset for all seeds. `grade` has another hash, `seedOffsetOf`, so the
 * same text gives other runs there.
 */
export function seedOffset(text: string | undefined): number {
  if (text === undefined) return 0;
  return createHash("sha256").update(text).digest().readUInt32BE(0) % 1_000_000_000;
}

/** The terminal styles with which a check's result is printed. */
export function terminalStyles(out: Writer): grading.Emphasis {
  return {
    good: (text) => out.style("green", text),
    bad: (text) => out.style("red", text),
    quiet: (text) => out.style("dim", text),
    strong: (text) => out.style("bold", text),
  };
}

/** Creates the `--stage` option, which the commands that check or grade share. */
export function stageOption(): Option {
  return new Option("--stage <number>", "of an exercise with stages, count only those up to this one").argParser(
    (arg) => {
      if (/^[1-9]\d?$/.test(arg)) return Number(arg);
      throw new InvalidArgumentError("Allowed is the number of a stage, from 1.");
    },
  );
}

/** The step of a lab that `--step` names. */
export function resolveStep({ root }: Context, id: string, arg: string): grading.LadderStep {
  const steps = grading.stepsOf(grading.loadExercise(root, id).stages);
  const step = steps.find(({ number }) => String(number) === arg);
  if (step !== undefined) return step;
  throw new UsageError(
    `--step is ${arg}; ${id} has ${steps.length === 0 ? "no steps" : `${steps[0]!.group ? "complaints" : "steps"} 1 to ${steps.length}`}`,
  );
}
