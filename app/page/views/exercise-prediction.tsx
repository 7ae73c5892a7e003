/** The form for a prediction exercise: a choice, a confidence and a reason, which it writes into the answer's file. */
import type { JSX } from "preact";
import { isSameChoice } from "../../../lib/draw/units";
import { withPredicted, type Predicted } from "../model/predicted";
import { Confidence } from "../output/confidence";
import type { OpenExercise } from "../state/exercise";

interface Properties {
  readonly exercise: OpenExercise;
  readonly choices: readonly string[];
  readonly given: Predicted;
  readonly onCheck: () => void;
}

function ChoiceButton({
  chosen: isSelected,
  onChoose,
  children,
}: {
  chosen: boolean;
  onChoose: () => void;
  children: string;
}): JSX.Element {
  return (
    <button type="button" class={isSelected ? "primary" : ""} aria-pressed={isSelected} onClick={onChoose}>
      {children}
    </button>
  );
}

export function PredictionForm({ exercise, choices, given: values, onCheck }: Properties): JSX.Element {
  const writeField = (name: keyof Predicted, value: string | number): void =>
    exercise.edit(withPredicted(exercise.text.peek(), name, value));
  return (
    <div class="prediction-form">
      <div class="choices" role="group" aria-label="Your answer">
        {choices.map((choice) => (
          <ChoiceButton
            key={choice}
            chosen={isSameChoice(values.prediction, choice)}
            onChoose={() => writeField("prediction", choice)}
          >
            {choice}
          </ChoiceButton>
        ))}
      </div>
      <Confidence
        label="How sure?"
        choices={choices.length}
        chosen={values.confidence}
        onChoose={(percent) => writeField("confidence", percent)}
      />
      <label class="choices">
        <span class="choices-label">Why?</span>
        <input
          type="text"
          placeholder="Your reason, in four words or more"
          value={values.because}
          onInput={({ currentTarget }) => writeField("because", currentTarget.value)}
          onKeyDown={({ key, isComposing }) => key === "Enter" && !isComposing && onCheck()}
        />
      </label>
    </div>
  );
}
