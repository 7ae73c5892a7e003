/**
 * Judges one answer by its exercise's checks, in a realm of its own: in the thread that `check` starts, and in the
 * sandbox of `distlab grade`. Each result is reported at once, so that earned points survive whatever happens next.
 */
import { AnswerError } from "../realm/answer";
import { caseSteps, storyOrigins } from "../feedback/case-steps";
import type { Copies } from "../feedback/case-steps";
import type { Exercise } from "../exercise";
import type { JudgedAnswer } from "../realm/guest-answer";
import { withLimits } from "../realm/limited-checks";
import { TakesTooLong, withTimeLimit, realmAnswer } from "../realm/realm";
import { runChecks } from "../checks/run-checks";
import type { Failure } from "../checks/run-checks";
import { upToStage } from "../score";
import type { Judgement, Told } from "./messages";

export type { Judgement, Told } from "./messages";

/** The sandbox that loads an answer, and its time limit. */
export interface Confinement {
  load(script: string, options: { readonly millisecondsMax: number }): JudgedAnswer;
  readonly withTimeLimit: typeof withTimeLimit;
}

const inRealm: Confinement = { load: realmAnswer, withTimeLimit };

/** Judges a compiled answer, and reports the results through `tell`. The answer's errors are never thrown. */
export function judgeScript(
  exercise: Exercise,
  judgement: Judgement,
  tell: (told: Told) => void,
  confinement: Confinement = inRealm,
): void {
  const { script, counted, seedOffset, drawings, only, verdictOf, checkMsMax, isQuick, stage, seed, kept } = judgement;
  const unfinished = new Set<string>();
  const limited = withLimits(
    upToStage(exercise, stage),
    (run) => confinement.withTimeLimit(checkMsMax, run),
    (name, why) => {
      unfinished.add(name);
      tell({ kind: "unfinished", what: `"${name}" ${why}` });
    },
  );
  try {
    const load = (text: string): JudgedAnswer => confinement.load(text, { millisecondsMax: checkMsMax });
    const answer = confinement.withTimeLimit(checkMsMax, () => load(script));
    const failures: Failure[] = [];
    runChecks(limited, answer, {
      seedOffset,
      drawings,
      isQuick,
      seed,
      kept,
      ...(exercise.stages && { onProgress: (progress) => tell({ kind: "progress", progress }) }),
      ...(only === undefined ? {} : { only }),
      ...(verdictOf === undefined ? {} : { verdictOf }),
      ...(counted === undefined ? {} : { onFailure: (failure) => failures.push(failure) }),
      onResult: (result) => {
        if (!unfinished.has(result.name)) tell({ kind: "result", result });
      },
    });
    tell({ kind: "printed", lines: answer.printed() });
    if (counted !== undefined && failures.length > 0) {
      tell({ kind: "judged" });
      const finished = failures.filter(({ name }) => !unfinished.has(name));
      confinement.withTimeLimit(checkMsMax, () =>
        tellCases(finished, { judged: answer, counted: load(counted) }, judgement, tell),
      );
    }
  } catch (error) {
    if (error instanceof AnswerError) tell({ kind: "problem", problem: error.message });
    else if (error instanceof TakesTooLong) tell({ kind: "unfinished", what: `loading the answer ${error.message}` });
    else throw error;
  }
  tell({ kind: "done" });
}

function tellCases(
  failures: readonly Failure[],
  copies: Copies,
  { onlyStoryboards = false }: Judgement,
  tell: (told: Told) => void,
): void {
  for (const failure of failures) {
    const steps = onlyStoryboards ? undefined : caseSteps(failure, copies);
    const story = failure.outcome.evidence && { origins: storyOrigins(failure, copies) };
    if (steps ?? story) tell({ kind: "case", check: failure.name, steps: { ...steps, ...story } });
  }
}
