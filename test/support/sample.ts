/** Chooses the cases of a long list that run for each change. */

/** A test's options: it runs for each change if it is in the sample, and otherwise only before a release. */
export const sampledIf = (isInSample: boolean): { tags: string } => ({ tags: isInSample ? "sample" : "release" });
