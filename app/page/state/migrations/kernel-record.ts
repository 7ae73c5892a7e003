/** A kernel's record in localStorage used to hold a single run or null, where it now has a list. */
export const runsIn = <Run>(running: readonly Run[] | Run | null | undefined): readonly Run[] =>
  [running ?? []].flat() as readonly Run[];
