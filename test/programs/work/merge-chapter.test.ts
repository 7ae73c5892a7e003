/** A chapter that both the reader and the course have changed: lines, moved cells, and what a conflict says. */
import { expect, test } from "vitest";
import { chapterDigestsOf, parseChapter } from "../../../app/work/disk/chapter-file";
import { mergeChapter } from "../../../app/work/disk/update/merge-file";

type Sources = Record<string, string>;
function chapter(sources: Sources): Buffer {
  const cells = Object.entries(sources).map(([id, source]) => ({
    id,
    cell_type: "code",
    source,
    metadata: {},
    outputs: [],
  }));
  return Buffer.from(JSON.stringify({ nbformat: 4, metadata: {}, cells }));
}
function merge(base: Sources, mine: Sources, theirs: Sources) {
  const { content, remarks } = mergeChapter(chapterDigestsOf(chapter(base)), chapter(mine), chapter(theirs));
  return { sources: parseChapter(content).cells.map(({ source }) => source), said: remarks.join("\n") };
}

test.each([
  ["1\n2\nmine", "new\n1\n2\n3", "new\n1\n2\nmine"],
  ["1\nmine\n3", "new\n2\n3", "new\nmine\n3"],
])("different lines merge, also a second time: %j and %j", (mine, theirs, both) => {
  for (const a of [mine, both])
    expect(merge({ a: "1\n2\n3" }, { a }, { a: theirs })).toEqual({
      sources: [both],
      said: expect.stringContaining("merged in the cell a."),
    });
});

test("a line that uses a name which the course has removed is a conflict", () => {
  const [mine, theirs] = ["const old = 1;\n\nshow(old);", "const renamed = 1;\n\nshow(0);"];
  expect(merge({ a: "const old = 1;\n\nshow(0);" }, { a: mine }, { a: theirs }).sources).toEqual([mine, theirs]);
});

test("a conflict names the later cells that need the course's version", () => {
  const theirs = { a: "const x = 3, y = 4;", b: "x", c: "() => y", d: "const y = 5;", e: "y" };
  expect(merge({ a: "const x = 1;" }, { a: "const x: number = gone(parseInt);" }, theirs).said.split("\n  ")).toEqual([
    "You both changed the cell a: the course's version is below yours.",
    "Only the course's version has y. Cells that need it: c.",
    "No earlier cell declares gone, which your version uses.",
    "The two versions define x differently. Cells that depend on this: b.",
  ]);
});

const inOrder = (ids: string): Sources => Object.fromEntries(ids.split("").map((id) => [id, id]));

test.each([
  ["bcadef", "abcdefg", "bcadefg"],
  ["bcadef", "abcfde", "bcafde"],
  ["acdef", "abcdefg", "acdefg"],
])("moves and deletions stay: %s and %s give %s", (mine, theirs, both) => {
  expect(merge(inOrder("abcdef"), inOrder(mine), inOrder(theirs)).sources.join("")).toBe(both);
});

test("a cell that one side deleted and the other changed is named", () => {
  expect(merge(inOrder("ab"), { b: "mine" }, { a: "new" }).said).toMatch(/back: the cell a\.\n.*stays: the cell b\./);
});
