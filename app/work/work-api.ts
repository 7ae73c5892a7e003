/**
 * The interface through which the page reads and changes the reader's work. A static site implements it in the browser
 * (page/client/site/readers-work.ts); otherwise the server does (page/client/server-work.ts).
 */
import type {
  ChapterProgress,
  CheckRequest,
  CourseMap,
  ExerciseFile,
  ExerciseReset,
  RecordedResult,
  ExerciseState,
  SearchIndexEntry,
  ChapterSummary,
  AnswerBackup,
  NewPrediction,
  PracticeAttempt,
  Prediction,
  Progress,
  SettledPrediction,
  ReferenceSolution,
  AnswerTypeError,
} from "../course/api-types";
import type { ReleaseRecords } from "../course/earlier-chapter-versions";
import type { ExerciseSaveResult } from "./answers";

/** A notebook's file, with its version. */
export interface NotebookModel {
  /** The notebook in nbformat 4; null if the content was not requested. */
  readonly content: unknown;
  /** A digest of the content. */
  readonly hash: string;
  readonly last_modified: string;
}

export interface ReadersWork {
  /** Loads the table of contents. */
  loadMap(): Promise<CourseMap>;
  /** Loads the search index. */
  searchEntries(): Promise<readonly SearchIndexEntry[]>;
  /** Loads each chapter's "Summary" section. */
  summaries(): Promise<readonly ChapterSummary[]>;
  /** Records a visit to a chapter, and merges `change` into its progress. */
  changeProgress(chapter: string, change: Partial<ChapterProgress>): Promise<ChapterProgress>;
  /** Merges `change` into the stored progress, and returns the result. */
  mergeProgress(change: Partial<Progress>): Promise<Progress>;

  predictions(): Promise<readonly Prediction[]>;
  /** The reader's predictions, with the correct answers. */
  settledPredictions(): Promise<readonly SettledPrediction[]>;
  /** Records a prediction. Only the first answer to a question counts. */
  predict(id: string, prediction: NewPrediction): Promise<Prediction>;
  /** The answers to generated problems and to repeated predictions, the oldest first. */
  practiceAttempts(): Promise<readonly PracticeAttempt[]>;
  addPracticeAttempt(attempt: PracticeAttempt): Promise<PracticeAttempt>;

  loadExercise(id: string): Promise<ExerciseFile>;
  /** @param baseVersion the version that the edit is based on */
  saveExercise(id: string, content: string, baseVersion: string): Promise<ExerciseSaveResult>;
  resetExercise(id: string): Promise<ExerciseReset>;
  /** The backups of an answer, newest first. */
  answerBackups(id: string): Promise<readonly AnswerBackup[]>;
  /** Backs up a text of the answer, and returns all its backups. */
  backUpAnswer(id: string, content: string): Promise<readonly AnswerBackup[]>;

  /** This method and the next five return null if the server has no grader. */
  exerciseState(id: string): Promise<ExerciseState | null>;
  checkExercise(id: string, request?: CheckRequest): Promise<RecordedResult | null>;
  /** Watches the check that another page has started. Null if it has ended already. */
  followCheck(id: string, request: CheckRequest): Promise<RecordedResult | null>;
  /** Opens the next hint. */
  openHint(id: string): Promise<ExerciseState | null>;
  /** The reference solution or one step's code, for a reader who has passed or explicitly asked for it. */
  showSolution(id: string, step?: number): Promise<ReferenceSolution | null>;
  /** Type-checks a text of the answer, which need not be saved. */
  typeErrors(id: string, content: string): Promise<readonly AnswerTypeError[] | null>;

  /** A chapter's original text. */
  courseText(id: string): Promise<unknown>;
  /** Loads a chapter's records of earlier releases, as far as this copy of the course has them. */
  releaseRecords(id: string): Promise<ReleaseRecords>;
  /** Loads a chapter (the reader's copy, if there is one) or one of the reader's own notebooks. */
  loadNotebook(path: string, withContent: boolean): Promise<NotebookModel>;
  /**
   * @param baseVersion the `hash` of the version that the edit is based on; null if the file must not exist yet,
   * undefined to replace any version
   * @returns null, without writing, if the notebook has changed since that version
   */
  saveNotebook(path: string, content: unknown, baseVersion: string | null | undefined): Promise<NotebookModel | null>;
  /** Deletes one of the reader's own notebooks, after backing it up in `.distlab/kept/`. */
  deleteNotebook(path: string): Promise<void>;
}
