/** A challenge of chapter 25 as a lab. */
import { challenges } from "../../labs/challenges/judge";
import type { ChallengeName } from "../../labs/challenges/judge";
import { lateRule, planOf } from "../../labs/challenges/play";
import type { Exercise } from "../exercise";
import { lab } from "./lab";

/** The points, hints and closing note that turn a challenge into an exercise. */
export interface ChallengeExerciseOptions {
  readonly difference: string;
  /** One for each stage. `hint` is shown with a failure, and `hints` one by one when the learner asks. */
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
  const stages = judged.levels.map((level, place) => {
    const { points, hint, hints } = levels[place]!;
    return {
      title: level.title,
      claim: level.claim,
      points,
      hint,
      hints,
      ruleHints: { [lateRule]: lateHint },
      ...planOf(judged, level),
    };
  });
  return lab({ imports: ["sequential", "keyValueService"], difference, stages });
}

const lateHint =
  'Does the server send { kind: "ok", id, result } with the id of the request, and what does it wait for first?';
