/**
 * The right side of the workbench for a repair: a lab in which the learner fixes a given program, one complaint (a
 * reported fault) at a time. A complaint is settled once its runs pass, and the open complaint is the one to work on.
 * The pane shows one complaint, with its failing run and its hints.
 */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { isQuick, ladderOf } from "../../../lib/course/grading/forms";
import { winsOf } from "../../../lib/course/grading/complaints";
import { ladderRemark, stepHeading } from "../../../lib/course/grading/stages";
import { rulesHeading } from "../../course/task-comment";
import { needsNoCodeText } from "../../work/standing";
import type { ExerciseResult, ExerciseState } from "../client/course";
import { InlineMarkdown } from "../output/inline-markdown";
import type { ExerciseSession } from "../state/exercises/exercise-session";
import type { ShownCheck } from "../state/exercises/grading";
import { Prose } from "../views/common/prose";
import { Hints, OutdatedNote } from "../views/exercise/outcome";
import { StageFailure, type PaneProperties } from "./failure";
import { StepCode, StepTicks, type Step } from "./lab-steps";
import { awaitsFirstResult, ChapterText, FirstRunsNotice, Notices, ResultSummary } from "./stage-pane";

interface ComplaintProperties {
  readonly session: ExerciseSession;
  readonly complaint: Step;
}

const isAllSettled = ({ complaint }: ExerciseState): boolean => complaint!.settled === complaint!.count;

/** The open complaint gets one more hint at each request, and then its code. Any other shows the hints that were opened. */
function ComplaintHelp({ session, complaint }: ComplaintProperties): JSX.Element {
  const { grading } = session;
  const state = grading.state.value!;
  const isOpen = complaint.number === state.complaint!.number && !isAllSettled(state);
  const opened = isOpen ? [] : complaint.hints.slice(0, complaint.hintsShown);
  const hasHintsLeft = isOpen ? state.hints.length < state.hintCount : opened.length < complaint.hints.length;
  const offersCode = state.passed || !hasHintsLeft;
  return (
    <div class="complaint-help outcome-actions">
      {isOpen ? <Hints grading={grading} /> : null}
      {opened.map((hint, index) => (
        <p key={hint} class="hints">
          <b>{`Hint ${index + 1}:`}</b> <InlineMarkdown text={hint} />
        </p>
      ))}
      {offersCode && complaint.hasCode ? <StepCode session={session} step={complaint} /> : null}
      {offersCode && complaint.needsNoCode ? <p class="soft">{needsNoCodeText}</p> : null}
    </div>
  );
}

const statusTexts = {
  passed: "✓ A whole check has passed all runs of this complaint.",
  "no failure yet": "The first runs of this complaint found no failure.",
  failed: "",
  "not reached": "Check tries these runs once the earlier complaints are settled.",
};

function Complaint({
  complaint,
  shown,
  ...paneProperties
}: PaneProperties & ComplaintProperties & { shown: ShownCheck | null }): JSX.Element {
  const { session } = paneProperties;
  const { chapter, cellId, exercise, grading } = session;
  const state = grading.state.value!;
  // Only the open complaint gets the failure, even if that is not its own.
  const failure = complaint.number === state.complaint!.number ? shown?.failure : null;
  const status = state.ticks.steps[complaint.number - 1];
  const text = complaint.text ?? exercise.file.peek()?.task?.split(rulesHeading)[0] ?? "";
  // The task's opening is long, so all but its first paragraph makes room for the failing run.
  const cutAt = failure && complaint.text === undefined ? text.indexOf("\n\n") : -1;
  const prose = (source: string, part: string): JSX.Element => (
    <Prose source={source} cellId={`${cellId}-${part}`} folder={chapter.folder} />
  );
  return (
    <section class="complaint" aria-label={`Complaint ${complaint.number}`}>
      <h2>{stepHeading(complaint)}</h2>
      {prose(cutAt < 0 ? text : text.slice(0, cutAt), "complaint")}
      {status && !failure ? <p class="soft">{statusTexts[status]}</p> : null}
      {failure && <StageFailure {...paneProperties} check={failure} source={shown!.source} />}
      {cutAt < 0 ? null : prose(text.slice(cutAt), "facts")}
      <ComplaintHelp session={session} complaint={complaint} />
    </section>
  );
}

/** What this check has changed: the complaints that it has settled, and a settled one that fails again. */
function News({ result }: { result: ExerciseResult }): JSX.Element {
  const wins = winsOf(ladderOf(result));
  const setback = ladderRemark(result);
  return (
    <>
      {wins.length === 0 ? null : (
        <ul class="ladder-ending wins">
          {wins.map((win) => (
            <li key={win}>{`✓ ${win}`}</li>
          ))}
        </ul>
      )}
      {setback && <p class="ladder-ending setback">{setback}</p>}
    </>
  );
}

/** @param isCurrent false if the ticks are those of an earlier text */
function AllSettled({ complaints, isCurrent }: { complaints: readonly Step[]; isCurrent: boolean }): JSX.Element {
  return (
    <section class="ladder-ending all-settled">
      <h2>
        {isCurrent
          ? `All ${complaints.length} complaints are settled`
          : `An earlier text settled all ${complaints.length} complaints`}
      </h2>
      <ul>
        {complaints.map(({ number, goal }) => (
          <li key={number}>{`✓ ${goal}`}</li>
        ))}
      </ul>
    </section>
  );
}

interface Properties extends PaneProperties {
  readonly shown: ShownCheck | null;
  /** The notices above the complaint. */
  readonly children: ComponentChildren;
  /** The links to the solution and to the report of a problem. */
  readonly help: ComponentChildren;
}

/** The pane is remounted for each new result, so that it opens at the complaint that the check has brought. */
export function RepairPane({ shown, children, help, ...paneProperties }: Properties): JSX.Element {
  const { session } = paneProperties;
  const { chapter, cellId, exercise, grading } = session;
  const state = grading.state.value!;
  const { steps = [] } = state;
  const result = shown?.result;
  const openNumber = state.complaint!.number;
  const isWhole = result !== undefined && !isQuick(result);
  const isFinished = isAllSettled(state) && isWhole;
  const [chosenNumber, choose] = useState(isFinished ? undefined : openNumber);
  const complaint = steps.find(({ number }) => number === chosenNumber);
  return (
    <section class="workbench-stage" aria-label="Task and result">
      <StepTicks state={state} openStep={complaint} onChoose={({ number }) => choose(number)} />
      <div class="outcome" key={chosenNumber} tabIndex={0} aria-busy={awaitsFirstResult(session)}>
        {children}
        {isWhole && chosenNumber === openNumber && !isFinished ? <News result={result} /> : null}
        {result && <FirstRunsNotice session={session} result={result} />}
        {shown && <Notices {...paneProperties} shown={shown} passedStage={0} />}
        {complaint ? <Complaint {...paneProperties} complaint={complaint} shown={shown} /> : null}
        {isFinished && !complaint ? (
          <AllSettled complaints={steps} isCurrent={result.passed && state.outdated !== "text"} />
        ) : null}
        {result && <ResultSummary {...paneProperties} result={result} />}
        {help}
        <div class="specification">
          <details>
            <summary>The task and all its rules</summary>
            <Prose source={exercise.file.peek()?.task ?? ""} cellId={`${cellId}-rules`} folder={chapter.folder} />
          </details>
        </div>
        <ChapterText session={session} />
      </div>
      <OutdatedNote outdated={state.outdated} />
    </section>
  );
}
