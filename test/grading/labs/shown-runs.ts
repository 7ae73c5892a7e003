/** The run that a lab shows can be played once more: the wrong answer fails it, and the solution passes it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { grading } from "distlab";
import { afterAll, expect, test } from "vitest";
import { readMutant, readMutants } from "../../../app/course/mutants/read";
import { root } from "./stores";

const folder = mkdtempSync(join(tmpdir(), "distlab-case-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

export function load(id: string, source: string): Promise<object> {
  writeFileSync(join(folder, "answer.ts"), source);
  return grading.loadAnswerAsChecked(id, join(folder, "answer.ts"));
}

export const solutionOf = (id: string): string => readFileSync(grading.exerciseFiles(root, id).solution, "utf8");
export const check = (id: string, source: string) =>
  grading.checkFile({ root, id, source, types: false, isQuick: true });

/** The wrong answers whose runs the gate plays, by lab. */
export const gateSample: Readonly<Record<string, string>> = {
  "11-quorums/stolen-card": "asks-all",
  "24-build-a-store/store": "timer-reset-by-any-message",
};

/** Registers a test for the first wrong answer that each check of a lab catches, unless it is in `gateSample`. */
export function testShownRuns(id: string): void {
  for (const [first] of Map.groupBy(readMutants(root, id).mutants, ({ caughtBy }) => caughtBy).values())
    if (first!.name !== gateSample[id]) testShownRun(id, first!.name);
}

export function testShownRun(id: string, name: string): void {
  test(`${id}: the run shown for ${name}`, async () => {
    const { source } = readMutant(root, id, name);
    const quick = await check(id, source);
    const { checks } = quick.passed ? await grading.checkFile({ root, id, source, types: false }) : quick;
    const { name: claim, seed, keep = seed, evidence } = checks.find(({ passed }) => !passed)!;
    const { playOnce } = grading.loadExercise(root, id).checks.find((one) => one.name === claim)!;
    const wrong = await load(id, source);
    const options = JSON.parse(JSON.stringify({ seed, run: keep }));
    expect(() => grading.expectPassed(wrong, id, claim, options)).toThrow(grading.Wrong);
    // An example among a lab's checks is never shrunk.
    if (playOnce === undefined) return;
    // An answer that only costs too much is shown its measurements, and no run.
    if (evidence?.kind === "over par") return;
    expect(playOnce(grading.directAnswer(wrong), options.run)).toBeDefined();
    expect(playOnce(grading.directAnswer(await load(id, solutionOf(id))), options.run)).toBeUndefined();
  });
}
