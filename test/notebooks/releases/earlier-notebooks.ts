/** The case in which a notebook of an earlier release runs with today's kernel and library. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "vitest";
import { keptPrograms } from "../../formats/programs/read";
import { failuresIn, todaysCodeOf, untriedCode } from "./untried-code";

/** @param release the name of its file in test/formats/programs/ */
export function testEarlierNotebook(chapter: string, release: string): void {
  test.concurrent(`${chapter} of ${release} runs`, async ({ expect, onTestFinished }) => {
    const learner = mkdtempSync(join(tmpdir(), "distlab-earlier-"));
    onTestFinished(() => rmSync(learner, { recursive: true }));
    const { notebooks } = keptPrograms.find((programs) => programs.release === release)!;
    const cells = untriedCode(notebooks[`${chapter}.ipynb`]!, todaysCodeOf(chapter));
    expect(cells).not.toEqual([]);
    expect(await failuresIn(cells, learner)).toEqual([]);
  });
}
