/** `untriedCode` leaves out a cell only if the same code has been tried after the same cells. */
import { expect, test } from "vitest";
import { untriedCode } from "./untried-code";

const today = {
  imports: 'import { show } from "distlab";',
  size: "const size = 3;",
  twice: "const twice = () => 2 * size;",
  later: "const later = () => twice();",
  shown: "show(later());",
  apart: "show(1);",
};
const cellsOf = (sources: Record<string, string>) => Object.entries(sources).map(([id, source]) => ({ id, source }));

test.each([
  [{ size: "const size = 3; // A comment." }, []],
  [{ apart: "show(2);" }, ["the imports", "apart"]],
  [{ size: "const size = 4;" }, ["the imports", "size", "twice", "later", "shown"]],
  [{ size: "", shown: "" }, ["size", "twice", "later", "shown"]],
])("after the change %j, these cells run: %j", (changes, ids) => {
  expect(untriedCode(cellsOf({ ...today, ...changes }), cellsOf(today)).map(({ id }) => id)).toEqual(ids);
});
