/**
 * The exercises that are optional in grading, even on the main path: the programs to repair. They are in no total, and
 * are graded only if named. They are listed by id, so that no name of a teacher's own exercise makes it optional.
 */
const optionalIds: ReadonlySet<string> = new Set([
  "03-building-blocks/wrong-gate",
  "05-two-generals/double-top-up",
  "08-replication/missing-samples",
  "11-quorums/stolen-card",
  "12-leader-election/vanishing-hosts",
  "18-sagas/half-booked-move",
  "21-isolation/overloaded-ferry",
  "22-logs-and-streams/inflated-totals",
]);

export const isOptional = (id: string): boolean => optionalIds.has(id);

/** The exercises that count towards a total. */
export const withoutOptional = <Exercise extends { readonly id: string }>(
  exercises: readonly Exercise[],
): readonly Exercise[] => exercises.filter(({ id }) => !isOptional(id));
