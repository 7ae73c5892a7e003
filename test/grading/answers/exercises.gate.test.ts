/**
 * Every exercise keeps what its form promises. What answers score is tested by `npm run mutants`, the types of stubs and
 * solutions with all others.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createRequire } from "node:module";
import type * as distlab from "distlab";
import { describe, expect, test } from "vitest";
import { startsWithComment, variantsOf } from "../../../app/tools/mutants/examine";
import { beginExercise } from "../../../lib/course/grading/play-exercise";
import { readMutants } from "../../../app/course/mutants/read";

const root = join(import.meta.dirname, "../../..");
/** The built library: answers are judged in threads, which load it too. */
const { grading } = createRequire(__filename)(join(root, "lib/dist/index.js")) as typeof distlab;
const ids = grading.exerciseIds(root);

test("there are exercises", () => expect(ids).toContain("05-two-generals/idempotent-receiver"));

test("a schedule that is played by hand begins with the kinds of move that its task allows", () =>
  expect(beginExercise({ exercise: "04-back-pressure/retry-storm" })).toHaveProperty("moveKinds", [
    "timer",
    "deliver",
  ]));

describe.each(ids)("%s", (id) => {
  const exercise = grading.loadExercise(root, id);

  test("six wrong answers or more, each with its mistake and the check that catches it", () => {
    const names = exercise.checks.map(({ name }) => name);
    const { mutants, errors: faults } = readMutants(root, id);
    expect(faults).toEqual([]);
    expect(mutants.length).toBeGreaterThanOrEqual(6);
    for (const { name, mistake, caughtBy } of mutants) {
      expect(mistake, name).toMatch(/.\.$/);
      expect(names, name).toContain(caughtBy);
    }
  });

  if (exercise.kind === "write" && exercise.stages === undefined) {
    test("its task and hints cite no line of a summary", () => {
      const stub = readFileSync(grading.exerciseFiles(root, id).stub, "utf8");
      expect([stub, ...exercise.hints].join("\n")).not.toMatch(/\blines? \d/i);
    });

    test("a check's fixed hint asks a question, since it cannot know the mistake", () => {
      const hints = exercise.checks.flatMap(({ hint, smallCase }) => [hint, smallCase?.hint]);
      expect(hints.filter((hint) => hint !== undefined && !hint.includes("?"))).toEqual([]);
    });
  }

  test("two right answers or more that are written differently, each saying how", () => {
    const variants = variantsOf(root, id);
    expect(variants.length).toBeGreaterThanOrEqual(2);
    for (const path of variants) expect([path, startsWithComment(readFileSync(path, "utf8"))]).toEqual([path, true]);
  });
});
