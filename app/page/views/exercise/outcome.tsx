/** The panel below an exercise's editor: the check's result, the failing run, hints and the solution. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import {
  callsTitle,
  expectation,
  predictionVerdict,
  condenseRunLines,
  failuresToExplain,
} from "../../../../lib/grade/feedback/explain";
import { isStopped, scoreSummary } from "../../../../lib/grade/stages";
import { splitOpeningComment } from "../../../course/task";
import type { ExerciseResult, LastCheck } from "../../client/course";
import { formatDateTime } from "../../model/dates";
import type { MimeBundle } from "../../../notebook/notebook";
import { MimeBundleOutput } from "../../output/output-area";
import { InlineMarkdown } from "../../output/inline-markdown";
import type { OpenChapter } from "../../state/chapter/chapter";
import type { OpenExercise } from "../../state/exercises/exercise";
import { describeVerdict, type ExerciseGrading } from "../../state/exercises/grading";
import { presenting } from "../../state/navigation/presenting";
import { DiffView } from "../common/diff-view";
import { lazyComponent } from "../common/lazy-component";
import { Prose } from "../common/prose";

const CaseWithCode = lazyComponent(async () => (await import("./case-stepper")).CaseWithCode);
const RunWithCode = lazyComponent(async () => (await import("./case-stepper")).RunWithCode);
const Measures = lazyComponent(async () => (await import("./measures")).Measures);

/**
 * The result of one check. If it failed, `run` is the failing simulation, `calls` is the failing case as text, `replay`
 * is code that reproduces the run, and `stepped` records which of the answer's lines ran in each step.
 */
export type Check = ExerciseResult["checks"][number];

interface CellContext {
  readonly chapter: OpenChapter;
  readonly cellId: string;
}

/** Code that reproduces a failing run, with buttons to copy it or insert it as a cell. */
export function ReplayCode({ code, chapter, cellId }: CellContext & { readonly code: string }): JSX.Element {
  const [note, setNote] = useState("");
  const codeElement = useRef<HTMLPreElement>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setNote("Copied.");
    } catch {
      if (codeElement.current !== null) getSelection()?.selectAllChildren(codeElement.current);
      setNote("The browser did not allow copying. The code is selected: copy it yourself.");
    }
  };
  return (
    <details class="replay">
      <summary>Code to replay this run</summary>
      <pre tabIndex={0} ref={codeElement}>
        {code}
      </pre>
      <div class="outcome-actions">
        <button type="button" class="small" onClick={() => chapter.document.insertCode(cellId, code)}>
          Insert below
        </button>
        <button type="button" class="small" onClick={() => void copy()}>
          Copy
        </button>
        <span class="soft" aria-live="polite">
          {note}
        </span>
      </div>
    </details>
  );
}

/**
 * The heading of a failing run. The grader shrinks the runs that it finds, but not a fixed example or a schedule (a
 * list of steps) that the learner wrote, so those are not called "smallest".
 */
const runName = (kind: Check["kind"]): string =>
  kind === "schedule"
    ? "Your schedule, replayed"
    : `The ${kind === "example" ? "" : "smallest "}run that shows the problem`;

function runTitle(eventCount: number, kind: Check["kind"]): string {
  if (eventCount === 0 && kind !== "schedule") return "Fails at start-up";
  return `${runName(kind)} · ${eventCount} event${eventCount === 1 ? "" : "s"}`;
}

/** A failing case as text. */
export function FailingCaseText({
  title,
  lines,
}: {
  readonly title: string;
  readonly lines: readonly string[];
}): JSX.Element {
  return (
    <div class="failing-calls" role="group" aria-label={title}>
      <p class="kicker">{title}</p>
      <pre>{lines.join("\n")}</pre>
    </div>
  );
}

/** The failing run as a drawing, as steps beside the learner's code, or as both. `run.bundle` is the drawing. */
function FailingRun({ check, chapter, cellId }: CellContext & { readonly check: Check }): JSX.Element | null {
  const { kind, run, stepped } = check;
  if (run === undefined) return null;
  const title = runTitle(run.size, kind);
  if (run.bundle === undefined) return stepped?.kind === "run" ? <CaseWithCode {...{ stepped, title }} /> : null;
  // `settlement` is only for outputs with a prediction question: it is the correct answer.
  const context = { cellId, folder: chapter.folder, executionCount: null, settlement: null, onGoToError: () => {} };
  const drawing = <MimeBundleOutput data={run.bundle as MimeBundle} context={context} />;
  return (
    <div class="failing-run" role="group" aria-label={runName(kind)}>
      <p class="kicker">{title}</p>
      {stepped?.kind === "run" ? <RunWithCode stepped={stepped} bundle={run.bundle} drawing={drawing} /> : drawing}
    </div>
  );
}

/** Explains a failed check: its message, the expected and actual values, a hint, and the failing case or run. */
export function CheckFailure({ check, chapter, cellId }: CellContext & { readonly check: Check }): JSX.Element {
  const { kind, message, expected, happened, calls, note, run, replay, hint, stepped } = check;
  // Both kinds are lists of calls. With "retold", the check itself chose them, and they replace the text in `calls`.
  const isCaseWithCode = stepped?.kind === "calls" || stepped?.kind === "retold";
  return (
    <div class="failure">
      <p>
        <InlineMarkdown text={message} />
      </p>
      {expectation(check).length === 0 ? null : (
        <dl>
          {expected === undefined ? null : <dt>expected</dt>}
          {expected === undefined ? null : <dd>{expected}</dd>}
          {happened === undefined ? null : <dt>happened</dt>}
          {happened === undefined ? null : <dd>{happened}</dd>}
        </dl>
      )}
      {note === undefined ? null : <p>{note}</p>}
      {isCaseWithCode ? <CaseWithCode stepped={stepped} title={callsTitle} /> : null}
      {calls === undefined || stepped?.kind === "retold" ? null : (
        <FailingCaseText title={isCaseWithCode ? "The failing case as text" : callsTitle} lines={calls} />
      )}
      {run === undefined || run.bundle !== undefined || stepped?.kind === "run" ? null : (
        <FailingCaseText
          title={runTitle(run.size, kind)}
          // `isLaidOut`: the lines are already a formatted report.
          lines={run.isLaidOut === true ? run.lines : condenseRunLines(run.lines)}
        />
      )}
      {hint === undefined ? null : (
        <p class="soft">
          Hint: <InlineMarkdown text={hint} />
        </p>
      )}
      <FailingRun check={check} chapter={chapter} cellId={cellId} />
      {stepped?.kind === "sample" ? <CaseWithCode stepped={stepped} title="Some of this check's calls" /> : null}
      {replay === undefined || run?.bundle === undefined ? null : (
        <ReplayCode code={replay} chapter={chapter} cellId={cellId} />
      )}
    </div>
  );
}

/** A collapsed failure. It is rendered only when opened, since its run is slow to draw. */
function CollapsedFailure(cellContext: CellContext & { readonly check: Check }): JSX.Element {
  const [wasOpened, setWasOpened] = useState(false);
  return (
    <details class="why" onToggle={(event) => event.currentTarget.open && setWasOpened(true)}>
      <summary>Why?</summary>
      {wasOpened ? <CheckFailure {...cellContext} /> : null}
    </details>
  );
}

/** One item in the list of checks: its name and points and, if it failed, the explanation. */
export function CheckRow({
  check,
  result,
  ...cellContext
}: CellContext & { readonly check: Check; readonly result: ExerciseResult }): JSX.Element {
  const { name, passed, points, maxPoints, coverage, note } = check;
  if (isStopped(check)) return <li class="check soft">{name} · stopped</li>;
  // In a lab, all rows start collapsed, since the workbench shows the first failure above them.
  const isExpanded =
    result.stages === undefined &&
    failuresToExplain(result.checks).includes(check) &&
    !result.problems.includes(check.message);
  return (
    <li class={passed ? "check is-right" : "check is-wrong"}>
      <div class="check-line">
        <span class="check-mark" role="img" aria-label={passed ? "passed" : "failed"}>
          {passed ? "✓" : "✗"}
        </span>
        <span class="check-name">{name}</span>
        <span class="check-facts">
          {coverage === undefined ? null : <span>{coverage}</span>}
          {result.isQuick === true ? null : (
            <span>
              {points}/{maxPoints}
            </span>
          )}
        </span>
      </div>
      {passed && note !== undefined ? <p class="failure">{note}</p> : null}
      {passed ? null : isExpanded ? (
        <CheckFailure check={check} {...cellContext} />
      ) : (
        <CollapsedFailure check={check} {...cellContext} />
      )}
    </li>
  );
}

export function TitledTextBlock({ title, lines }: { title: string; lines: readonly string[] }): JSX.Element | null {
  if (lines.length === 0) return null;
  return (
    <div class="remarks">
      <p class="kicker">{title}</p>
      <pre tabIndex={0}>{lines.join("\n")}</pre>
    </div>
  );
}

/** A prediction's result: whether it was right. Points are omitted, since any complete prediction earns them all. */
function PredictionResult({ result }: { result: ExerciseResult }): JSX.Element {
  const { prediction, difference = "" } = result;
  return (
    <div class="result">
      <p class={prediction?.chosen === prediction?.right ? "verdict is-right" : "verdict bad"}>
        <strong>{predictionVerdict(result)}</strong>
      </p>
      <p class="difference">
        <InlineMarkdown text={difference} />
      </p>
    </div>
  );
}

/** The score and all checks. The result's `difference` is a note on how the course's solution works. */
function GradingResult({ result, ...cellContext }: CellContext & { readonly result: ExerciseResult }): JSX.Element {
  const { passed, checks, problems, typeErrors, printed, difference } = result;
  const passedSummary = `${checks.filter((check) => check.passed).length} of ${checks.length} checks passed`;
  if (result.prediction !== undefined) return <PredictionResult result={result} />;
  return (
    <div class="result">
      <p class={passed ? "verdict is-right" : "verdict"}>
        <strong>{scoreSummary(result)}</strong>
        {" · "}
        {passed ? "everything holds" : passedSummary}
      </p>
      {problems.map((problem) => (
        <p key={problem} class="bad">
          {problem}
        </p>
      ))}
      <ul class="checks">
        {checks.map((check) => (
          <CheckRow key={check.name} check={check} result={result} {...cellContext} />
        ))}
      </ul>
      {checks.some(({ measures }) => measures !== undefined) ? <Measures result={result} /> : null}
      <TitledTextBlock title="TypeScript says" lines={typeErrors} />
      <TitledTextBlock title="Your code printed" lines={printed} />
      {difference === undefined ? null : (
        <p class="difference">
          <span class="kicker">How the course's solution works</span> <InlineMarkdown text={difference} />
        </p>
      )}
    </div>
  );
}

/**
 * The solution as a diff against the answer, with its opening comment as prose above. A stage's solution can replace
 * the answer, as starting code for the next stage (`stage.continued`).
 */
export function Solution({
  exercise,
  grading,
  chapter,
  cellId,
}: CellContext & { exercise: OpenExercise; grading: ExerciseGrading }): JSX.Element | null {
  const solution = grading.solution.value;
  if (solution === null) return null;
  const { paragraphs, code } = splitOpeningComment(solution.content);
  const { stage } = solution;
  const continueFromSolution = async (text: string): Promise<void> => {
    if (await exercise.restoreVersion(text)) grading.solution.value = null;
  };
  return (
    <div class="remarks solution" role="group" aria-label="The solution">
      <p class="kicker">
        The solution{stage === undefined ? "" : ` of stage ${stage.number}`}, compared with your answer
      </p>
      <Prose source={paragraphs.join("\n\n")} cellId={`${cellId}-solution`} folder={chapter.folder} />
      <DiffView
        before={{ name: "your answer", text: splitOpeningComment(exercise.text.value).code }}
        after={{ name: "the solution", text: code }}
      />
      <p class="difference">
        <InlineMarkdown text={solution.difference} />
      </p>
      {stage === undefined ? null : (
        <p class="outcome-actions">
          <button type="button" class="small" onClick={() => void continueFromSolution(stage.continued)}>
            Go on from this solution
          </button>
          <span class="soft">
            Your file is kept under “Earlier versions”, and your results say where you went on from.
          </span>
        </p>
      )}
      <button type="button" class="small" onClick={() => (grading.solution.value = null)}>
        Hide the solution
      </button>
    </div>
  );
}

function ConfirmSolution({ onNo, onYes }: { onNo: () => void; onYes: () => void }): JSX.Element {
  const cancelButton = useRef<HTMLButtonElement>(null);
  useEffect(() => cancelButton.current?.focus(), []);
  return (
    <div class="sure" role="group" aria-label="Show the solution?">
      <p>Another try teaches you more. Show the solution anyway?</p>
      <div class="outcome-actions">
        <button type="button" class="small" ref={cancelButton} onClick={onNo}>
          Not yet
        </button>
        <button type="button" class="small" onClick={onYes}>
          Show it
        </button>
      </div>
    </div>
  );
}

export function HintsAndHelp({
  grading,
  onReport,
}: {
  grading: ExerciseGrading;
  onReport: () => void;
}): JSX.Element | null {
  const [isConfirming, setConfirming] = useState(false);
  // The number of hints opened in presentation mode, which hides those that the teacher opened earlier.
  const [presentedHintCount, setPresentedHintCount] = useState(0);
  const state = grading.state.value;
  if (state === null) return null;
  const { hintCount, passed } = state;
  const stageSuffix = state.stage === undefined || passed ? "" : ` for stage ${state.stage.number}`;
  const hints = state.hints.slice(0, presenting.value ? presentedHintCount : undefined);
  const openHint = (): void => {
    setPresentedHintCount(hints.length + 1);
    if (hints.length === state.hints.length) void grading.openHint();
  };
  const showSolution = (): void => void grading.showSolution().then(() => setConfirming(false));
  return (
    <div class="help">
      {hints.length === 0 ? null : (
        <ol class="hints" aria-label="Hints">
          {hints.map((text, index) => (
            <li key={text}>
              <span class="kicker">
                Hint {index + 1} of {hintCount}
              </span>
              <p>
                <InlineMarkdown text={text} />
              </p>
            </li>
          ))}
        </ol>
      )}
      <div class="outcome-actions">
        {hints.length < hintCount ? (
          <button type="button" class="small" onClick={openHint}>
            Hint {hints.length + 1} of {hintCount}
            {stageSuffix}
          </button>
        ) : null}
        {grading.solution.value !== null || isConfirming || state.hasSolution === false ? null : (
          <button type="button" class="link" onClick={passed ? showSolution : () => setConfirming(true)}>
            {passed ? "Compare with the solution" : `Show the solution${stageSuffix}`}
          </button>
        )}
        <button type="button" class="link report-link" onClick={onReport}>
          Something wrong here?
        </button>
      </div>
      {isConfirming ? <ConfirmSolution onNo={() => setConfirming(false)} onYes={showSolution} /> : null}
      {grading.errorMessage.value === null ? null : <p class="bad">{grading.errorMessage.value}</p>}
    </div>
  );
}

/** The stored result of the last check, for a returning reader. */
function LastCheckResult({
  lastCheck,
  hasAnswerChanged,
  ...cellContext
}: CellContext & { readonly lastCheck: LastCheck; readonly hasAnswerChanged: boolean }): JSX.Element {
  const { checks, problems } = lastCheck.result;
  const hasFailure = problems.length === 0 && checks.some(({ passed, kind }) => !passed && kind !== "prediction");
  return (
    <section aria-label="The last check">
      <p class="soft">
        Last checked on {formatDateTime(lastCheck.at)}.{hasAnswerChanged ? " Your answer has changed since." : ""}
      </p>
      {hasFailure ? <p class="soft">Failing runs are not kept here. Press “Check” to see them again.</p> : null}
      <GradingResult result={lastCheck.result} {...cellContext} />
    </section>
  );
}

/** Scrolls a new result into view, unless it already begins in the upper part of the window. */
function useScrollToResult(
  element: { readonly current: HTMLElement | null },
  phase: ExerciseGrading["phase"]["value"],
): void {
  useEffect(() => {
    const shouldScroll = phase.kind === "failed" || (phase.kind === "checked" && phase.isRequested);
    if (element.current === null || !shouldScroll) return;
    const { top } = element.current.getBoundingClientRect();
    if (top > 0 && top < innerHeight * 0.6) return;
    // A smooth scroll would end at the wrong place if cells above grow meanwhile.
    scrollBy({ top: top - innerHeight * 0.35, behavior: "instant" });
  }, [phase]);
}

export function ExerciseOutcome({
  exercise,
  grading,
  ...cellContext
}: CellContext & { readonly exercise: OpenExercise; readonly grading: ExerciseGrading }): JSX.Element | null {
  const phase = grading.phase.value;
  const state = grading.state.value;
  const element = useRef<HTMLDivElement>(null);
  useScrollToResult(element, phase);
  if (state === null && phase.kind === "idle") return null;
  const openReportDialog = (): void => {
    cellContext.chapter.reportSubject.value = {
      cell: cellContext.cellId,
      answer: { id: exercise.id, text: exercise.text.peek() },
    };
  };
  // Presentation mode hides results from before the lesson.
  const lastCheck = phase.kind === "idle" && !presenting.value ? state?.last : null;
  return (
    <div class="outcome" aria-busy={phase.kind === "checking"} ref={element}>
      {phase.kind === "checking" ? <div class="checking" role="progressbar" aria-label="Checking" /> : null}
      {phase.kind === "failed" ? <p class="bad">The check failed: {phase.reason}</p> : null}
      {phase.kind === "checked" ? (
        <section aria-label={describeVerdict(phase.result)}>
          <GradingResult result={phase.result} {...cellContext} />
        </section>
      ) : null}
      {lastCheck === null || lastCheck === undefined ? null : (
        <LastCheckResult
          lastCheck={lastCheck}
          hasAnswerChanged={lastCheck.version !== exercise.file.value?.version}
          {...cellContext}
        />
      )}
      <HintsAndHelp grading={grading} onReport={openReportDialog} />
      <Solution exercise={exercise} grading={grading} {...cellContext} />
    </div>
  );
}
