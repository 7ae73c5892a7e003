/** Reads a lab's check history: which version to compare with, and whether a stage was just passed. */
import type { CheckedVersion } from "../../course/contract";

/** After a regression, the last version that passed more stages. Otherwise, the first that passed as many as now. */
export function milestoneOf(checked: readonly CheckedVersion[]): CheckedVersion | undefined {
  const now = checked.at(-1);
  if (now === undefined) return undefined;
  const better = checked.findLast((one) => one.stagesPassed > now.stagesPassed && one.fingerprint !== now.fingerprint);
  return better ?? checked.find(({ stagesPassed }) => stagesPassed > 0 && stagesPassed === now.stagesPassed);
}

/** Whether the latest version is the first to get this far, so that a failure in the next stage is expected. */
export function hasJustPassed(checked: readonly CheckedVersion[]): boolean {
  const { fingerprint, stagesPassed = 0 } = checked.at(-1) ?? {};
  const isSame = (one: CheckedVersion): boolean => one.fingerprint === fingerprint && one.stagesPassed === stagesPassed;
  return stagesPassed > 0 && checked.every((one) => one.stagesPassed < stagesPassed || isSame(one));
}
