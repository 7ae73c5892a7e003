/**
 * Lazy rendering: expensive content is built when it nears the viewport, so even a long chapter opens at once. The rest
 * is built when the browser is idle, so that find-in-page sees all text.
 */

const acts = new Map<Element, () => void>();
/** Elements near the viewport that await rendering. Each gets its own task, so that input is not blocked. */
const due: Element[] = [];

const observer = new IntersectionObserver(
  (entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting) continue;
      observer.unobserve(target);
      if (due.push(target) === 1) setTimeout(performDue);
    }
  },
  // Most of a screen in both directions, so that rendering happens out of sight.
  { rootMargin: "700px 0px" },
);

function performDue(): void {
  const element = due.shift()!;
  if (due.length > 0) setTimeout(performDue);
  perform(element);
}

// Render everything before printing.
addEventListener("beforeprint", () => {
  for (const element of acts.keys()) perform(element);
});

function perform(element: Element): void {
  const act = acts.get(element);
  acts.delete(element);
  observer.unobserve(element);
  act?.();
}

/** Whether the idle loop is scheduled. */
let asked = false;

/** The number of priority tasks in progress. Idle work waits in `putOff` until they are done. */
let awaited = 0;
let hasAwaited = false;
const putOff: (() => void)[] = [];
const putOffAtMostMs = 10_000;

/** Suspends idle work until `work` settles or times out, so that a running cell has the processor to itself. */
export async function comesFirst(work: Promise<unknown>): Promise<void> {
  awaited += 1;
  hasAwaited = true;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise((resolve) => {
    timer = setTimeout(resolve, putOffAtMostMs);
  });
  await Promise.race([work, late]).catch(() => undefined);
  clearTimeout(timer);
  awaited -= 1;
  if (awaited === 0) for (const act of putOff.splice(0)) whenIdle(act);
}

/** Runs `act` when the browser is idle, with a timeout and a fallback for browsers without `requestIdleCallback`. */
export function whenIdle(act: () => void): void {
  if (awaited > 0) putOff.push(act);
  else if ("requestIdleCallback" in globalThis) requestIdleCallback(act, { timeout: 500 });
  else setTimeout(act, 60);
}

/** Like `whenIdle`, but only after the reader has run a cell, so that reading alone costs nothing. */
export function whenIdleAfterRun(act: () => void): void {
  if (hasAwaited) whenIdle(act);
  else putOff.push(act);
}

/**
 * Runs `act` once: when the element nears the viewport, or earlier if the browser is idle. Actions run one per task, so
 * that input is not blocked.
 * @returns a function that cancels it
 */
export function whenNear(element: Element, act: () => void): () => void {
  acts.set(element, act);
  observer.observe(element);
  if (!asked) {
    asked = true;
    // Not while the page opens.
    setTimeout(() => whenIdle(next), 1000);
  }
  return () => {
    acts.delete(element);
    observer.unobserve(element);
  };
}

function next(): void {
  const [element] = acts.keys();
  asked = element !== undefined;
  if (element === undefined) return;
  whenIdle(next);
  perform(element);
}
