/** The API for the course and the reader's work, which is stored on the server or, on a static site, in the browser. */
import type { Execution } from "../../course/contract";
import type { ReadersWork } from "../../work/readers-work";
import { readersWork, request } from "./settings";

export { titleFromId } from "./title";

export type {
  Chapter,
  ChapterProgress,
  CheckProgress,
  CourseMap,
  Execution,
  ExerciseFile,
  ExerciseResult,
  ExerciseState,
  Findable,
  KeptText,
  LastCheck,
  Prediction,
  SettledPrediction,
  ShownSolution,
  TypeFault,
} from "../../course/contract";

export function numberOf(id: string): string {
  return /^\d+/.exec(id)?.[0] ?? "";
}

/** Forwards a method to the active implementation of `ReadersWork`. */
const ask = <Name extends keyof ReadersWork>(name: Name): ReadersWork[Name] =>
  (async (...given: readonly unknown[]) => {
    const work = await readersWork();
    return (work[name] as (...given: readonly unknown[]) => unknown)(...given);
  }) as ReadersWork[Name];

export const loadMap = ask("loadMap");
export const findables = ask("findables");
export const summaries = ask("summaries");
export const changeProgress = ask("changeProgress");
export const predictions = ask("predictions");
export const settledPredictions = ask("settledPredictions");
export const predict = ask("predict");
export const loadExercise = ask("loadExercise");
export const saveExercise = ask("saveExercise");
export const resetExercise = ask("resetExercise");
export const keptTexts = ask("keptTexts");
export const keepText = ask("keepText");
export const exerciseState = ask("exerciseState");
export const checkExercise = ask("checkExercise");
export const openHint = ask("openHint");
export const showSolution = ask("showSolution");
export const typeFaults = ask("typeFaults");
export const originalChapter = ask("originalChapter");
export const deleteNotebook = ask("deleteNotebook");
export const courseText = ask("courseText");

/** The executions of a server's kernel, so that a reloaded page can recover output that it missed. */
export async function executions(kernelId: string): Promise<readonly Execution[]> {
  return (await request(`course/kernels/${encodeURIComponent(kernelId)}/executions`)) as readonly Execution[];
}
