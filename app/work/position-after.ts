/** `positionAfter` says at which stage and step the result of a check with stages leaves the learner. */
import { ladderOf } from "../../lib/course/grading/forms";
import type { StagedResult } from "../../lib/course/grading/result";
import { stageReached } from "../../lib/course/grading/stages";
import type { AttemptRecord } from "./attempt-record";

type Position = Pick<AttemptRecord, "stage" | "step">;

export function positionAfter(old: Position, result: StagedResult, stageCount: number): Position {
  const ladder = ladderOf(result);
  const opened = result.form === "repair" && result.passed ? ladder?.steps.length : ladder?.current;
  return { stage: workingStage(old.stage, result, stageCount), step: Math.max(old.step, opened ?? 0) };
}

/**
 * The stage whose hints the learner gets: usually the first that fails. In a lab, a change that breaks an earlier stage
 * leaves the learner at the `previous` one, if a passing step shows that the later work is still in the file.
 */
function workingStage(previous: number, result: StagedResult, stageCount: number): number {
  const steps = ladderOf(result)?.steps ?? [];
  if (result.form === "repair") return stageReached(result);
  // A pass under `--stage` says nothing about the later stages.
  if (result.passed) return Math.min(Math.max(previous, result.stages.length + 1), stageCount);
  // Later work is a step beyond the failing stage, and at most one stage before `previous`. `builtStage` caps that at
  // the last stage that has steps.
  const laterStage = Math.max(previous - 1, stageReached(result) + 1);
  const builtStage = Math.min(laterStage, steps.at(-1)?.stage ?? 0);
  const hasLaterWork = steps.some(({ stage, state }) => stage >= builtStage && state === "passed");
  return Math.max(stageReached(result), hasLaterWork ? previous : 1);
}
