/** Every solution runs as a cell of an nbgrader assignment. */
import { expect, it, onTestFinished } from "vitest";
import { assignmentNotebook } from "../../../app/classroom/nbgrader-assignments";
import { KernelClient } from "../../../app/kernel/client/client";
import { parseNotebook } from "../../../app/notebook/nbformat";
import { exerciseIds } from "../../../lib/course/grading/loader";
import { exercise, read, root } from "./nbgrader-exercise";

it("every reference answer compiles and runs as a cell, whichever cells came before it", async () => {
  const kernel = await KernelClient.start();
  onTestFinished(() => kernel.shutdown());
  const ids = exerciseIds(root);
  expect(ids.length).toBeGreaterThan(50);
  for (const one of ids) {
    const cells = parseNotebook(
      assignmentNotebook("all", [{ exercise: { ...exercise, id: one }, answer: read(`solutions/${one}.ts`) }]),
    ).cells;
    const { status, outputs } = await kernel.execute(String(cells[2]!.source));
    expect({ id: one, status, outputs }).toEqual({ id: one, status: "ok", outputs: [] });
  }
});
