/** Claims that a check could not judge. Such a claim fails nothing, but gets no tick. */

/** An `always` property without a verdict. */
export interface UndecidedClaim {
  readonly property: string;
  readonly reason: string;
  /** Set if an `everyStep` has read no value. One run that reads a value decides the claim. */
  readonly hasReadNothing?: true;
}

/** A result that may have undecided claims. Its `remarks` have a sentence for each of them. */
interface Result {
  readonly remarks: readonly string[];
  readonly undecided?: readonly UndecidedClaim[] | undefined;
}

export const nothingRead = (property: string): UndecidedClaim => ({
  property,
  reason: "its first function returned undefined for every state",
  hasReadNothing: true,
});

export const undecidedRemark = ({ property, reason, hasReadNothing }: UndecidedClaim): string =>
  `${hasReadNothing ? "No value was read, so the" : "The"} property "${property}" is undecided: ${reason}.`;

/** A result's field `undecided`, which is absent if it would be empty. */
export const undecidedField = (claims: readonly UndecidedClaim[]): { undecided?: readonly UndecidedClaim[] } =>
  claims.length === 0 ? {} : { undecided: claims };

/** The claims that two sets of runs together leave undecided. */
export function undecidedOfBoth(
  left: readonly UndecidedClaim[],
  right: readonly UndecidedClaim[],
): readonly UndecidedClaim[] {
  const stays = ({ property, hasReadNothing }: UndecidedClaim): boolean =>
    !hasReadNothing || [left, right].every((claims) => claims.some((claim) => claim.property === property));
  return [...new Map([...left, ...right].filter(stays).map((claim) => [undecidedRemark(claim), claim])).values()];
}

/** The reason for each undecided claim, by the claim's name. */
export const reasonsOf = (claims: readonly UndecidedClaim[] = []): ReadonlyMap<string, string> =>
  new Map(claims.map(({ property, reason }) => [property, reason]));

/** The other remarks, for a report that gives each undecided claim a line. */
export function withoutUndecided({ remarks, undecided = [] }: Result): readonly string[] {
  const sentences = new Set(undecided.map(undecidedRemark));
  return remarks.filter((remark) => !sentences.has(remark));
}

/** Names the undecided claims, for a result of one line. Undefined if there are none. */
export function undecidedText({ undecided }: Pick<Result, "undecided">): string | undefined {
  const names = [...reasonsOf(undecided).keys()].map((name) => `"${name}"`);
  return names.length === 0 ? undefined : `${names.join(", ")} ${names.length === 1 ? "is" : "are"} undecided`;
}

/** A stored report of 0.9.0 has its undecided claims only as remarks. */
export const undecidedOfStoredReport = (remarks: readonly string[]): readonly UndecidedClaim[] =>
  remarks.flatMap((remark) => {
    const match = /^(The|No value was read, so the) property "(.*?)" is undecided: (.*)\.$/s.exec(remark);
    if (!match) return [];
    return match[1] === "The" ? { property: match[2]!, reason: match[3]! } : nothingRead(match[2]!);
  });
