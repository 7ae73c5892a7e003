/** An extension in the reports holds a week's solutions back, also in a clone that has only what is committed. */
import { readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withExtensions } from "../../../app/cli/commands/last-extensions";
import { write } from "../../grading/class/submissions/class";
import { commandLine } from "../cli/fakes";

const id = "01-a/one";

/** A course whose one week was due long ago, publishes its solutions, and was graded with these rows of extensions.csv. */
function gradedWeek(rows: string, week: object = {}) {
  const { root, type } = commandLine({ chapters: { "01-a": "---\ntitle: A\n---\n%% ts a\n1\n" } });
  const weeks = [{ title: "A", handIn: [id], due: "2020-01-01", publish: "solutions", ...week }];
  const assignment = { options: { week: "1" }, exercises: [id], week: { deadline: 1 } };
  write(root, {
    [`test/exercises/${id}.ts`]: "",
    [`test/exercises/${id}.checks.ts`]: "",
    [`solutions/${id}.ts`]: "",
    "course.json": JSON.stringify({ version: 2, title: "Ours", timeZone: "Europe/Berlin", weeks }),
    "reports/week-1/assignment.json": JSON.stringify(assignment),
    "reports/week-1/extensions.csv": `learner,until\n${rows}\n`,
  });
  return { root, type, read: (path: string) => readFileSync(join(root, path), "utf8") };
}

test("the reports hold the solutions back, and then course.json does without them, and without a name", async () => {
  const { root, type, read } = gradedWeek("Ada,2100-01-08");
  const notice = "The solutions of week 1 are withheld until 2100-01-08";
  const withReports = await type("handout", "--out", "class");
  expect(withReports.error).toContain(notice);
  expect(withReports.error).toContain("course.json does not have the last extension of week 1");
  await type("course");
  expect(read("course.json")).not.toContain("Ada");
  rmSync(join(root, "reports"), { recursive: true });
  expect((await type("handout", "--out", "class")).error).toContain(notice);
  expect(read("class/handout.json")).not.toContain("solutions/");
  expect(read("class/course.json")).not.toMatch(/solutions|2100/);
});

test.each([
  ["the longest of two learners'", "Ada,2100-01-09\nBen,2100-01-08", undefined, "2100-01-09"],
  ["a corrected one", "Ada,2100-02-08\nAda,2100-01-08", "2100-02-08", "2100-01-08"],
  ["none, after a correction into the past", "Ada,2100-01-08\nAda,2020-01-08", "2100-01-08", undefined],
  ["none that is over", "Ada,2020-01-08", undefined, undefined],
  ["a longer one that these reports do not have", "Ada,2100-01-08", "2100-03-01", "2100-03-01"],
])("course.json gets the last extension: %s", async (_case, rows, extendedUntil, expected) => {
  const { type, read } = gradedWeek(rows, { extendedUntil });
  await type("course");
  expect(JSON.parse(read("course.json")).weeks[0].extendedUntil).toBe(expected);
});

test.each([
  [2, [true, false]],
  [3, [true, true]],
])("an extension for stage %i of a lab holds back its own week, or else all weeks of that lab", async (stage, held) => {
  const { root } = gradedWeek("Ada,2100-01-08");
  const assignment = { options: { week: "1" }, exercises: [id], stage, week: { deadline: 1 } };
  write(root, { "reports/week-1/assignment.json": JSON.stringify(assignment) });
  const plan = { timeZone: "UTC", weeks: [2, 4].map((last) => ({ due: 1, handIn: [{ id, upTo: { stage: last } }] })) };
  const { weeks } = await withExtensions(plan as never, [join(root, "reports/week-1")], { root, cwd: root } as never);
  expect(weeks.map(({ extendedUntil }) => extendedUntil !== undefined)).toEqual(held);
});

test("a corrected row does not let a handout pass over the time in course.json", async () => {
  const { type } = gradedWeek("Ada,2100-01-08\nAda,2020-01-08", { extendedUntil: "2100-01-08" });
  expect((await type("handout", "--out", "class")).error).toContain("withheld until 2100-01-08");
});

test("an extension changes one field of a linked course.json, and its withdrawal restores every byte", async () => {
  const { root, type, read } = gradedWeek("Ada,2100-01-08");
  const typed = (field: string) =>
    [
      '{ "version": 2, "title": "{Ours}", "timeZone": "UTC", "weeks": [',
      String.raw`    {"title": "Say \"}\""},`,
      "",
      `    {"title": "A", "handIn": ["${id}"], "due": "2020-01-01"${field}}`,
      "] }",
    ].join("\r\n");
  write(root, { "term.json": typed("") });
  rmSync(join(root, "course.json"));
  symlinkSync("term.json", join(root, "course.json"));
  await type("course");
  expect(read("term.json")).toBe(typed(', "extendedUntil": "2100-01-08"'));
  write(root, { "reports/week-1/extensions.csv": "learner,until\nAda,2100-01-08\nAda,2020-01-08\n" });
  await type("course");
  expect(read("term.json")).toBe(typed(""));
});
