/** The list at a chapter's end that links to its unanswered predictions and unfinished exercises. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { standingOf } from "../../course/standing";
import type { Chapter } from "../client/course";
import { exerciseOf } from "../../notebook/exercise";
import type { Cell } from "../../notebook/notebook";
import { questionOf } from "../../notebook/prediction";
import { Words } from "../output/words";
import type { OpenChapter } from "../state/chapter";
import { chapterOf } from "../state/course";
import { addressOf, go } from "../state/route";

interface Task {
  readonly cell: string;
  readonly words: string;
}

function tasksIn(cells: readonly Cell[], { predictions, exercises }: Chapter): Task[] {
  const open = new Set(predictions.filter(({ answered }) => !answered).map(({ id }) => id));
  return cells.flatMap((cell) => {
    const question = questionOf(cell);
    if (question !== null && open.has(question.id)) return [{ cell: cell.id, words: question.question }];
    const exercise = exercises.find(({ id }) => id === exerciseOf(cell));
    if (exercise === undefined || exercise.points === null || exercise.best >= exercise.points) return [];
    return [{ cell: cell.id, words: exercise.title }];
  });
}

export function LeftToDo({ chapter, known }: { chapter: OpenChapter; known: Chapter }): JSX.Element | null {
  const { notebook } = chapter.document;
  // Compared as text: typing in a cell changes the notebook, and seldom what is left to do.
  const text = useComputed(() => {
    const now = chapterOf(chapter.id);
    return JSON.stringify(now === undefined ? [] : tasksIn(notebook.value.cells, now));
  }).value;
  const tasks = JSON.parse(text) as Task[];
  const standing = standingOf(known);
  if (standing.exercises + standing.predictions === 0) return null;
  if (standing.done) return <p class="left-to-do is-done">✓ This chapter is done.</p>;
  if (tasks.length === 0) return null;
  return (
    <details class="left-to-do">
      <summary>{tasks.length === 1 ? "One thing is" : `${tasks.length} things are`} left to do in this chapter</summary>
      <ul>
        {tasks.map(({ cell, words }) => (
          <li key={cell}>
            <a
              href={addressOf(chapter.id, { cell })}
              onClick={(event) => {
                event.preventDefault();
                go(addressOf(chapter.id, { cell }));
              }}
            >
              <Words text={words} />
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}
