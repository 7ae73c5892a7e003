/** The panel below an exercise's editor: the check's result, the failing run, hints and the solution. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import {
  callsTitle,
  expectation,
  predictionVerdict,
  shortened,
  tellingFailures,
} from "../../../lib/grade/feedback/explain";
import { isStopped, standing } from "../../../lib/grade/stages";
import { openingComment } from "../../course/task";
import type { ExerciseResult, LastCheck } from "../client/course";
import { when } from "../model/dates";
import type { MimeBundle } from "../../notebook/notebook";
import { Bundle } from "../output/area";
import { Words } from "../output/words";
import type { OpenChapter } from "../state/chapter";
import type { OpenExercise } from "../state/exercise";
import { verdict, type ExerciseGrading } from "../state/grading";
import { presenting } from "../state/presenting";
import { Difference } from "./difference";
import { later } from "./later";
import { Prose } from "./prose";

const CaseWithCode = later(async () => (await import("./stepped-case")).CaseWithCode);
const RunWithCode = later(async () => (await import("./stepped-case")).RunWithCode);
const Measures = later(async () => (await import("./exercise-measures")).Measures);

export type Check = ExerciseResult["checks"][number];

interface Place {
  readonly chapter: OpenChapter;
  readonly cellId: string;
}

export function Replay({ code, chapter, cellId }: Place & { readonly code: string }): JSX.Element {
  const [note, setNote] = useState("");
  const text = useRef<HTMLPreElement>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(code);
      setNote("Copied.");
    } catch {
      if (text.current !== null) getSelection()?.selectAllChildren(text.current);
      setNote("The browser did not allow copying. The code is selected: copy it yourself.");
    }
  };
  return (
    <details class="replay">
      <summary>Code to replay this run</summary>
      <pre tabIndex={0} ref={text}>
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

/** The heading of a check's run. A learner's schedule is replayed as it is, without shrinking. */
const runName = (kind: Check["kind"]): string =>
  kind === "schedule"
    ? "Your schedule, replayed"
    : `The ${kind === "example" ? "" : "smallest "}run that shows the problem`;

function runTitle(size: number, kind: Check["kind"]): string {
  if (size === 0 && kind !== "schedule") return "Fails at start-up";
  return `${runName(kind)} · ${size} event${size === 1 ? "" : "s"}`;
}

/** A failing case as text. */
export function Lines({ title, lines }: { readonly title: string; readonly lines: readonly string[] }): JSX.Element {
  return (
    <div class="failing-calls" role="group" aria-label={title}>
      <p class="kicker">{title}</p>
      <pre>{lines.join("\n")}</pre>
    </div>
  );
}

/** The failing run as a drawing, as steps beside the learner's code, or as both. */
function FailingRun({ check, chapter, cellId }: Place & { readonly check: Check }): JSX.Element | null {
  const { kind, run, stepped } = check;
  if (run === undefined) return null;
  const title = runTitle(run.size, kind);
  if (run.bundle === undefined) return stepped?.kind === "run" ? <CaseWithCode {...{ stepped, title }} /> : null;
  const context = { cellId, folder: chapter.folder, executionCount: null, settlement: null, onGo: () => {} };
  const drawing = <Bundle data={run.bundle as MimeBundle} context={context} />;
  return (
    <div class="failing-run" role="group" aria-label={runName(kind)}>
      <p class="kicker">{title}</p>
      {stepped?.kind === "run" ? <RunWithCode stepped={stepped} bundle={run.bundle} drawing={drawing} /> : drawing}
    </div>
  );
}

export function Failure({ check, chapter, cellId }: Place & { readonly check: Check }): JSX.Element {
  const { kind, message, expected, happened, calls, note, run, replay, hint, stepped } = check;
  const isCaseWithCode = stepped?.kind === "calls" || stepped?.kind === "retold";
  return (
    <div class="failure">
      <p>
        <Words text={message} />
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
        <Lines title={isCaseWithCode ? "The failing case as text" : callsTitle} lines={calls} />
      )}
      {run === undefined || run.bundle !== undefined || stepped?.kind === "run" ? null : (
        <Lines title={runTitle(run.size, kind)} lines={run.isLaidOut === true ? run.lines : shortened(run.lines)} />
      )}
      {hint === undefined ? null : (
        <p class="soft">
          Hint: <Words text={hint} />
        </p>
      )}
      <FailingRun check={check} chapter={chapter} cellId={cellId} />
      {stepped?.kind === "sample" ? <CaseWithCode stepped={stepped} title="Some of this check's calls" /> : null}
      {replay === undefined || run?.bundle === undefined ? null : (
        <Replay code={replay} chapter={chapter} cellId={cellId} />
      )}
    </div>
  );
}

/** A collapsed failure. It is rendered only when opened, since its run is slow to draw. */
function Why(place: Place & { readonly check: Check }): JSX.Element {
  const [opened, setOpened] = useState(false);
  return (
    <details class="why" onToggle={(event) => event.currentTarget.open && setOpened(true)}>
      <summary>Why?</summary>
      {opened ? <Failure {...place} /> : null}
    </details>
  );
}

export function CheckRow({
  check,
  result,
  ...place
}: Place & { readonly check: Check; readonly result: ExerciseResult }): JSX.Element {
  const { name, passed, points, maxPoints, coverage, note } = check;
  if (isStopped(check)) return <li class="check soft">{name} · stopped</li>;
  // The workbench shows a stage's first failure above these rows.
  const open =
    result.stages === undefined &&
    tellingFailures(result.checks).includes(check) &&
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
      {passed ? null : open ? <Failure check={check} {...place} /> : <Why check={check} {...place} />}
    </li>
  );
}

export function Remarks({ title, lines }: { title: string; lines: readonly string[] }): JSX.Element | null {
  if (lines.length === 0) return null;
  return (
    <div class="remarks">
      <p class="kicker">{title}</p>
      <pre tabIndex={0}>{lines.join("\n")}</pre>
    </div>
  );
}

/** A prediction's result: whether it was right. Points are omitted, since any complete prediction earns them all. */
function Predicted({ result }: { result: ExerciseResult }): JSX.Element {
  const { prediction, difference = "" } = result;
  return (
    <div class="result">
      <p class={prediction?.chosen === prediction?.right ? "verdict is-right" : "verdict bad"}>
        <strong>{predictionVerdict(result)}</strong>
      </p>
      <p class="difference">
        <Words text={difference} />
      </p>
    </div>
  );
}

function Result({ result, ...place }: Place & { readonly result: ExerciseResult }): JSX.Element {
  const { passed, checks, problems, typeErrors, printed, difference } = result;
  const counted = `${checks.filter((check) => check.passed).length} of ${checks.length} checks passed`;
  if (result.prediction !== undefined) return <Predicted result={result} />;
  return (
    <div class="result">
      <p class={passed ? "verdict is-right" : "verdict"}>
        <strong>{standing(result)}</strong>
        {" · "}
        {passed ? "everything holds" : counted}
      </p>
      {problems.map((problem) => (
        <p key={problem} class="bad">
          {problem}
        </p>
      ))}
      <ul class="checks">
        {checks.map((check) => (
          <CheckRow key={check.name} check={check} result={result} {...place} />
        ))}
      </ul>
      {checks.some(({ measures }) => measures !== undefined) ? <Measures result={result} /> : null}
      <Remarks title="TypeScript says" lines={typeErrors} />
      <Remarks title="Your code printed" lines={printed} />
      {difference === undefined ? null : (
        <p class="difference">
          <span class="kicker">How the course's solution works</span> <Words text={difference} />
        </p>
      )}
    </div>
  );
}

/** The solution as a diff against the answer, with its opening comment as prose above. */
export function Solution({
  exercise,
  grading,
  chapter,
  cellId,
}: Place & { exercise: OpenExercise; grading: ExerciseGrading }): JSX.Element | null {
  const solution = grading.solution.value;
  if (solution === null) return null;
  const { paragraphs, code } = openingComment(solution.content);
  const { stage } = solution;
  const goOn = async (text: string): Promise<void> => {
    if (await exercise.goBackTo(text)) grading.solution.value = null;
  };
  return (
    <div class="remarks solution" role="group" aria-label="The solution">
      <p class="kicker">
        The solution{stage === undefined ? "" : ` of stage ${stage.number}`}, compared with your answer
      </p>
      <Prose source={paragraphs.join("\n\n")} cellId={`${cellId}-solution`} folder={chapter.folder} />
      <Difference
        before={{ name: "your answer", text: openingComment(exercise.text.value).code }}
        after={{ name: "the solution", text: code }}
      />
      <p class="difference">
        <Words text={solution.difference} />
      </p>
      {stage === undefined ? null : (
        <p class="outcome-actions">
          <button type="button" class="small" onClick={() => void goOn(stage.continued)}>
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

function Sure({ onNo, onYes }: { onNo: () => void; onYes: () => void }): JSX.Element {
  const no = useRef<HTMLButtonElement>(null);
  useEffect(() => no.current?.focus(), []);
  return (
    <div class="sure" role="group" aria-label="Show the solution?">
      <p>Another try teaches you more. Show the solution anyway?</p>
      <div class="outcome-actions">
        <button type="button" class="small" ref={no} onClick={onNo}>
          Not yet
        </button>
        <button type="button" class="small" onClick={onYes}>
          Show it
        </button>
      </div>
    </div>
  );
}

export function Help({ grading, onReport }: { grading: ExerciseGrading; onReport: () => void }): JSX.Element | null {
  const [asking, setAsking] = useState(false);
  // The number of hints opened in presentation mode, which hides those that the teacher opened earlier.
  const [onTheWall, setOnTheWall] = useState(0);
  const state = grading.state.value;
  if (state === null) return null;
  const { hintCount, passed } = state;
  const ofStage = state.stage === undefined || passed ? "" : ` for stage ${state.stage.number}`;
  const hints = state.hints.slice(0, presenting.value ? onTheWall : undefined);
  const openHint = (): void => {
    setOnTheWall(hints.length + 1);
    if (hints.length === state.hints.length) void grading.openHint();
  };
  const show = (): void => void grading.showSolution().then(() => setAsking(false));
  return (
    <div class="help">
      {hints.length === 0 ? null : (
        <ol class="hints" aria-label="Hints">
          {hints.map((text, at) => (
            <li key={text}>
              <span class="kicker">
                Hint {at + 1} of {hintCount}
              </span>
              <p>
                <Words text={text} />
              </p>
            </li>
          ))}
        </ol>
      )}
      <div class="outcome-actions">
        {hints.length < hintCount ? (
          <button type="button" class="small" onClick={openHint}>
            Hint {hints.length + 1} of {hintCount}
            {ofStage}
          </button>
        ) : null}
        {grading.solution.value !== null || asking || state.hasSolution === false ? null : (
          <button type="button" class="link" onClick={passed ? show : () => setAsking(true)}>
            {passed ? "Compare with the solution" : `Show the solution${ofStage}`}
          </button>
        )}
        <button type="button" class="link report-link" onClick={onReport}>
          Something wrong here?
        </button>
      </div>
      {asking ? <Sure onNo={() => setAsking(false)} onYes={show} /> : null}
      {grading.trouble.value === null ? null : <p class="bad">{grading.trouble.value}</p>}
    </div>
  );
}

/** The stored result of the last check, for a returning reader. */
function Last({
  last,
  changed,
  ...place
}: Place & { readonly last: LastCheck; readonly changed: boolean }): JSX.Element {
  const { checks, problems } = last.result;
  const hasFailure = problems.length === 0 && checks.some(({ passed, kind }) => !passed && kind !== "prediction");
  return (
    <section aria-label="The last check">
      <p class="soft">
        Last checked on {when(last.at)}.{changed ? " Your answer has changed since." : ""}
      </p>
      {hasFailure ? <p class="soft">Failing runs are not kept here. Press “Check” to see them again.</p> : null}
      <Result result={last.result} {...place} />
    </section>
  );
}

/** Brings a result into view that begins below the window, or so low that only its first line is seen. */
function useInView(element: { readonly current: HTMLElement | null }, phase: ExerciseGrading["phase"]["value"]): void {
  useEffect(() => {
    const wanted = phase.kind === "failed" || (phase.kind === "checked" && phase.asked);
    if (element.current === null || !wanted) return;
    const { top } = element.current.getBoundingClientRect();
    if (top > 0 && top < innerHeight * 0.6) return;
    // A smooth scroll would end at the wrong place if cells above grow meanwhile.
    scrollBy({ top: top - innerHeight * 0.35, behavior: "instant" });
  }, [phase]);
}

export function ExerciseOutcome({
  exercise,
  grading,
  ...place
}: Place & { readonly exercise: OpenExercise; readonly grading: ExerciseGrading }): JSX.Element | null {
  const phase = grading.phase.value;
  const state = grading.state.value;
  const element = useRef<HTMLDivElement>(null);
  useInView(element, phase);
  if (state === null && phase.kind === "idle") return null;
  const report = (): void => {
    place.chapter.reported.value = { cell: place.cellId, answer: { id: exercise.id, text: exercise.text.peek() } };
  };
  // Presentation mode hides results from before the lesson.
  const last = phase.kind === "idle" && !presenting.value ? state?.last : null;
  return (
    <div class="outcome" aria-busy={phase.kind === "checking"} ref={element}>
      {phase.kind === "checking" ? <div class="checking" role="progressbar" aria-label="Checking" /> : null}
      {phase.kind === "failed" ? <p class="bad">The check failed: {phase.reason}</p> : null}
      {phase.kind === "checked" ? (
        <section aria-label={verdict(phase.result)}>
          <Result result={phase.result} {...place} />
        </section>
      ) : null}
      {last === null || last === undefined ? null : (
        <Last last={last} changed={last.version !== exercise.file.value?.version} {...place} />
      )}
      <Help grading={grading} onReport={report} />
      <Solution exercise={exercise} grading={grading} {...place} />
    </div>
  );
}
