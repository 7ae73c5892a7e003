/** A failing case beside the learner's own code: its steps, and for the chosen one the lines that ran. */
import type { JSX } from "preact";
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { playerMimeType, readModel } from "../../../lib/draw/player/model";
import type { RunLines } from "../../../lib/lines/model";
import { rulesOf } from "../../../lib/lines/reading";
import type { ExerciseResult } from "../client/course";
import { LinesPanel } from "../lines/panel";
import { PlayerOutput } from "../player/output";

type Check = ExerciseResult["checks"][number];
type SteppedCase = NonNullable<Check["stepped"]>;
type CaseStep = SteppedCase["steps"][number];

const linesOf = ({ file, steps }: SteppedCase): RunLines => ({
  files: [file],
  steps,
  silence: "Your code does not run in this step.",
});

/** How many lines the step with the most code shows. A function's heading takes two. */
function linesInLongest({ file, steps }: SteppedCase): number {
  const heights = steps.map((step) =>
    rulesOf([file], step).reduce((sum, { rule }) => sum + file.rules[rule]!.to - file.rules[rule]!.from + 3, 0),
  );
  return Math.max(...heights);
}

interface StepProperties {
  readonly step: CaseStep;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
}

function Step({ step, isChosen, onChoose }: StepProperties): JSX.Element {
  const { title, effects, wrong, hits } = step;
  return (
    <li class={hits.length === 0 && wrong === undefined ? "is-idle" : undefined}>
      <button
        type="button"
        aria-current={isChosen ? "step" : undefined}
        tabIndex={isChosen ? 0 : -1}
        onClick={onChoose}
      >
        <span class="step-title">{title}</span>
        {effects.map((effect, at) => (
          <span key={at} class="step-effect">
            {" "}
            {effect}
          </span>
        ))}
        {wrong === undefined ? null : <span class="bad"> ✗ {wrong || "the check fails here"}</span>}
      </button>
    </li>
  );
}

/** Keeps the chosen step in view within its list, without moving the page, and takes the focus along. */
function follow(list: HTMLElement): void {
  const chosen = list.querySelector<HTMLElement>("[aria-current]")!;
  if (list.contains(document.activeElement)) chosen.focus({ preventScroll: true });
  const [inner, outer] = [chosen.getBoundingClientRect(), list.getBoundingClientRect()];
  list.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
}

export function CaseWithCode({ stepped, title }: { stepped: SteppedCase; title: string }): JSX.Element {
  const { steps, opening, isPart } = stepped;
  const [index, setIndex] = useState(opening);
  const lines = useMemo(() => linesOf(stepped), [stepped]);
  const height = useMemo(() => linesInLongest(stepped), [stepped]);
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => follow(list.current!), [index]);
  const go = (to: number): void => setIndex(Math.max(0, Math.min(to, steps.length - 1)));
  // The buttons pass over events at which the learner's code does not run.
  const back = steps.findLastIndex(({ hits }, at) => at < index && hits.length > 0);
  const forward = steps.findIndex(({ hits }, at) => at > index && hits.length > 0);
  const onKeyDown = (event: KeyboardEvent): void => {
    const by: { readonly [key: string]: number } = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1 };
    const to = { Home: 0, End: Infinity }[event.key] ?? index + (by[event.key] ?? NaN);
    if (Number.isNaN(to) || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    go(to);
  };
  const button = (label: string, to: number): JSX.Element => (
    <button type="button" class="small" aria-disabled={to < 0} onClick={() => to >= 0 && go(to)} onKeyDown={onKeyDown}>
      {label}
    </button>
  );
  const step = steps[index]!;
  return (
    <div class="stepped-case" role="group" aria-label={title}>
      <div class="outcome-actions">
        <p class="kicker grow">{title}</p>
        <span class="soft" role="status">
          Step {index + 1} of {steps.length}
          {isPart ? " (earlier steps are left out)" : ""}
        </span>
        {button("Step back", back)}
        {button("Step forward", forward)}
      </div>
      <ol aria-label="Steps" ref={list} onKeyDown={onKeyDown}>
        {steps.map((one, at) => (
          <Step key={at} step={one} isChosen={at === index} onChoose={() => go(at)} />
        ))}
      </ol>
      <div class="step-code" style={{ "--lines": height }}>
        <LinesPanel lines={lines} step={step} onGo={(event) => go(steps.findIndex((one) => one.event === event))} />
        {step.given.length === 0 ? null : (
          <p class="step-given" tabIndex={0}>
            <b>Before this step:</b> {step.given.join("\n")}
          </p>
        )}
      </div>
    </div>
  );
}

interface RunProperties {
  readonly stepped: SteppedCase;
  readonly bundle: NonNullable<NonNullable<Check["run"]>["bundle"]>;
  /** The run without the code. */
  readonly drawing: JSX.Element;
}

/** The run's player, which opens at the step that most probably holds the mistake. */
export function RunWithCode({ stepped, bundle, drawing }: RunProperties): JSX.Element {
  const shown = useMemo(() => {
    const model = readModel(bundle[playerMimeType]);
    if (typeof model === "string") return undefined;
    const first = model.steps.findIndex(({ event }) => event === stepped.steps[stepped.opening]!.event);
    // The lines must cover what the player shows.
    if (first < 0 || model.steps[0]!.event < stepped.steps[0]!.event) return undefined;
    return { value: { ...model, first, whole: true }, lines: linesOf(stepped) };
  }, [stepped, bundle]);
  if (shown !== undefined) return <PlayerOutput {...shown} />;
  return (
    <>
      <CaseWithCode stepped={stepped} title="The run's events, next to your code" />
      {drawing}
    </>
  );
}
