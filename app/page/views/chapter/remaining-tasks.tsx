/** The list in a chapter's footer that links to the unanswered predictions and unfinished exercises of its main path. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { chapterCompletionOf, isUnfinished, withMainTasks } from "../../../course/completion";
import type { Chapter } from "../../client/course";
import { exerciseOf } from "../../../notebook/exercise";
import type { Cell } from "../../../notebook/notebook";
import { questionOf } from "../../../notebook/prediction";
import { InlineMarkdown } from "../../output/inline-markdown";
import type { OpenChapter } from "../../state/chapter/chapter";
import { chapterOf } from "../../state/course/course";
import { addressOf, navigateTo } from "../../state/navigation/route";

interface Task {
  /** The id of the cell with the question or exercise. */
  readonly cell: string;
  readonly title: string;
}

function findRemainingTasks(cells: readonly Cell[], { predictions, exercises }: Chapter): Task[] {
  const unansweredIds = new Set(predictions.filter(({ answered }) => !answered).map(({ id }) => id));
  return cells.flatMap((cell) => {
    const question = questionOf(cell);
    if (question !== null && unansweredIds.has(question.id)) return [{ cell: cell.id, title: question.question }];
    const exercise = exercises.find(({ id }) => id === exerciseOf(cell));
    return exercise !== undefined && isUnfinished(exercise) ? [{ cell: cell.id, title: exercise.title }] : [];
  });
}

export function RemainingTasks({
  chapter,
  chapterInfo,
}: {
  chapter: OpenChapter;
  chapterInfo: Chapter;
}): JSX.Element | null {
  const { notebook } = chapter.document;
  // Serialised, so that typing in a cell re-renders the list only if the tasks change.
  const tasksJson = useComputed(() => {
    const latestInfo = chapterOf(chapter.id);
    return JSON.stringify(
      latestInfo === undefined ? [] : findRemainingTasks(notebook.value.cells, withMainTasks(latestInfo)),
    );
  }).value;
  const tasks = JSON.parse(tasksJson) as Task[];
  const progress = chapterCompletionOf(chapterInfo);
  if (progress.exercises + progress.predictions === 0) return null;
  if (progress.done) return <p class="left-to-do is-done">✓ This chapter is done.</p>;
  if (tasks.length === 0) return null;
  return (
    <details class="left-to-do">
      <summary>{tasks.length === 1 ? "One thing is" : `${tasks.length} things are`} left to do in this chapter</summary>
      <ul>
        {tasks.map(({ cell, title }) => (
          <li key={cell}>
            <a
              href={addressOf(chapter.id, { cell })}
              onClick={(event) => {
                event.preventDefault();
                navigateTo(addressOf(chapter.id, { cell }));
              }}
            >
              <InlineMarkdown text={title} />
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}
