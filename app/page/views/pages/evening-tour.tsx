/**
 * "One evening", a short guided route through parts of several chapters: its overview page, and the progress badge,
 * opening and next-step card that those chapters show.
 */
import { Fragment, type ComponentChildren, type JSX } from "preact";
import type { StepPlace } from "../../../course/records/progress";
import type { RouteId } from "../../../course/route";
import { eveningTour, minutesOfStop, type TourLink } from "../../../course/evening-tour";
import { shortCutsIn } from "../../../course/short-cuts";
import { onCallId } from "../../../course/notebook-ids";
import { chapterNumberOf } from "../../client/course";
import { addressOf, eveningAddress } from "../../state/navigation/address";
import { chapterOf, currentCourse } from "../../state/course/course";
import { chooseRoute } from "../../state/course/chosen-route";
import { eveningProgress, goToStep, nextEveningStep } from "../../state/course/evening-tour-progress";
import { takeRoute } from "../../state/course/progress";
import { saveReadingPosition } from "../../state/navigation/reading-position";
import { Icon, ProgressRing } from "../common/icons";
import { EveningResults } from "./evening-tour-results";
import { PlainPage } from "./plain-page";

const { stops } = eveningTour;

/** The URL of a step. Past the last step, the URL of the overview page, which has the closing text. */
const addressOfStep = (step: number): string =>
  stops[step] ? addressOf(stops[step].chapter, stops[step].target) : eveningAddress;

/** Where the reader has stopped in this step; undefined if they have not begun it. */
function placeInStep(step: number): StepPlace | undefined {
  const stop = stops[step];
  const place = stop && chapterOf(stop.chapter)?.progress?.step;
  return place && place.id === stop.id ? place : undefined;
}

/** Going to a step chooses the tour as the reader's route. Going past the last one leaves it. */
function takeStep(step: number, completedStep?: number): void {
  goToStep(step, completedStep);
  if (step < stops.length) takeRoute("tour", stops[step]!.chapter);
  else chooseRoute(null);
}

/** A card that links to a step of the route, with a progress ring. `children` is the caption above the title. */
function StepCard({
  step,
  completedStep,
  children,
}: {
  /** The index in `stops` of the step to go to. */
  step: number;
  /** The index of the step that a click marks as done. */
  completedStep?: number;
  children: ComponentChildren;
}): JSX.Element {
  const doneCount = new Set([...eveningProgress.value.done, ...(completedStep === undefined ? [] : [completedStep])])
    .size;
  const { title = "Finish the evening", description = "See what you have learned, and where to go on." } =
    stops[step] ?? {};
  // The card at the end of a step always leads to the next one's beginning.
  const place = completedStep === undefined ? placeInStep(step) : undefined;
  const onClick = (): void => {
    takeStep(step, completedStep);
    // The chapter opens at its reading position, which a lookup may have moved.
    if (place !== undefined) saveReadingPosition(stops[step]!.chapter, place);
  };
  return (
    <a
      class="continue"
      href={place === undefined ? addressOfStep(step) : addressOf(stops[step]!.chapter)}
      onClick={onClick}
    >
      <ProgressRing
        fraction={doneCount / stops.length}
        size={44}
        label={`${doneCount} of ${stops.length} steps done`}
      />
      <span class="continue-words">
        <small>{children}</small>
        <strong>{title}</strong>
        <em>{description}</em>
      </span>
      <Icon name="arrow" />
    </a>
  );
}

const nameOfStep = (step: number): string => `${eveningTour.title}: step ${step + 1} of ${stops.length}`;

/** What a chapter shows above the first cell of a step. */
export function StartOfStep({ step }: { step: number }): JSX.Element {
  return (
    <div class="evening-opening" role="note" aria-label={nameOfStep(step)}>
      <small>{nameOfStep(step)}</small>
      <p>{stops[step]!.opening}</p>
    </div>
  );
}

/**
 * The card that a chapter shows at the end of a step.
 * @param isHeldBack whether a question hides the step's last cells, which the card would lead the reader past
 */
export function EndOfStep({ step, isHeldBack }: { step: number; isHeldBack: boolean }): JSX.Element {
  const stepName = nameOfStep(step);
  return (
    <nav class="evening-end" aria-label={`${eveningTour.title}: end of step ${step + 1}`}>
      {isHeldBack ? (
        <p class="soft">{stepName} goes on when you answer or skip the question above.</p>
      ) : (
        <StepCard step={step + 1} completedStep={step}>
          {stepName} ends here
        </StepCard>
      )}
      <button type="button" class="link" onClick={() => chooseRoute(null)}>
        Leave the tour and read on
      </button>
    </nav>
  );
}

/** The route's progress, in a chapter's toolbar. */
export function EveningBadge(): JSX.Element {
  return (
    <a class="evening-badge" href={eveningAddress} title={eveningTour.title}>
      <span>{eveningTour.title} · step </span>
      {(eveningProgress.value.current ?? 0) + 1} of {stops.length}
    </a>
  );
}

/** A link of a short cut. Following it chooses that short cut. */
const linkItem = (id: RouteId, { chapter, target, title, description }: TourLink): JSX.Element => (
  <li key={title}>
    <a href={addressOf(chapter, target)} onClick={() => takeRoute(id, chapter)}>
      {title}
    </a>
    . {description}
  </li>
);

/** Where to go on after the evening. */
function WayOn(): JSX.Element {
  const { chapter, title, description } = eveningTour.next;
  return (
    <>
      <a class="continue" href={addressOf(chapter)} onClick={() => takeRoute(null, chapter)}>
        <span class="continue-words">
          <small>After the evening</small>
          <strong>{title}</strong>
          <em>{description}</em>
        </span>
        <Icon name="arrow" />
      </a>
      {shortCutsIn(currentCourse.value?.chapters ?? []).map((shortCut) => (
        <Fragment key={shortCut.title}>
          <h2>{shortCut.title}</h2>
          <ol>{shortCut.links.map((link) => linkItem(shortCut.id, link))}</ol>
        </Fragment>
      ))}
    </>
  );
}

/** The route's overview page. `onMenu` opens the side bar on a narrow screen. */
export function Evening({ onMenu }: { onMenu: () => void }): JSX.Element {
  const { current: currentStep, done: doneSteps } = eveningProgress.value;
  const nextStep = nextEveningStep();
  const minutes = stops.map((stop) => minutesOfStop(stop, currentCourse.value?.chapters ?? []));
  const minutesLeft = minutes.reduce((sum, own, step) => sum + (doneSteps.includes(step) ? 0 : own), 0);
  const isFinished = nextStep < 0;
  return (
    <PlainPage name="evening" title={eveningTour.title} onMenu={onMenu}>
      <p>{isFinished ? `You have finished all ${stops.length} steps.` : eveningTour.summary}</p>
      {isFinished ? (
        <>
          <EveningResults />
          <p>{eveningTour.ending}</p>
          <WayOn />
          <h2>The evening's steps</h2>
        </>
      ) : (
        <StepCard step={nextStep}>
          {nextStep === 0 && !placeInStep(0) ? "Start" : "Continue"} with step {nextStep + 1} · {minutesLeft} minutes to
          go
        </StepCard>
      )}
      <ol>
        {stops.map((stop, step) => (
          <li key={stop.title} aria-current={step === currentStep ? "step" : undefined}>
            <a href={addressOfStep(step)} onClick={() => takeStep(step)}>
              {stop.title}
            </a>
            . {stop.description}
            <small>
              {stop.chapter === onCallId ? "On call" : `Chapter ${chapterNumberOf(stop.chapter)}`} · {minutes[step]} min{" "}
              {doneSteps.includes(step) ? <b>✓ done</b> : null}
            </small>
          </li>
        ))}
      </ol>
      {isFinished ? null : <p>{eveningTour.ending}</p>}
    </PlainPage>
  );
}
