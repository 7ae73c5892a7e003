/** A chapter's main path and its computed metadata. Each rule has caught a twin. */
import { expect, test } from "vitest";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { courseMetadataOf } from "../../../app/notebook/json";
import { describeSections } from "../../../app/notebook/describe-sections";
import { mainPathProblems } from "../../../app/notebook/main-path-problems";
import { withComputedFields } from "../../../app/notebook/computed-fields";
import { minutesOf } from "../../../app/notebook/minutes";
import { fromText } from "../../../app/notebook/text-form";
import { parseMergeSide } from "../../../app/work/update-chapter-copy";
import { mergeChapterUpdate } from "../../../app/work/merge-chapter";

const deeper = '{"distlab":{"deeper":"Why?"}}';
const prose = (heading: string, words: number, mark = "") =>
  `%% md - ${mark}\n${heading}\n\n${"word ".repeat(words)}\n`;

const good = `---
title: Old
---
%% md title
# Quorums

99 minutes · needs nothing

%% ts rows
import { check } from "distlab";
const rows = [1];

%% md aside ${deeper}
## An aside

${"word ".repeat(400)}

%% ts chart
import { chart, show } from "distlab";
const extra = 2;

%% md within
### Within the aside

%% md on
## The path goes on

${"word ".repeat(1500)}

%% ts shown
show(rows);

%% ts again
show(rows);

%% md exercises
## Exercises

%% md task
### Easy

%% ts easy {"distlab":{"exercise":"11-quorums/easy"}}
await check("11-quorums/easy");

%% md hard ${deeper}
### Hard
`;

test("a deeper section ends at the next heading of its level or above", () => {
  const ids = mainPathOf(fromText(good).cells).map((cell) => cell["id"]);
  expect(ids).toEqual(["title", "rows", "on", "shown", "again", "exercises", "task", "easy"]);
  expect(describeSections(fromText(good))).toMatch(
    /^deeper +2\.9 +## An aside \[aside\]$[^]*^main path: 10\.5 minutes/m,
  );
});

test("the title, the minutes and the imports for Jupyter are computed", () => {
  const notebook = withComputedFields(fromText(good));
  const fieldsOf = (id: string) => courseMetadataOf(notebook.cells.find((cell) => cell["id"] === id)!);
  expect(courseMetadataOf(notebook)).toEqual({ title: "Quorums", minutes: 10 });
  expect(notebook.cells[0]!.source).toContain("\n10 minutes · needs");
  expect([fieldsOf("aside")["minutes"], fieldsOf("hard")["minutes"]]).toEqual([3, undefined]);
  expect(["shown", "again", "easy"].map((id) => fieldsOf(id)["imports"])).toEqual([["show"], undefined, ["check"]]);
  expect(mainPathProblems(notebook)).toEqual([]);
});

test("in Jupyter, a prediction imports what it needs, since it may be the first cell that is run", () => {
  const asking = good
    .replace("{ check }", "{ check, predict }")
    .replace("%% ts again\nshow(rows);", '%% ts ask {"distlab":{"prediction":{"right":"a","why":"b"}}}\npredict({});');
  const cell = withComputedFields(fromText(asking)).cells.find(({ id }) => id === "ask")!;
  expect(courseMetadataOf(cell)["imports"]).toEqual(["predict"]);
});

test.each([
  ["%% ts again\nshow(rows)", "%% ts again\nshow(extra)", "again needs extra, which the deeper cell chart declares"],
  ["%% ts again\nshow(rows)", "%% ts again\nconst later = () => extra", "again needs extra, which"],
  ["const extra = 2;", "rows.push(2);", "shown needs rows, which the deeper cell chart may change"],
  ['check("11-quorums/easy")', 'check("11-quorums/easy", rows)', "the exercise's cell easy needs rows from rows"],
  ["%% md within", `%% md within ${deeper}`, "within is marked deeper, but"],
  ["### Within the aside", "More.\n\n## Another", 'within has a heading that ends "An aside"'],
  ["%% md task", `%% md task ${deeper}`, "no exercise is on the main path"],
  ["%% md exercises", `%% md exercises ${deeper}`, '"Exercises" belongs to the main path'],
  ["Why?", "Because", '"An aside" has no question'],
])("%j → %j is caught", (from, to, problem) => {
  expect(mainPathProblems(fromText(good.replace(from, to))).join("\n")).toContain(problem);
});

test("minutes are counted from words, code, pseudocode, results and controls, on the main path", () => {
  const minutes = (...parts: string[]) =>
    minutesOf(
      fromText(`---\nid: any\n---\n${parts.join("\n")}`).cells.map((cell) =>
        cell.cell_type === "code" ? { ...cell, outputs: [{}] } : cell,
      ),
    );
  expect(minutes(prose("## One", 3000))).toBe(20);
  expect(minutes(prose("## One", 3000), `%% ts -\n${"step();\n".repeat(90)}`)).toBe(30);
  expect(minutes(prose("## One", 3000), `\`\`\`text\n${"step\n".repeat(100)}\`\`\``)).toBe(30);
  expect(minutes(prose("## One", 3000), "%% ts -\nshow(player(run, slider(1)));")).toBe(25);
  expect(minutes(prose("## One", 1500), prose("## Exercises", 3000), prose("## Two", 750))).toBe(15);
  expect(minutes(prose("## One", 1500), prose("## Two", 3000, deeper), prose("## Three", 750))).toBe(15);
});

const sideOf = (text: string) =>
  parseMergeSide({ text: JSON.stringify(fromText(text)), version: text }, encodeURIComponent);

test("a section becomes deeper also in a copy whose reader has edited its first cell", () => {
  const before = good.replace(`aside ${deeper}`, "aside");
  const merged = mergeChapterUpdate(
    sideOf(before).digests,
    sideOf(before.replace("## An aside", "## My aside")),
    sideOf(good),
  );
  expect(merged.conflicts).toBe(0);
  expect(merged.notebook.cells[2]).toMatchObject({
    source: expect.stringContaining("## My aside"),
    metadata: { distlab: { deeper: "Why?" } },
  });
});

test("a cell that only calls check is marked as its exercise's, and gets the import", () => {
  const { cells } = withComputedFields(fromText(good.replace(/(?<=%% ts easy).*/, "")));
  expect(courseMetadataOf(cells.find(({ id }) => id === "easy")!)).toEqual({
    exercise: "11-quorums/easy",
    imports: ["check"],
  });
});
