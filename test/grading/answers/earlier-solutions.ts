/** Finds the solutions of earlier releases that differ from today's, and tests that they still get all points. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type * as distlab from "distlab";
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { keptPrograms } from "../../formats/programs/read";

const root = join(import.meta.dirname, "../../..");
/** The built library: answers are judged in threads, which load it too. */
const { grading } = createRequire(__filename)(join(root, "lib/dist/index.js")) as typeof distlab;

/** Most solutions have the same text in many releases. */
const codes = new Map<string, string>();
const codeOf = (source: string): string =>
  codes.getOrInsertComputed(source, () => transformSync(source, { loader: "ts", minifyWhitespace: true }).code);

const kept = keptPrograms.flatMap(({ release, solutions }) =>
  Object.entries(solutions).map(([id, source]) => ({ release, id, source, code: codeOf(source) })),
);

/** A solution that does what today's does is played by `npm run mutants`. Schedules are quick, and played here too. */
export const played = kept.filter(({ id, code }, place) => {
  // A lab's whole solution stands for those of its stages.
  if (id.includes(".stage-")) return false;
  // These options of a service have been renamed.
  if (/dropsLate|copiesToConfirm/.test(code)) return false;
  if (kept.findIndex((other) => other.id === id && other.code === code) < place) return false;
  return code.includes("nth:") || code !== codeOf(readFileSync(grading.exerciseFiles(root, id).solution, "utf8"));
});

/** One solution was wrong for a sender called `constructor`, and one log's polls fell behind. Each fails only that check. */
const mistakes: { readonly [solution: string]: readonly string[] } = {
  "2026-11-21 02-eight-fallacies/signed-message": ["the right messages are accepted in any order of arrival"],
  "2026-12-28 25-four-challenges/log": ["an operation takes few and short messages, however long the log is"],
};

export function testSolutions(solutions: typeof played): void {
  for (const { release, id, source } of solutions)
    test(`${id} of ${release}`, async () => {
      const failing = mistakes[`${release} ${id}`] ?? [];
      const result = await grading.checkFile({ root, id, source, isQuick: true, types: false, drawings: "none" });
      expect(result.problems).toEqual([]);
      expect(result.checks.filter(({ passed }) => !passed).map(({ name }) => name)).toEqual(failing);
      expect(result.passed).toBe(failing.length === 0);
    });
}

export const isStore = ({ id }: { readonly id: string }): boolean => id.endsWith("/store");
