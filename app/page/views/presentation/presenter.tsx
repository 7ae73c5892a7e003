/** The presentation toolbar: the current step, navigation by key or clicker, and a button for the notes window. */
import { useComputed } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { outline } from "../../../notebook/outline";
import { presentationStepsOf, type PresentationStep } from "../../model/presentation-steps";
import type { OpenChapter } from "../../state/chapter/chapter";
import { notesAddress } from "../../state/navigation/address";
import { currentReadingPosition } from "../../state/navigation/reading-position";
import { setPresenting } from "../../state/navigation/presenting";
import { setSectionInUrl, route } from "../../state/navigation/route";
import { lazyComponent } from "../common/lazy-component";
import { Clicker } from "./clicker";
import { blurClickedButton } from "./keys";
import { ResetControls } from "./reset-controls";
import { tellNotesOfEnd, useNotesChannel } from "./use-notes-channel";
import { usePresentationKeys } from "./use-presentation-keys";

const ClassroomTools = lazyComponent(async () => (await import("./classroom-tools")).ClassroomTools);

/** Shows the whole chapter again, at the cell that was on the projector. */
function endPresentation(): void {
  const cell = currentReadingPosition()?.cell;
  setPresenting(false);
  tellNotesOfEnd();
  if (cell !== undefined) route.value = { ...route.peek(), section: null, cell, text: null, isStep: false };
}

/** Takes the focus from the button, even after a key press, so that Space moves the presentation. */
function openNotes({ currentTarget }: MouseEvent): void {
  (currentTarget as HTMLElement).blur();
  open(notesAddress, "distlab-notes", "width=600,height=800");
}

/** Follows a link that names no step: one to a subsection, or to a place in an earlier release. */
async function goToLinkedCell(chapter: OpenChapter): Promise<void> {
  const link = route.peek();
  const notebook = chapter.document.notebook.peek();
  const anchor = link.section === null ? `cell-${link.cell}` : `section-${link.section}`;
  const cell =
    outline(notebook).find(({ slug }) => slug === link.section)?.cellId ??
    (await (await import("../../model/earlier-versions")).cellAtAnchor(chapter.id, anchor, notebook));
  if (cell !== null && route.peek() === link) route.value = { ...link, section: null, cell };
}

/** Whether a step is a *Going deeper* section that the teacher has not opened. */
const isFoldedDeeperStep = (step: PresentationStep | undefined): boolean =>
  step !== undefined && document.getElementById(`deeper-${step.cells[0]}`)?.hasAttribute("open") === false;

/** Covers what the room is not to see yet, from `Clicker.curtainTop` down. */
function Curtain({ clicker }: { clicker: Clicker }): JSX.Element | null {
  useEffect(() => clicker.watch(), [clicker]);
  // The mouse or typing lifts the curtain. Each navigation brings it back.
  useEffect(() => clicker.setInUse(true), [route.value]);
  const top = clicker.curtainTop.value;
  return top === null ? null : <div class="curtain" style={{ top: `${top}px` }} />;
}

export function Presenter({ chapter }: { chapter: OpenChapter }): JSX.Element {
  const { document: doc } = chapter;
  // Serialised, so that typing in a cell re-renders the toolbar only if the steps change.
  const stepsJson = useComputed(() => JSON.stringify(presentationStepsOf(doc.notebook.value))).value;
  const steps = useMemo(() => JSON.parse(stepsJson) as readonly PresentationStep[], [stepsJson]);
  const { section, cell } = route.value;
  const routeStepIndex = steps.findIndex(({ slug, cells }) =>
    cell === null ? slug === (section ?? "") : cells.includes(cell),
  );
  useEffect(() => void (routeStepIndex < 0 && goToLinkedCell(chapter)), [chapter, section, cell]);
  const stepIndex = Math.max(0, routeStepIndex);
  const cells = steps[stepIndex]?.cells ?? [];
  const clicker = useMemo(() => new Clicker(chapter), [chapter]);
  // The `scrollY` at which each step was left, by step index. Going back restores it, which undoes one press too many.
  const scrollYByStep = useMemo(() => new Map<number, number>(), [chapter]);
  const advance = (direction: number): void => {
    // The address slide covers the lesson, which must not move unseen.
    const addressSlide = document.querySelector<HTMLDialogElement>(".address-slide[open]");
    if (addressSlide !== null) return addressSlide.close();
    // A press first plays, answers or scrolls within the step. Only at its end does it move to another step.
    if (clicker.press(direction)) return;
    let nextIndex = stepIndex + direction;
    while (isFoldedDeeperStep(steps[nextIndex])) nextIndex += direction;
    const step = steps[nextIndex];
    if (step === undefined) return;
    scrollYByStep.set(stepIndex, scrollY);
    setSectionInUrl(chapter.id, step.slug === "" ? null : step.slug);
    route.value = {
      ...route.peek(),
      section: step.slug === "" ? null : step.slug,
      cell: null,
      text: null,
      // With `isStep`, scroll-position.ts leaves the scrolling to the lines below.
      isStep: true,
    };
    scrollTo({ top: 0 });
    if (direction < 0)
      requestAnimationFrame(() => scrollTo({ top: scrollYByStep.get(nextIndex) ?? 0, behavior: "instant" }));
  };
  usePresentationKeys(advance, endPresentation);
  useNotesChannel(chapter, steps, stepIndex, advance);
  const visibleCellsSelector = cells.map((id) => `[data-cell=${JSON.stringify(id)}]`).join(",");
  return (
    <div class="presenter" role="toolbar" aria-label="Presentation" onClickCapture={blurClickedButton}>
      <style>{`[data-presenting] .cells > :not(:is(${visibleCellsSelector}, :has(${visibleCellsSelector}))){display:none}`}</style>
      <Curtain clicker={clicker} />
      <button type="button" class="small" onClick={() => advance(-1)}>
        Previous
      </button>
      <span class="presenter-step" role="status">
        {stepIndex + 1} of {steps.length}
      </span>
      <button type="button" class="small" onClick={() => advance(1)}>
        Next
      </button>
      <span class="grow" />
      <ResetControls chapter={chapter} />
      {steps[stepIndex] && <ClassroomTools chapter={chapter.id} title={steps[0]!.title} step={steps[stepIndex]} />}
      <button type="button" class="small" onClick={openNotes}>
        Notes and clock
      </button>
      <button type="button" class="small" onClick={endPresentation}>
        End
      </button>
    </div>
  );
}
