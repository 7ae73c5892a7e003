/** As in Jupyter, with the deeper sections left collapsed: more chapters' main paths run, and show what is stored. */
import { test } from "vitest";
import { expectStoredOutputs, isExercise, testMainPath } from "./main-path";

for (const id of ["02-eight-fallacies", "03-building-blocks", "17-two-and-three-phase-commit", "24-build-a-store"])
  testMainPath(`${id}.ipynb`);

test("11-quorums.ipynb: the last exercise of the path is the first cell of a kernel", () =>
  expectStoredOutputs("11-quorums.ipynb", (cells) => [cells.findLast(isExercise)!]));
