/** Every exercise with stories: they harm no right answer, and tell the harm of wrong ones in a short report. */
import { grading } from "distlab";
import { expect, test } from "vitest";
import { harmOf } from "../../../app/tools/mutants/preview-feedback";
import { readMutants } from "../../../app/course/mutants/read";
import { heightOf } from "../../../lib/course/grading/feedback/fit-to-terminal";
import { exportsOf } from "./exports-of";
import { gateExercise, harmTo, ids, root, testOtherRightAnswers } from "./stories";

for (const id of ids) if (id !== gateExercise) testOtherRightAnswers(id);

// Some mistakes only waste work, so not every wrong answer has a harm to show.
test.each(ids)("%s: half of the wrong answers or more show their harm, within 40 lines", async (id) => {
  const exercise = grading.loadExercise(root, id);
  // In the first chapters, the widest check names the faults that it tries, and the stories have others.
  const claimsEveryRun = exercise.kind === "write" && id >= "10";
  const { mutants } = readMutants(root, id);
  const harmless: string[] = [];
  for (const { name, source } of mutants) {
    const result = await grading.checkFile({ root, id, source, types: false });
    const { harm, hintOrder } = result;
    if (harmOf(result) === undefined) harmless.push(name);
    expect(hintOrder?.[0], `the hint for ${name}`).toBeDefined();
    expect(heightOf([grading.explainResult(result, { diagram: false, maxLines: 37 })]), name).toBeLessThanOrEqual(37);
    if (harm === undefined) continue;
    // Playing it here shows the error that the judge has passed over.
    if (harm.bundle === undefined) harmTo(exercise, exportsOf(source));
    expect(harm.bundle, `the run of ${name}`).toBeDefined();
    expect(harm.lines.length, name).toBeLessThanOrEqual(9);
    if (harm.kind !== "error" && exercise.harm!.rule) expect.soft(harm.mark, `the mark of ${name}`).toBeDefined();
    const widest = result.checks.findLast(({ kind }) => kind === "exhaustive") ?? result.checks.at(-1)!;
    if (claimsEveryRun) expect.soft(widest.passed, `"${widest.name}", for ${name}`).toBe(false);
  }
  expect(harmless.length, harmless.join(", ")).toBeLessThanOrEqual(mutants.length / 2);
});
