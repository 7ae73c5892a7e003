/** Whose wrong answers CI judges, in a whole clone, in shallow ones, and without git. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { choose } from "../../../app/grade/mutants/choose";

const folder = mkdtempSync(join(tmpdir(), "distlab-choose-"));
const whole = join(folder, "whole");
const ids = [..."abcdefghij"].map((name) => `01-one/${name}`);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function commit(date: string, paths: readonly string[]): void {
  for (const path of paths) {
    mkdirSync(dirname(join(whole, path)), { recursive: true });
    writeFileSync(join(whole, path), date);
  }
  const options = { cwd: whole, env: { ...process.env, GIT_COMMITTER_DATE: date, GIT_AUTHOR_DATE: date } };
  execFileSync("git", ["add", "."], options);
  execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-qm", date], options);
}

function shallow(depth: number): string {
  execFileSync("git", ["clone", "-q", `--depth=${depth}`, pathToFileURL(whole).href, `${depth}`], { cwd: folder });
  return join(folder, `${depth}`);
}

beforeAll(() => {
  execFileSync("git", ["init", "-q", whole]);
  commit(
    "2026-01-01T10:00Z",
    ids.map((id) => `solutions/${id}.ts`),
  );
  commit("2026-01-02T10:00Z", ["solutions/01-one/a.ts"]);
  commit("2026-01-05T10:00Z", ["test/exercises/01-one/b.checks.ts", "test/mutants/01-one/c.md", "README.md"]);
  commit("2026-01-05T12:00Z", ["test/variants/01-one/d/other.ts", "solutions/01-one/removed.ts"]);
});

test("what changed within a day of the newest commit is chosen, newest first, with three of the others", () => {
  const { changed, sample } = choose(whole, ids);
  expect(changed).toEqual(["01-one/d", "01-one/b", "01-one/c"]);
  expect(new Set([...changed, ...sample]).size).toBe(6);
});

test("a shallow clone does not take its oldest commit for a change of everything", () => {
  expect(choose(shallow(2), ids).changed).toEqual(["01-one/d"]);
  expect(choose(shallow(1), ids)).toMatchObject({ changed: [], sample: { length: 3 } });
});

test("the sample is the same for a commit, and another for the next", () => {
  const many = Array.from({ length: 100 }, (_, number) => `02-two/${number}`);
  const { sample } = choose(whole, many);
  expect(choose(shallow(3), many).sample).toEqual(sample);
  commit("2026-01-05T13:00Z", ["README.md"]);
  expect(choose(whole, many).sample).not.toEqual(sample);
});

test("without git there is still a sample", () => {
  expect(choose(folder, ids)).toMatchObject({ changed: [], sample: { length: 3 } });
});
