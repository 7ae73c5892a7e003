/** A prediction in presentation mode: counts a show of hands for each choice, then reveals the result. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Question, Settlement } from "../../notebook/prediction";
import { ownKey } from "../state/own-key";
import { isOpen, passOver } from "../state/predictions";
import { Words } from "./words";

/** The counts last as long as the tab: a reload keeps them, and the next lesson begins without them. */
function useHands({ id, choices }: Question): readonly [readonly number[], (at: number, hands: number) => void] {
  const key = ownKey(`hands:${id}`);
  const read = (): readonly number[] => {
    const kept = (sessionStorage.getItem(key) ?? "").split(",");
    return choices.map((_, at) => Number(kept[at]) || 0);
  };
  const [hands, setHands] = useState(read);
  const count = (at: number, number: number): void => {
    const next = hands.with(at, Math.max(0, number));
    setHands(next);
    sessionStorage.setItem(key, next.join(","));
  };
  return [hands, count];
}

/** Enter goes on to the next choice. */
function onEnter({ key, currentTarget }: KeyboardEvent & { readonly currentTarget: HTMLInputElement }): void {
  if (key === "Enter") currentTarget.closest("li")?.nextElementSibling?.querySelector("input")?.focus();
}

export function Hands({ question, settlement }: { question: Question; settlement: Settlement | null }): JSX.Element {
  const [hands, count] = useHands(question);
  const waits = isOpen(question);
  const all = hands.reduce((sum, number) => sum + number, 0);
  return (
    <section class="predict" aria-label="Prediction">
      <p class="predict-question">
        <Words text={question.question} />
      </p>
      <ul class="hands">
        {question.choices.map((choice, at) => (
          <li key={choice} class={!waits && choice === settlement?.right ? "is-right" : ""}>
            <button type="button" onClick={() => count(at, hands[at]! + 1)} aria-label={`Add a hand to: ${choice}`}>
              <b>{at + 1}.</b> <Words text={choice} />
            </button>
            <input
              type="text"
              inputmode="numeric"
              maxLength={4}
              placeholder="0"
              aria-label={`Hands for: ${choice}`}
              value={hands[at] || ""}
              onFocus={({ currentTarget }) => currentTarget.select()}
              onInput={({ currentTarget }) => count(at, Number(currentTarget.value.replaceAll(/\D/g, "")))}
              onKeyDown={onEnter}
            />
            <meter min={0} max={Math.max(1, all)} value={hands[at] ?? 0} aria-hidden="true" />
          </li>
        ))}
      </ul>
      {waits ? (
        <button type="button" class="primary" onClick={() => passOver(question.id)}>
          Show the result
        </button>
      ) : settlement === null ? null : (
        <p class="predict-answered">
          <strong>
            <Words text={settlement.right} />.
          </strong>{" "}
          <Words text={settlement.why} />
        </p>
      )}
    </section>
  );
}
