/** The chapters' predictions, taken together. */
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { questionOf, predictionSolutionOf } from "../../../app/notebook/prediction";
import { readNotebook } from "../../../app/notebook/notebook";
import { stagedFiles } from "../../repository/tidy/source";

const root = fileURLToPath(new URL("../../..", import.meta.url)).replace(/\/$/, "");
const chapters = stagedFiles(root, "notebooks")
  .filter(({ path }) => path.endsWith(".ipynb"))
  .map(({ path, text }) => ({ name: basename(path, ".ipynb"), cells: readNotebook(JSON.parse(text)).cells }));

test("the right answer cannot be guessed from its place: it is rarely the first or the last choice", () => {
  const places = chapters.flatMap(({ cells }) =>
    cells.flatMap((cell) => {
      const [question, settlement] = [questionOf(cell), predictionSolutionOf(cell)];
      if (question === null || settlement === null) return [];
      return [{ at: question.choices.indexOf(settlement.right), last: question.choices.length - 1 }];
    }),
  );
  expect(places.length).toBeGreaterThan(90);
  expect(places.filter(({ at }) => at === 0).length).toBeLessThan(places.length / 3);
  expect(places.filter(({ at, last }) => at === last).length).toBeLessThan(places.length / 3);
});
