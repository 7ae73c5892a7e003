/** The buttons with which a reader says how sure they are of a prediction, in a chapter's question or an exercise. */
import type { JSX } from "preact";
import { confidencePercentsFor } from "../../course/confidence-calibration";

interface Properties {
  readonly label: string;
  /** The number of possible answers, which determines the lowest confidence: that of a guess. */
  readonly choiceCount: number;
  /** The chosen confidence in per cent, or 0 for none. Omitted if choosing submits the answer. */
  readonly selectedPercent?: number;
  readonly onChoose: (percent: number) => void;
}

export function ConfidencePicker({ label, choiceCount, selectedPercent, onChoose }: Properties): JSX.Element {
  const scale = confidencePercentsFor(choiceCount);
  // An exercise's file may hold a value that is not on the scale.
  const percents = [...new Set(selectedPercent ? [...scale, selectedPercent] : scale)].toSorted((a, b) => a - b);
  return (
    <div class="choices" role="group" aria-label="How sure are you?">
      <span class="choices-label">{label}</span>
      {percents.map((percent) => (
        <button
          type="button"
          key={percent}
          class={percent === selectedPercent ? "primary" : ""}
          aria-pressed={selectedPercent === undefined ? undefined : percent === selectedPercent}
          onClick={() => onChoose(percent)}
        >
          {percent === scale[0] ? `${percent}% (a guess)` : `${percent}%`}
        </button>
      ))}
    </div>
  );
}
