/** `npm run author` from end to end, in a copy of the course: a new chapter with an exercise, and then mistakes in both. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { afterEdit, author, checks, git, notebook, read } from "./trial-course";

test("a new chapter with a new exercise keeps the rules, and git shows it without outputs", () => {
  expect(author("90", "--quick")).toMatch(/Not tested yet: the known answers of 90-trial\/on-trial\.[^]*exit 0$/);
  expect(read("notebooks/README.md")).toBe(readFileSync(join(courseRoot(), "notebooks/README.md"), "utf8"));
  expect(read(notebook)).toContain("application/vnd.distlab.predict+json");
  git("add", notebook);
  expect(git("diff", "--cached")).toContain('\n+await check("90-trial/on-trial");\n');
  expect([read(notebook).includes("<svg"), git("diff", "--cached").includes("<svg")]).toEqual([true, false]);
  expect(afterEdit(checks, /hints: .*/, 'hints: ["One."],')).toMatch(
    /✗ test\/exercises\/90-trial\/on-trial\.checks\.ts: .*hints[^]*exit 1$/,
  );
  expect(author("90-other", "--new-chapter")).toMatch(/90-trial\.ipynb has that number[^]*exit 2$/);
});

test("a new brief gets its stub, its checks and its solution", () => {
  expect(author("92-theirs", "--new-chapter", "--new-brief", "their-shop")).toMatch(/exit 0$/);
  expect(read("test/exercises/92-theirs/their-shop.checks.ts")).toContain("grading.design");
  for (const folder of ["test/exercises", "solutions"])
    expect(read(`${folder}/92-theirs/their-shop.ts`)).toContain("parts");
});
