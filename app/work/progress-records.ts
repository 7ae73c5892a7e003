/** Stores the reader's chapter progress, predictions (answers to the questions asked before a cell runs) and practice. */
import type { ChapterProgress, NewPrediction, PracticeAttempt, Prediction, Progress } from "../course/api-types";
import { newlyCompletedTasks, type ChapterTasks } from "../course/completion";
import { isShortAnswer } from "../course/notebook-ids";
import { entryOf } from "../course/records/fields";
import { progress } from "../course/records/progress";
import { readEarnedTasks } from "./completed-tasks";
import { attemptsIn, withAttempt } from "./practice";
import { applyProgressChange } from "./progress";
import type { SaveErrorHandler, WorkRecord } from "./json-file";
import { openRecord } from "./learners-records";
import { readRecord, recordWarnings } from "./read-record";
import { doneFile, learnersFiles, practiceFile, predictionsFile, progressFile } from "./record-files";
import type { Store } from "./store";

export class ProgressRecords {
  private readonly progressRecord: WorkRecord<Progress>;
  private readonly predictionRecord: WorkRecord<Readonly<Record<string, Prediction>>>;
  private readonly practiceRecord: WorkRecord<Readonly<Record<string, PracticeAttempt>>>;

  constructor(
    private readonly store: Store,
    onSaveError: SaveErrorHandler = () => {},
  ) {
    this.progressRecord = openRecord(store, progressFile, onSaveError);
    this.predictionRecord = openRecord(store, predictionsFile, onSaveError);
    this.practiceRecord = openRecord(store, practiceFile, onSaveError);
  }

  /**
   * Gives each chapter the tasks with which this learner has completed it, and records those that are done now. A
   * chapter that was shown as done thus stays done when it gains a task.
   */
  async withEarnedTasks<Chapter extends ChapterTasks & { readonly id: string }>(
    chapters: readonly Chapter[],
  ): Promise<readonly Chapter[]> {
    const answeredIds = chapters.flatMap(({ predictions }) =>
      predictions.flatMap(({ id, answered }) => (answered ? id : [])),
    );
    const earned = await readEarnedTasks(this.store, answeredIds);
    const standings = chapters.map((chapter) =>
      Object.hasOwn(earned, chapter.id) ? { ...chapter, earlierTasks: earned[chapter.id] } : chapter,
    );
    const news = standings.flatMap((chapter) => {
      const tasks = isShortAnswer(chapter.id) ? null : newlyCompletedTasks(chapter);
      return tasks === null ? [] : [[chapter.id, [tasks]] as const];
    });
    if (news.length > 0 && (await readRecord(this.store, doneFile)).state !== "unreadable")
      // Where nothing can be written, the next call finds the same again.
      await openRecord(this.store, doneFile, () => {}).change((old) => ({
        next: [earned, Object.fromEntries(news)].reduce((all, more) => doneFile.kind.merge(all, more, true), old),
        result: null,
      }));
    return standings;
  }

  /** Names the records that cannot be read, and the backups of those that were replaced. */
  warnings(): Promise<readonly string[]> {
    return recordWarnings(this.store, learnersFiles);
  }

  progress(): Promise<Progress> {
    return this.progressRecord.read();
  }

  /** Records a visit to a chapter now, and merges `change` into its progress. */
  changeProgress(chapter: string, change: Partial<ChapterProgress>): Promise<ChapterProgress> {
    const at = new Date().toISOString();
    return this.progressRecord.change((old) => {
      const next = applyProgressChange(old, chapter, change, at);
      return { next, result: next.chapters[chapter]! };
    });
  }

  /** Merges `change` into the stored progress, and returns the result. */
  mergeProgress(change: Partial<Progress>): Promise<Progress> {
    return this.progressRecord.change((old) => {
      const next = progress.withChange(old, change);
      return { next, result: next };
    });
  }

  async predictions(): Promise<Prediction[]> {
    return Object.values(await this.predictionRecord.read());
  }

  /** Records a prediction, unless its question is already answered. Returns the stored prediction. */
  predict(id: string, prediction: NewPrediction): Promise<Prediction> {
    const at = new Date().toISOString();
    return this.predictionRecord.change((old) => {
      const existing = entryOf(old, id);
      if (existing !== undefined) return { next: old, result: existing };
      const result: Prediction = { ...prediction, id, at };
      return { next: { ...old, [id]: result }, result };
    });
  }

  /** The answers to generated problems and to repeated predictions, the oldest first. */
  async practiceAttempts(): Promise<PracticeAttempt[]> {
    return attemptsIn(await this.practiceRecord.read());
  }

  addPracticeAttempt(attempt: PracticeAttempt): Promise<PracticeAttempt> {
    return this.practiceRecord.change((old) => ({ next: withAttempt(old, attempt), result: attempt }));
  }

  /**
   * Deletes the predictions that match `predicate`, so that their questions can be answered again.
   * @returns the deleted predictions
   */
  deletePredictions(predicate: (prediction: Prediction) => boolean): Promise<readonly Prediction[]> {
    return this.predictionRecord.change((old) => {
      const deleted = Object.values(old).filter(predicate);
      const ids = new Set(deleted.map(({ id }) => id));
      return { next: Object.fromEntries(Object.entries(old).filter(([id]) => !ids.has(id))), result: deleted };
    });
  }
}
