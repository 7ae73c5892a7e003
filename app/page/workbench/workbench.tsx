/** The workbench of an exercise with stages. It fills the window: the editor beside the stage's task and result. */
import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { progressText } from "../../../lib/grade/stages";
import { numberOf, titleFromId } from "../client/course";
import { chapterOf } from "../state/course";
import type { ExerciseSession } from "../state/exercise-session";
import { addressOf, homeAddress } from "../state/route";
import { Banners } from "../views/banners";
import { CheckButton, Points } from "../views/exercise-check";
import { Help, Solution } from "../views/exercise-outcome";
import { CodePane } from "./code-pane";
import { StagePane, type Checked } from "./stage-pane";
import type { ShownStep } from "./step";
import style from "./workbench.css" with { type: "text" };

function Header({
  session,
  hasHints,
  onHints,
}: {
  session: ExerciseSession;
  hasHints: boolean;
  onHints: () => void;
}): JSX.Element {
  const { chapter, cellId, exercise, grading } = session;
  const [phase, progress] = [grading.phase.value, grading.progress.value];
  const title = chapterOf(chapter.id)?.exercises.find(({ id }) => id === exercise.id)?.title;
  return (
    <header>
      <a class="brand" href={homeAddress}>
        dist<span>lab</span>
      </a>
      <a href={addressOf(chapter.id, { cell: cellId })}>‹ Chapter {numberOf(chapter.id)}</a>
      <h1>{title ?? titleFromId(exercise.id.split("/")[1]!)}</h1>
      {phase.kind === "checking" ? (
        <span class="check-progress">
          <progress value={progress?.share ?? 0} aria-label="Checking" />
          <span class="soft">{progress && progressText(progress)}</span>
        </span>
      ) : (
        <span class="grow" />
      )}
      <Points grading={grading} />
      <button type="button" aria-expanded={hasHints} onClick={onHints}>
        Hints
      </button>
      {phase.kind === "checking" ? (
        <button type="button" onClick={() => phase.stopper?.abort()}>
          Stop
        </button>
      ) : (
        <button
          type="button"
          title="Tries many more runs, and awards the points"
          onClick={() => void session.check(true, true)}
        >
          Check thoroughly
        </button>
      )}
      <CheckButton grading={grading} onCheck={() => void session.check()} />
    </header>
  );
}

function Hints({ session: { chapter, cellId, exercise, grading } }: { session: ExerciseSession }): JSX.Element {
  const element = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => element.current?.parentElement?.scrollTo(0, 0), []);
  const report = (): void => {
    chapter.reported.value = { cell: cellId, answer: { id: exercise.id, text: exercise.text.peek() } };
  };
  return (
    <div class="workbench-hints" ref={element}>
      <Help grading={grading} onReport={report} />
      <Solution {...{ chapter, cellId, exercise, grading }} />
    </div>
  );
}

/** The newest result, also one from the terminal. It stays while the next check runs. `key` differs for each result. */
function useChecked({ exercise, grading }: ExerciseSession): (Checked & { readonly key: number }) | undefined {
  const newest = useRef<Checked & { readonly key: number }>(undefined);
  const seen = useRef<{ phase?: object; at?: string | undefined }>({});
  const [phase, last, file] = [grading.phase.value, grading.state.value?.last, exercise.file.peek()];
  if (phase.kind === "checking") return newest.current;
  const key = (newest.current?.key ?? 0) + 1;
  const source = last?.version === file?.version ? file?.content : undefined;
  if (phase.kind === "checked" && phase !== seen.current.phase) {
    const { result } = phase;
    newest.current = {
      key,
      result,
      source: result.checks.find(({ stepped }) => stepped)?.stepped?.file.text ?? source,
    };
  } else if (last && last.at !== seen.current.at)
    newest.current = { key, result: last.result, source, storedAt: last.at };
  seen.current = { phase, at: last?.at };
  return newest.current;
}

interface Properties {
  readonly session: ExerciseSession;
  readonly isOpen: boolean;
}

function Loaded({ session, isOpen }: Properties): JSX.Element {
  const element = useRef<HTMLElement>(null);
  const shown = useSignal<ShownStep | null>(null);
  const [hasHints, setHasHints] = useState(false);
  const checked = useChecked(session);
  const phase = session.grading.phase.value;
  useLayoutEffect(() => {
    if (!isOpen) return;
    document.documentElement.toggleAttribute("data-workbench", true);
    element.current?.focus();
    return () => document.documentElement.removeAttribute("data-workbench");
  }, [isOpen]);
  useLayoutEffect(() => {
    if (phase.kind !== "checking") return;
    setHasHints(false);
    shown.value = null;
  }, [phase]);
  return (
    <main class="workbench exercise" ref={element} tabIndex={-1} aria-label="Workbench">
      <style>{style}</style>
      <Header session={session} hasHints={hasHints} onHints={() => setHasHints(!hasHints)} />
      <CodePane session={session} shown={shown} />
      <StagePane key={checked?.key} {...{ session, shown, checked }}>
        {isOpen ? <Banners chapter={session.chapter} /> : null}
        {phase.kind === "failed" ? <p class="bad">The check failed: {phase.reason}</p> : null}
        {hasHints ? <Hints session={session} /> : null}
      </StagePane>
    </main>
  );
}

export function Workbench({ session, isOpen }: Properties): JSX.Element | null {
  useEffect(() => session.open(), [session]);
  const isLoaded = session.exercise.file.value !== null && session.grading.state.value?.stageTitles !== undefined;
  return isLoaded ? <Loaded session={session} isOpen={isOpen} /> : null;
}
