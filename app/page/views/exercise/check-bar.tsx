/** The sticky bar below an exercise's editor: Check, the points, and the next step of the main path. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { settledText } from "../../../../lib/course/grading/complaints";
import { problemRoundsIn } from "../../../course/problem-rounds";
import { finish, neighboursOf } from "../../../course/route";
import { mainPathOf } from "../../../notebook/going-deeper-sections";
import { exerciseOf } from "../../../notebook/exercise";
import { outline } from "../../../notebook/outline";
import type { OpenChapter } from "../../state/chapter/chapter";
import { routedCourse } from "../../state/course/chosen-route";
import { chapterOf } from "../../state/course/course";
import type { ExerciseGrading } from "../../state/exercises/grading";
import { addressOf } from "../../state/navigation/route";

interface LinkTarget {
  readonly kind: "exercise" | "step" | "chapter";
  readonly title: string;
  readonly address: string;
}

function nextChapter(id: string): LinkTarget | null {
  const next = routedCourse.value === null ? undefined : neighboursOf(routedCourse.value, id).next;
  return next === undefined ? null : { kind: "chapter", title: next.title, address: addressOf(next.id) };
}

/**
 * What follows an exercise on the main path (the cells outside *Going deeper* sections): another exercise, the course's
 * last section (`finish`), the chapter's questions and problems, or the next chapter.
 */
function nextStep({ document, id }: OpenChapter, cellId: string): LinkTarget | null {
  const notebook = document.notebook.peek();
  const later = new Set(notebook.cells.slice(notebook.cells.findIndex((cell) => cell.id === cellId) + 1));
  const cells = mainPathOf(notebook.cells).filter((cell) => later.has(cell));
  const next = cells.find((cell) => exerciseOf(cell) !== null);
  const cellsBetween = new Set(cells.slice(0, next && cells.indexOf(next)).map((cell) => cell.id));
  const headings = outline(notebook).filter((candidate) => cellsBetween.has(candidate.cellId));
  if (next === undefined) {
    if (id === finish.chapter && headings.some(({ slug }) => slug === finish.target.section))
      return { kind: "step", title: finish.title, address: addressOf(id, finish.target) };
    const questions = headings.find(({ text }) => text === "Questions to test yourself");
    const [round] = problemRoundsIn(cells);
    const first = cells.find((cell) => cell.id === questions?.cellId || cell.id === round?.cell);
    if (first === undefined) return nextChapter(id);
    const title = round === undefined ? questions!.text : "Questions and problems";
    return { kind: "step", title, address: addressOf(id, { cell: first.id }) };
  }
  const heading = headings.at(-1);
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
  const { best, maxScore, passed, isBestEarlier, complaint } = state;
  // An unfinished repair shows how many complaints are settled. Points come only when all complaints of a stage are
  // settled, so they would hide most of the progress.
  if (complaint && !passed)
    return (
      <span class="points" title={`Your best score is ${best} of ${maxScore} points`}>
        {settledText(complaint)}
      </span>
    );
  return (
    <span class={passed ? "points is-full" : "points"} title="Your best score">
      {passed ? "✓ " : ""}
      {isBestEarlier ? "best: " : ""}
      {best} of {maxScore} points
    </span>
  );
}

/** The link to the step of the main path after the cell `cellId`. */
export function NextLink({ chapter, cellId }: { chapter: OpenChapter; cellId: string }): JSX.Element | null {
  const { structureKey } = chapter.document;
  // Reading `structureKey` recomputes the link when cells are added, removed or moved.
  const next = useComputed(() => (structureKey.value === "" ? null : nextStep(chapter, cellId))).value;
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
  const phase = grading.phase.value;
  // After the first runs, the reader may edit and check again at any time.
  const checking = phase.kind === "checking" && !phase.hasFirstResult;
  return (
    <button
      type="button"
      class="primary"
      aria-disabled={checking}
      aria-busy={checking}
      onClick={onCheck}
      title="Check (Ctrl-Enter)"
    >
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
