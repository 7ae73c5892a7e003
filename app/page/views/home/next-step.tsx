/** Where the home page leads on: the reader's place on their route, the page that they last read, and the choice of route. */
import type { JSX } from "preact";
import { settledText } from "../../../../lib/course/grading/complaints";
import { chapterCompletionOf } from "../../../course/completion";
import { eveningTour } from "../../../course/evening-tour";
import { hasEveningTour } from "../../../course/tour-passages";
import { isNumberedChapter } from "../../../course/notebook-ids";
import { placeOf } from "../../../course/place-on-route";
import { finish, followedRouteOf, isFinished, routesOf, type RouteId } from "../../../course/route";
import { routeTitles } from "../../../course/short-cuts";
import { chapterNumberOf, type Chapter, type CourseMap } from "../../client/course";
import { chooseRoute } from "../../state/course/chosen-route";
import { chapterOf, fractionDone, progressLabel } from "../../state/course/course";
import { eveningProgress, nextEveningStep } from "../../state/course/evening-tour-progress";
import { addressOf, eveningAddress } from "../../state/navigation/address";
import { Icon, ProgressRing } from "../common/icons";

const titleOf = ({ id, title }: Chapter): string =>
  isNumberedChapter(id) ? `${chapterNumberOf(id)} · ${title}` : title;

function ChapterCard({ chapter, caption }: { chapter: Chapter; caption: string }): JSX.Element {
  const repair = chapter.exercises.find(({ complaints, passed }) => complaints && !passed);
  const detail = repair ? `${repair.title} · ${settledText(repair.complaints!)}` : chapter.question;
  return (
    <a class="continue" href={addressOf(chapter.id)}>
      {!isNumberedChapter(chapter.id) ? null : (
        <ProgressRing fraction={fractionDone(chapter)} size={44} label={progressLabel(chapter)} />
      )}
      <span class="continue-words">
        <small>{caption}</small>
        <strong>{titleOf(chapter)}</strong>
        {detail === null ? null : <em>{detail}</em>}
      </span>
      <Icon name="arrow" />
    </a>
  );
}

function EveningCard(): JSX.Element {
  const { stops, title } = eveningTour;
  const step = nextEveningStep();
  const isBegun = step > 0 || eveningProgress.value.current !== null;
  return (
    <a class="continue" href={eveningAddress}>
      <span class="continue-words">
        <small>{isBegun ? `Continue with step ${step + 1} of ${stops.length}` : "Start here"}</small>
        <strong>{title}</strong>
        <em>{isBegun ? stops[step]!.title : `A guided tour in ${stops.length} steps. The chapters come after it.`}</em>
      </span>
      <Icon name="arrow" />
    </a>
  );
}

function FinishCard(): JSX.Element {
  return (
    <a class="continue" href={addressOf(finish.chapter, finish.target)}>
      <ProgressRing fraction={1} size={44} label="done" />
      <span class="continue-words">
        <small>You have finished the course</small>
        <strong>{finish.title}</strong>
        <em>Watch your own rules in a storm.</em>
      </span>
      <Icon name="arrow" />
    </a>
  );
}

/** Whether the reader has neither chosen a route nor begun the default, so that the page recommends the tour. */
function isUndecided(course: CourseMap): boolean {
  const { route, latest } = placeOf(course);
  const hasBegun = latest !== undefined || course.route || course.tour?.at || course.tour?.done.length;
  return !hasBegun && route.id === "course" && hasEveningTour(course.chapters);
}

/** Whether the first card is the tour's. */
export const beginsWithTour = (course: CourseMap): boolean =>
  followedRouteOf(course).id === "tour" || isUndecided(course);

/** The card for the reader's place on their route, and the id of the chapter to which it leads. */
function placeCardOf(course: CourseMap): { readonly card: JSX.Element | null; readonly chapter: string | undefined } {
  if (beginsWithTour(course)) {
    const chapter = isUndecided(course) ? undefined : eveningTour.stops[nextEveningStep()]!.chapter;
    return { card: <EveningCard />, chapter };
  }
  const { route, latest, ahead } = placeOf(course);
  const next = ahead.find((chapter) => !chapterCompletionOf(chapter).done);
  if (next === undefined && route.id === "course" && chapterOf(finish.chapter) !== undefined)
    return { card: <FinishCard />, chapter: finish.chapter };
  const chapter = next ?? ahead[0];
  if (chapter === undefined) return { card: null, chapter };
  const isStart = chapter === route.chapters[0] && chapter.progress === null && fractionDone(chapter) === 0;
  const caption = chapter === latest ? "Continue where you left off" : isStart ? "Start here" : "Your next chapter";
  return { card: <ChapterCard chapter={chapter} caption={caption} />, chapter: chapter.id };
}

/** The reader's place on their route and, if it is in another chapter, the page that they last read. */
export function NextStep({ course }: { course: CourseMap }): JSX.Element {
  const { card, chapter } = placeCardOf(course);
  const lastRead = course.leftOff?.chapter === chapter ? undefined : chapterOf(course.leftOff?.chapter ?? "");
  return (
    <>
      {card}
      {lastRead === undefined ? null : (
        <a class="continue is-second" href={addressOf(lastRead.id)}>
          <span class="continue-words">
            <small>You last read</small>
            <strong>{titleOf(lastRead)}</strong>
          </span>
          <Icon name="arrow" />
        </a>
      )}
    </>
  );
}

/** Shows the reader's route, and changes it. Nothing if the course has only one. */
export function RouteSelect({ course }: { course: CourseMap }): JSX.Element | null {
  const routes = routesOf(course.chapters);
  if (routes.length < 2) return null;
  const followed = isUndecided(course) ? "" : followedRouteOf(course).id;
  return (
    <label class="route-select">
      Your route
      <select onChange={({ currentTarget }) => chooseRoute(currentTarget.value as RouteId)}>
        {followed === "" ? (
          <option selected disabled>
            Not chosen yet
          </option>
        ) : null}
        {routes.map((route) => (
          <option key={route.id} value={route.id} selected={route.id === followed} disabled={isFinished(route, course)}>
            {routeTitles[route.id]}
            {isFinished(route, course) ? " (finished)" : ""}
          </option>
        ))}
      </select>
    </label>
  );
}
