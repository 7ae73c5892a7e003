/** Packages that are built from the last commit. Needs the npm registry. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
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

// npx builds the course as npm does above, if prepare.mjs does not take it for `npx distlab` in a clone.
test("through npx, a package from a git URL is built by the course's prepare.mjs", () => {
  const source = temporaryFolder();
  const scripts = { prepare: "node prepare.mjs" };
  const files = {
    "package.json": JSON.stringify({ name: "tiny", version: "1.0.0", bin: "built.mjs", scripts }),
    "prepare.mjs": readFileSync(join(repository, "app/bin/prepare.mjs"), "utf8"),
    "setup.mjs": `import { appendFileSync } from "node:fs";
      export const canBuild = () => true;
      export const setUp = () => appendFileSync("built.mjs", 'console.log("built");');`,
    "built.mjs": "#!/usr/bin/env node\n",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(source, name), text);
  const git = (...args: string[]): string => run(source, "git", "-c", "user.name=A", "-c", "user.email=a@b.c", ...args);
  git("init");
  git("add", ".");
  git("commit", "--no-gpg-sign", "--message", "Begin");
  expect(run(temporaryFolder(), "npx", "--yes", option, `git+file://${source}`)).toContain("built");
});

test("the course from a git URL, through yarn 1 that npx has started", () => {
  const folder = temporaryFolder();
  run(folder, "npx", "--yes", "yarn@1", "add", url);
  expectCourseWorks(folder, "npx", "--yes", "yarn@1", "--silent", "distlab");
  expectProgramRuns(folder);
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
