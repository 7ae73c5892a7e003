/** The quick case of test/install/packages: the packed course works with nothing but its dependencies, taken from this clone. */
// @module-tag release
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { chapterCount } from "./installed";
import { pack, repository, run, solve, temporaryFolder } from "./support";

const folder = temporaryFolder();
const course = join(folder, "node_modules/distlab-course");
const exercise = "05-two-generals/find-disagreement";

const distlab = (...args: string[]) =>
  JSON.parse(run(folder, process.execPath, join(course, "app/bin/distlab.mjs"), ...args, "--json"));

test("it lists its chapters and checks an answer", { timeout: 180_000 }, () => {
  mkdirSync(course, { recursive: true });
  run(course, "tar", "xf", pack(repository, folder, "--ignore-scripts"), "--strip-components=1");
  for (const name of Object.keys(JSON.parse(readFileSync(join(course, "package.json"), "utf8")).dependencies)) {
    const link = join(folder, "node_modules", name);
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(join(repository, "node_modules", name), link, "junction");
  }
  expect(distlab("list").filter(({ id }: { id: string }) => /^\d\d-/.test(id))).toHaveLength(chapterCount);
  solve(folder, exercise);
  const { score, maxScore } = distlab("check", exercise);
  expect([score, maxScore > 0]).toEqual([maxScore, true]);
});
