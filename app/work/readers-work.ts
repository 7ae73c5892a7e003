/**
 * What the page asks for and changes of the reader's work. On a site the page does so itself, in this browser
 * (page/client/site/readers-work.ts); else the course's server does it (page/client/server-work.ts).
 */
import type {
  ChapterProgress,
  CheckRequest,
  CourseMap,
  ExerciseFile,
  ExerciseReset,
  ExerciseResult,
  ExerciseState,
  Findable,
  ChapterSummary,
  KeptText,
  NewPrediction,
  OriginalChapter,
  Prediction,
  ProgressChange,
  SettledPrediction,
  ShownSolution,
  TypeFault,
} from "../course/contract";
import type { ExerciseSave } from "./answers";

/** A notebook as Jupyter's contents service gives it. */
export interface NotebookModel {
  /** In nbformat 4; null where it was not asked for. */
  readonly content: unknown;
  /** A digest of the content; Jupyter servers may give none. */
  readonly hash?: string;
  readonly last_modified: string;
  readonly writable: boolean;
}

export interface ReadersWork {
  /** The map, and whether there are exercises, progress and predictions: a Jupyter server has none. */
  loadMap(): Promise<{ readonly map: CourseMap; readonly isCourse: boolean }>;
  findables(): Promise<readonly Findable[]>;
  summaries(): Promise<readonly ChapterSummary[]>;
  changeProgress(chapter: string, change: ProgressChange): Promise<ChapterProgress>;

  predictions(): Promise<readonly Prediction[]>;
  /** What was answered, beside what was right. */
  settledPredictions(): Promise<readonly SettledPrediction[]>;
  /** The first answer stands. */
  predict(id: string, prediction: NewPrediction): Promise<Prediction>;

  loadExercise(id: string): Promise<ExerciseFile>;
  /** @param base the version that the edit is based on */
  saveExercise(id: string, content: string, base: string): Promise<ExerciseSave>;
  resetExercise(id: string): Promise<ExerciseReset>;
  /** Versions of the answer that were replaced, newest first. */
  keptTexts(id: string): Promise<readonly KeptText[]>;
  /** Keeps one more. @returns all of them */
  keepText(id: string, content: string): Promise<readonly KeptText[]>;

  /** These five are null where the server has no grader. */
  exerciseState(id: string): Promise<ExerciseState | null>;
  checkExercise(id: string, request?: CheckRequest): Promise<ExerciseResult | null>;
  /** One hint more than were open. */
  openHint(id: string): Promise<ExerciseState | null>;
  /** The reference; the reader has passed or asked for it all the same. */
  showSolution(id: string): Promise<ShownSolution | null>;
  typeFaults(id: string, content: string): Promise<readonly TypeFault[] | null>;

  /** The course's own text of a chapter. The reader's is put aside at this moment. */
  originalChapter(id: string): Promise<OriginalChapter>;
  /** The course's own text of a chapter; nothing changes by it. */
  courseText(id: string): Promise<unknown>;
  /** The reader's copy of a chapter, or the chapter; or a notebook of the reader's own. */
  loadNotebook(path: string, withContent: boolean): Promise<NotebookModel>;
  /**
   * @param base the `hash` of the version that the edit is based on; null when there must be none yet, undefined where
   *   the server gives none  @returns null when the notebook has changed since: nothing was written
   */
  saveNotebook(
    path: string,
    content: unknown,
    base: string | null | undefined,
    options?: { readonly keepalive?: boolean },
  ): Promise<NotebookModel | null>;
  /** Deletes a notebook of the reader's own. A copy is put aside in `.distlab/kept/`. */
  deleteNotebook(path: string): Promise<void>;
}
