/** Each cell of each chapter compiles after nothing but the cells that it needs: no name and no type is missing. */
import { expect, test } from "vitest";
import { chaptersOfTheCourse } from "../../browser/support/course";
import { moduleOf, typeErrorsIn } from "../type-check";
import { codeCellsOf, neededCode } from "./needed-code";

test("all chapters, with the native compiler, which finds a missing name among them", () => {
  const namesByCode = new Map([[moduleOf(["show(1);"]), "wrong"]]);
  for (const chapter of chaptersOfTheCourse()) {
    const cells = codeCellsOf(chapter);
    for (const { id } of cells) namesByCode.set(moduleOf(neededCode(cells, id)), `${chapter}.${id}`);
  }
  expect(typeErrorsIn(namesByCode)).toEqual([expect.stringMatching(/^wrong\.ts.*Cannot find name 'show'/)]);
});
