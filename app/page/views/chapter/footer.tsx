/** The end of a chapter's main path: whether the chapter is done, and where to go on. */
import type { JSX } from "preact";
import { isTourChapter, tourTitle } from "../../../course/tour-passages";
import { isShortAnswer } from "../../../course/notebook-ids";
import { isOptionalChapter } from "../../../course/reading-order";
import { endOfShortCut, followedRouteOf, neighboursOf } from "../../../course/route";
import type { OpenChapter } from "../../state/chapter/chapter";
import { isOnTour, routedCourse } from "../../state/course/chosen-route";
import { chapterOf } from "../../state/course/course";
import { markGoingOn, takeRoute } from "../../state/course/progress";
import { addressOf, eveningAddress } from "../../state/navigation/address";
import { RemainingTasks } from "./remaining-tasks";
import { LabOffers } from "./suggested-lab-stages";

/** The links to what comes before and after the chapter `id` on the reader's route. */
export function ChapterPager({ id }: { id: string }): JSX.Element | null {
  const course = routedCourse.value;
  if (course === null) return null;
  const { previous, next } = neighboursOf(course, id);
  if (previous === undefined && next === undefined) return null;
  const endsShortCut = endOfShortCut(course)?.lab.id === id;
  const isOffRoute = next !== undefined && !followedRouteOf(course).chapters.includes(next);
  const remark = isOffRoute && (isOptionalChapter(next) ? "optional" : "off your route");
  const goOn = (chapter: string): void => (endsShortCut ? takeRoute(null, chapter) : markGoingOn(chapter));
  return (
    <nav class="next-chapter" aria-label="Next and previous chapter">
      {previous === undefined ? (
        <span />
      ) : (
        <a href={addressOf(previous.id)}>
          <small>Previous</small>
          {previous.title}
        </a>
      )}
      {isOnTour.value && isTourChapter(id) ? (
        <a class="to-next" href={eveningAddress}>
          <small>Next (your route)</small>
          {tourTitle}
        </a>
      ) : next === undefined ? null : (
        // `goOn` can change `next`. Without the key, the clicked link would get the new address before it is followed.
        <a key={next.id} class="to-next" href={addressOf(next.id)} onClick={() => goOn(next.id)}>
          <small>{endsShortCut ? "Next (the short cut ends here)" : remark ? `Next (${remark})` : "Next"}</small>
          {next.title}
          {next.question === null ? null : <em>{next.question}</em>}
        </a>
      )}
    </nav>
  );
}

export function ChapterFooter({ chapter, hasExtras }: { chapter: OpenChapter; hasExtras: boolean }): JSX.Element {
  const chapterInfo = chapterOf(chapter.id);
  return (
    <div class="chapter-footer">
      {chapterInfo?.own === false && !isShortAnswer(chapter.id) ? (
        <RemainingTasks chapter={chapter} chapterInfo={chapterInfo} />
      ) : null}
      <ChapterPager id={chapter.id} />
      {hasExtras ? <p class="extras-begin">Everything below is optional</p> : null}
      <LabOffers chapter={chapter} />
    </div>
  );
}
