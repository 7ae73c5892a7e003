/** An exercise with stages in its chapter: the link to its workbench, and the workbench when the address names it. */
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { exerciseOf } from "../../notebook/exercise";
import { workbenchAddress } from "../state/address";
import type { OpenChapter } from "../state/chapter";
import { sessionOf, type ExerciseSession } from "../state/exercise-session";
import { route } from "../state/route";
import { NextLink, Points } from "./exercise-check";
import { later } from "./later";

const Workbench = later(async () => (await import("../workbench/workbench")).Workbench);

export function LabBar({ session: { chapter, cellId, exercise, grading } }: { session: ExerciseSession }): JSX.Element {
  const { stage, passed } = grading.state.value ?? {};
  const isUnsaved = ["newer", "failed"].includes(exercise.state.value.kind);
  return (
    <div class="check-bar lab-bar">
      <a class="open-workbench" href={workbenchAddress(chapter.id, exercise.id)}>
        Open the workbench
      </a>
      {stage === undefined || passed ? null : <span>{`Stage ${stage.number} of ${stage.count}: ${stage.title}`}</span>}
      <Points grading={grading} />
      {isUnsaved ? <span class="run-note bad">not saved</span> : null}
      <span class="grow" />
      <NextLink chapter={chapter} cellId={cellId} />
    </div>
  );
}

/**
 * The last workbench stays mounted behind the chapter, so that its caret and its undo history survive a look at the
 * text.
 */
export function LabWorkbench({ chapter }: { chapter: OpenChapter }): JSX.Element | null {
  const last = useRef<ExerciseSession | null>(null);
  const name = route.value.workbench;
  const cell =
    name === undefined ? undefined : chapter.document.cells.find((one) => exerciseOf(one)?.endsWith(`/${name}`));
  if (cell !== undefined && chapter.isCourse) last.current = sessionOf(chapter, cell.id, exerciseOf(cell)!);
  return last.current && <Workbench key={last.current.cellId} session={last.current} isOpen={cell !== undefined} />;
}
