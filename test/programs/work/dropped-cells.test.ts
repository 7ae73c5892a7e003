/** Cells that an earlier release's updater has left in a backup come back, and cells that the reader removed do not. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parseChapter } from "../../../app/work/disk/chapter-file";
import { restoreDroppedCells } from "../../../app/work/disk/update/migrations/dropped-cells";

type Sources = Record<string, string>;

const path = "notebooks/01-a.ipynb";
const released = { first: "const before = 1;", second: "before + 1;" };
const newer = { first: "const after = 1;", second: "after + 1;" };
const edited = { ...released, second: "before + 2;", own: "before + 3;" };
const records = {
  releases: [
    { version: "0.7.0", chapters: { "01-a": { anchors: "", code: "first:a second:b" } } },
    { version: "0.11.0", chapters: { "01-a": { anchors: "", code: "gone:c shown:d" } } },
    { version: "0.12.0", chapters: { "01-a": { anchors: "", code: "fresh:e used:f first:g second:h" } } },
  ],
  cells: {
    a: { source: released.first },
    b: { source: released.second },
    c: { source: "const count = 3;" },
    d: { source: "count;" },
    e: { source: "const count = 2;" },
    f: { source: "count * 2;" },
    g: { source: newer.first },
    h: { source: newer.second },
  },
};

const chapterOf = (sources: Sources): object => ({
  nbformat: 4,
  metadata: { distlab: { id: "01-a" } },
  cells: Object.entries(sources).map(([id, source]) => ({ id, source, cell_type: "code", metadata: {}, outputs: [] })),
});

/** A course whose chapter was written some seconds after its backup. */
function courseWith(backup: Sources, chapter: Sources, afterSeconds: number) {
  const course = mkdtempSync(join(tmpdir(), "distlab-dropped-"));
  onTestFinished(() => rmSync(course, { recursive: true }));
  function write(file: string, content: object, atSeconds: number): void {
    mkdirSync(dirname(join(course, file)), { recursive: true });
    writeFileSync(join(course, file), JSON.stringify(content));
    utimesSync(join(course, file), atSeconds, atSeconds);
  }
  write("app/course/released-chapters.json", records, 0);
  write(".distlab/kept/notebooks/2020-01-31T12-00-00.000Z-01-a.ipynb", chapterOf(backup), 1000);
  write(path, chapterOf(chapter), 1000 + afterSeconds);
  return async () => {
    const said: string[] = [];
    await restoreDroppedCells(course, (line) => said.push(line));
    return { said, sources: parseChapter(readFileSync(join(course, path))).cells.map(({ source }) => source) };
  };
}

test("an edited and an added cell come back with the code that they need, once", async () => {
  const restore = courseWith(edited, newer, 1);
  const sources = [...Object.values(newer), expect.stringMatching(/^## Your cells/), ...Object.values(edited)];
  expect(await restore()).toEqual({ sources, said: [expect.stringContaining(path)] });
  expect(await restore()).toEqual({ sources, said: [] });
});

test("cells that the updater has carried itself are not carried twice", async () => {
  const { sources } = await courseWith(edited, newer, 1)();
  const ids = ["first", "second", "earlier-version", "earlier-first", "earlier-second", "earlier-own"];
  const carried = Object.fromEntries(ids.map((id, index) => [id, sources[index]!]));
  expect(await courseWith(edited, carried, 1)()).toEqual({ sources, said: [] });
});

test("an edited cell that the course has removed leaves its old place, with the reader's cell that used it", async () => {
  const backup = { gone: "const count = 4;", shown: "count;", own: "count + 1;" };
  const course = { fresh: "const count = 2;", used: "count * 2;" };
  const restore = courseWith(backup, { gone: backup.gone, ...course, own: backup.own }, 1);
  const sources = [...Object.values(course), expect.stringMatching(/^## Your cells/), backup.gone, backup.own];
  expect(await restore()).toEqual({ sources, said: [expect.stringContaining(path)] });
  expect(await restore()).toEqual({ sources, said: [] });
});

test("a removed cell is also carried if the reader has edited every cell of the chapter", async () => {
  const backup = { gone: "const count = 4;", shown: "count + 1;" };
  const course = { fresh: "const count = 2;", used: "count * 2;" };
  const { sources } = await courseWith(backup, { ...backup, ...course }, 1)();
  expect(sources).toEqual([
    ...Object.values(course),
    expect.stringMatching(/^## Your cells/),
    ...Object.values(backup),
  ]);
});

test.each<[string, Sources, number]>([
  ["the reader has restored the chapter", { ...newer, second: "after + 2;", own: "after + 3;" }, 1],
  ["the reader has saved the chapter since", edited, 60],
  ["the backup is a later one, of the page's copy", edited, -5],
])("nothing comes back if %s", async (_, backup, afterSeconds) => {
  expect(await courseWith(backup, newer, afterSeconds)()).toEqual({ sources: Object.values(newer), said: [] });
});
