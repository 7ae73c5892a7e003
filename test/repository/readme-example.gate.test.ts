/** The README agrees with what it quotes of chapter 02. test/programs/cli/newcomer.gate.test.ts runs its program. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

test("the README's table of the fallacies has the rows of chapter 02 that answer no prediction", () => {
  const [readme, chapter] = ["README.md", "notebooks/02-eight-fallacies.ipynb"].map((path) =>
    readFileSync(join(import.meta.dirname, "../..", path), "utf8").replaceAll(/[ |]+/g, " "),
  );
  const rows = readme!.match(/\d\. .*✗.*✓.*/g)!.filter((row) => chapter!.includes(row.trim()));
  expect(rows.map((row) => row[0]).join("")).toBe("134567");
});
