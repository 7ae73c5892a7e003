/** An exercise in a chapter: its task, the answer's editor, the check and its result. */
import { useComputed } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { hasStages } from "../../../../lib/course/grading/forms";
import { rulesHeading } from "../../../course/task-comment";
import { parsePredictionAnswer, taskForButtons } from "../../model/prediction-answer";
import type { OpenChapter } from "../../state/chapter/chapter";
import { isSchedule } from "../../player/moves-in-source";
import { ExercisePlaySession, PlayExercise } from "../../player/play-exercise";
import type { OpenExercise } from "../../state/exercises/exercise";
import { sessionOf } from "../../state/exercises/exercise-session";
import { presenting } from "../../state/navigation/presenting";
import { LoadErrorBanner } from "../chapter/banners";
import { CheckBar } from "./check-bar";
import { FileBar } from "./file-bar";
import { ExerciseOutcome } from "./outcome";
import { PredictionForm } from "./prediction-form";
import { LabBar } from "./lab";
import { Prose } from "../common/prose";
import { useAnswerEditor, type AnswerEditorContext } from "./use-answer-editor";

function AnswerEditor({
  onCheck,
  cellId,
  ...context
}: AnswerEditorContext & { readonly cellId: string; readonly onCheck: () => void }): JSX.Element {
  const { document } = context.chapter;
  const container = useRef<HTMLDivElement>(null);
  useAnswerEditor(container, context, { onCheck, onLeave: () => document.select(cellId, { scroll: false }) });
  return <div class="cell-editor exercise-editor" ref={container} />;
}

/** The placeholder that hides the teacher's prepared answer in presentation mode. */
function HiddenAnswerNotice({ exercise, onShow }: { exercise: OpenExercise; onShow: () => void }): JSX.Element {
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
function useHiddenAnswer(exercise: OpenExercise): readonly [boolean, () => void] {
  const [, forceRender] = useState({});
  const isShown = useRef(false);
  if (!presenting.value) isShown.current = false;
  else if (exercise.file.value?.pristine === true) isShown.current = true;
  const show = (): void => {
    isShown.current = true;
    forceRender({});
  };
  return [presenting.value && !isShown.current, show];
}

/**
 * The task and the answer's input: an editor, or buttons for a prediction. `children` stand above the editor, so that
 * they stay in place when it grows.
 */
function AnswerInput({
  cellId,
  children,
  ...context
}: AnswerEditorContext & {
  readonly cellId: string;
  readonly onCheck: () => void;
  readonly children: ComponentChildren;
}): JSX.Element {
  const { exercise, grading, chapter, onCheck } = context;
  const [isEditingFile, setEditingFile] = useState(false);
  const choices = grading.state.value?.choices;
  const prediction = choices === undefined ? null : parsePredictionAnswer(exercise.text.value);
  // If the file cannot be read as a prediction, switch to the editor, and stay there even once the file is valid.
  if (choices !== undefined && prediction === null && !isEditingFile) setEditingFile(true);
  const hasButtons = choices !== undefined && prediction !== null && !isEditingFile;
  return (
    <>
      <TaskDescription exercise={exercise} chapter={chapter} cellId={cellId} hasButtons={hasButtons} />
      {children}
      <FileBar exercise={exercise} score={grading.state.value}>
        {prediction === null ? null : (
          <button type="button" class="small" onClick={() => setEditingFile(!isEditingFile)}>
            {isEditingFile ? "Use buttons" : "Edit the file"}
          </button>
        )}
      </FileBar>
      {hasButtons ? (
        <PredictionForm exercise={exercise} choices={choices} values={prediction} onCheck={onCheck} />
      ) : (
        <AnswerEditor {...context} cellId={cellId} />
      )}
    </>
  );
}

interface TaskProperties extends Omit<AnswerEditorContext, "grading"> {
  readonly cellId: string;
  /** Whether the answer is given with a prediction's buttons instead of in the editor. */
  readonly hasButtons?: boolean;
}

function TaskDescription({ exercise, chapter, cellId, hasButtons = false }: TaskProperties): JSX.Element | null {
  const task = exercise.file.value?.task ?? null;
  if (task === null) return null;
  const prose = (
    <Prose source={hasButtons ? taskForButtons(task) : task} cellId={`${cellId}-task`} folder={chapter.folder} />
  );
  if (hasButtons) return <div class="task">{prose}</div>;
  // Collapsed, because the chapter's text above already summarises the task.
  return (
    <details class="task">
      <summary>
        {task.includes(rulesHeading) ? "The task and all its rules" : "Before you start: the exact rules"}
      </summary>
      {prose}
    </details>
  );
}

export function ExerciseEditor({
  id,
  chapter,
  cellId,
}: {
  /** The exercise's id. */
  id: string;
  chapter: OpenChapter;
  /** The id of the cell that checks the exercise. */
  cellId: string;
}): JSX.Element | null {
  const session = sessionOf(chapter, cellId, id);
  const { exercise, grading } = session;
  // For an answer that is a schedule of steps: lets the learner choose the steps in a player instead of typing them.
  const playableExercise = useMemo(() => new ExercisePlaySession(exercise, chapter), [exercise, chapter]);
  useEffect(() => session.open(), [session]);
  const check = (isUserRequest = true): Promise<void> => {
    if (isUserRequest) playableExercise.syncAnswer();
    return session.check(isUserRequest);
  };
  // Running the cell that calls `check` also triggers a check here, so that the points are recorded.
  const hasCellRun = useComputed(() => chapter.runner.runs.value.get(cellId)?.kind === "done").value;
  useEffect(() => {
    const state = grading.state.peek();
    const isUnchecked = state !== null && (state.last === null || state.outdated !== null);
    if (hasCellRun && isUnchecked && exercise.file.peek()?.pristine === false) void check(false);
  }, [hasCellRun]);
  const [isAnswerHidden, showAnswer] = useHiddenAnswer(exercise);
  const file = exercise.file.value;
  if (file === null) {
    const reason = exercise.errorMessage.value;
    return reason === null ? null : <LoadErrorBanner subject="This exercise" reason={reason} load={session.reload} />;
  }
  // A lab is an exercise with stages. It is edited in a full-window view, to which `LabBar` links.
  const isLab = grading.state.value !== null && hasStages(grading.state.value);
  const context = { exercise, grading, chapter, onCheck: () => void check() };
  return (
    <div class="code-cell exercise" role="group" aria-label={`Exercise file ${file.path}`} data-exercise={id}>
      {isAnswerHidden || isLab ? (
        <>
          <TaskDescription exercise={exercise} chapter={chapter} cellId={cellId} />
          {isAnswerHidden ? (
            <HiddenAnswerNotice exercise={exercise} onShow={showAnswer} />
          ) : (
            <LabBar session={session} />
          )}
        </>
      ) : (
        <>
          <AnswerInput {...context} cellId={cellId}>
            {isSchedule(file.content) ? (
              <PlayExercise session={playableExercise} grading={grading} onCheck={() => void check(false)} />
            ) : null}
          </AnswerInput>
          <CheckBar {...context} cellId={cellId} />
          <ExerciseOutcome exercise={exercise} grading={grading} chapter={chapter} cellId={cellId} />
        </>
      )}
    </div>
  );
}
