/** The API for the course and the reader's work, which is stored on the server or, on a static site, in the browser. */
import type { Execution } from "../../course/api-types";
import type { ReadersWork } from "../../work/work-api";
import { readersWork, request } from "./backend";

export { titleFromId } from "../../course/notebook-ids";

export type {
  Chapter,
  ChapterProgress,
  CheckProgress,
  CourseMap,
  Execution,
  ExerciseFile,
  ExerciseResult,
  ExerciseState,
  SearchIndexEntry,
  AnswerBackup,
  LastCheck,
  Prediction,
  SettledPrediction,
  ReferenceSolution,
  AnswerTypeError,
} from "../../course/api-types";

/** "14-raft-election" → "14". Empty for a notebook without a number. */
export function chapterNumberOf(id: string): string {
  return /^\d+/.exec(id)?.[0] ?? "";
}

/** Forwards a method to the active implementation of `ReadersWork`. */
const delegate = <Name extends keyof ReadersWork>(name: Name): ReadersWork[Name] =>
  (async (...args: readonly unknown[]) => {
    const work = await readersWork();
    return (work[name] as (...args: readonly unknown[]) => unknown)(...args);
  }) as ReadersWork[Name];

/** Loads the list of chapters with the reader's progress. */
export const loadMap = delegate("loadMap");
export const loadSearchEntries = delegate("searchEntries");
/** Loads the summaries of all chapters. */
export const summaries = delegate("summaries");
export const changeProgress = delegate("changeProgress");
export const mergeProgress = delegate("mergeProgress");
/** Loads the reader's predictions: answers to questions about what a cell will show. */
export const predictions = delegate("predictions");
/** Loads the reader's predictions together with the correct answers. */
export const settledPredictions = delegate("settledPredictions");
/** Saves a prediction. */
export const predict = delegate("predict");
export const practiceAttempts = delegate("practiceAttempts");
export const addPracticeAttempt = delegate("addPracticeAttempt");
export const loadExercise = delegate("loadExercise");
export const saveExercise = delegate("saveExercise");
export const resetExercise = delegate("resetExercise");
/** Lists the backed-up earlier versions of an answer. */
export const loadAnswerBackups = delegate("answerBackups");
/** Backs up a text as an earlier version of an answer. */
export const backUpAnswer = delegate("backUpAnswer");
/** Loads an exercise's points, opened hints and stage. */
export const exerciseState = delegate("exerciseState");
export const checkExercise = delegate("checkExercise");
export const followCheck = delegate("followCheck");
export const openHint = delegate("openHint");
export const showSolution = delegate("showSolution");
export const findAnswerTypeErrors = delegate("typeErrors");
export const deleteNotebook = delegate("deleteNotebook");
/** Loads the course's version of a chapter, as notebook JSON. */
export const courseText = delegate("courseText");
export const releaseRecords = delegate("releaseRecords");

/** The executions of a server's kernel, so that a reloaded page can recover output that it missed. */
export async function executions(kernelId: string): Promise<readonly Execution[]> {
  return (await request(`course/kernels/${encodeURIComponent(kernelId)}/executions`)) as readonly Execution[];
}
