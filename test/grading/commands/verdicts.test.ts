/**
 * Two answers to each exercise get the same points from a file, from a notebook's cell and from `distlab grade`, check
 * by check.
 */
// @module-tag release
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { gradeBatch } from "../../../app/grade/batch";
import { defaultLimits } from "../../../app/grade/sandbox";
import type { ExerciseResult } from "../../../lib/grade/result";
import { answersTo, fromCell, fromFile, grading, isEndless, pointsIn, root } from "../answers/both-ways";

const ids = grading.exerciseIds(root);
/** The first wrong answer, and the solution unless it is a lab's. */
const sampleOf = (id: string) =>
  answersTo(id).filter(({ name }, at) => at === 1 || name === grading.exerciseFiles(root, id).solution);
const folder = mkdtempSync(join(tmpdir(), "distlab-verdicts-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What `distlab grade` found: learner 0 hands in the first answer to each exercise, learner 1 the second, … */
let graded: ReadonlyMap<string, readonly ExerciseResult[]>;
beforeAll(async () => {
  for (const id of ids) {
    for (const [learner, { source }] of sampleOf(id).entries()) {
      const path = join(folder, "class", `learner-${learner}`, `${id}.ts`);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, source);
    }
  }
  const { results } = await gradeBatch({
    root,
    paths: [join(folder, "class")],
    out: join(folder, "out"),
    exercises: ids,
    mutantsOf: () => join(folder, "none"),
    jobs: 2,
    allowWeakSandbox: true,
    limits: { ...defaultLimits, wallMs: 600_000 },
    checkMs: 300_000,
  });
  graded = new Map(results.map(({ learner, exercises }) => [learner, exercises]));
});

test.each(ids)("%s", async (id) => {
  const exercise = grading.loadExercise(root, id);
  for (const [learner, { name, source }] of sampleOf(id).entries()) {
    const file = await fromFile(exercise, source);
    const inBatch = graded.get(`learner-${learner}`)!.find((one) => one.id === id)!;
    expect(pointsIn(inBatch), `${name}, graded`).toEqual(pointsIn(file));
    if (!isEndless(file)) expect(pointsIn(fromCell(exercise, source)), `${name}, in a cell`).toEqual(pointsIn(file));
  }
});
