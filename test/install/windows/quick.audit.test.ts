/** One cell and one check on Windows, in Wine. The workflow "Windows and macOS" runs chapters on real Windows. */
import { test } from "vitest";
import { expectCellAndCheck } from "./cell-and-check";
import { useWindows } from "./course";

const { wine, course } = useWindows();

test("a cell runs with the library, and an answer that uses it is checked", async () => {
  course.copyBuild();
  await expectCellAndCheck(course, wine.fetchNode(26));
});
