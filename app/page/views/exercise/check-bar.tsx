/** The sticky bar below an exercise's editor: Check, the points, and the next exercise. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { exerciseOf } from "../../../notebook/exercise";
import { outline } from "../../../notebook/outline";
import type { OpenChapter } from "../../state/chapter/chapter";
import { chapterOf, chaptersOf, currentCourse } from "../../state/course/course";
import type { ExerciseGrading } from "../../state/exercises/grading";
import { addressOf } from "../../state/navigation/route";

interface LinkTarget {
  readonly kind: "exercise" | "chapter";
  readonly title: string;
  readonly address: string;
}

/** The link to the next chapter, which is shown at a chapter's last exercise. */
function nextChapter(id: string): LinkTarget | null {
  const chapters = chaptersOf(currentCourse.peek());
  const index = chapters.findIndex((chapter) => chapter.id === id);
  const next = index < 0 ? undefined : chapters[index + 1];
  return next === undefined ? null : { kind: "chapter", title: next.title, address: addressOf(next.id) };
}

/** The exercise after this one in the chapter: its title, and the address of the heading above it. */
function nextExercise({ document, id }: OpenChapter, cellId: string): LinkTarget | null {
  const notebook = document.notebook.peek();
  const { cells } = notebook;
  const currentIndex = cells.findIndex((cell) => cell.id === cellId);
  const nextIndex = cells.findIndex((cell, index) => index > currentIndex && exerciseOf(cell) !== null);
  const next = cells[nextIndex];
  if (next === undefined) return nextChapter(id);
  const cellsBetween = new Set(cells.slice(currentIndex, nextIndex).map((cell) => cell.id));
  const heading = outline(notebook).findLast((candidate) => cellsBetween.has(candidate.cellId));
  if (heading === undefined) return null;
  const exerciseInfo = chapterOf(id)?.exercises.find((exercise) => exercise.id === exerciseOf(next));
  return {
    kind: "exercise",
    title: exerciseInfo?.title ?? heading.text,
    address: addressOf(id, { section: heading.slug }),
  };
}

export function Points({ grading }: { grading: ExerciseGrading }): JSX.Element | null {
  const state = grading.state.value;
  if (state === null) return null;
  const { best, maxScore, passed, last: lastCheck } = state;
  // Label the score "best" if the last check, shown below, scored less. A quick check (fewer runs) is ignored.
  const isLastBelowBest = lastCheck?.result.isQuick !== true && (lastCheck?.result.score ?? best) < best;
  return (
    <span class={passed ? "points is-full" : "points"} title="Your best score">
      {passed ? "✓ " : ""}
      {isLastBelowBest ? "best: " : ""}
      {best} of {maxScore} points
    </span>
  );
}

/** The link to the exercise after the cell `cellId`, or else to the next chapter. */
export function NextLink({ chapter, cellId }: { chapter: OpenChapter; cellId: string }): JSX.Element | null {
  const { structureKey } = chapter.document;
  // Reading `structureKey` recomputes the link when cells are added, removed or moved.
  const next = useComputed(() => (structureKey.value === "" ? null : nextExercise(chapter, cellId))).value;
  return next === null ? null : (
    <a class="next-exercise" href={next.address}>
      Next {next.kind}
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
