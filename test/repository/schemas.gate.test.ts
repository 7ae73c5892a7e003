/** A program that validates with its copy of a published schema must keep working when a release adds a field. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const folder = join(import.meta.dirname, "../../docs/schemas");

test.each(readdirSync(folder))("%s allows added fields", (name) => {
  expect(readFileSync(join(folder, name), "utf8")).not.toMatch(/"(?:additional|unevaluated)Properties":\s*false/);
});
