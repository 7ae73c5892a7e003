/**
 * Answers that use up memory, time or output, in each place where answers are checked: a verdict in words each time, and
 * the next check works. `test/app/grade/survival.test.ts` has one quick case for each place.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { exerciseId, hostileAnswers } from "../../hostile/answers";
import { places, type Place } from "../../hostile/places";

const solution = readFileSync(join(import.meta.dirname, "../../../solutions", `${exerciseId}.ts`), "utf8");
/** As a cell has it. */
const right = solution.replace("export function", "function");

describe.each(Object.entries(places))("%s", (_name, open) => {
  let place: Place;
  beforeAll(async () => {
    place = await open();
  });
  afterAll(() => place.close());

  test.each(hostileAnswers)("$name", async ({ source, told }) => {
    expect(await place.told(source)).toMatch(told);
    expect(await place.told(right)).toMatch(/as expected|11 of 11/);
  });
});
