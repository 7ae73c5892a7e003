/** The examples of docs/examples.md that start programs. test/repository/docs-examples.gate.test.ts runs all others. */
import { createRequire } from "node:module";
import { expect, test } from "vitest";
import { examplesOfPage, runExample } from "../../repository/doc-examples";

/** The built library: checks of exercises load it by its path. */
const built = createRequire(import.meta.url)("../../../lib/dist/index.js") as object;

test.each(examplesOfPage().slow)("$of gives what it says", async ({ code }) => {
  const pairs = await runExample(code, built);
  expect(pairs).not.toEqual([]);
  for (const [actual, expected] of pairs) expect(actual).toEqual(expected);
});
