/** Every right answer, which `npm run mutants` passes as a file, also earns all points as a notebook's tagged cell. */
import { expect, test } from "vitest";
import { grading, root } from "../../answers/both-ways";
import { expectFullPoints, ids } from "./file-or-cell";

test("every exercise without stages", async () => {
  const ordinary = ids.filter((id) => grading.loadExercise(root, id).stages === undefined);
  expect(ordinary.length).toBeGreaterThan(50);
  for (const id of ordinary) await expectFullPoints(id);
});
