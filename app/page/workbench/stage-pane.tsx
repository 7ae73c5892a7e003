/** The workbench's right side: the stages as tabs, the chosen stage's specification, and its result. */
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { tellingFailures } from "../../../lib/grade/feedback/explain";
import { wasStopped } from "../../../lib/grade/processes/messages";
import { isStopped, stageResults, standing, startedFromText, type StageResult } from "../../../lib/grade/stages";
import type { ExerciseResult } from "../client/course";
import { hasJustPassed } from "../model/checked-versions";
import { when } from "../model/dates";
import { specificationCells, stageSpecification } from "../model/specification";
import { Words } from "../output/words";
import type { ExerciseSession } from "../state/exercise-session";
import { NextLink } from "../views/exercise-check";
import { Measures } from "../views/exercise-measures";
import { CheckRow, Remarks } from "../views/exercise-outcome";
import { Prose } from "../views/prose";
import { Message, StageFailure, type PaneProperties } from "./failure";

/** A result, and the text that was checked if that is known. */
export interface Checked {
  readonly result: ExerciseResult;
  readonly source: string | undefined;
  /** The date of a result from an earlier visit. It is stored without its run. */
  readonly storedAt?: string;
}

const signs = { passed: "✓", failed: "✗", stopped: "", ahead: "" } as const;

interface TabsProperties {
  readonly titles: readonly string[];
  readonly states: readonly StageResult["state"][];
  readonly chosen: number;
  readonly onChoose: (stage: number) => void;
}

function Tabs({ titles, states, chosen, onChoose }: TabsProperties): JSX.Element {
  return (
    <nav class="stage-tabs" aria-label="Stages">
      {titles.map((title, at) => {
        const state = states[at] ?? "ahead";
        const label = `Stage ${at + 1}: ${title}${state === "ahead" ? "" : `, ${state}`}`;
        return (
          <button
            key={at}
            type="button"
            class={`is-${state}`}
            title={label}
            aria-label={label}
            aria-current={chosen === at + 1}
            onClick={() => onChoose(at + 1)}
          >
            {at + 1} <span>{title}</span> <b>{signs[state]}</b>
          </button>
        );
      })}
    </nav>
  );
}

/** @param isBrief whether it opens with only its first paragraph, to leave room for a result */
function Specification({
  session: { chapter, cellId, exercise },
  stage,
  isBrief,
}: {
  session: ExerciseSession;
  stage: number;
  isBrief: boolean;
}): JSX.Element {
  const [isOpened, setOpened] = useState(false);
  const [hasChapter, setHasChapter] = useState(false);
  const cells = specificationCells(chapter.document.cells, cellId);
  const text = stageSpecification(cells, stage, exercise.file.peek()?.task ?? "");
  const isWhole = isOpened || !isBrief;
  return (
    <section
      class={isWhole ? "specification" : "specification is-brief"}
      aria-label={`Specification of stage ${stage}`}
    >
      <Prose source={isWhole ? text : text.split("\n\n")[0]!} cellId={`${cellId}-stage`} folder={chapter.folder} />
      {isWhole && cells.length > 0 ? (
        <details onToggle={({ currentTarget }) => setHasChapter(currentTarget.open)}>
          <summary>The chapter's text, with the rules for all stages</summary>
          {(hasChapter ? cells : []).map(({ id, source }) => (
            <Prose key={id} source={source} cellId={`${id}-workbench`} folder={chapter.folder} />
          ))}
        </details>
      ) : null}
      {isBrief ? (
        <button type="button" class="quiet" aria-expanded={isOpened} onClick={() => setOpened(!isOpened)}>
          {isOpened ? "Shorten the specification" : "Whole specification"}
        </button>
      ) : null}
    </section>
  );
}

/** Notices about the whole file, whichever stage is selected. */
function Notices({
  shown,
  checked: { result, source, storedAt },
  passed,
}: PaneProperties & { checked: Checked; passed: number }): JSX.Element {
  return (
    <>
      {storedAt === undefined ? null : (
        <p class="soft">
          Last checked on {when(storedAt)}.{source === undefined ? " Your answer has changed since." : ""}
          {result.passed || passed > 0 ? "" : " Check again for the whole run and its variables."}
        </p>
      )}
      {result.problems.map((problem) => (
        <p key={problem} class={problem === wasStopped ? "soft" : "bad"}>
          <Message text={problem} shown={shown} />
        </p>
      ))}
      {passed === 0 ? null : (
        <p class="stage-passed">
          <b>✓ {result.passed ? "All stages have passed." : `Stage ${passed} has passed.`}</b>
          {result.isQuick ? " “Check thoroughly” tries more runs and awards the points." : ""}
        </p>
      )}
    </>
  );
}

function Summary({ session, shown, result }: PaneProperties & { result: ExerciseResult }): JSX.Element {
  return (
    <>
      {result.typeErrors.length === 0 ? null : <p class="kicker">TypeScript says</p>}
      {result.typeErrors.map((error, at) => (
        <p key={at}>
          <Message text={error} shown={shown} />
        </p>
      ))}
      <Remarks title="Your code printed" lines={result.printed} />
      {result.difference === undefined ? null : (
        <p class="difference">
          <span class="kicker">How the course's solution works</span> <Words text={result.difference} />
        </p>
      )}
      <p class="verdict soft">{[`${standing(result)}.`, ...startedFromText(result)].join(" ")}</p>
      {result.passed ? <NextLink chapter={session.chapter} cellId={session.cellId} /> : null}
    </>
  );
}

/** It is mounted anew for each result, and opens at the stage that the answer has reached. */
export function StagePane({
  checked,
  children,
  ...pane
}: PaneProperties & { checked: Checked | undefined; children: ComponentChildren }): JSX.Element {
  const { grading, chapter, cellId } = pane.session;
  const { stage: reached, stageTitles = [], checked: history = [] } = grading.state.value!;
  const result = checked?.result;
  // An answer that does not load says nothing about any stage.
  const isJudged = result?.checks.some((check) => isStopped(check) || !result.problems.includes(check.message));
  const stages = result && isJudged ? stageResults(result) : [];
  const current = stages.find(({ state }) => state !== "passed")?.number ?? reached!.number;
  const [chosen, setChosen] = useState(current);
  const [isNewTask, setNewTask] = useState(result?.problems.length === 0 && !result.passed && hasJustPassed(history));
  const states = stages.map(({ state }) => (isNewTask && state === "failed" ? "ahead" : state));
  const checks = (states[chosen - 1] ?? "ahead") === "ahead" ? [] : stages[chosen - 1]!.checks;
  const failed = checks.filter((one) => !one.passed && !isStopped(one) && !result!.problems.includes(one.message));
  const [failure] = tellingFailures(failed);
  const hasMeasures = stages[chosen - 1]?.checks.some(({ measures }) => measures !== undefined) === true;
  const passed = result?.passed || (isNewTask && chosen === current) ? states.lastIndexOf("passed") + 1 : 0;
  return (
    <section class="workbench-stage" aria-label="Task and result">
      <Tabs titles={stageTitles} states={states} chosen={chosen} onChoose={setChosen} />
      <div class="outcome" key={chosen} tabIndex={0} aria-busy={grading.phase.value.kind === "checking"}>
        {children}
        {checked && <Notices {...pane} checked={checked} passed={passed} />}
        {isNewTask && chosen === current ? (
          <p>
            <button type="button" class="small" onClick={() => setNewTask(false)}>
              {`Show how your code fails stage ${chosen}`}
            </button>
          </p>
        ) : null}
        {checks.length === 0 ? (
          <h2>{`${passed > 0 ? "Next is stage" : "Stage"} ${chosen}: ${stageTitles[chosen - 1]}`}</h2>
        ) : null}
        <Specification session={pane.session} stage={chosen} isBrief={failure !== undefined || hasMeasures} />
        {failure && <StageFailure {...pane} check={failure} source={checked!.source} />}
        {hasMeasures ? <Measures result={result!} /> : null}
        <ul class="checks">
          {checks.map(
            (check) =>
              check !== failure && <CheckRow key={check.name} {...{ check, chapter, cellId }} result={result!} />,
          )}
        </ul>
        {result && <Summary {...pane} result={result} />}
      </div>
    </section>
  );
}
