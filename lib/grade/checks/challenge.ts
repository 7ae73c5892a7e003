/** A challenge of chapter 25 as an exercise: each level is a stage with one check. */
import type { Servers } from "../../labs/challenges/challenge";
import { challenges, judgeLevel } from "../../labs/challenges/judge";
import type { ChallengeName, ChallengeOptions, LevelReport } from "../../labs/challenges/judge";
import { staged } from "../exercise";
import type { Check, Exercise, FailingRun, Outcome } from "../exercise";
import type { Answer } from "../realm/answer";
import { systemFrom } from "../realm/system";
import { simulated } from "./kinds";

/** What an exercise adds to a challenge. */
export interface ChallengeExerciseOptions {
  readonly difference: string;
  /** One for each level. `hint` is shown with a failure, and `hints` one by one when the learner asks. */
  readonly levels: readonly { readonly points: number; readonly hint: string; readonly hints: readonly string[] }[];
}

/**
 * The exercise whose answer exports `server`. It may import `sequential` and `keyValueService`.
 * @throws RangeError where the levels are not those of the challenge
 */
export function challenge(name: ChallengeName, { difference, levels }: ChallengeExerciseOptions): Exercise {
  const judged = challenges[name];
  if (levels.length !== judged.levels.length)
    throw new RangeError(`levels is ${levels.length} long; it must have ${judged.levels.length}`);
  const stages = judged.levels.map(({ title, claim }, place) => {
    const { points, hint, hints } = levels[place]!;
    const outcome = (answer: Answer, options: ChallengeOptions): Outcome => {
      const servers: Servers = (config) => systemFrom(answer, "server", [config]);
      return outcomeOf(judgeLevel(judged, place + 1, servers, options), place === levels.length - 1);
    };
    const check: Check = {
      name: claim,
      kind: "seeds",
      points,
      hint,
      run: (answer, { seedOffset, isQuick, isBrief, seed, onProgress }) =>
        outcome(answer, {
          seedFrom: seedOffset,
          thorough: isQuick !== true,
          shrink: isBrief !== true,
          ...(seed === undefined ? {} : { seed }),
          ...(onProgress && { onProgress }),
        }),
      again: (answer, seed) => (typeof seed === "number" ? outcome(answer, { seed }) : undefined),
    };
    return { title, hints, checks: [check] };
  });
  return staged({ exports: ["server"], imports: ["sequential", "keyValueService"], difference, stages });
}

const lateHint =
  'Does the server send { kind: "ok", id, result } with the id of the request, and what does it wait for first?';

function outcomeOf({ passed, kind, sentence, situation, seed, run, scores }: LevelReport, isLast: boolean): Outcome {
  const shown: FailingRun | undefined =
    run &&
    (run.shrunk ? { traced: run.traced, sentence, ...run.shrunk, isLaidOut: true } : simulated(run.traced, sentence));
  return {
    passed,
    message: passed ? "as expected" : sentence,
    coverage: passed ? sentence : `found when ${situation}`,
    ...(kind === "late" ? { hint: lateHint } : {}),
    ...(shown && { run: shown }),
    ...(seed === undefined || !run ? {} : { seed, keep: seed }),
    ...(isLast && scores.length > 0 ? { measures: scores } : {}),
  };
}
