/** Compares the report on a lab's known wrong answer with its snapshot. */
import { expect } from "vitest";
import { grading } from "distlab";
import { readMutant } from "../../../app/course/mutants/read";
import { root } from "./stores";

export async function expectReport(id: string, name: string, stage: number | undefined): Promise<void> {
  const only = stage && grading.loadExercise(root, id).checks.findLast((check) => check.stage === stage)!.name;
  const { checks } = await grading.checkFile({
    root,
    id,
    source: readMutant(root, id, name).source,
    types: false,
    isQuick: true,
    lines: true,
    drawings: "none",
    ...(only && { only }),
  });
  await expect(`${grading.explainCheck(checks.find(({ evidence }) => evidence)!)}\n`).toMatchFileSnapshot(
    `snapshots/${name}.txt`,
  );
}
