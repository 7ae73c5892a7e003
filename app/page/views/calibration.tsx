/**
 * Calibration: how often the reader's predictions are right at each confidence, as a table and, given enough, a curve.
 */
import type { JSX } from "preact";
import { calibrationInWords, calibrationOf, confidences, type Calibration, type Level } from "../../course/calibration";
import type { SettledPrediction } from "../client/course";

const percent = (share: number): string => `${Math.round(share * 100)}%`;
const shareOf = ({ right, answers }: Level): number => right / answers;

const box = { left: 44, right: 408, top: 14, bottom: 234 };
const xOf = (sure: number): number => box.left + ((sure - 0.2) / 0.82) * (box.right - box.left);
const yOf = (share: number): number => box.bottom - share * (box.bottom - box.top);

function Curve({ curve }: { curve: readonly Level[] }): JSX.Element {
  const points = curve.map((level) => `${xOf(level.sure)},${yOf(shareOf(level))}`).join(" ");
  return (
    <svg class="calibration-curve" viewBox="0 0 420 276" aria-hidden="true">
      {[0, 0.25, 0.5, 0.75, 1].map((share) => (
        <g key={share}>
          <line class="grid" x1={box.left} x2={box.right} y1={yOf(share)} y2={yOf(share)} />
          <text x={box.left - 8} y={yOf(share) + 4} text-anchor="end">
            {percent(share)}
          </text>
        </g>
      ))}
      {confidences.map((sure) => (
        <text key={sure} x={xOf(sure)} y={box.bottom + 18} text-anchor="middle">
          {percent(sure)}
        </text>
      ))}
      <text x={(box.left + box.right) / 2} y={box.bottom + 38} text-anchor="middle">
        how sure you were
      </text>
      <line class="ideal" x1={xOf(0.25)} y1={yOf(0.25)} x2={xOf(0.99)} y2={yOf(0.99)} />
      {curve.map(({ sure, from, to }) => (
        <line key={sure} class="spread" x1={xOf(sure)} x2={xOf(sure)} y1={yOf(from)} y2={yOf(to)} />
      ))}
      <polyline class="mine" points={points} />
      {curve.map((level) => (
        <circle key={level.sure} class="mine" cx={xOf(level.sure)} cy={yOf(shareOf(level))} r="4.5" />
      ))}
    </svg>
  );
}

function Figures({ levels }: Pick<Calibration, "levels">): JSX.Element {
  return (
    <table class="calibration-figures">
      <thead>
        <tr>
          <th scope="col">How sure you were</th>
          <th scope="col">Right</th>
        </tr>
      </thead>
      <tbody>
        {levels.map(({ sure, answers, right }) => (
          <tr key={sure}>
            <th scope="row">{percent(sure)}</th>
            <td>
              {right} of {answers}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function CalibrationOf({ answers }: { answers: readonly SettledPrediction[] }): JSX.Element {
  const calibration = calibrationOf(answers);
  const { levels, curve } = calibration;
  return (
    <section class="calibration" aria-label="How often you are right">
      <p class="calibration-words">{calibrationInWords(calibration)}</p>
      {levels.length === 0 ? null : (
        <div class="calibration-parts">
          {curve.length === 0 ? null : (
            <figure>
              <Curve curve={curve} />
              <figcaption>
                The share that was right. On the dashed line you are as often right as you are sure. A vertical bar
                shows how much chance there is in so few answers.
              </figcaption>
            </figure>
          )}
          <Figures levels={levels} />
        </div>
      )}
    </section>
  );
}
