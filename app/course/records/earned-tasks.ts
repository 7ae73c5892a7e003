/** Describes .distlab/done.json: by chapter, each set of main tasks with which the learner has completed it. */
import * as is from "./fields";

/** The ids of some of a chapter's exercises and predictions. */
export interface TaskIds {
  readonly exercises: readonly string[];
  readonly predictions: readonly string[];
}

const byChapter = is.tableOf<readonly TaskIds[]>({
  ...is.listOf(is.objectWith<TaskIds>({ exercises: is.listOf(is.text), predictions: is.listOf(is.text) })),
  merge: (mine, theirs) => [...new Map([...mine, ...theirs].map((set) => [JSON.stringify(set), set])).values()],
});

export type EarnedTasks = is.ValueOf<typeof byChapter>;

/** Beside the chapters, the file has the key `format`, which only its migration reads. */
export const earnedTasks: is.Kind<EarnedTasks> = {
  ...byChapter,
  read(stored, report) {
    const { format: _format, ...chapters } = stored as { readonly format?: unknown };
    return byChapter.read(chapters, report);
  },
};
