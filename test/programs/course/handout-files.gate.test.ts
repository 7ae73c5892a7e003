/** The files of a handout, compared with those that git tracks. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { handoutContentsOf } from "../../../app/classroom/portable/handout-contents";
import { readPublication } from "../../../app/course/read-publication";

const root = join(import.meta.dirname, "../../..");

test("a handout has every file of the course; one that nothing imports belongs in entry-files.json", async () => {
  const tracked = spawnSync("git", ["-C", root, "ls-files"], { encoding: "utf8" }).stdout.split("\n");
  const { paths, leftOut } = await handoutContentsOf(root, readPublication(root));
  expect(paths.length).toBeGreaterThan(1000);
  expect(leftOut.filter((path) => tracked.some((file) => `${file}/`.startsWith(`${path}/`)))).toEqual([]);
});
