/** Nothing that our plan withholds is anywhere in a handout or a single file, except the answers that the manual admits. */
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { grading } from "distlab";
import { expect, test } from "vitest";
import { replaceHandoutFiles } from "../../../app/work/disk/handout-files";
import {
  filesOfPlace,
  findable,
  leakedNamesIn,
  leaksIn,
  oldLeaks,
  records,
  recordsPath,
  repository,
  teachersCourse,
  weeks,
} from "./withheld";

test("the manual names each place where an answer can be found", () => {
  const [paragraph] = /\*\*Learners can still find\*\*.*/.exec(
    readFileSync(join(repository, "docs/instructor.md"), "utf8"),
  )!;
  expect(Object.keys(findable)).toEqual(Object.keys(filesOfPlace));
  expect(Object.keys(findable).filter((place) => !paragraph.includes(`in ${place}`))).toEqual([]);
  expect(grading.exerciseIds(repository)).toEqual(expect.arrayContaining(Object.values(findable).flat()));
});

test("a handout has nothing that is withheld, also in a folder with the records of 0.13.0", async () => {
  const { root, publish } = teachersCourse();
  const out = join(root, "class");
  await replaceHandoutFiles(out, [{ path: recordsPath, bytes: records, mode: 0o644 }], undefined, false);
  expect(leakedNamesIn(out)).toEqual(oldLeaks);
  for (const week of weeks) {
    await publish(week, "handout", "--out", out);
    expect(leaksIn(out, week), `week ${week}`).toEqual([]);
  }
});

test("nor has a single file, or nbgrader's source", async () => {
  const { root, publish } = teachersCourse();
  await publish(1, "site", "--one-file", "02", "--out", "out");
  await publish(1, "nbgrader", "--solutions", "--out", "assignments");
  cpSync(join(root, "assignments/source"), join(root, "out/source"), { recursive: true });
  expect(readdirSync(join(root, "out/source"))).toContain("02-eight-fallacies");
  const ofLibrary = new Set(findable["the library"]);
  expect(leaksIn(join(root, "out"), 1).filter(({ name }) => !ofLibrary.has(name))).toEqual([]);
  expect(leakedNamesIn(join(root, "assignments/submitted"))).toContain("02-eight-fallacies/pay-the-staff");
});
