/** No wrong answer that is kept is caught only by the luck of the default seeds. */
import { expect, test } from "vitest";
import { seedOffsetOf } from "../../app/grade/batch";
import { newNames } from "../../app/grade/mutants/new-names";
import { readMutants } from "../../app/grade/mutants/read";
import { grading, root } from "../grade/both-ways";

/** As `distlab grade --seed-from` makes them. */
const offsets = ["one", "two", "three", "four", "five"].map((text) => seedOffsetOf(text, "Ada"));

test.each(grading.exerciseIds(root))(
  "%s: every wrong answer loses points with five other sets of seeds",
  async (id) => {
    const lucky: string[] = [];
    for (const { name, source, caughtBy } of readMutants(root, id).mutants) {
      const verdictOf = newNames.get(caughtBy) ?? caughtBy;
      for (const seedOffset of offsets) {
        const how = { root, id, source, seedOffset, verdictOf, types: false, drawings: "none" } as const;
        const isCaught = async (some: { only?: string }): Promise<boolean> => {
          const { checks } = await grading.checkFile({ ...how, ...some, timeMsMax: 600_000 });
          return checks.some((check) => !check.passed && (some.only === undefined || check.name === some.only));
        };
        // The check that it names nearly always catches it, and takes less time than all.
        if (!(await isCaught({ only: verdictOf })) && !(await isCaught({})))
          lucky.push(`${name} with offset ${seedOffset}`);
      }
    }
    expect(lucky).toEqual([]);
  },
  3_600_000,
);
