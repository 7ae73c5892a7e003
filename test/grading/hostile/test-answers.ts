/** Tests answers that use up memory, time or output: each gets a verdict in words, and the next check works. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { exerciseId, type HostileAnswer } from "./answers";
import { places, type Place } from "./places";

const solution = readFileSync(join(import.meta.dirname, "../../../solutions", `${exerciseId}.ts`), "utf8");
/** As a cell has it. */
const right = solution.replace("export function", "function");

/** The answers that the gate tries under `distlab grade`. */
export const isInGate = ({ name }: HostileAnswer): boolean =>
  ["lists without end", "an endless loop", "buffers without end"].includes(name);

/** Registers the tests for one of the places where answers are checked. */
export function testHostileAnswers(placeName: string, answers: readonly HostileAnswer[]): void {
  let place: Place;
  beforeAll(async () => {
    place = await places[placeName]!();
  });
  afterAll(() => place.close());

  for (const { name, source, told } of answers)
    test(name, async () => {
      expect(await place.told(source)).toMatch(told);
      // Each batch of `distlab grade` starts its own processes, so an answer leaves nothing for the next.
      if (placeName !== "under grade") expect(await place.told(right)).toMatch(/as expected|11 of 11/);
    });
}
