/** Packages that are built from the last commit. Needs the npm registry. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { expectCourseWorks } from "../packages/installed";
import { expectProgramRuns, pack, repository, run, temporaryFolder } from "../packages/support";

const url = `git+file://${repository}`;
const [option] = /--allow-git=\w+/.exec(readFileSync(join(repository, "docs/installing.md"), "utf8"))!;

test("the course from a git URL: npm builds it, and programs still find the library after another installation", () => {
  const folder = temporaryFolder();
  run(folder, "npm", "install", option, `distlab@${url}`);
  expectCourseWorks(folder, "npx", "distlab");
  run(folder, "npm", "install", "is-number");
  expectProgramRuns(folder);
});

test("the course from a git URL, through npx", () => {
  expectCourseWorks(temporaryFolder(), "npx", "--yes", option, url);
});

test("the course from a git URL, through yarn 1 that npx has started", () => {
  const folder = temporaryFolder();
  run(folder, "npx", "--yes", "yarn@1", "add", url);
  expectCourseWorks(folder, "npx", "--yes", "yarn@1", "--silent", "distlab");
});

test("the library, packed in a fresh clone, is built", () => {
  const clone = join(temporaryFolder(), "clone");
  run(repository, "git", "clone", "--quiet", `file://${repository}`, clone);
  const library = pack(join(clone, "lib"), temporaryFolder());
  const folder = temporaryFolder();
  run(folder, "npm", "install", library);
  expect(readdirSync(join(folder, "node_modules/distlab"))).toContain("dist");
  expectProgramRuns(folder);
});
