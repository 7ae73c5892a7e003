/** A term with a handout: released solutions, updates from the teacher's repository, and traces of a rehearsal. */
import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { findChapterLeftovers } from "../../../../app/course/teacher-leftovers";
import { includedFiles } from "../../../../app/course/published-files";
import { changedExercises } from "../../../../app/classroom/portable/changed-exercises";
import { writeHandout } from "../../../../app/classroom/portable/handout";
import { readSubmissions } from "../../../../app/classroom/submissions/read";
import { predictMime } from "../../../../app/notebook/display";
import { updateCourse } from "../../../../app/work/disk/unfinished-update";
import { isSameRepository } from "../../../../app/work/disk/update/source";
import { readPublication } from "../../../../app/course/read-publication";
import { publicationOf } from "../../../../app/course/plan/publication";
import { checkMimeType } from "../../../../lib/course/grading/result";
import { id, right, root } from "../submissions/class";

const top = mkdtempSync(join(tmpdir(), "distlab-term-"));
afterAll(() => rmSync(top, { recursive: true }));
const at = (path: string): string => join(top, path);
const read = (path: string): string => readFileSync(at(path), "utf8");
function write(path: string, text: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}
function commit(folder: string): void {
  for (const line of ["init", "add .", "-c user.name=x -c user.email=x@example.org commit -m x"])
    execFileSync("git", line.split(" "), { cwd: at(folder), stdio: "pipe" });
}

test("a learner's copy gets new files and released stages, and nobody's edits are lost", async () => {
  const solutions = ["a", "a.stage-1", "a.stage-2"].map((name) => `solutions/01-x/${name}.ts`);
  for (const path of ["fixed", "answered", "removed", "welcome", ...solutions]) write(`course/${path}`, "week 1\n");
  const own = (...paths: string[]) => includedFiles(at("course"), ["fixed", "answered", "welcome", ...paths]);
  await writeHandout(at("course"), at("handout"), publicationOf(["01-x"], { included: own("removed") }));
  cpSync(at("handout"), at("ada"), { recursive: true });
  write("ada/answered", "Ada's");
  write("ada/fixed", "week 1\r\n");
  write("handout/welcome", "the teacher's");
  for (const path of ["fixed", "answered", "welcome"]) write(`course/${path}`, "week 2");
  rmSync(at("course/removed"));
  const releases = new Map([["01-x/a", 1]]);
  expect(
    await writeHandout(at("course"), at("handout"), publicationOf(["01-x"], { solutions: releases, included: own() })),
  ).toEqual({
    leftOut: [],
    added: [solutions[1]],
    updated: ["answered", "fixed"],
    removed: ["removed"],
    skipped: ["welcome"],
  });
  commit("handout");

  const lines: string[] = [];
  expect(await updateCourse(at("ada"), at("handout"), (line) => lines.push(line))).toMatchObject({ changed: 4 });
  expect(lines).toEqual([expect.stringContaining("answered: your version stays")]);
  expect(["fixed", "answered", "welcome"].map((path) => read(`ada/${path}`))).toEqual([
    "week 2",
    "Ada's",
    "the teacher's",
  ]);
  expect(readdirSync(at("ada"))).not.toContain("removed");
  expect(readdirSync(at("ada/solutions/01-x"))).toEqual(["a.stage-1.ts"]);

  // The file that the message names follows the course.
  const namedFile = `ada/${lines[0]!.split(" ").at(-1)}`;
  expect(read(namedFile)).toBe("week 2");
  write("handout/answered", "week 3");
  commit("handout");
  await updateCourse(at("ada"), at("handout"), () => {});
  expect([read("ada/answered"), read(namedFile)]).toEqual(["Ada's", "week 3"]);

  commit("course");
  await expect(updateCourse(at("ada"), at("course"), () => {})).rejects.toThrow("is not a handout");
});

test.each([
  ["https://example.org/ds/", true],
  ["git@example.org:ds.git", true],
  ["ssh://git@example.org:22/ds.git", true],
  ["https://example.org/ada/ds.git", false],
  ["https://example.com/ds.git", false],
])("%s is the teacher's repository: %s", (address, isSame) => {
  expect(isSameRepository(address, "https://example.org/ds.git")).toBe(isSame);
});

test("the exercises whose task, checks or points differ from the handout's are listed", async () => {
  const checks = (name: string, points: string): string =>
    `import { points } from "../shared"; export default { id: "01-x/${name}", checks: [{ points: ${points} }] };`;
  for (const [folder, number] of [
    ["before", 1],
    ["after", 2],
  ] as const) {
    const exercises = `${folder}/test/exercises`;
    write(`${exercises}/shared.ts`, `export const points = ${number};`);
    write(`${exercises}/01-x/points.checks.ts`, checks("points", "points"));
    write(`${exercises}/01-x/checks.checks.ts`, checks("checks", "5"));
    write(`${exercises}/01-x/task.ts`, `// Task ${number}`);
    for (const name of ["task", "same", folder]) write(`${exercises}/01-x/${name}.checks.ts`, "");
  }
  expect((await changedExercises(at("after"), at("before"))).changes).toEqual([
    "01-x/before: removed",
    "01-x/checks: checks",
    "01-x/points: checks, points (1 → 2)",
    "01-x/task: task",
  ]);
  expect(await changedExercises(at("after"), at("no-handout-yet"))).toEqual({ changes: [] });

  // Version 0.12.0 had its library in other folders, so that every import of the checks differs.
  write("before/lib/grade/loader.ts", "");
  for (const [folder, points] of [
    ["before", 1],
    ["after", 2],
  ] as const) {
    const distlab = { exercises: [{ id: "01-x/points", points }] };
    write(`${folder}/notebooks/01-x.ipynb`, JSON.stringify({ cells: [], metadata: { distlab }, nbformat: 4 }));
  }
  expect(await changedExercises(at("after"), at("before"))).toEqual({
    changes: ["01-x/before: removed", "01-x/points: points (1 → 2)", "01-x/task: task"],
    doubt: expect.stringContaining("only tasks and points were compared"),
  });
});

test("a rehearsal is found, also after a commit, and the course's chapters show none", async () => {
  const cell = (name: string, data: object): object => ({
    cell_type: "code",
    id: name,
    source: name,
    metadata: {},
    outputs: [{ output_type: "display_data", data, metadata: {} }],
  });
  const save = (mine: string | null, score: number, ...more: object[]): void => {
    const question = { id: "q", question: "?", choices: ["a", "b"], mine };
    const cells = [cell("ask", { [predictMime]: question }), cell("check", { [checkMimeType]: { score } }), ...more];
    write(
      "rehearsed/notebooks/01-x.ipynb",
      JSON.stringify({ cells, metadata: { distlab: {} }, nbformat: 4, nbformat_minor: 5 }),
    );
  };
  save(null, 0);
  commit("rehearsed");
  save("a", 9, cell("scratch", {}));
  const found = "notebooks/01-x.ipynb: an answered prediction (cell ask), points for an exercise (cell check)";
  expect((await findChapterLeftovers(at("rehearsed"))).rehearsals).toEqual([
    `${found}, an edit that is not committed (cell scratch)`,
  ]);
  commit("rehearsed");
  expect((await findChapterLeftovers(at("rehearsed"))).rehearsals).toEqual([found]);
  cpSync(join(root, "notebooks"), at("clean/notebooks"), { recursive: true });
  expect(await findChapterLeftovers(at("clean"))).toEqual({ rehearsals: [], conflicts: [] });
});

test("each open conflict is named, and the class gets only the teacher's version", async () => {
  // The teacher has settled the third conflict, by deleting the cell c.
  const cells = ["a", "a-other", "b", "b-other", "c-other"].map((name) => ({
    cell_type: "markdown",
    id: name,
    source: name,
    metadata: name.length === 1 ? {} : { distlab: { otherVersionOf: name[0] } },
  }));
  write(
    "merged/notebooks/01-x.ipynb",
    JSON.stringify({ cells, metadata: { distlab: {} }, nbformat: 4, nbformat_minor: 5 }),
  );
  commit("merged");
  expect((await findChapterLeftovers(at("merged"))).conflicts).toEqual(
    ["a", "b"].map((name) => expect.stringContaining(`the cell ${name}, which has an open conflict`)),
  );
  await writeHandout(at("merged"), at("class"), readPublication(at("merged")));
  expect(JSON.parse(read("class/notebooks/01-x.ipynb")).cells).toMatchObject([
    { id: "a" },
    { id: "b" },
    { id: "c-other" },
  ]);
});

test("what nbgrader collected has the time of its own assignment", async () => {
  write(`submitted/ada/${id}.ts`, right);
  write("submitted/ada/05-two-generals/timestamp.txt", "2026-03-04 10:00:00.000000 UTC");
  write("submitted/ada/07-clocks/timestamp.txt", "2026-04-01 10:00:00.000000 UTC");
  const { submissions } = await readSubmissions([at("submitted")], { root, ids: [id] });
  expect(submissions).toMatchObject([{ learner: "ada", handedIn: Date.UTC(2026, 2, 4, 10), remarks: [] }]);
});
