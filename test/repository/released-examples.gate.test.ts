/**
 * The examples in the manuals of releases still give what they said. docs-exercise.test.ts runs those of the guides
 * for authors, and briefs.test.ts those of the designs.
 */
import { describe, expect, test } from "vitest";
import { blocksIn, releasedManuals } from "../formats/manuals";
import { examplesOfPage, runExample } from "./doc-examples";

/** docs-examples.test.ts runs these. */
const unchanged = new Set(examplesOfPage().quick.map(({ code }) => code));

describe.each(releasedManuals)("the manual of $release", (manual) => {
  const { quick } = examplesOfPage(manual);
  const checks = manual.paths
    .filter((path) => !/examples|tutorial|sequential-code|writing-|designing-/.test(path))
    .flatMap((path) => blocksIn(manual.page(path)).map((code) => ({ of: path, code })))
    .filter(({ code }) => /\b(?:explore|slider)\(/.test(code) && !/\[ … \]|export default/.test(code));

  test("has examples", () => {
    expect(quick.length).toBeGreaterThan(40);
    expect(checks.length).toBeGreaterThan(2);
  });

  test.each([...quick.filter(({ code }) => !unchanged.has(code)), ...checks])(
    "$of gives what it said",
    async ({ code }) => {
      for (const [actual, expected] of await runExample(code.replaceAll(/^import .*$/gm, "")))
        expect(actual).toEqual(expected);
    },
  );
});
