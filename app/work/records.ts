/** Stores the reader's chapter progress and predictions. */
import type { ChapterProgress, NewPrediction, Prediction, Progress, ProgressChange } from "../course/contract";
import { isPrediction, progressAfter, progressFrom } from "./progress";
import { WorkRecord, type Unsaved } from "./record";
import type { Store } from "./store";

export const progressPath = ".distlab/progress.json";
export const predictionsPath = ".distlab/predictions.json";

export class Records {
  private readonly progressRecord: WorkRecord;
  private readonly predictionRecord: WorkRecord;

  constructor(store: Store, unsaved: Unsaved = () => {}) {
    this.progressRecord = new WorkRecord(store, progressPath, unsaved);
    this.predictionRecord = new WorkRecord(store, predictionsPath, unsaved);
  }

  async progress(): Promise<Progress> {
    return progressFrom(await this.progressRecord.read());
  }

  /** Notes that the reader is in this chapter now, and what changed there. */
  changeProgress(chapter: string, change: ProgressChange): Promise<ChapterProgress> {
    const at = new Date().toISOString();
    return this.progressRecord.change((fields) => {
      const next = progressAfter(progressFrom(fields), chapter, change, at);
      return { next, result: next.chapters[chapter]! };
    });
  }

  async predictions(): Promise<Prediction[]> {
    return Object.values(await this.predictionRecord.read()).filter(isPrediction);
  }

  /** Records a prediction. The first answer stands: a second one changes nothing. @returns the one that stands */
  predict(id: string, prediction: NewPrediction): Promise<Prediction> {
    const at = new Date().toISOString();
    return this.predictionRecord.change((old) => {
      const known = old[id];
      if (isPrediction(known)) return { next: old, result: known };
      const result: Prediction = { id, ...prediction, at };
      return { next: { ...old, [id]: result }, result };
    });
  }

  /**
   * Deletes the predictions that match `which`, so that their questions can be answered again.
   * @returns the deleted predictions
   */
  forgetPredictions(which: (prediction: Prediction) => boolean): Promise<readonly Prediction[]> {
    return this.predictionRecord.change((old) => {
      const forgotten = Object.values(old).filter(isPrediction).filter(which);
      const ids = new Set(forgotten.map(({ id }) => id));
      return { next: Object.fromEntries(Object.entries(old).filter(([id]) => !ids.has(id))), result: forgotten };
    });
  }
}
