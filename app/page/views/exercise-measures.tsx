/** The figures of an answer, each as a chart of the learner's attempts and the par. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { figureOf } from "../../../lib/draw/chart/build";
import { specOf } from "../../../lib/draw/chart/spec";
import { measureChart, measureHistories, measureText } from "../../../lib/grade/feedback/measures";
import type { JsonObject } from "../../notebook/json";
import type { ExerciseResult } from "../client/course";
import { Chart } from "../output/chart";

export function Measures({ result }: { readonly result: ExerciseResult }): JSX.Element {
  const charts = useMemo(
    () =>
      measureHistories(result).map((history) => ({
        text: measureText(history),
        spec: specOf(figureOf("bar", ...measureChart(history))) as unknown as JsonObject,
      })),
    [result],
  );
  return (
    <div class="measures" role="group" aria-label="Your figures">
      {charts.map(({ text, spec }) => (
        <div key={text}>
          <p>{text}</p>
          <Chart spec={spec} mode="vega-lite" description={text}>
            {null}
          </Chart>
        </div>
      ))}
    </div>
  );
}
