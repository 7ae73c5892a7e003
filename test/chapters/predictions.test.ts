/** The chapters' predictions: each can be settled, and answers that were given to earlier texts still count. */
import { basename } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { questionOf, predictionSolutionOf, currentChoiceText } from "../../app/notebook/prediction";
import { readNotebook } from "../../app/notebook/notebook";
import { readFile, stagedFiles } from "../tidy/source";

const root = fileURLToPath(new URL("../..", import.meta.url)).replace(/\/$/, "");
const chapters = stagedFiles(root, "notebooks")
  .filter(({ path }) => path.endsWith(".ipynb"))
  .map(({ path, text }) => ({ name: basename(path, ".ipynb"), cells: readNotebook(JSON.parse(text)).cells }));
/** What format 1 asked: the choices, by the prediction's id. */
const earlier = JSON.parse(readFile(root, "test/formats/1/predictions.json").text) as Record<string, string[]>;

describe.each(chapters)("$name", ({ name, cells }) => {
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

  test("an answer to an earlier text of a choice still counts", () => {
    const ids = Object.keys(earlier).filter((id) => id.startsWith(`${name}/`));
    expect(asked.map(({ question }) => question.id)).toEqual(expect.arrayContaining(ids));
    for (const { question, settlement } of asked) {
      const lost = (earlier[question.id] ?? [])
        .filter((old) => settlement?.formerly[old] !== null)
        .filter((old) => !question.choices.includes(currentChoiceText(old, settlement)));
      expect(lost, question.id).toEqual([]);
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
