/** The first page's offer of "Five minutes on return". It shows nothing while no question is due. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { currentCourse } from "../state/course/course";
import { reviewAddress } from "../state/navigation/address";
import { Icon } from "../views/common/icons";
import { loadDueQuestions } from "./attempts";
import { useReviewDay } from "./use-review-day";

export function ReviewLink(): JSX.Element | null {
  const [count, setCount] = useState(0);
  const day = useReviewDay();
  // The course is loaded again after an import.
  useEffect(() => {
    loadDueQuestions().then(
      ({ length }) => setCount(length),
      () => setCount(0),
    );
  }, [currentCourse.value, day]);
  if (count === 0) return null;
  return (
    <a class="continue is-second" href={reviewAddress}>
      <span class="continue-words">
        <small>Five minutes on return</small>
        <strong>{count === 1 ? "One question" : `${count} questions`} on what you missed</strong>
      </span>
      <Icon name="arrow" />
    </a>
  );
}
