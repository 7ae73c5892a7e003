/** `useNotesChannel`, which `Presenter` calls, connects the presenting tab with the notes window (notes.tsx). */
import { useLayoutEffect } from "preact/hooks";
import { questionOf, predictionSolutionOf } from "../../../notebook/prediction";
import type { PresentationStep } from "../../model/presentation-steps";
import type { OpenChapter } from "../../state/chapter/chapter";
import {
  presenting,
  presentationAddress,
  openPresentationChannel,
  type PresentationState,
} from "../../state/navigation/presenting";
import { findCellElement } from "../../state/navigation/reading-position";
import { navigateTo, route } from "../../state/navigation/route";
import { boxOf, findBlocks, problemsIn } from "./measure-blocks";

/** Identifies this tab in messages. Their field for it is `wall`, since this tab is projected on the wall. */
const tabId = String(Math.random());

/**
 * The anchors (`section-…`, `cell-…`) from the chapter's start down to the middle of the screen. The notes window uses
 * them to find the current part of the lesson plan.
 */
function reachedAnchors(steps: readonly PresentationStep[], stepIndex: number): readonly string[] {
  const isReached = (id: string): boolean => {
    const element = findCellElement(id);
    return id === route.peek().cell || (element !== null && boxOf(element).top < innerHeight / 2);
  };
  return steps
    .slice(0, stepIndex + 1)
    .flatMap(({ slug, cells }, step) =>
      [`section-${slug}`].concat(cells.filter((id) => step < stepIndex || isReached(id)).map((id) => `cell-${id}`)),
    );
}

/** The state for the notes window. `problems` are the step's practice problems, and `answers` solves its questions. */
function presentationStateOf(
  chapter: OpenChapter,
  steps: readonly PresentationStep[],
  stepIndex: number,
): PresentationState {
  const cells = (steps[stepIndex]?.cells ?? []).flatMap((id) => chapter.document.cell(id) ?? []);
  return {
    wall: tabId,
    chapter: chapter.id,
    step: stepIndex,
    steps: steps.map(({ title }) => title),
    reached: reachedAnchors(steps, stepIndex),
    problems: problemsIn(findBlocks()),
    answers: cells.flatMap((cell) => {
      const question = questionOf(cell);
      const solution = predictionSolutionOf(cell);
      return question === null || solution === null
        ? []
        : [{ question: question.question, right: solution.right, why: solution.why }];
    }),
  };
}

export function tellNotesOfEnd(): void {
  const channel = openPresentationChannel(() => {});
  channel.send({ kind: "ended", wall: tabId });
  channel.close();
}

/**
 * Sends this tab's state to the notes window while the tab is visible, and follows that window's navigation. A "notes"
 * message requests the state, "shown" carries it, and "advance" and "go" move the tab whose id is `wall`.
 */
export function useNotesChannel(
  chapter: OpenChapter,
  steps: readonly PresentationStep[],
  stepIndex: number,
  advance: (direction: number) => void,
): void {
  // `useEffect` would run a frame later, and a key within that frame would advance from the previous step.
  useLayoutEffect(() => {
    const sendState = (): void => {
      // The scrolling at the end of a presentation can come before this effect is cleaned up.
      if (!document.hidden && presenting.peek())
        channel.send({ kind: "shown", shown: presentationStateOf(chapter, steps, stepIndex) });
    };
    const channel = openPresentationChannel((message) => {
      if (message.kind === "notes") sendState();
      if (message.kind === "advance" && message.wall === tabId) advance(message.direction);
      if (message.kind === "go" && message.wall === tabId)
        navigateTo(presentationAddress(message.chapter, message.place));
    });
    // "focusin" reports a new problem, which takes the focus.
    const events = ["scroll", "focus", "focusin", "keyup", "visibilitychange"];
    for (const event of events) addEventListener(event, sendState);
    // A `ResizeObserver` fires once at the start, which sends the first state, and again when a problem has loaded.
    const observer = new ResizeObserver(sendState);
    observer.observe(document.querySelector(".cells") ?? document.body);
    return () => {
      observer.disconnect();
      for (const event of events) removeEventListener(event, sendState);
      channel.close();
    };
  }, [chapter, steps, stepIndex, route.value]);
}
