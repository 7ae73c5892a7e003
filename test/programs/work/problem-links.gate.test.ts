/** The links to problems that earlier releases have made, and the answers that they stored in a cell, stay right. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { problemIn } from "../../../lib/course/problems/link";
import { roundDrawing } from "../../../lib/course/problems/practise";
import { mark } from "../../../lib/course/problems/problem";
import { formatsFrom } from "../../formats/versions";

interface Round {
  readonly id: string;
  readonly links: readonly string[];
  readonly answers: string[][];
}

const roundsOf = (format: number): readonly Round[] =>
  JSON.parse(readFileSync(join(import.meta.dirname, `../../formats/${format}/problems.json`), "utf8"));

test.each(formatsFrom(7))("format %i: links to problems, and answers in a cell, stay right", (format) => {
  const rounds = roundsOf(format);
  expect(rounds.length).toBeGreaterThan(10);
  // Most releases wrote the same rounds as the one before, whose case has marked them.
  const earlier = format === 7 ? [] : roundsOf(format - 1);
  const added = rounds.filter((round) => !earlier.some((one) => isDeepStrictEqual(one, round)));
  for (const { id: kind, links, answers } of added) {
    expect(links.map((link) => mark(problemIn(link), []).right)).toEqual(answers);
    const drawing = roundDrawing(kind, { answers });
    // An incident shows its marking only after an action.
    if (kind.startsWith("on-call/"))
      expect(drawing.toMimeBundle()["application/vnd.distlab.answers+json"]).toMatchObject(
        links.map(() => ({ isRight: true })),
      );
    else expect(String(drawing), kind).toContain(`solved ${links.length} of ${links.length}.`);
  }
});
