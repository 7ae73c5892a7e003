/** A generated problem's answer in the presenter's notes, with the reason for each choice. Loaded lazily. */
import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { problemIn } from "../../../lib/problems/link";
import { kindOf, mark } from "../../../lib/problems/problem";

function answerTo(fragment: string): JSX.Element {
  const problem = problemIn(fragment);
  const [kind, { given }] = [kindOf(problem.kind), problem];
  return (
    <section>
      <p>{kind.ask(given).title}</p>
      <p>
        <strong>{mark(problem, []).claim}</strong>
      </p>
      <ul>
        {kind.choices(given).map((choice) => (
          <li key={choice}>
            <b>{choice}:</b> {kind.explain(given, choice).why}
          </li>
        ))}
      </ul>
    </section>
  );
}

export const ProblemAnswer = ({ fragment }: { fragment: string }): JSX.Element =>
  useMemo(() => answerTo(fragment), [fragment]);
