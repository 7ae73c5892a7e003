/** A prediction in presentation mode: counts a show of hands for each choice, then reveals the result. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Question, PredictionSolution } from "../../notebook/prediction";
import { namespacedKey } from "../state/storage/namespaced-key";
import { awaitsPrediction, skipQuestion } from "../state/course/predictions";
import { InlineMarkdown } from "./inline-markdown";

/**
 * Returns the votes for each choice, and a setter. They are in session storage, so that they survive a reload but not
 * the closing of the tab.
 */
function useVoteCounts({
  id,
  choices,
}: Pick<Question, "id" | "choices">): readonly [readonly number[], (index: number, votes: number) => void] {
  const storageKey = namespacedKey(`hands:${id}`);
  const loadVotes = (): readonly number[] => {
    const storedCounts = (sessionStorage.getItem(storageKey) ?? "").split(",");
    return choices.map((_, index) => Number(storedCounts[index]) || 0);
  };
  const [votes, setVotes] = useState(loadVotes);
  const setVoteCount = (index: number, voteCount: number): void => {
    const nextVotes = votes.with(index, Math.max(0, voteCount));
    setVotes(nextVotes);
    sessionStorage.setItem(storageKey, nextVotes.join(","));
  };
  return [votes, setVoteCount];
}

/** Moves the focus to the next choice's count when Enter is pressed. */
function onEnter({ key, currentTarget }: KeyboardEvent & { readonly currentTarget: HTMLInputElement }): void {
  if (key === "Enter") currentTarget.closest("li")?.nextElementSibling?.querySelector("input")?.focus();
}

/** The choices with their vote counts. Those in `right` are marked. */
export function HandCounts({
  right,
  ...question
}: Pick<Question, "id" | "choices"> & { right: readonly string[] }): JSX.Element {
  const [votes, setVoteCount] = useVoteCounts(question);
  const totalVotes = votes.reduce((sum, voteCount) => sum + voteCount, 0);
  return (
    <ul class="hands">
      {question.choices.map((choice, index) => (
        <li key={choice} class={right.includes(choice) ? "is-right" : ""}>
          <button
            type="button"
            onClick={() => setVoteCount(index, votes[index]! + 1)}
            aria-label={`Add a hand to: ${choice}`}
          >
            <b>{index + 1}.</b> <InlineMarkdown text={choice} />
          </button>
          <input
            type="text"
            inputmode="numeric"
            maxLength={4}
            placeholder="0"
            aria-label={`Hands for: ${choice}`}
            value={votes[index] || ""}
            onFocus={({ currentTarget }) => currentTarget.select()}
            onInput={({ currentTarget }) => setVoteCount(index, Number(currentTarget.value.replaceAll(/\D/g, "")))}
            onKeyDown={onEnter}
          />
          <meter min={0} max={Math.max(1, totalVotes)} value={votes[index] ?? 0} aria-hidden="true" />
        </li>
      ))}
    </ul>
  );
}

/** The question with its vote counts. `settlement` holds the correct answer and its explanation, if they are known. */
export function ShowOfHands({
  question,
  settlement,
}: {
  question: Question;
  settlement: PredictionSolution | null;
}): JSX.Element {
  const isResultHidden = awaitsPrediction(question);
  return (
    <section class="predict" aria-label="Prediction">
      <p class="predict-question">
        <InlineMarkdown text={question.question} />
      </p>
      <HandCounts {...question} right={isResultHidden || settlement === null ? [] : [settlement.right]} />
      {isResultHidden ? (
        <button type="button" class="primary" onClick={() => skipQuestion(question.id)}>
          Show the result
        </button>
      ) : settlement === null ? null : (
        <p class="predict-answered">
          <strong>
            <InlineMarkdown text={settlement.right} />.
          </strong>{" "}
          <InlineMarkdown text={settlement.why} />
        </p>
      )}
    </section>
  );
}
