/** What the workbench takes from the chapters of the course's own labs. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { exerciseOf } from "../../../app/notebook/exercise";
import { readNotebook } from "../../../app/notebook/notebook";
import { specificationCells, stageSpecification, startingCodeOf } from "../../../app/page/model/lab-specification";
import { programOf } from "../../grading/labs/stores";
import { grading } from "../../grading/answers/both-ways";

test("every stage of the course's labs has a specification in its chapter", () => {
  const labs = readdirSync("notebooks").filter((name) => Number.parseInt(name, 10) >= 24);
  const stages = labs.flatMap((name) => {
    const { cells } = readNotebook(JSON.parse(readFileSync(`notebooks/${name}`, "utf8")));
    return cells.flatMap((cell) => {
      const id = exerciseOf(cell);
      const all = id === null ? [] : (grading.loadExercise(process.cwd(), id).stages ?? []);
      return all.map((_, at) => ({
        id,
        stage: at + 1,
        text: stageSpecification(specificationCells(cells, cell.id), at + 1, ""),
      }));
    });
  });
  expect(stages.length).toBeGreaterThan(6);
  expect(stages.filter(({ text }) => text === "")).toEqual([]);
});

test("the store's workbench has the program of step 0, and no text about the chapter's cells", () => {
  const { cells } = readNotebook(JSON.parse(readFileSync("notebooks/24-build-a-store.ipynb", "utf8")));
  expect(startingCodeOf(cells, "check-store")).toBe(programOf(0));
  const beforeCode = specificationCells(cells, "check-store").filter(
    (cell) => cells[cells.indexOf(cell) + 1]?.kind === "code",
  );
  expect(beforeCode.map(({ id }) => id)).toEqual([]);
});
