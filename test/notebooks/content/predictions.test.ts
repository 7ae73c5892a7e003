/** The chapters' predictions: each can be settled. test/notebooks/releases/promises.test.ts compares them with earlier releases. */
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { questionOf, predictionSolutionOf } from "../../../app/notebook/prediction";
import { readNotebook } from "../../../app/notebook/notebook";
import { stagedFiles } from "../../repository/tidy/source";

const root = fileURLToPath(new URL("../../..", import.meta.url)).replace(/\/$/, "");
const chapters = stagedFiles(root, "notebooks")
  .filter(({ path }) => path.endsWith(".ipynb"))
  .map(({ path, text }) => ({ name: basename(path, ".ipynb"), cells: readNotebook(JSON.parse(text)).cells }));

describe.each(chapters)("$name", ({ cells }) => {
  const asked = cells.flatMap((cell) => {
    const question = questionOf(cell);
    return question === null ? [] : [{ question, settlement: predictionSolutionOf(cell) }];
  });

  test("each question has a right answer among its choices, and a reason", () => {
    for (const { question, settlement } of asked) {
      expect(question.choices, question.id).toContain(settlement?.right);
      expect(settlement?.why, question.id).toMatch(/\w+ \w+/);
    }
  });
});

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
