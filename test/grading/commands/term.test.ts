/** What holds for a term or an assignment is written down once. */
import { canvasExport, earning } from "./scripted-class";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { planOf, termWith } from "./two-weeks";

test("with the class and its groups in course.json, a week needs no other option, and gives no warning", async () => {
  const { grade, cells, read } = termWith({ "course.json": planOf({ groups: "groups.csv" }) });
  const { exitCode, out } = await grade("--week 1");
  expect([exitCode, cells("total")]).toEqual([0, ["10", "4", "4"]]);
  expect(out).not.toContain("Warnings");
  const scores = read("reports/week-1/scores.csv");
  await grade("--week 1");
  expect(read("reports/week-1/scores.csv")).toBe(scores);
  for (const flags of ["--week 1 --no-groups", "--week 1"])
    expect([(await grade(flags)).exitCode, cells("total")]).toEqual([0, ["10", "4", "0"]]);
});

test("times and grades come only from the week's own list, which gets ids and groups from the term's", async () => {
  const { root, grade, cells } = termWith({
    "course.json": planOf({ groups: "groups.csv" }),
    "term.csv": canvasExport("6")
      .replace("Section,", "Section,submitted at,")
      .replaceAll(",A,", ",A,2030-01-01 10:00,"),
  });
  expect([(await grade("--week 1")).exitCode, cells("late")]).toEqual([0, ["", "", ""]]);
  expect(existsSync(join(root, "reports/week-1/gradebook.csv"))).toBe(false);
  await grade("--week 1 --roster times.csv");
  expect([cells("total"), cells("late")]).toEqual([
    ["10", "4", "4"],
    ["24 h", "2 days", "2 days"],
  ]);
});

test("the folder remembers each option, and course.json does not get the seed", async () => {
  const { grade, read } = termWith();
  const options = "--roster class.csv --groups groups.csv --assignment Homework --deadline 2027-04-01 --stage 2";
  await grade(`--out out --exercise one ${options} --seed-from secret`);
  const reports = (): readonly string[] =>
    ["assignment.json", "scores.csv", "gradebook.csv", "results/Ada Adler.json"].map((name) =>
      read(`out/${name}`).replaceAll(/"milliseconds": \d+/g, ""),
    );
  const first = reports();
  const { exitCode, out } = await grade("--out out");
  expect([exitCode, reports()]).toEqual([0, first]);
  expect(out).toMatch(/Remembered in assignment\.json: --exercise 01-a\/one --stage 2 .* --seed-from …/);
  expect(out + read("course.json")).not.toContain("secret");
});

test("another assignment in the same folder gets none of its options", async () => {
  const { grade, read } = termWith({ "in/Ada Adler/two.ts": earning(1), "in/Ben Brandt/two.ts": earning(2) });
  await grade("--out out --exercise one --deadline 2027-04-01 --assignment First");
  expect((await grade("--out out --exercise two")).exitCode).toBe(2);
  await grade("--out out --exercise two --confirm");
  expect(JSON.parse(read("out/assignment.json")).options).toEqual({ exercise: ["02-b/two"] });
});

test("the wrong week is refused although one learner is ahead, until the teacher confirms it", async () => {
  const { root, grade, cells } = termWith({ "in/Finn Schulze/two.ts": earning(7) });
  expect(await grade("--week 2")).toMatchObject({ exitCode: 2, error: expect.stringContaining("only 1 submission") });
  expect(existsSync(join(root, "reports/week-2"))).toBe(false);
  for (const flags of ["--week 2 --confirm", "--week 2"])
    expect([(await grade(flags)).exitCode, cells("total", "reports/week-2")]).toEqual([0, ["0", "0", "7"]]);
});

test("a mistyped name in by-hand.csv leaves that learner's score open", async () => {
  const { grade, cells } = termWith({ "reports/week-1/by-hand.csv": "learner,points\nBenn Brand,-4\n" });
  expect([(await grade("--week 1")).exitCode, cells("total")]).toEqual([1, ["10", "", "0"]]);
});
