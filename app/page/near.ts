/**
 * What costs time is made when its reader comes near it: a chapter then opens at once, however long it is. The rest
 * follows when the browser has nothing else to do, so that the browser's own search finds all words.
 */

const acts = new Map<Element, () => void>();
/** What has come near and waits for its turn: each gets a task of its own, so that no key has to wait for all. */
const due: Element[] = [];

const observer = new IntersectionObserver(
  (entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting) continue;
      observer.unobserve(target);
      if (due.push(target) === 1) setTimeout(performDue);
    }
  },
  // Most of a screen in both directions: nobody sees it being made.
  { rootMargin: "700px 0px" },
);

function performDue(): void {
  const element = due.shift()!;
  if (due.length > 0) setTimeout(performDue);
  perform(element);
}

// Paper has no reader who comes near.
addEventListener("beforeprint", () => {
  for (const element of acts.keys()) perform(element);
});

function perform(element: Element): void {
  const act = acts.get(element);
  acts.delete(element);
  observer.unobserve(element);
  act?.();
}

/** Whether the browser was asked to say when it is idle. */
let asked = false;

/** How many things there are that the reader waits for, and what is put off until they are done. */
let awaited = 0;
let hasAwaited = false;
const putOff: (() => void)[] = [];
const putOffAtMostMs = 10_000;

/** Until this is done, or takes very long, nothing is made ahead: a cell that runs has the processor to itself. */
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

/** Not every browser says when it is idle, and one that does may stay silent for a long time. */
export function whenIdle(act: () => void): void {
  if (awaited > 0) putOff.push(act);
  else if ("requestIdleCallback" in globalThis) requestIdleCallback(act, { timeout: 500 });
  else setTimeout(act, 60);
}

/** The same, but only once the reader has run a cell: somebody who only reads does not pay for it. */
export function whenIdleAfterRun(act: () => void): void {
  if (hasAwaited) whenIdle(act);
  else putOff.push(act);
}

/**
 * Does something once: when an element is in view or nearly so, or earlier if the browser is idle. One thing at a time,
 * so that no key has to wait.
 * @returns how to call it off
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
