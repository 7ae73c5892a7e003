/** The presenter's notes window: a clock, the lesson plan, the steps, and the answers to the questions on screen. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { messageOf } from "../../../../lib/base/text/error-message";
import { counted } from "../../../../lib/base/text/plural";
import { showSolution } from "../../client/course";
import { endMinuteOf, lessonFor, minutesLate, partAfter, partAt, type LessonPart } from "../../model/lesson-plans";
import { InlineMarkdown } from "../../output/inline-markdown";
import { namespacedKey } from "../../state/storage/namespaced-key";
import { openPresentationChannel, type PresentationState } from "../../state/navigation/presenting";
import { lazyComponent } from "../common/lazy-component";
import { directionOf } from "./keys";

const ProblemAnswer = lazyComponent(async () => (await import("../../practice/problem-answer")).ProblemAnswer);

/**
 * Returns the state of the tab that is presenting, and a function that navigates that tab to a part of the lesson plan.
 * A "notes" message says that a notes window has opened, and requests the state. "shown" carries the state. "go"
 * navigates the tab whose id is `wall`.
 */
function usePresentingTab(): readonly [PresentationState | null, (part: LessonPart) => void] {
  const [presentation, setPresentation] = useState<PresentationState | null>(null);
  const channel = useRef<ReturnType<typeof openPresentationChannel>>(null);
  useEffect(() => {
    const newChannel = openPresentationChannel((message) => {
      if (message.kind === "shown") setPresentation(message.shown);
      if (message.kind === "ended") setPresentation((shown) => (shown?.wall === message.wall ? null : shown));
      // A newer notes window replaces this one, and continues its clock.
      if (message.kind === "notes") close();
    });
    channel.current = newChannel;
    newChannel.send({ kind: "notes" });
    return () => newChannel.close();
  }, []);
  // After a click in this window, the clicker's keys arrive here. Space never presses the button that has the focus.
  useEffect(() => {
    const forward = (event: KeyboardEvent): void => {
      const direction = directionOf(event, true);
      if (direction === undefined || presentation === null) return;
      event.preventDefault();
      channel.current?.send({ kind: "advance", wall: presentation.wall, direction });
    };
    // Firefox presses a button when Space is released.
    const cancelSpace = (event: KeyboardEvent): void => {
      if (event.key === " " && presentation !== null) event.preventDefault();
    };
    addEventListener("keydown", forward);
    addEventListener("keyup", cancelSpace);
    return () => {
      removeEventListener("keydown", forward);
      removeEventListener("keyup", cancelSpace);
    };
  }, [presentation?.wall]);
  const goTo = ({ target }: LessonPart): void => {
    if (target !== undefined && presentation !== null)
      channel.current?.send({ kind: "go", wall: presentation.wall, ...target });
  };
  return [presentation, goTo];
}

/** A stored start time that is older than this belongs to a previous lesson, and is ignored. */
const maxLessonMs = 5 * 60 * 60 * 1000;

/** The seconds since the lesson began, which persist when the window is reopened, and a reset function. */
function useClock(): readonly [number, () => void] {
  const storageKey = namespacedKey("lesson-began");
  const [now, setNow] = useState(() => Date.now());
  const [startTime, setStartTime] = useState(() => {
    const storedStartTime = Number(localStorage.getItem(storageKey));
    return now - storedStartTime < maxLessonMs ? storedStartTime : now;
  });
  useEffect(() => localStorage.setItem(storageKey, String(startTime)), [startTime]);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return [Math.max(0, Math.floor((now - startTime) / 1000)), () => setStartTime(Date.now())];
}

/** Says how far the lesson is behind its plan. A negative delay means that it is ahead. */
function Pace({ delayMinutes }: { delayMinutes: number }): JSX.Element {
  const minutes = counted(Math.abs(delayMinutes), "minute");
  return (
    <strong class={delayMinutes > 0 ? "bad" : ""}>
      {delayMinutes === 0 ? "On time" : `${minutes} ${delayMinutes > 0 ? "late" : "early"}`}
    </strong>
  );
}

/** Shows an exercise's solution on request. A site or a handout has it only if the teacher has published it. */
function Solution({ exercise }: { exercise: string }): JSX.Element {
  const [shown, setShown] = useState<JSX.Element | null>(null);
  const show = (): Promise<void> =>
    showSolution(exercise).then(
      (solution) => setShown(<pre>{solution?.content}</pre>),
      (error: unknown) => setShown(<p role="status">{messageOf(error)}</p>),
    );
  return (
    shown ?? (
      <p>
        <button type="button" class="small" onClick={show}>
          Show the solution
        </button>
      </p>
    )
  );
}

function LessonPlan({
  shownPart,
  chapter,
  minutes,
  onGo,
}: {
  shownPart: LessonPart | undefined;
  /** The chapter that is shown. */
  chapter: string;
  /** The time since the lesson began. */
  minutes: number;
  /** Navigates the presenting tab to a part of the plan. */
  onGo: (part: LessonPart) => void;
}): JSX.Element {
  const lesson = lessonFor(chapter);
  const isInLesson = lesson.some(({ target }) => target?.chapter === chapter);
  // `lastPart` outlasts `shownPart`: a break does not navigate the presenting tab, and one press too many leads to a
  // section that the plan skips, where the teacher still needs *Next*. Leaving the plan's chapters clears it.
  const [lastPart, setLastPart] = useState(shownPart);
  useEffect(() => setLastPart((last) => shownPart ?? (isInLesson ? last : undefined)), [shownPart, isInLesson]);
  const goTo = (part: LessonPart): void => {
    setLastPart(part);
    onGo(part);
  };
  const currentPart = lesson.find((part) => part === lastPart);
  const nextPart = currentPart === undefined ? undefined : partAfter(currentPart);
  return (
    <details class="notes-plan" open={isInLesson}>
      <summary>The ninety-minute plan</summary>
      {currentPart === undefined ? null : (
        <p class="notes-now">
          <Pace delayMinutes={minutesLate(currentPart, minutes)} />
          {nextPart === undefined ? null : (
            <button type="button" class="primary" onClick={() => goTo(nextPart)}>
              Next, at minute {nextPart.startMinute}: {nextPart.title}
            </button>
          )}
        </p>
      )}
      <ul>
        {lesson.map((part) => (
          <li key={part.startMinute} class={part === currentPart ? "is-now" : ""}>
            <span>
              {part.startMinute}–{endMinuteOf(part)}
            </span>
            <button type="button" class="link" onClick={() => goTo(part)}>
              {part.title}
            </button>
            {part === currentPart ? <p>{part.instructions}</p> : null}
            {part === currentPart && part.exercise !== undefined ? <Solution exercise={part.exercise} /> : null}
          </li>
        ))}
      </ul>
    </details>
  );
}

/** The notes window. `presentation.reached` lists the sections and cells that have been shown so far. */
export function Notes(): JSX.Element {
  const [presentation, goTo] = usePresentingTab();
  const [seconds, reset] = useClock();
  useEffect(() => {
    document.title = "Notes · distlab";
  }, []);
  return (
    <main class="notes" id="main">
      <p class="notes-clock">
        <span role="timer">
          {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, "0")}
        </span>{" "}
        <button type="button" class="small" onClick={reset}>
          Reset
        </button>
      </p>
      {presentation === null ? (
        <p>Nothing is being presented. Open a chapter, and choose Present in its menu (⋯).</p>
      ) : (
        <>
          <LessonPlan
            shownPart={partAt(presentation.chapter, presentation.reached)}
            chapter={presentation.chapter}
            minutes={seconds / 60}
            onGo={goTo}
          />
          {presentation.answers.map(({ question, right, why }) => (
            <section key={question}>
              <p>
                <InlineMarkdown text={question} />
              </p>
              <p>
                <strong>
                  <InlineMarkdown text={right} />.
                </strong>{" "}
                <InlineMarkdown text={why} />
              </p>
            </section>
          ))}
          {presentation.problems.map((fragment) => (
            <ProblemAnswer key={fragment} fragment={fragment} />
          ))}
          <ol>
            {presentation.steps.map((title, index) => (
              <li key={`${index} ${title}`} aria-current={index === presentation.step ? "step" : undefined}>
                {title}
              </li>
            ))}
          </ol>
        </>
      )}
    </main>
  );
}
