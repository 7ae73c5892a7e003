/** The presenter's notes window: a clock, the lesson plan, the steps, and the answers to the questions on screen. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { endOf, lesson, minutesLate, partAfter, partAt, type Part } from "../model/lesson";
import { Words } from "../output/words";
import { ownKey } from "../state/own-key";
import { openChannel, type Shown } from "../state/presenting";

/** The presenting tab's state, and a function that sends it to a part of the plan. */
function useWall(): readonly [Shown | null, (part: Part) => void] {
  const [shown, setShown] = useState<Shown | null>(null);
  const channel = useRef<ReturnType<typeof openChannel>>(null);
  useEffect(() => {
    const opened = openChannel((message) => {
      if (message.kind === "shown") setShown(message.shown);
      // A newer notes window replaces this one, and continues its clock.
      if (message.kind === "notes") close();
    });
    channel.current = opened;
    opened.send({ kind: "notes" });
    return () => opened.close();
  }, []);
  const goTo = ({ at }: Part): void => {
    if (at !== undefined && shown !== null) channel.current?.send({ kind: "go", wall: shown.wall, ...at });
  };
  return [shown, goTo];
}

/** A clock that was started longer ago belongs to another lesson. */
const lessonMsMax = 5 * 60 * 60 * 1000;

/** The seconds since the lesson began, which persist when the window is reopened, and a reset function. */
function useClock(): readonly [number, () => void] {
  const key = ownKey("lesson-began");
  const [now, setNow] = useState(() => Date.now());
  const [begun, setBegun] = useState(() => {
    const kept = Number(localStorage.getItem(key));
    return now - kept < lessonMsMax ? kept : now;
  });
  useEffect(() => localStorage.setItem(key, String(begun)), [begun]);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return [Math.max(0, Math.floor((now - begun) / 1000)), () => setBegun(Date.now())];
}

function Pace({ late }: { late: number }): JSX.Element {
  const minutes = `${Math.abs(late)} minute${Math.abs(late) === 1 ? "" : "s"}`;
  return (
    <strong class={late > 0 ? "bad" : ""}>
      {late === 0 ? "On time" : `${minutes} ${late > 0 ? "late" : "early"}`}
    </strong>
  );
}

function Plan({
  now,
  minutes,
  onGo,
}: {
  now: Part | undefined;
  minutes: number;
  onGo: (part: Part) => void;
}): JSX.Element {
  const next = now === undefined ? undefined : partAfter(now);
  return (
    <details class="notes-plan" open={now !== undefined}>
      <summary>The ninety-minute plan</summary>
      {now === undefined ? null : (
        <p class="notes-now">
          <Pace late={minutesLate(now, minutes)} />
          {next === undefined ? null : (
            <button type="button" class="primary" onClick={() => onGo(next)}>
              Next, at minute {next.from}: {next.title}
            </button>
          )}
        </p>
      )}
      <ul>
        {lesson.map((part) => (
          <li key={part.from} class={part === now ? "is-now" : ""}>
            <span>
              {part.from}–{endOf(part)}
            </span>
            {part.at === undefined ? (
              part.title
            ) : (
              <button type="button" class="link" onClick={() => onGo(part)}>
                {part.title}
              </button>
            )}
            {part === now ? <p>{part.ask}</p> : null}
          </li>
        ))}
      </ul>
    </details>
  );
}

export function Notes(): JSX.Element {
  const [shown, goTo] = useWall();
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
      {shown === null ? (
        <p>Nothing is being presented. Open a chapter, and choose Present in its menu (⋯).</p>
      ) : (
        <>
          <Plan now={partAt(shown.chapter, shown.reached)} minutes={seconds / 60} onGo={goTo} />
          {shown.answers.map(({ question, right, why }) => (
            <section key={question}>
              <p>
                <Words text={question} />
              </p>
              <p>
                <strong>
                  <Words text={right} />.
                </strong>{" "}
                <Words text={why} />
              </p>
            </section>
          ))}
          <ol>
            {shown.steps.map((title, at) => (
              <li key={`${at} ${title}`} aria-current={at === shown.step ? "step" : undefined}>
                {title}
              </li>
            ))}
          </ol>
        </>
      )}
    </main>
  );
}
