/** The presentation toolbar: the current step, navigation by key or clicker, and a button for the notes window. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { questionOf, settlementOf } from "../../notebook/prediction";
import { stepsOf, type Step } from "../model/steps";
import type { OpenChapter } from "../state/chapter";
import { notesAddress } from "../state/address";
import { elementOf } from "../state/place";
import { onTheWall, openChannel, present, type Shown } from "../state/presenting";
import { go, noteSection, route } from "../state/route";
import { later } from "./later";

const RoomTools = later(async () => (await import("./room")).RoomTools);

/** The navigation keys. Clickers send PageUp and PageDown. */
const turns: Readonly<Record<string, number>> = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };

/** Whether the focused editor, input or player handles this key. Only editors get PageUp and PageDown. */
const isElsewhere = ({ target, key }: KeyboardEvent): boolean =>
  target instanceof HTMLElement &&
  !(key in turns && target.matches(".hands input")) &&
  target.closest(
    key.startsWith("Page")
      ? "dialog[open], .cm-editor"
      : "dialog[open], input, select, textarea, .cm-editor, .player-output",
  ) !== null;

const topOf = (element: Element): number => element.getBoundingClientRect().top;

const wallHeight = (): number => document.querySelector(".presenter")?.getBoundingClientRect().top ?? innerHeight;

const played = new WeakSet<Element>();

/** Starts the run that fills the wall, once, so that a clicker does not pass it unseen. False if there is none. */
function startedRun(): boolean {
  for (const player of document.querySelectorAll(".cells .player-output")) {
    const { top, bottom, height } = player.getBoundingClientRect();
    if (played.has(player) || height === 0 || top < 0 || (bottom > wallHeight() && top > wallHeight() / 4)) continue;
    const view = [...player.querySelectorAll("*")].find(({ shadowRoot }) => shadowRoot !== null)?.shadowRoot;
    const play = view?.querySelector<HTMLButtonElement>('button[aria-label="Play"]:enabled');
    if (!play) continue;
    played.add(player);
    play.click();
    return true;
  }
  return false;
}

/**
 * Scrolls within a section that is taller than the screen: forwards to the first cell or output that is cut off.
 * Returns false if there is nothing left to scroll.
 */
function scrolled(by: number): boolean {
  const height = wallHeight();
  const [most, before] = [0.85 * height, scrollY];
  if (by < 0) {
    scrollBy({ top: -most });
    return scrollY !== before;
  }
  const cells = [...document.querySelectorAll(".cells [data-cell]")];
  const cut = cells.find((cell) => cell.getBoundingClientRect().bottom > height);
  if (cut === undefined) return false;
  // Skip an element that already starts at the top: it is taller than the screen.
  const next = [cut, ...cut.querySelectorAll(".cell-outputs")].map(topOf).find((top) => top > 60);
  // No further than the last cell needs: a question stays on the wall with the picture that it asks about.
  const rest = Math.max(...cells.map((cell) => cell.getBoundingClientRect().bottom)) - height + 20;
  scrollBy({ top: Math.min(most, rest, (next ?? Infinity) - 20) });
  return scrollY !== before;
}

/**
 * Shows what a question held back. A prediction has its result in its own box; the answer to a text comes into view.
 */
function reveal(chapter: OpenChapter, holder: string): void {
  chapter.heldBack.letGo(holder);
  if (chapter.document.cell(holder)?.kind === "markdown")
    requestAnimationFrame(() => elementOf(holder)?.scrollIntoView());
}

const wall = String(Math.random());

/** The chapter's anchors up to the middle of the screen. */
function reachedIn(steps: readonly Step[], at: number): readonly string[] {
  const isReached = (id: string): boolean => {
    const element = elementOf(id);
    return id === route.peek().cell || (element !== null && topOf(element) < innerHeight / 2);
  };
  return steps
    .slice(0, at + 1)
    .flatMap(({ slug, cells }, step) =>
      [`section-${slug}`].concat(cells.filter((id) => step < at || isReached(id)).map((id) => `cell-${id}`)),
    );
}

function shownOf(chapter: OpenChapter, steps: readonly Step[], at: number): Shown {
  const cells = (steps[at]?.cells ?? []).flatMap((id) => chapter.document.cell(id) ?? []);
  return {
    wall,
    chapter: chapter.id,
    step: at,
    steps: steps.map(({ title }) => title),
    reached: reachedIn(steps, at),
    answers: cells.flatMap((cell) => {
      const [question, settlement] = [questionOf(cell), settlementOf(cell)];
      return question === null || settlement === null
        ? []
        : [{ question: question.question, right: settlement.right, why: settlement.why }];
    }),
  };
}

/** Sends this tab's state to the notes window while the tab is visible, and follows that window's navigation. */
function useNotes(chapter: OpenChapter, steps: readonly Step[], at: number): void {
  useEffect(() => {
    const tell = (): void => {
      if (!document.hidden) channel.send({ kind: "shown", shown: shownOf(chapter, steps, at) });
    };
    const channel = openChannel((message) => {
      if (message.kind === "notes") tell();
      if (message.kind === "go" && message.wall === wall) go(onTheWall(message.chapter, message.place));
    });
    const events = ["scroll", "focus", "visibilitychange"];
    for (const event of events) addEventListener(event, tell);
    tell();
    return () => {
      for (const event of events) removeEventListener(event, tell);
      channel.close();
    };
  }, [chapter, steps, at, route.value]);
}

/** Directs a typed digit to a hand count: that of the focused choice, or else the first one on screen. */
function typeHands({ target }: KeyboardEvent): void {
  const isOnTheWall = (row: Element): boolean => topOf(row) > 0 && topOf(row) < innerHeight;
  const clicked = target instanceof Element ? target.closest(".hands li") : null;
  const row = clicked ?? [...document.querySelectorAll(".hands li")].find(isOnTheWall);
  row?.querySelector("input")?.focus();
}

function useKeys(turn: (by: number) => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey || isElsewhere(event)) return;
      if (event.key === "Escape") return present(false);
      if (/^\d$/.test(event.key)) {
        event.stopPropagation();
        return typeHands(event);
      }
      const by = turns[event.key];
      if (by === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      turn(by);
    };
    addEventListener("keydown", onKey, true);
    return () => removeEventListener("keydown", onKey, true);
  });
}

export function Presenter({ chapter }: { chapter: OpenChapter }): JSX.Element {
  const { document: doc } = chapter;
  // Typing changes the notebook, and seldom its steps.
  const text = useComputed(() => JSON.stringify(stepsOf(doc.notebook.value))).value;
  const steps = useMemo(() => JSON.parse(text) as readonly Step[], [text]);
  const { section, cell } = route.value;
  const named = steps.findIndex(({ slug, cells }) => (cell === null ? slug === (section ?? "") : cells.includes(cell)));
  const at = Math.max(0, named);
  const cells = steps[at]?.cells ?? [];
  const holder = [...chapter.heldBack.holders.value.values()].find((id) => cells.includes(id));
  const turn = (by: number): void => {
    if ((by > 0 && startedRun()) || scrolled(by)) return;
    if (by > 0 && holder !== undefined) return reveal(chapter, holder);
    const step = steps[at + by];
    if (step === undefined) return;
    noteSection(chapter.id, step.slug === "" ? null : step.slug);
    route.value = { ...route.peek(), section: step.slug === "" ? null : step.slug, cell: null, text: null };
    scrollTo({ top: 0 });
  };
  useKeys(turn);
  useNotes(chapter, steps, at);
  const shown = cells.map((id) => `[data-cell=${JSON.stringify(id)}]`).join(",");
  return (
    <div class="presenter" role="toolbar" aria-label="Presentation">
      <style>{`[data-presenting] .cells > :not(:is(${shown}, :has(${shown}))){display:none}`}</style>
      <button type="button" class="small" onClick={() => turn(-1)}>
        Previous
      </button>
      <span class="presenter-step" role="status">
        {at + 1} of {steps.length}
      </span>
      <button type="button" class="small" onClick={() => turn(1)}>
        Next
      </button>
      <span class="grow" />
      {steps[at] && <RoomTools chapter={chapter.id} step={steps[at]} />}
      <button type="button" class="small" onClick={() => open(notesAddress, "distlab-notes", "width=600,height=800")}>
        Notes and clock
      </button>
      <button type="button" class="small" onClick={() => present(false)}>
        End
      </button>
    </div>
  );
}
