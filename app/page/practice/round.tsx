/**
 * A round of problems in a chapter: `roundLengthOf(kind)` problems or incidents of one kind. The reader's place follows
 * from the saved answers, so a reader who returns finds the same problem.
 */
import type { ComponentChildren, JSX } from "preact";
import { useMemo, useState } from "preact/hooks";
import { complaintOf, type Complaint } from "../../../lib/course/problems/incidents/incident-kinds";
import type { ProblemKind } from "../../../lib/course/problems/kind";
import { kinds } from "../../../lib/course/problems/kinds";
import { problemAfter, problemLike, roundLengthOf, type Problem } from "../../../lib/course/problems/problem";
import type { PracticeAttempt } from "../../course/api-types";
import { presenting } from "../state/navigation/presenting";
import { attempts } from "./attempts";
import { ProblemCard } from "./card";
import { Frame, type Progress } from "./card-frame";
import { isSameProblem, keepOpenCase, openCaseAt } from "./incident/saved-case";

export { loadAttempts as ready } from "./attempts";

/** @param children the fallback for a kind that this page does not have */
export function Round({ id, children }: { id: string; children: ComponentChildren }): JSX.Element {
  const kind = complaintOf(id) ?? kinds.find((known) => known.id === id);
  return kind === undefined ? <>{children}</> : <KnownRound key={`${id} ${presenting.value}`} kind={kind} />;
}

function RoundEnd({
  noun,
  progress,
  takesFocus,
  onRestart,
}: {
  noun: "Case" | "Problem";
  progress: Progress;
  takesFocus: boolean;
  onRestart: () => void;
}): JSX.Element {
  const solved = progress.results.filter(Boolean).length;
  const isPerfect = solved === progress.length;
  const title = presenting.value ? "That was the round." : `You solved ${solved} of ${progress.length}.`;
  return (
    <Frame
      name="Problem"
      label="Work it out"
      remark="The round is over."
      isRight={isPerfect || undefined}
      progress={presenting.value ? undefined : progress}
      {...{ title, takesFocus }}
    >
      {presenting.value ? null : (
        <p class="problem-setting">
          {isPerfect
            ? noun === "Case"
              ? "Another round has other cases, and may have other causes."
              : "The round had a problem for each of the usual mistakes, so you can go on."
            : "A day after a miss, the course’s first page offers you a new problem like it."}
        </p>
      )}
      <footer>
        <button type="button" onClick={onRestart}>
          Another round
        </button>
      </footer>
    </Frame>
  );
}

/**
 * `answers` without the last, if that is the diagnosis of an incident that the reader has not left yet. The round then
 * reopens that incident, whose card calls `onAnswer` again.
 */
function withoutOpenCase(kind: string, answers: readonly PracticeAttempt[]): readonly PracticeAttempt[] {
  const open = openCaseAt(kind);
  if (open === undefined) return answers;
  if (isSameProblem({ kind, given: answers.at(-1)?.given }, open.problem)) return answers.slice(0, -1);
  // The round has gone on elsewhere, or its answers were deleted.
  keepOpenCase(kind, null);
  return answers;
}

function KnownRound({ kind }: { kind: ProblemKind | Complaint }): JSX.Element {
  const length = roundLengthOf(kind);
  const noun = "cases" in kind ? "Case" : "Problem";
  const own = presenting.value ? [] : attempts.value.filter(({ id, isInRound }) => id === kind.id && isInRound);
  const marksOf = (answers: readonly PracticeAttempt[]): readonly boolean[] => answers.map(({ isRight }) => isRight);
  const [resultsHere, setResults] = useState(() => marksOf(withoutOpenCase(kind.id, own)));
  // The saved answers count. They differ from this tab's if the reader has answered in another tab first.
  const results = resultsHere.map((isRight, index) => own[index]?.isRight ?? isRight);
  const allResults = own.length > results.length ? marksOf(own) : results;
  /** How many problems came before the one that is shown; null at the end of a round. */
  const placeAfter = (count: number): number | null => (count > 0 && count % length === 0 ? null : count);
  const [place, setPlace] = useState(placeAfter(results.length));
  /** A problem that the reader asked for after a miss. It does not count towards the round. */
  const [extra, setExtra] = useState<Problem | null>(null);
  const [takesFocus, setTakesFocus] = useState(false);
  const problem = useMemo(() => (place === null ? null : problemAfter(kind, place, own)), [place]);
  const goTo = (next: number | null): void => {
    setResults(allResults);
    setPlace(next);
    setExtra(null);
    setTakesFocus(true);
  };
  if (problem === null || place === null)
    return (
      <RoundEnd
        noun={noun}
        progress={{ length, results: results.slice(-length) }}
        takesFocus={takesFocus}
        onRestart={() => goTo(allResults.length)}
      />
    );
  const shown = extra ?? problem;
  return (
    <ProblemCard
      key={JSON.stringify(shown)}
      problem={shown}
      remark={extra ? "One more like it" : `${noun} ${(place % length) + 1} of ${length}`}
      {...(!presenting.value && { progress: { length, results: results.slice(place - (place % length)) } })}
      place={kind.id}
      placeInRounds={extra === null ? place : undefined}
      takesFocus={takesFocus || extra !== null}
      onAnswer={(isRight) => extra ?? setResults([...results, isRight])}
      next={{
        label: placeAfter(allResults.length) === null ? "End the round" : `Next ${noun.toLowerCase()}`,
        act: () => goTo(placeAfter(allResults.length)),
      }}
      onAnother={(answer) => setExtra(problemLike(shown, answer, String(attempts.peek().length)))}
    />
  );
}
