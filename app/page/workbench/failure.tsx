/**
 * Shows why a stage of a lab failed: the broken rule, and either the storyboard (the few steps that concern that rule)
 * or the whole run. Selecting a step in either highlights its lines in the editor.
 */
import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { playerMimeType, readModel } from "../../../lib/draw/player/model";
import type { Storyboard, StoryFrame } from "../../../lib/course/labs/evidence";
import { InlineMarkdown } from "../output/inline-markdown";
import { PlayerOutput } from "../player/output";
import type { ExerciseSession } from "../state/exercises/exercise-session";
import { CheckFailure, FailingCaseText, ReplayCode, type Check } from "../views/exercise/check-failure";
import { errorHighlightAt, highlightedStepOf, type HighlightedStep } from "./run-step-highlight";
import { StoryboardTable } from "./storyboard";

export interface PaneProperties {
  readonly session: ExerciseSession;
  /** The step whose lines the editor highlights. */
  readonly selectedStep: Signal<HighlightedStep | null>;
}

/** A message in which references such as `store.ts:12` and `line 12` are buttons that jump to that line. */
export function MessageWithLineLinks({
  text,
  selectedStep,
}: Pick<PaneProperties, "selectedStep"> & { text: string }): JSX.Element {
  const parts = text.split(/([\w-]+\.ts:\d+|\bline \d+)/).map((part, index) => {
    if (index % 2 === 0) return <InlineMarkdown key={index} text={part} />;
    const goToLine = (): void => {
      const step = selectedStep.peek();
      const line = Number(/\d+$/.exec(part)![0]);
      // A step with recorded `values` stays selected, so that its variables can still be inspected.
      selectedStep.value = step?.values ? { ...step, targetLine: line } : errorHighlightAt(line);
    };
    return (
      <button key={index} type="button" class="story-line" onClick={goToLine}>
        {part}
      </button>
    );
  });
  return <>{parts}</>;
}

/** The whole failing run in a player, which opens at `event`, or at the end if that is undefined. */
function WholeRun({
  check,
  event,
  onEvent,
}: {
  check: Check;
  /** An index into the run's trace. */
  event: number | undefined;
  /** Called when the player moves to another event. */
  onEvent: (event: number) => void;
}): JSX.Element {
  // The failing run as a MIME bundle, and as lines of text.
  const { bundle, lines = [] } = check.run ?? {};
  const playerModel = useMemo(() => {
    const model = readModel(bundle?.[playerMimeType]);
    if (typeof model === "string") return undefined;
    const initialStep = model.steps.findLastIndex((step) => step.event <= (event ?? Infinity));
    // The player opens at the step `first`, with the `whole` run in view.
    return { ...model, first: Math.max(0, initialStep), whole: true };
  }, [bundle]);
  const text = <FailingCaseText title="The run as text" lines={lines} />;
  return playerModel === undefined ? (
    text
  ) : (
    <div class="whole-run" role="group" aria-label="The whole run">
      <PlayerOutput value={playerModel} onEvent={onEvent} />
      <details>
        <summary>The run as text</summary>
        <pre tabIndex={0}>{lines.join("\n")}</pre>
      </details>
    </div>
  );
}

/** A longer failure message is shown as body text rather than as a headline. */
const maxHeadlineLength = 200;

/** The line below a run: how many of its steps the storyboard shows, its seed, and the scenario that found it. */
function formatRunFacts({ evidence, seed }: Check): string {
  const { storyboard, isShrunk, situation } = evidence ?? {};
  if (storyboard?.isInWords) return "";
  const frameCount = storyboard?.frames.filter(({ step }) => step > 0).length;
  const origin = situation && `${isShrunk ? "shrunk from" : "found by"} “${situation}”`;
  return [frameCount && `${frameCount} of ${storyboard!.steps} steps`, seed !== undefined && `seed ${seed}`, origin]
    .filter(Boolean)
    .join(" · ");
}

interface FailureProperties extends PaneProperties {
  readonly check: Check;
  /** The text that was checked. If it is not known, no line is marked. */
  readonly source: string | undefined;
}

export function StageFailure(properties: FailureProperties): JSX.Element {
  const { check, session } = properties;
  // A check that calls the answer's functions, rather than simulating a run, is shown as in any other exercise.
  const hasCalls =
    (check.run ?? check.evidence) === undefined && (check.calls ?? check.stepped ?? check.expected) !== undefined;
  return (
    <>
      <h2 class="broken-rule">Broken rule: {check.evidence?.rule ?? check.name}</h2>
      {hasCalls ? (
        <CheckFailure check={check} chapter={session.chapter} cellId={session.cellId} />
      ) : (
        <Evidence {...properties} />
      )}
    </>
  );
}

/**
 * The frame to select first: the one that the lab names (`opening`); in a run that is stuck, its last progress or else
 * the most important repeating step; otherwise the last frame, where the error or violation happens.
 */
function openingFrameOf({ frames, ending, opening }: Storyboard): StoryFrame | undefined {
  const named = frames.find(({ step }) => step === (opening ?? ending?.lastProgress));
  return named ?? ending?.repeats.find(({ rank = 0 }) => rank === 0) ?? frames.at(-1);
}

/** The failure's message, and the run that shows it, as a storyboard or in full. */
function Evidence({ session, selectedStep, check, source }: FailureProperties): JSX.Element {
  // `stepped` records the lines that ran in each step. Its `opening` is the index of the most suspect step.
  const { evidence, run, stepped, hint, note, replay } = check;
  const storyboard = evidence?.storyboard;
  // The storyboard's rows, followed by those that repeat until the end in a run that is stuck.
  const frames = [...(storyboard?.frames ?? []), ...(storyboard?.ending?.repeats ?? [])];
  const hasStoryboard = storyboard !== undefined && (frames.length > 0 || storyboard.ending !== undefined);
  const [showsWholeRun, setShowsWholeRun] = useState(!hasStoryboard);
  const [selectedFrame, setSelectedFrame] = useState(storyboard && openingFrameOf(storyboard));
  const selectEvent = (
    event: number,
    frame = frames.find((candidate) => candidate.event === event),
    targetLine?: number,
  ): void => {
    if (frame !== undefined) setSelectedFrame(frame);
    if (source !== undefined) selectedStep.value = { ...highlightedStepOf(check, event, frame), source, targetLine };
  };
  const selectFrame = (frame: StoryFrame, line?: number): void => selectEvent(frame.event, frame, line);
  useEffect(() => {
    if (selectedFrame !== undefined) selectFrame(selectedFrame);
    return () => void (selectedStep.value = null);
  }, []);
  const toggleWholeRun = ({ currentTarget }: Event): void => {
    (currentTarget as Element).closest(".outcome")?.scrollTo(0, 0);
    setShowsWholeRun(!showsWholeRun);
  };
  const cellContext = { chapter: session.chapter, cellId: session.cellId };
  return (
    <>
      <p class={check.message.length > maxHeadlineLength ? "failure-sentence is-long" : "failure-sentence"}>
        <MessageWithLineLinks text={check.message} selectedStep={selectedStep} />
      </p>
      {note === undefined ? null : <p class="soft">{note}</p>}
      {hint === undefined ? null : (
        <p class="hints">
          <b>Hint:</b> <InlineMarkdown text={hint} />
        </p>
      )}
      {showsWholeRun ? null : (
        <StoryboardTable
          story={storyboard!}
          selectedFrame={selectedFrame}
          linksLines={source !== undefined}
          onChoose={selectFrame}
        />
      )}
      {showsWholeRun && run ? (
        <WholeRun
          check={check}
          event={(selectedFrame ?? stepped?.steps[stepped.opening])?.event}
          onEvent={selectEvent}
        />
      ) : null}
      {showsWholeRun && replay !== undefined ? <ReplayCode code={replay} {...cellContext} /> : null}
      <div class="story-foot">
        <span class="soft grow">{formatRunFacts(check)}</span>
        {hasStoryboard && run ? (
          <button type="button" class="quiet" onClick={toggleWholeRun}>
            {showsWholeRun ? "Back to the key steps" : "Open the whole run"}
          </button>
        ) : null}
      </div>
    </>
  );
}
