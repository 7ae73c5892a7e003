/** The notebooks of all releases have the right types with today's library, and a fixed sample of them runs. */
import { expect, test } from "vitest";
import { waitForTimersCode } from "../../../app/kernel/client/client";
import { withCurrentOptionNames } from "../../../app/page/model/former-option-names";
import { keptPrograms } from "../../formats/programs/read";
import { faultsOf } from "../../formats/programs/run";
import { sampledIf } from "../../support/sample";
import { cacheCells } from "../../support/shared-compiler";
import { moduleOf, typeErrorsIn } from "../type-check";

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

// Each of these chapters runs in the version of another release.
for (const name of ["05-two-generals.ipynb", "12-leader-election.ipynb", "18-sagas.ipynb"]) {
  const having = keptPrograms.filter(({ notebooks }) => name in notebooks);
  const { release, notebooks } = having[Number.parseInt(name) % having.length]!;
  test.concurrent(`${name} of ${release} runs`, sampledIf(name.startsWith("12-")), async () => {
    const cells = notebooks[name]!.map(({ source, tags }) => ({ source, fails: tags.includes("raises-exception") }));
    await cacheCells([...cells, { source: waitForTimersCode }]);
    expect(await faultsOf(name, notebooks[name]!)).toBe("");
  });
}
