/** What earlier releases have stored in a browser, and the file that they saved, opens whole. */
import { beforeEach, expect, test } from "vitest";
import second from "../../../formats/2/distlab-work.json";
import third from "../../../formats/3/distlab-work.json";
import fourth from "../../../formats/4/distlab-work.json";
import { newReader, publish } from "./browser";
import { keepFiles } from "./databases";

const id = "05-two-generals/find-disagreement";
const path = "notebooks/05-two-generals.ipynb";

/** The site, with a newer version of the chapter. */
beforeEach(() => {
  const cell = { cell_type: "code", metadata: {}, execution_count: null, outputs: [] };
  const title = { id: "title", cell_type: "markdown", metadata: {}, source: "# Two generals" };
  const cells = [title, { ...cell, id: "first-run", source: "1 + 1" }, { ...cell, id: "second", source: "2 + 3" }];
  const metadata = { distlab: { id: "05-two-generals", title: "Two generals" } };
  const exercise = { stub: "export {};\n", task: null, kind: "write", maxScore: 10, hints: ["Look."], difference: "" };
  publish({
    "course.json": { map: { chapters: [{ id: "05-two-generals", path, exercises: [] }] }, chapters: [] },
    "notebooks/05-two-generals.exercises.json": { [id]: { ...exercise, solution: "x" } },
    [path]: { nbformat: 4, nbformat_minor: 5, metadata, cells },
  });
});

test.each([
  ["a browser of format 2", () => keepFiles({ files: second.files }), null],
  ["a file of format 2", () => keepFiles(), second],
  ["a browser of format 3", () => keepFiles({ files: third.files }), null],
  ["a file of format 3", () => keepFiles(), third],
  ["a browser of format 4", () => keepFiles({ files: fourth.files }), null],
  ["a file of format 4", () => keepFiles(), fourth],
])(
  "%s: answers, earlier versions, points, chapters, notebooks, progress and predictions",
  async (_what, open, work) => {
    open();
    const reader = await newReader();
    if (work) expect((await reader.importWorkText(JSON.stringify(work))).damaged).toEqual([]);
    const file = await reader.loadExercise(id);
    expect(file).toMatchObject({ content: "export const second = 2;\n", pristine: false, keptCount: 1 });
    expect((await reader.answerBackups(id)).map(({ content }) => content)).toEqual(["export const first = 1;\n"]);
    const state = await reader.exerciseState(id);
    expect(state).toMatchObject({ best: 10, passed: true, hints: ["Look."], last: { version: file.version } });
    expect(await reader.predictions()).toMatchObject([{ id: "05-two-generals/x", answer: "never", confidence: 0.8 }]);
    const { map } = await reader.loadMap();
    expect(map.chapters.map((chapter) => [chapter.id, chapter.progress?.cell])).toEqual([
      ["05-two-generals", "second"],
      ["my-notes", undefined],
    ]);
    const { content } = (await reader.loadNotebook(path, true)) as {
      content: { cells: { source: string | string[] }[] };
    };
    const sources = content.cells.map(({ source }) => [source].flat().join(""));
    expect(sources).toEqual(["# Two generals", "1 + 1 // mine", "2 + 3"]);
  },
);
