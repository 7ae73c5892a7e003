/**
 * Reports a save only when it is slow. Edits are stored as a draft and saved a moment later, so a status that followed
 * every save would flicker during typing.
 */
import { useEffect, useState } from "preact/hooks";

const slowSaveThresholdMs = 1000;

export function useSlowSave(isSaving: boolean): boolean {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    if (!isSaving) return setSlow(false);
    const timer = setTimeout(() => setSlow(true), slowSaveThresholdMs);
    return () => clearTimeout(timer);
  }, [isSaving]);
  return isSaving && isSlow;
}
