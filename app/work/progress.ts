/** What a visit to a chapter changes in a learner's progress. app/course/records/progress.ts describes the fields. */
import { isShortAnswer } from "../course/notebook-ids";
import { entryOf } from "../course/records/fields";
import { chapterProgress, type ChapterProgress, type Progress } from "../course/records/progress";

/** The progress after a change in a chapter at time `at`. */
export function applyProgressChange(
  old: Progress,
  chapter: string,
  change: Partial<ChapterProgress>,
  at: string,
): Progress {
  const previous = entryOf(old.chapters, chapter) ?? chapterProgress.read({ openedAt: at }, () => {})!;
  const result = chapterProgress.withChange(previous, {
    ...change,
    lastAt: at,
  });
  // A short answer (a brief notebook on one question) is for reference, so it does not change where the reader left
  // off.
  const leftOff = isShortAnswer(chapter) ? old.leftOff : { chapter, cell: result.cell, at };
  return { ...old, chapters: { ...old.chapters, [chapter]: result }, leftOff };
}
