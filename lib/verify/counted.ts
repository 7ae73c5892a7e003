/**
 * Deterministic search limits for grading. While an answer is graded, only counts of steps and states may end a search,
 * never time or memory: the same answer must get the same points on a busy machine and on an idle one.
 */
import { withCleanUp } from "../step/interrupt";

let isOn = false;
let isUnread = false;

/** Calls `run` with searches limited only by counts of steps and states. */
export function countedOnly<Result>(run: () => Result): Result {
  const before = isOn;
  isOn = true;
  return withCleanUp(run, () => (isOn = before));
}

export const isCountedOnly = (): boolean => isOn;

/**
 * Calls `run` without minimising the failing parts of histories. The verdicts are the same. Grading uses it because
 * many runs fail and only one is shown.
 */
export function unread<Result>(run: () => Result): Result {
  isUnread = true;
  return withCleanUp(run, () => (isUnread = false));
}

export const isExplanationRead = (): boolean => !(isOn && isUnread);

/** A search did not fit into this machine's memory. This says nothing of what was searched. */
export class OutOfMemory extends Error {
  override readonly name = "OutOfMemory";
}
