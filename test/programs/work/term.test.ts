/** Whole terms with real git, in which an update may be stopped at any write. The properties are in term/learner.ts. */
import * as fc from "fast-check";
import { onTestFinished, test, vi } from "vitest";
import { isSoak, seedsFor } from "../../search/search";
import { playTerm, terms } from "./term/term";

test(
  "in a whole term, nothing that the learner wrote is lost, and the rest is the teacher's",
  { timeout: 600_000 },
  async () => {
    // Otherwise each commit and each fetch starts one more process.
    const settings = { GIT_CONFIG_COUNT: "1", GIT_CONFIG_KEY_0: "maintenance.auto", GIT_CONFIG_VALUE_0: "false" };
    for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
    onTestFinished(() => void vi.unstubAllEnvs());
    // These 20 terms include an answer that is written after a stop, and a reverted chapter with notes.
    // These 12 terms include every kind of copy, a deletion, a return to an earlier version and a committed new file.
    for (const seed of isSoak ? seedsFor(240) : [241])
      await fc.assert(fc.asyncProperty(terms, playTerm), { seed, numRuns: isSoak ? 20 : 12, unbiased: true });
  },
);
