/** A stage's failure: the broken rule, the storyboard, and the whole run. Both mark their step in the editor. */
import type { Signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { playerMimeType, readModel } from "../../../lib/draw/player/model";
import type { StoryFrame } from "../../../lib/labs/evidence";
import { Words } from "../output/words";
import { PlayerOutput } from "../player/output";
import type { ExerciseSession } from "../state/exercise-session";
import { Failure, Lines, Replay, type Check } from "../views/exercise-outcome";
import { errorAt, stepOf, type ShownStep } from "./step";
import { StoryboardTable } from "./storyboard";

export interface PaneProperties {
  readonly session: ExerciseSession;
  /** The step that the editor marks. */
  readonly shown: Signal<ShownStep | null>;
}

/** A message in which `store.ts:12` and `line 12` lead to that line. */
export function Message({ text, shown }: Pick<PaneProperties, "shown"> & { text: string }): JSX.Element {
  const parts = text.split(/([\w-]+\.ts:\d+|\bline \d+)/).map((part, at) => {
    if (at % 2 === 0) return <Words key={at} text={part} />;
    const go = (): void => {
      const [step, line] = [shown.peek(), Number(/\d+$/.exec(part)![0])];
      shown.value = step?.values ? { ...step, target: line } : errorAt(line);
    };
    return (
      <button key={at} type="button" class="story-line" onClick={go}>
        {part}
      </button>
    );
  });
  return <>{parts}</>;
}

/** @param event the player opens there; default: at the end */
function WholeRun({
  check,
  event,
  onEvent,
}: {
  check: Check;
  event: number | undefined;
  onEvent: (event: number) => void;
}): JSX.Element {
  const { bundle, lines = [] } = check.run ?? {};
  const value = useMemo(() => {
    const model = readModel(bundle?.[playerMimeType]);
    if (typeof model === "string") return undefined;
    const first = model.steps.findLastIndex((step) => step.event <= (event ?? Infinity));
    return { ...model, first: Math.max(0, first), whole: true };
  }, [bundle]);
  const text = <Lines title="The run as text" lines={lines} />;
  return value === undefined ? (
    text
  ) : (
    <div class="whole-run" role="group" aria-label="The whole run">
      <PlayerOutput value={value} onEvent={onEvent} />
      <details>
        <summary>The run as text</summary>
        <pre tabIndex={0}>{lines.join("\n")}</pre>
      </details>
    </div>
  );
}

/** A longer message is set as plain text. */
const headlineLength = 200;

function factsOf({ evidence, seed }: Check): string {
  const { storyboard: story, isShrunk, situation } = evidence ?? {};
  const count = story?.frames.filter(({ step }) => step > 0).length;
  const found = situation && `${isShrunk ? "shrunk from" : "found by"} “${situation}”`;
  return [count && `${count} of ${story!.steps} steps`, seed !== undefined && `seed ${seed}`, found]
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
  // A check of single calls is shown as in any other exercise.
  const hasCalls = check.run === undefined && (check.calls ?? check.stepped ?? check.expected) !== undefined;
  return (
    <>
      <h2 class="broken-rule">Broken rule: {check.evidence?.rule ?? check.name}</h2>
      {hasCalls ? (
        <Failure check={check} chapter={session.chapter} cellId={session.cellId} />
      ) : (
        <Evidence {...properties} />
      )}
    </>
  );
}

function Evidence({ session, shown, check, source }: FailureProperties): JSX.Element {
  const { evidence, run, stepped, hint, note, replay } = check;
  const story = evidence?.storyboard;
  const frames = [...(story?.frames ?? []), ...(story?.ending?.repeats ?? [])];
  const hasStory = story !== undefined && (frames.length > 0 || story.ending !== undefined);
  const [isWhole, setWhole] = useState(!hasStory);
  const [chosen, setChosen] = useState(frames[0]);
  const show = (event: number, frame = frames.find((one) => one.event === event), target?: number): void => {
    if (frame !== undefined) setChosen(frame);
    if (source !== undefined) shown.value = { ...stepOf(check, event, frame), source, target };
  };
  const choose = (frame: StoryFrame, line?: number): void => show(frame.event, frame, line);
  useEffect(() => {
    const first = evidence?.kind === "error" ? frames.at(-1) : frames[0];
    if (first !== undefined) choose(first);
    return () => void (shown.value = null);
  }, []);
  const toggle = ({ currentTarget }: Event): void => {
    (currentTarget as Element).closest(".outcome")?.scrollTo(0, 0);
    setWhole(!isWhole);
  };
  const place = { chapter: session.chapter, cellId: session.cellId };
  return (
    <>
      <p class={check.message.length > headlineLength ? "failure-sentence is-long" : "failure-sentence"}>
        <Message text={check.message} shown={shown} />
      </p>
      {note === undefined ? null : <p class="soft">{note}</p>}
      {isWhole ? null : <StoryboardTable story={story!} chosen={chosen} onChoose={choose} />}
      {isWhole && run ? (
        <WholeRun check={check} event={(chosen ?? stepped?.steps[stepped.opening])?.event} onEvent={show} />
      ) : null}
      {isWhole && replay !== undefined ? <Replay code={replay} {...place} /> : null}
      <div class="story-foot">
        <span class="soft grow">{factsOf(check)}</span>
        {hasStory && run ? (
          <button type="button" class="quiet" onClick={toggle}>
            {isWhole ? "Back to the storyboard" : "Open the whole run"}
          </button>
        ) : null}
      </div>
      {hint === undefined ? null : (
        <p class="hints">
          <b>Hint:</b> <Words text={hint} />
        </p>
      )}
    </>
  );
}
