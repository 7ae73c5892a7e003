/**
 * An answer that uses up the memory ends nothing but its own check, wherever it is checked. On a site this is tried in
 * test/browser/survival.test.ts, and hostile-answers.test.ts has twenty more answers.
 */
import { expect, test } from "vitest";
import { hostileAnswers } from "../../hostile/answers";
import { places } from "../../hostile/places";

const answerOf = (name: string) => hostileAnswers.find((one) => one.name === name)!;
const memory = answerOf("lists without end");
const quick = answerOf("endless recursion");

test.each(["in the page", "in the terminal", "in a cell", "under grade"])("%s", { timeout: 120_000 }, async (name) => {
  const place = await places[name]!();
  try {
    expect(await place.told(memory.source)).toMatch(memory.told);
    expect(await place.told(quick.source)).toMatch(quick.told);
  } finally {
    await place.close();
  }
});
