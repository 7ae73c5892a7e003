/** Adds a reader's progress to the course map, the table of contents that the home page shows. */
import { isStaged, ladderOf } from "../../lib/course/grading/forms";
import { answerStatusOf, type ChapterQuestion } from "../course/prediction-questions";
import type { Chapter, CourseMap, Exercise } from "../course/api-types";
import { entryOf } from "../course/records/fields";
import { progress as progressRecord } from "../course/records/progress";
import type { Answers } from "./answers";
import { attemptRecordOf, checkedAtOf, checkFields, type AttemptRecord } from "./attempt-record";
import type { ProgressRecords } from "./progress-records";
import { standingOf, type AnswerText, type ExerciseOutline } from "./standing";

/** A chapter's metadata, without the reader's progress. Only static sites provide `hasFile`. */
export interface ChapterMetadata extends Omit<Chapter, "exercises" | "predictions" | "progress"> {
  readonly exercises: readonly (Pick<Exercise, "id" | "title" | "points"> & { readonly hasFile?: boolean })[];
  /** The chapter's prediction questions. Their correct answers are not copied into the map. */
  readonly questions: readonly ChapterQuestion[];
}

interface ProgressSources {
  readonly answers: Answers;
  readonly records: ProgressRecords;
  /** The entries of exercises.json, by exercise. */
  readonly scores: { readonly [id: string]: unknown };
}

/** An exercise as its stored results describe it, without hints. The map must not load every exercise's checks. */
function outlineIn(record: AttemptRecord, points: number | null): ExerciseOutline {
  const checks = [...checkFields.map((field) => record[field]), ...record.earlierChecks.toReversed()];
  const results = checks.flatMap((check) => check?.result ?? []).filter(isStaged);
  const steps = results.map(ladderOf).find((ladder) => ladder !== undefined)?.steps ?? [];
  // After checks under `--stage` alone, the record has a stage but no result.
  const stageCount = Math.max(...results.map(({ stages }) => stages.length), record.stage);
  const stages = Array.from({ length: stageCount }, (_, index) => ({
    title: "",
    hints: [],
    steps: steps.filter(({ stage }) => stage === index + 1).map((step) => ({ ...step, hints: [] })),
  }));
  // The maximum that was saved with a check may be outdated, so the course's comes first.
  const outline = { maxScore: points ?? (record.maxScore || 1), hints: [] };
  if (results.length === 0 && record.stage === 1) return { ...outline, form: "plain" };
  return { ...outline, stages, form: steps.length > 0 ? results[0]!.form : "lab" };
}

/** The part of an exercise's standing that the first page, `list` and `next` show. */
type ListedStanding = Pick<Exercise, "best" | "passed" | "stage" | "checkedAt" | "complaints" | "changedSinceBest">;

/** `standingFrom` for the answer's present text. */
export async function standingIn(
  entry: unknown,
  { id, points }: Pick<Exercise, "id" | "points">,
  answers: Answers,
): Promise<ListedStanding> {
  return standingFrom(entry, points, entry === undefined ? null : await answers.read(id).catch(() => null));
}

/**
 * @param entry the exercise's entry in exercises.json, if it has one
 * @param points the exercise's maximum score, if a chapter lists it
 */
export function standingFrom(entry: unknown, points: number | null, text: AnswerText | null): ListedStanding {
  const record = attemptRecordOf(entry);
  const { best, passed, stage, complaint, changedSinceBest } = standingOf(outlineIn(record, points), record, text);
  const checkedAt = checkedAtOf(record);
  return {
    best,
    passed,
    ...(stage && { stage: stage.number }),
    ...(checkedAt !== undefined && { checkedAt }),
    ...(complaint && { complaints: { settled: complaint.settled, count: complaint.count } }),
    ...(changedSinceBest && { changedSinceBest }),
  };
}

export async function courseMapWithProgress(
  course: Pick<CourseMap, "title" | "homepage" | "weeks">,
  chapterInfos: readonly ChapterMetadata[],
  { answers, records, scores }: ProgressSources,
  notebookWarnings: readonly string[] = [],
): Promise<CourseMap> {
  const [{ chapters: progressByChapter, ...progress }, predictions] = await Promise.all([
    records.progress(),
    records.predictions(),
  ]);
  const exerciseWithProgress = async ({
    hasFile,
    ...info
  }: ChapterMetadata["exercises"][number]): Promise<Exercise> => {
    const started = await answers.isStarted(info.id, hasFile);
    const standing = await standingIn(scores[info.id], info, answers);
    return { ...info, started: started ?? false, hasFile: started !== null, ...standing };
  };
  const chapters = chapterInfos.map(async ({ questions, ...info }) => {
    const exercises = await Promise.all(info.exercises.map(exerciseWithProgress));
    return {
      ...info,
      exercises,
      predictions: answerStatusOf(questions, predictions),
      progress: entryOf(progressByChapter, info.id) ?? null,
    };
  });
  const warnings = [...notebookWarnings, ...(await records.warnings())];
  return {
    ...course,
    // A stored field that is not described, such as a `weeks` from an imported file, must not pass for the course's.
    ...progressRecord.readChange(progress, () => {}),
    leftOff: progress.leftOff,
    chapters: await records.withEarnedTasks(await Promise.all(chapters)),
    ...(warnings.length > 0 && { warnings }),
  };
}
