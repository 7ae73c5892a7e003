/**
 * A course that is handed out without its answers, as docs/grading.md says, grades as before, and what is left has no
 * answer in it.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import type * as distlab from "distlab";
import { afterAll, expect, test } from "vitest";
import { gradeBatch } from "../../../app/classroom/batch";
import { readMutant } from "../../../app/course/mutants/read";
import { filesBelow } from "../../repository/tidy/source";

const root = join(import.meta.dirname, "../../..");
const { grading } = createRequire(import.meta.url)(join(root, "lib/dist/index.js")) as typeof distlab;
const id = "05-two-generals/find-disagreement";
const folder = mkdtempSync(join(tmpdir(), "distlab-handed-out-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("it gives an answer the same points", async () => {
  const course = join(folder, "course");
  mkdirSync(join(course, "test"), { recursive: true });
  for (const name of ["app", "lib", "node_modules", "package.json"]) symlinkSync(join(root, name), join(course, name));
  cpSync(join(root, "test/exercises"), join(course, "test/exercises"), { recursive: true });
  mkdirSync(join(folder, "class"));
  writeFileSync(join(folder, "class/Ann.ts"), readMutant(root, id, "even-only").source);
  const given = { paths: [join(folder, "class")], exercises: [id], jobs: 1, allowWeakSandbox: true };
  const { results, knownMistakes: resemblance } = await gradeBatch({
    ...given,
    root: course,
    out: join(folder, "out"),
  });
  expect(results).toMatchObject([{ learner: "Ann", score: 5, maxScore: 11, problems: [] }]);
  expect([...resemblance]).toEqual([]);
  await expect(grading.checkFile({ root: course, id, path: join(folder, "class/Ann.ts") })).resolves.toMatchObject({
    score: 5,
  });
});

const checks = filesBelow(root, "test/exercises").filter((path) => path.endsWith(".ts"));
const textOf = (path: string): string => readFileSync(join(root, path), "utf8");

test("its checks import only the library and each other", () => {
  const imported = checks.flatMap((path) =>
    [...textOf(path).matchAll(/(?:from|import\(|require\()\s*["'](\.[^"']*)["']/g)].map(([, name = ""]) =>
      relative(root, resolve(root, dirname(path), name)),
    ),
  );
  expect(imported).toContain("test/exercises/shared/bank-storms");
  expect(imported.filter((path) => !path.startsWith("test/exercises/"))).toEqual([]);
});

test("a function of the checks that has the name of what is asked for only calls the learner's", () => {
  const functions = grading.exerciseIds(root).flatMap((one) => {
    const text = textOf(`test/exercises/${one}.checks.ts`);
    const names = grading.loadExercise(root, one).exports.join("|");
    const declared = text.matchAll(new RegExp(`^(?:function (?:${names})|const (?:${names}) = )\\((\\w*)`, "gm"));
    return [...declared].map(([line, first]) => ({ one, line, first }));
  });
  expect(functions.length).toBeGreaterThan(0);
  expect(functions.filter(({ first }) => first !== "answer")).toEqual([]);
});
