/** The home page's demo, a ring of servers. It animates only while visible, and pauses when left alone. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { firstRun, sentenceFor, servers, type Flight } from "../model/first-run";

/** How many times slower than real time the demo plays. */
const slowness = 12;
/** How long the demo continues after the last click, in simulated time. */
const aheadMs = 4000;
/** The cap on the time between two frames, so that the run does not jump after the tab was hidden. */
const gapMostMs = 250;

/** The servers' positions, in per cent of the picture. */
const places = servers.map((_, place) => {
  const angle = (2 * Math.PI * place) / servers.length;
  return { x: 50 + 37 * Math.sin(angle), y: 50 - 37 * Math.cos(angle) };
});

const colourOf = (place: number): string => `var(--n${place + 1})`;
const isCalm = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

function Message({ from, to, share }: Flight): JSX.Element {
  const [start, end] = [places[from]!, places[to]!];
  const [x, y] = [start.x + (end.x - start.x) * share, start.y + (end.y - start.y) * share];
  return (
    <g fill={colourOf(from)} stroke={colourOf(from)}>
      <line x1={start.x} y1={start.y} x2={x} y2={y} stroke-width="0.35" opacity="0.4" />
      <circle cx={x} cy={y} r="1.5" stroke="none" />
    </g>
  );
}

/** The run's time, which passes while `plays` and the element is in the window. */
function useTime(element: { readonly current: HTMLElement | null }, plays: boolean): number {
  const [atMs, setAtMs] = useState(0);
  useEffect(() => {
    if (!plays) return;
    let frame = 0;
    const tick = (before: number): void => {
      frame = requestAnimationFrame(() => {
        const now = performance.now();
        setAtMs((at) => at + Math.min(now - before, gapMostMs) / slowness);
        tick(now);
      });
    };
    const observer = new IntersectionObserver((entries) => {
      cancelAnimationFrame(frame);
      if (entries.at(-1)!.isIntersecting) tick(performance.now());
    });
    observer.observe(element.current!);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [plays]);
  return atMs;
}

export function FirstRun(): JSX.Element {
  const ring = useRef<HTMLDivElement>(null);
  const [run, setRun] = useState(() => firstRun([], aheadMs));
  const [plays, setPlays] = useState(() => !isCalm());
  const atMs = useTime(ring, plays);
  useEffect(() => {
    if (atMs >= run.untilMs) setPlays(false);
  }, [atMs, run]);
  const roles = run.rolesAt(atMs + 1);
  const goOn = (faults = run.faults): void => {
    setRun(firstRun(faults, atMs + aheadMs));
    setPlays(true);
  };
  const strike = (place: number): void => {
    const kind = roles[place] === "down" ? "restart" : "crash";
    // Two clicks in the same frame still need distinct times.
    const last = run.faults.at(-1);
    const earliest = last !== undefined && "atMs" in last ? Number(last.atMs) + 0.001 : 0;
    goOn([...run.faults, { kind, node: servers[place]!, atMs: Math.max(atMs + 0.5, earliest) }]);
  };
  return (
    <>
      <div class="first-ring" ref={ring}>
        <svg viewBox="0 0 100 100" aria-hidden="true">
          {run.flightsAt(atMs).map((flight, at) => (
            <Message key={at} {...flight} />
          ))}
        </svg>
        {servers.map((server, place) => (
          <button
            key={server}
            type="button"
            data-role={roles[place]}
            style={{ left: `${places[place]!.x}%`, top: `${places[place]!.y}%`, "--own": colourOf(place) }}
            onClick={() => strike(place)}
          >
            <span class="unseen">{roles[place] === "down" ? "Restart" : "Crash"}</span> <b>{server}</b>{" "}
            <small>{roles[place]}</small>
          </button>
        ))}
      </div>
      <p role="status">{sentenceFor(roles)}</p>
      <button type="button" class="small first-pause" onClick={() => (plays ? setPlays(false) : goOn())}>
        {plays ? "Pause" : "Play"}
      </button>
    </>
  );
}
