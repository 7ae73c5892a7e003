/** A problem after its check: each choice's mark in the figure, the reason for one of them, and its run. */
import type { JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { playerModel } from "../../../lib/draw/player/whole-model";
import { noneOfThese } from "../../../lib/course/problems/none-of-these";
import { kindOf, type Marking, type Problem } from "../../../lib/course/problems/problem";
import { PlayerOutput } from "../player/output";
import { Icon } from "../views/common/icons";
import { Choices, Tick, type TickState } from "./choices";

const legend = ["right", "wrong", "missed"] as const;

interface Properties {
  readonly problem: Problem;
  /** Empty if the reader asked to be shown. */
  readonly answer: readonly string[];
  readonly marking: Marking;
}

export function Explanation({ problem, answer, marking: { right, errors } }: Properties): JSX.Element {
  const kind = kindOf(problem.kind);
  const { given } = problem;
  const choices = kind.choices(given);
  const explanations = useMemo(
    () => new Map(choices.map((choice) => [choice, kind.explain(given, choice)])),
    [problem],
  );
  // `offered` lists the choices that get a tab: each of the `errors`. If the answer is right or empty, offer one choice
  // that holds and one that does not, each preferably one that a misconception in `kind.mistakes` gets wrong, since an
  // obvious choice teaches nothing.
  const isMisjudged = (choice: string): boolean =>
    Object.values(kind.mistakes).some((mistake) => mistake.holds(given, choice) !== right.includes(choice));
  const others = choices.filter((choice) => !right.includes(choice) && choice !== noneOfThese);
  const offered =
    answer.length > 0 && errors.length > 0
      ? errors
      : [right, others].flatMap((group) => group.find(isMisjudged) ?? group.slice(0, 1));
  const [current, setCurrent] = useState(offered[0]!);
  const [isPlaying, setPlaying] = useState(false);
  const { why, figure, run } = explanations.get(current)!;
  const model = useMemo(() => isPlaying && run && playerModel(run()), [isPlaying, run]);
  const stateOf = (choice: string): TickState => {
    if (right.includes(choice)) return answer.length === 0 || answer.includes(choice) ? "right" : "missed";
    return answer.includes(choice) ? "wrong" : "empty";
  };
  const states = new Set(choices.map(stateOf));
  return (
    <>
      <div class="problem-tabs" role="group" aria-label="Explanations">
        {[...new Set([...offered, current])].map((choice) => (
          <button type="button" key={choice} aria-pressed={choice === current} onClick={() => setCurrent(choice)}>
            {explanations.get(choice)!.title}
          </button>
        ))}
        <span class="problem-legend" aria-hidden="true">
          {legend
            .filter((state) => states.size > 2 && states.has(state))
            .flatMap((state) => [<Tick key={state} state={state} />, state])}
        </span>
      </div>
      <Choices
        {...{ figure, choices, stateOf, current }}
        label="Explain a choice"
        control="button"
        onChoose={setCurrent}
      />
      <div class="problem-why">
        <p aria-live="polite">{why}</p>
        {run && (
          <button type="button" class="quiet" aria-expanded={isPlaying} onClick={() => setPlaying(!isPlaying)}>
            <Icon name={isPlaying ? "close" : "run"} /> {isPlaying ? "Close the run" : "Play the run"}
          </button>
        )}
      </div>
      {model ? <PlayerOutput key={current} value={model} /> : null}
    </>
  );
}
