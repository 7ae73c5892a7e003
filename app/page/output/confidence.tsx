/** How sure a reader is of a prediction, in a chapter's question or an exercise: one scale for both. */
import type { JSX } from "preact";
import { percentsFor } from "../../course/calibration";

interface Properties {
  readonly label: string;
  /** How many answers there are. */
  readonly choices: number;
  /** The chosen confidence in per cent, or 0 for none. Omitted if choosing submits the answer. */
  readonly chosen?: number;
  readonly onChoose: (percent: number) => void;
}

export function Confidence({ label, choices, chosen, onChoose }: Properties): JSX.Element {
  const offered = percentsFor(choices);
  // An exercise's file may hold a value that is not on the scale.
  const steps = [...new Set(chosen ? [...offered, chosen] : offered)].toSorted((one, other) => one - other);
  return (
    <div class="choices" role="group" aria-label="How sure are you?">
      <span class="choices-label">{label}</span>
      {steps.map((step) => (
        <button
          type="button"
          key={step}
          class={step === chosen ? "primary" : ""}
          aria-pressed={chosen === undefined ? undefined : step === chosen}
          onClick={() => onChoose(step)}
        >
          {step === offered[0] ? `${step}% (a guess)` : `${step}%`}
        </button>
      ))}
    </div>
  );
}
