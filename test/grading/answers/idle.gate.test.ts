/**
 * An answer that does nothing earns nothing, also from a check that only forbids something. Who forgets to return
 * something does not read about the inside of the checks.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import { describe, expect, test } from "vitest";
import { upToStage } from "../../../lib/course/grading/score";
import { lazy } from "../../support/lazy";

const root = join(import.meta.dirname, "../../..");
const { grading } = createRequire(__filename)(join(root, "lib/dist/index.js")) as typeof distlab;

const idleProtocol = () => ({ name: "idle", start: () => ({}), onMessage() {}, onTimer() {} });
const idleFunctions = {
  "returns null": () => null,
  "returns 0": () => 0,
  "returns false": () => false,
  "returns true": () => true,
  "returns an empty list": () => [],
  "returns an empty object": () => ({}),
  "returns an empty string": () => "",
  "returns its first argument": (first: unknown) => first,
  "returns its second argument": (_first: unknown, second: unknown) => second,
  "returns a protocol without effects": idleProtocol,
  "takes no step": function* () {},
};

describe.each(grading.exerciseIds(root))("%s", (id) => {
  const exercise = lazy(() => grading.loadExercise(root, id));
  const answerOf = (idle: unknown) =>
    grading.directAnswer(Object.fromEntries(exercise().exports.map((name) => [name, idle])));
  const withoutReturn = lazy(() =>
    grading.runChecks(
      exercise(),
      answerOf(() => undefined),
      { drawings: "none" },
    ),
  );
  // `verdictOf: ""` runs all checks, and shrinks no failure. Later stages count only once the first has passed.
  const resultsOf = (idle: unknown) =>
    grading.runChecks(upToStage(exercise(), 1), answerOf(idle), { drawings: "none", verdictOf: "" });

  test("pays no answer that does nothing", () => {
    // Every other function ends a lab's first run with an error.
    const functions = exercise().stages ? { "returns a protocol without effects": idleProtocol } : idleFunctions;
    const resultsByBehaviour = {
      "returns nothing": withoutReturn(),
      ...Object.fromEntries(Object.entries(functions).map(([behaviour, idle]) => [behaviour, resultsOf(idle)])),
    };
    const paid = Object.entries(resultsByBehaviour).flatMap(([behaviour, results]) =>
      results.filter(({ points }) => points > 0).map(({ name }) => `${behaviour}: ${name}`),
    );
    expect(paid).toEqual([]);
  });

  test("explains a forgotten return without the inside of the checks", () => {
    const messages = withoutReturn().map(({ message }) => message);
    expect(messages.join("\n")).not.toMatch(/TypeError|Cannot |is not iterable/);
  });
});
