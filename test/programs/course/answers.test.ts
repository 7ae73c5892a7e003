/** A learner's folder apart from the course's: stubs come and are renewed, answers stay. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { answerOrStubPath, prepareAnswers } from "../../../app/work/disk/answers";
import type { CourseFolders } from "../../../app/course/folders";

const ids = ["05-x/edited", "05-x/untouched"];
let places: CourseFolders;
beforeEach(() => {
  const top = mkdtempSync(join(tmpdir(), "distlab-answers-"));
  places = { course: join(top, "course"), learner: join(top, "mine") };
  publish("old");
  return () => rmSync(top, { recursive: true });
});

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
const publish = (text: string): void =>
  ids.forEach((id) => write(join(places.course, "test/exercises", `${id}.ts`), text));
const mine = (id: string): string => join(places.learner, "exercises", `${id}.ts`);
const texts = (): string[] => ids.map((id) => readFileSync(mine(id), "utf8"));

test("files are made from the stubs, and only those of the exercises that are needed", async () => {
  await prepareAnswers(places, ids.slice(0, 1));
  expect(ids.map((id) => existsSync(mine(id)))).toEqual([true, false]);
  await prepareAnswers(places, ids);
  expect(texts()).toEqual(["old", "old"]);
});

test("a newer course renews stubs that were never edited, leaves answers, and says so once", async () => {
  await prepareAnswers(places, ids);
  write(mine(ids[0]!), "my answer");
  publish("new");
  const remarks = await prepareAnswers(places, ids);
  expect(texts()).toEqual(["my answer", "new"]);
  expect(remarks).toEqual([expect.stringMatching(/^exercises\/05-x\/edited\.ts: your answer stays; .*new stub/)]);
  expect(await prepareAnswers(places, ids)).toEqual([]);
});

test("answers that somebody put into a course that can only be read are what is judged", async () => {
  const solved = join(places.course, "exercises", `${ids[0]}.ts`);
  write(solved, "solved there");
  expect(answerOrStubPath(places, ids[0]!)).toBe(solved);
  await prepareAnswers(places, ids);
  expect(texts()).toEqual(["solved there", "old"]);
});

test("in a checkout, git looks after the stubs", async () => {
  await prepareAnswers({ course: places.course, learner: places.course }, ids);
  expect(existsSync(join(places.course, "exercises"))).toBe(false);
});
