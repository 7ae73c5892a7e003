/**
 * `WayOn` shows the links after a design exercise has passed. A reader who came from a chapter that suggests the
 * exercise gets a link back to that chapter.
 */
import type { JSX } from "preact";
import { neighboursOf } from "../../course/route";
import { chapterNumberOf } from "../client/course";
import { routedCourse } from "../state/course/chosen-route";
import type { ExerciseSession } from "../state/exercises/exercise-session";
import { originAddress } from "../state/navigation/internal-links";
import { addressOf } from "../state/navigation/route";
import { NextLink } from "../views/exercise/check-bar";

interface Origin {
  readonly id: string;
  readonly address: string;
  readonly next: { readonly id: string; readonly title: string };
}

/** The chapter that the reader came from, if it offers an exercise of this one. */
function originOf({ chapter }: ExerciseSession): Origin | undefined {
  const address = originAddress() ?? "";
  const course = routedCourse.value;
  const origin = course?.chapters.find(({ id }) => address.includes(`/${id}.html`));
  if (!course || !origin?.offers?.some(({ exercise }) => exercise.startsWith(`${chapter.id}/`))) return undefined;
  const { next } = neighboursOf(course, origin.id);
  return next && { id: origin.id, address, next };
}

/** Links to the chapter that the reader came from and to the one after it, or else to this chapter's next step. */
export function WayOn({ session }: { session: ExerciseSession }): JSX.Element {
  const origin = originOf(session);
  if (!origin) return <NextLink chapter={session.chapter} cellId={session.cellId} />;
  return (
    <>
      <a href={origin.address}>‹ Back to chapter {chapterNumberOf(origin.id)}</a>
      <a href={addressOf(origin.next.id)}>Next chapter: {origin.next.title} →</a>
    </>
  );
}
