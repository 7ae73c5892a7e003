/** The sticky bar below an exercise's editor: Check, the points, and the next exercise. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { exerciseOf } from "../../notebook/exercise";
import { outline } from "../../notebook/outline";
import type { OpenChapter } from "../state/chapter";
import { chapterOf, chaptersOf, theCourse } from "../state/course";
import type { ExerciseGrading } from "../state/grading";
import { addressOf } from "../state/route";

interface Next {
  readonly what: "exercise" | "chapter";
  readonly title: string;
  readonly address: string;
}

/** After a chapter's last exercise comes the next chapter. */
function nextChapter(id: string): Next | null {
  const chapters = chaptersOf(theCourse.peek());
  const at = chapters.findIndex((chapter) => chapter.id === id);
  const next = at < 0 ? undefined : chapters[at + 1];
  return next === undefined ? null : { what: "chapter", title: next.title, address: addressOf(next.id) };
}

/** The exercise after this one in the chapter: its title, and the address of the heading above it. */
function nextExercise({ document, id }: OpenChapter, cellId: string): Next | null {
  const notebook = document.notebook.peek();
  const { cells } = notebook;
  const here = cells.findIndex((cell) => cell.id === cellId);
  const at = cells.findIndex((cell, index) => index > here && exerciseOf(cell) !== null);
  const next = cells[at];
  if (next === undefined) return nextChapter(id);
  const before = new Set(cells.slice(here, at).map((cell) => cell.id));
  const heading = outline(notebook).findLast((one) => before.has(one.cellId));
  if (heading === undefined) return null;
  const known = chapterOf(id)?.exercises.find((exercise) => exercise.id === exerciseOf(next));
  return { what: "exercise", title: known?.title ?? heading.text, address: addressOf(id, { section: heading.slug }) };
}

export function Points({ grading }: { grading: ExerciseGrading }): JSX.Element | null {
  const state = grading.state.value;
  if (state === null) return null;
  const { best, maxScore, passed, last } = state;
  // Label the score "best" if the last check, shown below, scored less.
  const isEarlier = last?.result.isQuick !== true && (last?.result.score ?? best) < best;
  return (
    <span class={passed ? "points is-full" : "points"} title="Your best score">
      {passed ? "✓ " : ""}
      {isEarlier ? "best: " : ""}
      {best} of {maxScore} points
    </span>
  );
}

export function NextLink({ chapter, cellId }: { chapter: OpenChapter; cellId: string }): JSX.Element | null {
  const { shape } = chapter.document;
  const next = useComputed(() => (shape.value === "" ? null : nextExercise(chapter, cellId))).value;
  return next === null ? null : (
    <a class="next-exercise" href={next.address}>
      Next {next.what}
      <span>: {next.title}</span> →
    </a>
  );
}

interface CheckProperties {
  readonly grading: ExerciseGrading;
  readonly onCheck: () => void;
}

export function CheckButton({ grading, onCheck }: CheckProperties): JSX.Element {
  const checking = grading.phase.value.kind === "checking";
  return (
    <button type="button" class="primary" aria-disabled={checking} onClick={onCheck} title="Check (Ctrl-Enter)">
      {checking ? "Checking …" : "Check"}
    </button>
  );
}

export function CheckBar({
  grading,
  chapter,
  cellId,
  onCheck,
}: CheckProperties & { chapter: OpenChapter; cellId: string }): JSX.Element {
  return (
    <div class="check-bar">
      <CheckButton grading={grading} onCheck={onCheck} />
      <Points grading={grading} />
      <span class="grow" />
      <NextLink chapter={chapter} cellId={cellId} />
    </div>
  );
}
