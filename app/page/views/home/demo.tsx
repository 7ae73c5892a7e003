/**
 * The home page's demo: a ring of servers that the reader can crash and restart. It animates only while visible, and
 * pauses some time after the last click.
 */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { simulateDemo, describeRoles, servers, type DemoMessage } from "../../model/home-demo";
import { colourOf, serverPositions, serverStyle } from "./demo-server-ring";

/** How many times slower than real time the demo plays. */
const slowdownFactor = 12;
/** How long the demo continues after the last click, in simulated time. */
const playDurationMs = 4000;
/** The cap on the time between two frames, so that the run does not jump after the tab was hidden. */
const maxFrameGapMs = 250;

const prefersReducedMotion = (): boolean => matchMedia("(prefers-reduced-motion: reduce)").matches;

/** A message on its way between the servers with the indexes `from` and `to`. `progress` goes from 0 to 1. */
function MessageInFlight({ from, to, progress }: DemoMessage): JSX.Element {
  const start = serverPositions[from]!;
  const end = serverPositions[to]!;
  const x = start.x + (end.x - start.x) * progress;
  const y = start.y + (end.y - start.y) * progress;
  return (
    <g fill={colourOf(from)} stroke={colourOf(from)}>
      <line x1={start.x} y1={start.y} x2={x} y2={y} stroke-width="0.35" opacity="0.4" />
      <circle cx={x} cy={y} r="1.5" stroke="none" />
    </g>
  );
}

/** The simulated time, which advances while `isPlaying` is true and the element is in the viewport. */
function useSimulatedTime(element: { readonly current: HTMLElement | null }, isPlaying: boolean): number {
  const [atMs, setAtMs] = useState(0);
  useEffect(() => {
    if (!isPlaying) return;
    let frame = 0;
    const tick = (previousFrameTime: number): void => {
      frame = requestAnimationFrame(() => {
        const now = performance.now();
        setAtMs((previousMs) => previousMs + Math.min(now - previousFrameTime, maxFrameGapMs) / slowdownFactor);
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
  }, [isPlaying]);
  return atMs;
}

export function HomeDemo(): JSX.Element {
  const ring = useRef<HTMLDivElement>(null);
  const [run, setRun] = useState(() => simulateDemo([], playDurationMs));
  const [isPlaying, setPlaying] = useState(() => !prefersReducedMotion());
  const atMs = useSimulatedTime(ring, isPlaying);
  useEffect(() => {
    if (atMs >= run.untilMs) setPlaying(false);
  }, [atMs, run]);
  const roles = run.rolesAt(atMs + 1);
  const resume = (faults = run.faults): void => {
    setRun(simulateDemo(faults, atMs + playDurationMs));
    setPlaying(true);
  };
  const crashOrRestart = (serverIndex: number): void => {
    const kind = roles[serverIndex] === "down" ? "restart" : "crash";
    // Two clicks in the same frame still need distinct times.
    const lastFault = run.faults.at(-1);
    const earliestMs = lastFault !== undefined && "atMs" in lastFault ? Number(lastFault.atMs) + 0.001 : 0;
    resume([...run.faults, { kind, node: servers[serverIndex]!, atMs: Math.max(atMs + 0.5, earliestMs) }]);
  };
  return (
    <>
      <div class="first-ring" ref={ring}>
        <svg viewBox="0 0 100 100" aria-hidden="true">
          {run.messagesAt(atMs).map((message, index) => (
            <MessageInFlight key={index} {...message} />
          ))}
        </svg>
        {servers.map((server, serverIndex) => (
          <button
            key={server}
            type="button"
            data-role={roles[serverIndex]}
            style={serverStyle(serverIndex)}
            onClick={() => crashOrRestart(serverIndex)}
          >
            <span class="unseen">{roles[serverIndex] === "down" ? "Restart" : "Crash"}</span> <b>{server}</b>{" "}
            <small>{roles[serverIndex]}</small>
          </button>
        ))}
      </div>
      <p role="status" aria-live={run.faults.length > 0 ? undefined : "off"}>
        {describeRoles(roles)}
      </p>
      <button type="button" class="small first-pause" onClick={() => (isPlaying ? setPlaying(false) : resume())}>
        {isPlaying ? "Pause" : "Play"}
      </button>
    </>
  );
}
