/** An exercise in a chapter: its task, the answer's editor, the check and its result. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { predictedIn, taskForButtons } from "../model/predicted";
import type { OpenChapter } from "../state/chapter";
import { isSchedule } from "../player/answer-moves";
import { PlayedExercise, PlayExercise } from "../player/play-exercise";
import type { OpenExercise } from "../state/exercise";
import { sessionOf } from "../state/exercise-session";
import { presenting } from "../state/presenting";
import { NotLoaded } from "./banners";
import { CheckBar } from "./exercise-check";
import { FileBar } from "./exercise-file";
import { ExerciseOutcome } from "./exercise-outcome";
import { PredictionForm } from "./exercise-prediction";
import { LabBar } from "./lab";
import { Prose } from "./prose";
import { useAnswerEditor, type Parts } from "./use-answer-editor";

function Editor({ onCheck, ...parts }: Parts & { readonly onCheck: () => void }): JSX.Element {
  const { document } = parts.chapter;
  const place = useRef<HTMLDivElement>(null);
  const onLeave = (): void => {
    const id = document.selected.peek();
    if (id !== null) document.select(id, { scroll: false });
  };
  useAnswerEditor(place, parts, { onCheck, onLeave });
  return <div class="cell-editor exercise-editor" ref={place} />;
}

/** The placeholder that hides the teacher's prepared answer in presentation mode. */
function Rehearsed({ exercise, onShow }: { exercise: OpenExercise; onShow: () => void }): JSX.Element {
  return (
    <div class="outcome outcome-actions rehearsed">
      <span class="grow">Your own answer is hidden. If you start again, it is kept under “Earlier versions”.</span>
      <button type="button" class="primary" onClick={() => void exercise.reset()}>
        Start again
      </button>
      <button type="button" onClick={onShow}>
        Show my answer
      </button>
    </div>
  );
}

/** Whether the answer is hidden because it predates the presentation, and a function that shows it. */
function useRehearsed(exercise: OpenExercise): readonly [boolean, () => void] {
  const [, update] = useState({});
  const isShown = useRef(false);
  if (!presenting.value) isShown.current = false;
  else if (exercise.file.value?.pristine === true) isShown.current = true;
  const show = (): void => {
    isShown.current = true;
    update({});
  };
  return [presenting.value && !isShown.current, show];
}

/** The task and the answer's input: an editor, or buttons for a prediction. */
function Answer({ cellId, ...parts }: Parts & { readonly cellId: string; readonly onCheck: () => void }): JSX.Element {
  const { exercise, grading, chapter, onCheck } = parts;
  const [asFile, setAsFile] = useState(false);
  const choices = grading.state.value?.choices;
  const given = choices === undefined ? null : predictedIn(exercise.text.value);
  // A reader who has begun in the editor stays there, whatever she types.
  if (choices !== undefined && given === null && !asFile) setAsFile(true);
  const hasButtons = choices !== undefined && given !== null && !asFile;
  return (
    <>
      <Task exercise={exercise} chapter={chapter} cellId={cellId} hasButtons={hasButtons} />
      <FileBar exercise={exercise}>
        {given === null ? null : (
          <button type="button" class="small" onClick={() => setAsFile(!asFile)}>
            {asFile ? "Use buttons" : "Edit the file"}
          </button>
        )}
      </FileBar>
      {hasButtons ? (
        <PredictionForm exercise={exercise} choices={choices} given={given} onCheck={onCheck} />
      ) : (
        <Editor {...parts} />
      )}
    </>
  );
}

interface TaskProperties extends Omit<Parts, "grading"> {
  readonly cellId: string;
  readonly hasButtons?: boolean;
}

function Task({ exercise, chapter, cellId, hasButtons = false }: TaskProperties): JSX.Element | null {
  const task = exercise.file.value?.task ?? null;
  if (task === null) return null;
  const prose = (
    <Prose source={hasButtons ? taskForButtons(task) : task} cellId={`${cellId}-task`} folder={chapter.folder} />
  );
  if (hasButtons) return <div class="task">{prose}</div>;
  // The chapter has just stated the task in short.
  return (
    <details class="task">
      <summary>Before you start: the exact rules</summary>
      {prose}
    </details>
  );
}

export function ExerciseEditor({
  id,
  chapter,
  cellId,
}: {
  id: string;
  chapter: OpenChapter;
  cellId: string;
}): JSX.Element | null {
  const session = sessionOf(chapter, cellId, id);
  const { exercise, grading } = session;
  const played = useMemo(() => new PlayedExercise(exercise, chapter), [exercise, chapter]);
  useEffect(() => session.open(), [session]);
  const check = (asked = true): Promise<void> => {
    if (asked) played.handIn();
    return session.check(asked);
  };
  // Running the check cell also triggers a check here, so that the points are recorded.
  const ran = useComputed(() => chapter.runner.runs.value.get(cellId)?.kind === "done").value;
  useEffect(() => {
    const { version, pristine = true } = exercise.file.peek() ?? {};
    const state = grading.state.peek();
    if (ran && !pristine && state !== null && state.last?.version !== version) void check(false);
  }, [ran]);
  const [isRehearsed, showAnswer] = useRehearsed(exercise);
  const file = exercise.file.value;
  if (file === null) {
    const reason = exercise.trouble.value;
    return reason === null ? null : <NotLoaded what="This exercise" reason={reason} load={session.reload} />;
  }
  const isLab = grading.state.value?.stage !== undefined;
  const parts = { exercise, grading, chapter, onCheck: () => void check() };
  return (
    <div class="code-cell exercise" role="group" aria-label={`Exercise file ${file.path}`} data-exercise={id}>
      {isRehearsed || isLab ? (
        <>
          <Task exercise={exercise} chapter={chapter} cellId={cellId} />
          {isRehearsed ? <Rehearsed exercise={exercise} onShow={showAnswer} /> : <LabBar session={session} />}
        </>
      ) : (
        <>
          <Answer {...parts} cellId={cellId} />
          {isSchedule(file.content) ? <PlayExercise played={played} /> : null}
          <CheckBar {...parts} cellId={cellId} />
          <ExerciseOutcome exercise={exercise} grading={grading} chapter={chapter} cellId={cellId} />
        </>
      )}
    </div>
  );
}
