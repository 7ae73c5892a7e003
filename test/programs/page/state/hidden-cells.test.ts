/** What waits for a prediction is decided at once, and an answer is not lost to a load that began before it. */
import { signal } from "@preact/signals";
import { expect, test, vi } from "vitest";
import { predictMime } from "../../../../app/notebook/display";
import { loadCourse, currentCourse } from "../../../../app/page/state/course/course";
import { ChapterDocument } from "../../../../app/page/state/chapter/document";
import { HiddenCells } from "../../../../app/page/state/chapter/hidden-cells";
import { loadPredictions, recordPrediction, predictionsMade } from "../../../../app/page/state/course/predictions";

vi.hoisted(() => vi.stubGlobal("localStorage", { getItem: () => null }));
vi.mock("../../../../app/page/announcer", () => ({ announce() {} }));
vi.mock("../../../../app/page/state/navigation/address", () => ({ ownNotebookIds: new Set() }));
vi.mock("../../../../app/page/state/navigation/presenting", () => ({ presenting: signal(false) }));
vi.mock("../../../../app/page/state/saving/other-tabs", () => ({ tellOtherTabs() {} }));
vi.mock("../../../../app/page/client/course", () => ({
  predictions: async () => [],
  loadMap: async () => ({ chapters: [{ id: "05", predictions: [{ id: "05/early", answered: false }] }] }),
}));

/** Two questions, each with its result, and then a heading with another question. */
function opened(name: string) {
  const cell = (id: string, more = {}) => ({ id, kind: "code", source: "", metadata: {}, outputs: [], ...more });
  const asks = (id: string) => {
    const data = { [predictMime]: { id: `${name}/${id}`, question: "?", choices: ["yes", "no"] } };
    return cell(id, { outputs: [{ kind: "display", data, metadata: {} }] });
  };
  const heading = cell("heading", { kind: "markdown", source: "## More" });
  const cells = [asks("first"), cell("one"), asks("second"), cell("two"), heading, asks("third"), cell("three")];
  const document = new ChapterDocument();
  document.notebook.value = { cells, metadata: {}, formatMinor: 5 } as never;
  document.select("first");
  const held = new HiddenCells(document);
  held.followSelection();
  return { document, held, hidden: () => [...held.hiddenBy.value.keys()] };
}

test("the keys walk past what is held back, and it stays so", () => {
  const { document, held, hidden } = opened("walk");
  const stops = ([1, 1, 1, -1, -1, -1] as const).map((step) =>
    [held.selectAdjacent(step), document.selected.value].join(" "),
  );
  expect(stops).toEqual(["true heading", "true third", "true third", "true heading", "true first", "false first"]);
  expect(hidden()).toEqual(["one", "second", "two", "three"]);
});

test("a cell that is selected from elsewhere is shown at once, also behind two questions", () => {
  const { document, hidden } = opened("link");
  document.select("two");
  expect(hidden()).toEqual(["three"]);
});

test("an answer outlasts the loads that began before it", async () => {
  const loads = Promise.all([loadCourse(), loadPredictions()]);
  recordPrediction({ id: "05/early", answer: "yes", confidence: 0.5 } as never);
  await loads;
  expect(predictionsMade.value.has("05/early")).toBe(true);
  expect(currentCourse.value!.chapters[0]!.predictions).toEqual([{ id: "05/early", answered: true }]);
});
