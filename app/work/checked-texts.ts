/**
 * Keeps the verdicts on the texts that were checked last, so that a text that is back in the editor shows its own.
 * `keptChecks` decides which of them a record stores, and `checksOfText` finds those of one text.
 */
import { isQuick } from "../../lib/course/grading/forms";
import type { ExerciseFile, LastCheck, TextIdentity } from "../course/api-types";
import { fingerprintOf } from "../notebook/fingerprint";

/** The fields of an `AttemptRecord` that hold verdicts. */
interface Verdicts {
  readonly last: LastCheck | null;
  readonly firstRuns: LastCheck | null;
  readonly earlierChecks: readonly LastCheck[];
}

/** The most checks in `earlierChecks`, and the most characters of JSON. The check of the best text counts for neither. */
const limits = { count: 6, length: 60_000 };

export const identityOf = ({ version, content }: Pick<ExerciseFile, "version" | "content">): TextIdentity => ({
  version,
  fingerprint: fingerprintOf(content),
});

export const isSameText = (one: TextIdentity, other: TextIdentity): boolean =>
  one.version === other.version || (one.fingerprint !== undefined && one.fingerprint === other.fingerprint);

/** The oldest first. The first runs of a check have its time, and come before its whole result. */
export const inOrderOfTime = (checks: readonly LastCheck[]): readonly LastCheck[] =>
  checks.toSorted(
    (left, right) => left.at.localeCompare(right.at) || Number(isQuick(right.result)) - Number(isQuick(left.result)),
  );

/** All verdicts of a record, the oldest first. */
export const verdictsIn = ({ earlierChecks, last, firstRuns }: Verdicts): readonly LastCheck[] => [
  ...inOrderOfTime(last ? [...earlierChecks, last] : earlierChecks),
  ...(firstRuns ? [firstRuns] : []),
];

/** The newest whole check of `text`, and the first runs of a later one. Null if the record has neither. */
export function checksOfText(record: Verdicts, text: TextIdentity): Omit<Verdicts, "earlierChecks"> | null {
  const own = verdictsIn(record).filter((check) => isSameText(check, text));
  const newest = own.at(-1);
  if (newest === undefined) return null;
  const last = own.findLast(({ result }) => !isQuick(result)) ?? null;
  return { last, firstRuns: newest.at === last?.at ? null : newest };
}

/**
 * The `earlierChecks` of `record`: those of `verdicts` that are neither its `last` nor its `firstRuns`, that no later
 * check of the same text has replaced, and that fit into `limits`.
 * @param verdicts the oldest first
 */
export function keptChecks(
  { last, firstRuns, bestText }: Verdicts & { readonly bestText?: string | undefined },
  verdicts: readonly LastCheck[],
): readonly LastCheck[] {
  // First runs do not replace a whole check, whose ticks they only correct.
  const replaces = (later: LastCheck | null, check: LastCheck): boolean =>
    later !== null && isSameText(later, check) && (isQuick(check.result) || !isQuick(later.result));
  const isInPlace = (check: LastCheck): boolean => replaces(isQuick(check.result) ? firstRuns : last, check);
  const earlier = verdicts.filter(
    (check, index) => !isInPlace(check) && !verdicts.slice(index + 1).some((later) => replaces(later, check)),
  );
  const bestFingerprint = bestText === undefined ? null : fingerprintOf(bestText);
  const isBest = ({ fingerprint }: LastCheck): boolean => fingerprint === bestFingerprint;
  let recent = earlier.filter((check) => !isBest(check)).slice(-limits.count);
  while (JSON.stringify(recent).length > limits.length) recent = recent.slice(1);
  return earlier.filter((check) => isBest(check) || recent.includes(check));
}
