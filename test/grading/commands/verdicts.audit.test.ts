/**
 * Answers to each kind of exercise get the same points from a file, from a notebook's cell and from `distlab grade`,
 * check by check.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { gradeBatch } from "../../../app/classroom/batch";
import { defaultLimits } from "../../../app/classroom/sandbox";
import type { ExerciseResult } from "../../../lib/course/grading/result";
import { answersTo, fromCell, fromFile, grading, isEndless, pointsIn, root } from "../answers/both-ways";

const compared = [
  "01-why-distribute/scalability-knee",
  "01-why-distribute/two-servers",
  "02-eight-fallacies/pay-the-staff",
  "03-building-blocks/lru-cache",
  "04-back-pressure/backoff-with-jitter",
  "05-two-generals/double-top-up",
  "05-two-generals/idempotent-receiver",
  "10-cap/between-models",
  "12-leader-election/split-brain",
  "13-paxos/acceptor",
  "23-testing/shrink",
  "24-build-a-store/store",
  "25-four-challenges/unique-ids",
  "26-a-checkout/checkout",
  "27-shards-that-move/shards",
  "28-design-a-service/small-shop",
];
const ids = grading.exerciseIds(root);
/** The first wrong answer if the exercise is compared, and the solution unless it is a lab's. */
const sampleOf = (id: string) =>
  answersTo(id).filter(
    ({ name }, at) => (at === 1 && compared.includes(id)) || name === grading.exerciseFiles(root, id).solution,
  );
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

test("distlab grade passes the solution of every exercise without stages", () => {
  const passed = [...graded.values()].flat().filter((result) => result.passed);
  const ordinary = ids.filter((id) => grading.loadExercise(root, id).stages === undefined);
  expect(passed.map(({ id }) => id).toSorted()).toEqual(ordinary.toSorted());
});

test.each(compared)("%s", async (id) => {
  const exercise = grading.loadExercise(root, id);
  for (const [learner, { name, source }] of sampleOf(id).entries()) {
    const file = await fromFile(exercise, source);
    const inBatch = graded.get(`learner-${learner}`)!.find((one) => one.id === id)!;
    expect(pointsIn(inBatch), `${name}, graded`).toEqual(pointsIn(file));
    if (!isEndless(file)) expect(pointsIn(fromCell(exercise, source)), `${name}, in a cell`).toEqual(pointsIn(file));
  }
});
