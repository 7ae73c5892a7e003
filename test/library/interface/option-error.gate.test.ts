/** The compiler's view of the library's options: no type of them lacks its table. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

/** Not given by users, or refused by what they extend or by the table of the checker. */
const listedElsewhere =
  "CheckedOptions PlannedOptions ScaleOptions HandlersOptions SearchOptions LinkOptions NetworkOptions " +
  "PlayerOptions ContractOptions KnockOutOptions CausalOptions ConvergenceOptions SessionOptions ModelOptions " +
  "ExploreOptions ExploreModelOptions DeclaredOptions";

test("no options are forgotten: each type of them is made from a table, or listed by its names, which the compiler compares", () => {
  const lib = join(import.meta.dirname, "../../../lib");
  const sources = readdirSync(lib, { recursive: true, encoding: "utf8" })
    .filter(
      (path) =>
        path.endsWith(".ts") &&
        !/^(dist|node_modules|course.grading|course.answer-types|real(?!.compare))\b/.test(path),
    )
    .map((path) => readFileSync(join(lib, path), "utf8"));
  const all = sources.join("\n");
  const types = [...all.matchAll(/^export interface (\w+Options)\b/gm)].map(([, name]) => name!);
  expect(types.length).toBeGreaterThan(40);
  const isListed = (name: string): boolean =>
    new RegExp(`TableFor<\\s*${name}\\b|interface ${name} extends (?:\\w+, )?OptionsOf<`).test(all);
  expect(types.filter((name) => !isListed(name) && !listedElsewhere.split(" ").includes(name))).toEqual([]);
});
