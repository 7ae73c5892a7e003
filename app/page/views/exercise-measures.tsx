/** An answer's measurements as text, and a chart of the learner's attempts. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { measureHistories, measureText } from "../../../lib/grade/feedback/measures";
import type { ExerciseResult } from "../client/course";
import { attemptsChart } from "../model/attempts-chart";
import { Chart } from "../output/chart";

export function Measures({ result }: { readonly result: ExerciseResult }): JSX.Element | null {
  const spec = useMemo(() => attemptsChart(result), [result]);
  const texts = measureHistories(result).map(measureText);
  return spec === null ? null : (
    <div class="measures" role="group" aria-label="Your figures">
      <Chart spec={spec} mode="vega-lite" description={texts.join(". ")}>
        {null}
      </Chart>
      {texts.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </div>
  );
}
