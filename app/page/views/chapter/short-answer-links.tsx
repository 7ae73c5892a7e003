/**
 * Links at the end of a chapter to the short answers (brief notebooks on one question) that build on it, and to the
 * page of all questions.
 */
import type { JSX } from "preact";
import { isShortAnswer } from "../../../course/notebook-ids";
import type { Chapter } from "../../client/course";
import { standaloneChapterId } from "../../state/navigation/address";
import { shortAnswersOf, currentCourse } from "../../state/course/course";
import { addressOf, questionsAddress } from "../../state/navigation/route";

export function RelatedAnswers({ chapter: { id } }: { chapter: Chapter }): JSX.Element | null {
  const answers = shortAnswersOf(currentCourse.value).filter(({ prerequisites }) => prerequisites.includes(id));
  // A single-file export (`standaloneChapterId` is set) has no other pages to link to.
  if (standaloneChapterId !== null || (answers.length === 0 && !isShortAnswer(id))) return null;
  return (
    <nav class="related-answers" aria-label="Short answers">
      {answers.length === 0 ? null : (
        <>
          <h2>Short answers that build on this chapter</h2>
          <ul>
            {answers.map((answer) => (
              <li key={answer.id}>
                <a href={addressOf(answer.id)}>{answer.title}</a>
              </li>
            ))}
          </ul>
        </>
      )}
      <a href={questionsAddress}>All questions</a>
    </nav>
  );
}
