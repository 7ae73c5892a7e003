/** Defines the cases of whole terms for one tier. The gate plays one term of each kind, and the audit the others. */
import * as fc from "fast-check";
import { beforeEach, describe, test } from "vitest";
import { isSoak, seedsFor } from "../../../search/search";
import { disableGitMaintenance } from "../git-maintenance";
import { gitTerms, pairTerms, playGitTerm, playPairTerm, playTerm, terms } from "./term";

const drawn = <Term>(arbitrary: fc.Arbitrary<Term>, numRuns: number): Promise<Term[]> =>
  fc.sample<Term>(arbitrary, { seed: 241, numRuns, plugins: [fc.unbiased()] });

export function describeTerms(tier: "gate" | "audit"): void {
  beforeEach(disableGitMaintenance);

  /** Each fixed term is a test of its own. Only a search shrinks a failure, since that can take over ten minutes. */
  function testTerms<Term>(
    arbitrary: fc.Arbitrary<Term>,
    play: (term: Term) => Promise<void>,
    fixed: readonly Term[],
    isInGate: (term: Term) => boolean,
  ): void {
    if (isSoak && tier === "gate")
      test("a search finds no other term", async () => {
        for (const seed of seedsFor(120))
          await fc.assert(fc.property(arbitrary, play), { seed, numRuns: 6, plugins: [fc.unbiased()] });
      });
    else
      for (const [index, term] of fixed.entries())
        if (isInGate(term) === (tier === "gate")) test(`term ${index + 1}`, () => play(term));
  }

  describe("in a whole term, nothing that the learner wrote is lost, and the rest is the teacher's", async () => {
    // The 12 terms have every other kind of copy.
    const fixed = [...(await drawn(terms, 12)), { ...(await drawn(terms, 1))[0]!, copy: "own repository" as const }];
    const sample = ["clone", "archive", "own repository"].map((kind) => fixed.find(({ copy }) => copy === kind));
    testTerms(terms, playTerm, fixed, (term) => sample.includes(term));
  });

  describe("a pair who share a repository keep each other's lines, and get the course", async () => {
    const fixed = await drawn(pairTerms, 4);
    testTerms(pairTerms, playPairTerm, fixed, (term) => term === fixed[0]);
  });

  describe("corrections arrive after a rebase, a reset, and on a second computer", async () => {
    const fixed = await drawn(gitTerms, 4);
    testTerms(gitTerms, playGitTerm, fixed, (term) => term === fixed[0]);
  });
}
