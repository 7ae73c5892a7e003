/** What earlier releases have stored in a browser, and the file that they saved, opens whole. */
import { beforeEach, expect, test, vi } from "vitest";
import { readNotebook } from "../../../../app/notebook/notebook";
import { formatsFrom } from "../../../formats/versions";
import { emptyLocalStorage, newReader, publish } from "./browser";
import { keepFiles } from "./databases";

const id = "05-two-generals/find-disagreement";
const path = "notebooks/05-two-generals.ipynb";

/** The site, with a newer version of the chapter. */
beforeEach(() => {
  const cell = { cell_type: "code", metadata: {}, execution_count: null, outputs: [] };
  const title = { id: "title", cell_type: "markdown", metadata: {}, source: "# Two generals" };
  const cells = [title, { ...cell, id: "first-run", source: "1 + 1" }, { ...cell, id: "second", source: "2 + 3" }];
  const metadata = { distlab: { id: "05-two-generals", title: "Two generals" } };
  const exercise = {
    stub: "export {};\n",
    task: null,
    kind: "write",
    form: "plain",
    maxScore: 10,
    hints: ["Look."],
    difference: "",
  };
  publish({
    "course.json": { map: { chapters: [{ id: "05-two-generals", path, exercises: [] }] }, chapters: [] },
    "notebooks/05-two-generals.exercises.json": { [id]: { ...exercise, solution: "x" } },
    [path]: { nbformat: 4, nbformat_minor: 5, metadata, cells },
  });
});

// Vite would list the matching files when it transforms this one, and its cache would then miss a new release's.
const sample = async (format: number, name: string) =>
  (await import(/* @vite-ignore */ `../../../formats/${format}/${name}.json`)).default;

for (const format of formatsFrom(2))
  test.each(["browser", "file"])(
    `a %s of format ${format}: answers, earlier versions, points, chapters, notebooks, progress and predictions`,
    async (place) => {
      const work = await sample(format, "distlab-work");
      keepFiles(place === "browser" ? { files: work.files } : {});
      const reader = await newReader();
      if (place === "file") expect((await reader.importWorkText(JSON.stringify(work))).damaged).toEqual([]);
      const file = await reader.loadExercise(id);
      expect(file).toMatchObject({ content: "export const second = 2;\n", pristine: false, keptCount: 1 });
      expect((await reader.answerBackups(id)).map(({ content }) => content)).toEqual(["export const first = 1;\n"]);
      const state = await reader.exerciseState(id);
      expect(state).toMatchObject({ best: 10, passed: true, hints: ["Look."], last: { version: file.version } });
      expect(await reader.predictions()).toMatchObject([{ id: "05-two-generals/x", answer: "never", confidence: 0.8 }]);
      const map = await reader.loadMap();
      expect(map.chapters.map((chapter) => [chapter.id, chapter.progress?.cell])).toEqual([
        ["05-two-generals", "second"],
        ["my-notes", undefined],
      ]);
      const { content } = (await reader.loadNotebook(path, true)) as { content: unknown };
      const sources = readNotebook(content).cells.map(({ source }) => source);
      expect(sources).toEqual(["# Two generals", "1 + 1 // mine", "2 + 3"]);
    },
  );

/** The ids of the current and the finished steps of "One evening", and the reading position in the chapter. */
async function places() {
  const { eveningTour } = await import("../../../../app/course/evening-tour");
  const { current, done } = (await import("../../../../app/page/state/course/evening-tour-progress")).eveningProgress
    .value;
  const { loadReadingPosition } = await import("../../../../app/page/state/navigation/reading-position");
  const steps = [current ?? -1, ...done].map((step) => eveningTour.stops[step]?.id);
  return [steps, loadReadingPosition("05-two-generals", null)?.cell];
}

for (const format of formatsFrom(5))
  test(`the route and the position of format ${format} stay, and travel in a saved file`, async () => {
    keepFiles({ files: (await sample(format, "distlab-work")).files });
    const results = { [`distlab:seen:${path}`]: "which code produced each result" };
    Object.assign(localStorage, await sample(format, "places"), results);
    const first = await newReader();
    const expected = [["safe-retry", "lost-message"], "second"];
    expect(await places()).toEqual(expected);
    const file = await (await first.createWorkFile()).text();

    keepFiles();
    vi.stubGlobal("localStorage", Object.assign(emptyLocalStorage(), { "distlab:place:05-two-generals": "title@0" }));
    await (await newReader()).importWorkText(file);
    expect(await places()).toEqual(expected);
    expect({ ...localStorage }).toMatchObject(results);
    expect(localStorage.getItem("distlab:evening")).not.toMatch(/\d/);
  });

test.each(formatsFrom(7))("the practice and the prevented failures of format %i stay", async (format) => {
  keepFiles();
  Object.assign(localStorage, await sample(format, "places"));
  const reader = await newReader();
  await reader.importWorkText(JSON.stringify(await sample(format, "distlab-work")));
  const kinds = ["05-two-generals/retries", ...(format > 8 ? ["on-call/slow-shop"] : [])];
  const attempts = (await reader.practiceAttempts()).toSorted((a, b) => a.id.localeCompare(b.id));
  expect(attempts).toMatchObject(kinds.map((kind) => ({ id: kind, isRight: true })));
  const { preventedFailures } = await import("../../../../app/page/state/course/prevented-famous-failures");
  expect(preventedFailures()).toEqual(["a-failure"]);
});
