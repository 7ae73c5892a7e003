/** The notebooks of all releases have the right types with today's library, and one of them runs. */
import { expect, test } from "vitest";
import { withCurrentOptionNames } from "../../../app/page/model/migrations/option-names";
import { keptPrograms } from "../../formats/programs/read";
import { moduleOf, typeErrorsIn } from "../type-check";
import { testEarlierNotebook } from "./earlier-notebooks";

test("their types are right, and a wrong call among them is found", () => {
  const namesByCode = new Map([['import { simulate } from "distlab";\nsimulate(1);', "wrong"]]);
  for (const { release, notebooks } of keptPrograms)
    for (const [name, cells] of Object.entries(notebooks)) {
      const sources = cells.filter(({ tags }) => !tags.includes("raises-exception")).map(({ source }) => source);
      namesByCode.set(moduleOf(sources.map(withCurrentOptionNames)), `${release}-${name}`);
    }
  expect(namesByCode.size).toBeGreaterThan(150);
  expect(typeErrorsIn(namesByCode)).toEqual([expect.stringMatching(/^wrong\.ts/)]);
});

testEarlierNotebook("12-leader-election", "2027-01-03-format-13");
