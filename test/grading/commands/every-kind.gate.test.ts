/** Each kind of exercise through each route, from a learner's first check to a class's reports. */
import { grading } from "distlab";
import { expect, test } from "vitest";
import { readMutants } from "../../../app/course/mutants/read";
import { root, write } from "../class/submissions/class";
import { answersIn, design, ids, pointsFor, read, rightAnswer, rows, user } from "./every-kind";

/** The function that makes the exercise, or for the general one its option `kind`. */
function kindOf(id: string): string | undefined {
  const maker = /^export default (?:grading\.)?(\w+)/m.exec(read(grading.exerciseFiles(root, id).checks))?.[1];
  return maker === "exercise" ? grading.loadExercise(root, id).kind : maker;
}

test("every kind of exercise in the course has a row", () => {
  expect(ids.map(kindOf)).toEqual(rows.map(({ kind }) => kind));
  expect(new Set(grading.exerciseIds(root).map(kindOf))).toEqual(new Set(ids.map(kindOf)));
});

test.each(rows)("$kind: check, hint and debug", async (row) => {
  const { id, canDebug } = row;
  // Grading, below, runs a repair's second stage, and all runs of a lab.
  const limit = ["lab", "challenge"].includes(row.kind) ? ["--no-thorough"] : [];
  const lastStage = row.kind === "repairExercise" ? 1 : row.lastStage;
  const path = `exercises/${id}.ts`;
  const { home, type } = user({ [path]: readMutants(root, id).mutants[0]!.source });
  expect(await type("check", id, ...limit)).toMatchObject({ exitCode: 1, out: expect.stringContaining("✗") });
  expect(await type("hint", id)).toMatchObject({ exitCode: 0, out: expect.stringMatching(/hint/i) });
  const { out, error } = await type("debug", id);
  expect(out + error).toContain(canDebug ? "Run it, also under a debugger" : "does not apply");
  write(home, { [path]: rightAnswer(row) });
  const right = await type("check", id, ...limit, ...(lastStage ? ["--stage", `${lastStage}`] : []));
  expect([right.exitCode, right.out.includes("No failure in the first runs")]).toEqual(
    limit[0] ? [1, true] : [0, false],
  );
});

test("import brings each answer", async () => {
  const { home, type } = user(answersIn("old/exercises"));
  expect((await type("import", "old")).exitCode).toBe(0);
  for (const row of rows) expect(read(home, `exercises/${row.id}.ts`)).toBe(rightAnswer(row));
});

test("grade scores each answer, and reports a design's cost and the stages that were not reached", async () => {
  const tooExpensive = 'export const parts = { machine: { size: "large" } };';
  const { home, type } = user({ ...answersIn("in/ann"), [`in/bob/${design}.ts`]: tooExpensive });
  expect((await type("grade", "in", "--out", "out", "--allow-weak-sandbox", "--exercise", ...ids)).exitCode).toBe(0);
  const [ann] = JSON.parse(read(home, "out/results.json")).submissions;
  expect(ann.exercises).toMatchObject(rows.map((row) => ({ id: row.id, score: pointsFor(row) })));
  for (const file of ["summary.html", "summary.md", "learners/ann/feedback.html", "learners/ann/gradescope.json"])
    for (const text of [...ids, "(par: €70)"]) expect(read(home, "out", file), file).toContain(text);
  expect(read(home, "out/scores.csv")).toMatch(/small-shop par\r?\nann,.*,70,70\r?\n/);
  expect(JSON.parse(read(home, "out/summary.json")).exercises.at(-1).checks).toMatchObject([
    { failed: 1, notReached: 0 },
    { failed: 0, notReached: 1 },
    { failed: 0, notReached: 1 },
  ]);
  expect(read(home, "out/junit.xml")).toContain(`"bob: ${design}" tests="3" failures="1" errors="0" skipped="2"`);
});

test("grade accounts for each answer that it does not score", async () => {
  const stub = read(root, `test/exercises/${design}.ts`);
  const { home, type } = user({ ...answersIn("in/ann"), [`in/bob/${design}.ts`]: stub });
  const { out } = await type("grade", "in", "--out", "out", "--allow-weak-sandbox", "--exercise", "vector-clock");
  expect(out).toContain(
    `${design} (1). To include them, use --exercise 07-clocks/vector-clock ${ids.toSorted().join(" ")}\n`,
  );
  const feedback = read(home, "out/learners/ann/feedback.html");
  expect(feedback).toContain(`Received, but not part of this grading: ${ids.toSorted().join(", ")}`);
  expect(feedback).not.toContain("nothing was handed in");
  expect(read(home, "out/learners/bob/feedback.html")).not.toContain("Received");
});
