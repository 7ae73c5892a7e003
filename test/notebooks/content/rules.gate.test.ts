/** Every committed notebook keeps the rules that `npm run author` applies, and each kind of rule reaches its report. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { stagedFiles } from "../../repository/tidy/source";
import { lazy } from "../../support/lazy";
import { courseOf, notebookFindings, findingsOnDisk } from "./rules";

const root = join(import.meta.dirname, "../../..");
const files = stagedFiles(root, "notebooks").filter(({ path }) => path.endsWith(".ipynb"));
const course = lazy(() => courseOf(root, files));

test.each(files)("$path keeps the rules", (file) => {
  expect(notebookFindings(course(), file)).toEqual({ problems: [], warnings: [] });
});

test("so does a notebook on the disk, with the links that lead into it", () => {
  expect(findingsOnDisk(root, "05-two-generals")).toEqual({ problems: [], warnings: [] });
});

test.each([
  ["## Exercises", "## Exercices", "Exercices is not in the British dictionary"],
  ["## Further reading", "## Thanks", '0 entries under "## Further reading"'],
  ["**It assumes", "**It needs", "the summary: it needs **It assumes**"],
  [".ipynb#", ".ipynb#No-", "leads nowhere"],
  ["# Two generals", "# Three generals", "out of date; run npm run author -- 05-two-generals"],
  ['"right": "', '"right": "not ', '"right": "one of its choices"'],
  ['"execution_count": 1,', '"execution_count": null,', "was not executed in order"],
  ["await check(", "void { check }; await check(", "write { check: check }"],
  [" fill=", " data-fill=", "no ground"],
  ['"One row": ', '"Two rows": ', 'no section has the heading "Two rows"'],
  ["svg", "other", "no cell draws anything"],
  ["/find-disagreement", "/lamport", "the same name as 07-clocks/lamport"],
  ['"title": "Unique ids"', '"first": true', 'needs a "title"'],
  ["assumes", "presumes", "it declares no check; delete"],
  ['"id": "05-two-generals/', '"id": "05-two-generals/new-', "No stored output asks the prediction"],
  ['"minutes": 30', '"minute": 30', 'write it like {"minutes":30,"optional":true}'],
  ['"minutes": 30', '"optional": false', 'add "idempotent-receiver": {"minutes": 30}'],
  ['"double-top-up": {', '"top-up": {', 'no exercise "top-up"'],
  ["25-four-challenges/unique-ids", "25-four-challenges/ids", "names no exercise"],
  ['"lastStage": 1', '"cell": "nowhere"', "which the lab does not have"],
])("in chapter 05, %s → %s is reported", (from, to, problem) => {
  const { path, text } = files.find((file) => file.path.includes("/05-"))!;
  const { problems, warnings } = notebookFindings(course(), { path, text: text.replaceAll(from, to) });
  const isStyle = /British|Further reading|the summary|no ground|no section|draws anything|declares no/.test(problem);
  expect((isStyle ? warnings : problems).join("\n")).toContain(problem);
});
