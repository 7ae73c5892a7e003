/** The mistakes that most learners made, each with the shortest run that shows it. */
import type { CheckResult, ExerciseResult, ShownRun } from "../../../lib/grade/result";
import { unchangedFile } from "../submissions/answers";

export interface FrequentMistake {
  /** A known mistake in one sentence, or the claim that fails. */
  readonly mistake: string;
  readonly learners: readonly string[];
  /** The check that shows it, and what it found in one of the answers. */
  readonly check: string;
  readonly message: string;
  /** The case that fails, call by call, where there is no run. */
  readonly calls?: readonly string[];
  /** The shortest failing run among these answers, as text. */
  readonly run?: Omit<ShownRun, "bundle">;
  readonly replay?: string;
}

interface Answer {
  readonly learner: string;
  readonly exercise: ExerciseResult;
}

/** The most mistakes listed per exercise: enough for one lesson. */
const mistakesMost = 3;

/** @param resembled the known mistakes that an answer resembles, best first */
export function frequentMistakes(
  answers: readonly Answer[],
  resembled: (exercise: ExerciseResult) => readonly string[],
): readonly FrequentMistake[] {
  const groups = new Map<string, Answer[]>();
  // Where no known mistake fits, the check that names the group.
  const checkOf = new Map<string, string>();
  for (const answer of answers) {
    const first = answer.exercise.checks.find(({ passed }) => !passed);
    // An unchanged stub is not a mistake.
    if (first === undefined || answer.exercise.problems.includes(unchangedFile)) continue;
    // An answer with no points cannot be matched to a particular mistake.
    const known = answer.exercise.score === 0 ? undefined : resembled(answer.exercise)[0];
    const mistake = known ?? `“${first.name}” fails`;
    if (known === undefined) checkOf.set(mistake, first.name);
    groups.set(mistake, [...(groups.get(mistake) ?? []), answer]);
  }
  const sorted = [...groups].toSorted(([, a], [, b]) => b.length - a.length);
  return sorted.slice(0, mistakesMost).map(([mistake, members]) => ({
    mistake,
    learners: members.map(({ learner }) => learner),
    ...exampleOf(members, checkOf.get(mistake)),
  }));
}

/** @param named the only check to look at. Default: all */
function exampleOf(members: readonly Answer[], named?: string): Omit<FrequentMistake, "mistake" | "learners"> {
  const failed = members.flatMap(({ exercise }) =>
    exercise.checks.filter(({ name, passed }) => !passed && (named === undefined || name === named)),
  );
  // Prefer a run with a diagram, then the shortest.
  const size = ({ run }: CheckResult): number =>
    run === undefined ? Infinity : run.size + (run.diagram === "" ? 1e6 : 0);
  const best = failed.reduce((least, check) => (size(check) < size(least) ? check : least));
  const { name: check, message, calls, run, replay } = best;
  if (run === undefined) return { check, message, ...(calls === undefined ? {} : { calls }) };
  const { bundle: _bundle, ...words } = run;
  return { check, message, run: words, ...(replay === undefined ? {} : { replay }) };
}
