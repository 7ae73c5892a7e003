/** No mark of `distlab grade` rests on a guess. */
import { canvasExport, earning, teacherWith, verdictOn } from "./scripted-class";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { judgeAnswers } from "../../../app/classroom/judge";
import { schemaFaults } from "../class/formats/schemas";
import { write } from "../class/submissions/class";

const one = "--out out --exercise one";

test("a guessed name and unread work give no score in any file, until corrections.csv settles them", async () => {
  const { root, read, column, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/Ada Adler/notes.pdf": "",
    "in/Ben Brandt/one.ts": earning(0),
    "in/Ben Brandt/answers.7z": "",
    "in/02_Schulze/one.ts": earning(7),
  });
  const { exitCode, out } = await grade(one);
  expect([exitCode, grades(), column("out/scores.csv", "total")]).toEqual([1, ["10", "", ""], ["", "10", ""]]);
  expect(out).toMatch(/Open, .*\n- 02_Schulze: it could be Finn Schulze.*\n- Ben Brandt: .* may be in answers\.7z/);
  const results = JSON.parse(read("out/results.json"));
  expect(schemaFaults("results", results)).toEqual([]);
  expect(results.submissions.map(({ score }: { score?: number }) => score)).toEqual([undefined, 10, undefined]);
  expect(read("out/learners/Ben Brandt/feedback.md")).toMatch(/^# Ben Brandt: no score yet/);
  expect(existsSync(join(root, "out/learners/Ben Brandt/gradescope.json"))).toBe(false);
  expect(column("out/corrections.csv", "found")).toEqual(["02_Schulze", "Ben Brandt/answers.7z"]);

  write(root, { "out/corrections.csv": "found,is\n02_Schulze,Finn Schulze\nBen Brandt/answers.7z,nobody\n" });
  expect([(await grade(`${one} --resume`)).exitCode, grades()]).toEqual([0, ["10", "0", "7"]]);
});

test("a guess may be a later attempt, so it also holds back the learner's certain submission", async () => {
  const { grade, grades } = teacherWith({ "in/Ada Adler/one.ts": earning(3), "in/Adler final/one.ts": earning(10) });
  expect([(await grade(one)).exitCode, grades()]).toEqual([1, ["", "", ""]]);
});

test("a time-out is open too, except for a platform's grader, which reads the reports", async () => {
  const { grade } = teacherWith({ "in/Ada Adler/one.ts": "export const endless = true;" });
  expect(await grade(one)).toMatchObject({
    exitCode: 1,
    out: expect.stringContaining("Ada Adler: some checks did not"),
  });
  expect((await grade(`${one} --one-learner`)).exitCode).toBe(0);
});

test("of two equally new files the better counts, and their dates make nobody late", async () => {
  const { column, grade, grades } = teacherWith({
    "in/Ada Adler/a/one.ts": earning(2),
    "in/Ada Adler/bb/one.ts": earning(9),
    "in/Ben Brandt/one.ts": earning(1),
  });
  expect([(await grade(`${one} --deadline 2020-01-01`)).exitCode, grades()]).toEqual([0, ["9", "1", ""]]);
  expect(column("out/scores.csv", "late")).toEqual(["", "", ""]);
});

test("a Canvas column with grades is filled in only if it is named", async () => {
  const { root, grade, grades } = teacherWith({ "class.csv": canvasExport("6"), "in/Ada Adler/one.ts": earning(9) });
  expect(await grade(one)).toMatchObject({ exitCode: 1, out: expect.stringContaining('"Homework", has grades') });
  expect(existsSync(join(root, "out/gradebook.csv"))).toBe(false);
  expect([(await grade(`${one} --assignment Homework`)).exitCode, grades()]).toEqual([1, ["9", "6", "6"]]);
});

test.each([
  ["Canvas", canvasExport("6")],
  [
    "Moodle",
    "Identifier,Full name,Status,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)" +
      ["Ada Adler", "Ben Brandt", "Finn Schulze"].map((name, at) => `\nP ${501 + at},${name},,6,10,Yes,-,-`).join(""),
  ],
])("%s: an earlier grade of a learner without an answer is open", async (_platform, roster) => {
  const { root, column, grade } = teacherWith({ "class.csv": roster, "in/Ada Adler/one.ts": earning(9) });
  const totals = async () => [
    (await grade(`${one} --assignment Homework`)).exitCode,
    column("out/scores.csv", "total"),
  ];
  expect(await totals()).toEqual([1, ["", "", "9"]]);
  write(root, {
    "out/by-hand.csv": "learner,points\n502,6\n",
    "class.csv": roster.replace(/(?<=Schulze.*,)6/, "0"),
  });
  expect(await totals()).toEqual([0, ["6", "0", "9"]]);
});

test("without named exercises there is feedback, but no total and no gradebook", async () => {
  const { root, read, column, grade } = teacherWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/Ben Brandt/two.ts": earning(4),
  });
  expect((await grade("--out out")).exitCode).toBe(0);
  for (const heading of ["score", "max_score", "total"])
    expect(column("out/scores.csv", heading)).toEqual(["", "", ""]);
  expect(read("out/learners/Ada Adler/feedback.md")).toMatch(/^# Ada Adler: feedback\n[^]*one\): 10 of 10/);
  expect(existsSync(join(root, "out/gradebook.csv"))).toBe(false);
  expect(schemaFaults("results", JSON.parse(read("out/results.json")))).toEqual([]);
});

test("a number that two chapters share is refused", async () => {
  const { grade } = teacherWith({ "in/a.ts": "", "test/exercises/01-mine/own.checks.ts": "" });
  expect(await grade("--out out --exercise 01")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining("01-a and 01-mine"),
  });
});

test("entries by hand are questioned after a resubmission, and never count for another assignment", async () => {
  const { root, read, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(3),
    "in/Ben Brandt/one.ts": earning(5),
  });
  await grade(one);
  const entries = "learner,points,comment\nAda Adler,2,Close\nBen Brandt,-1,\n503,4,On paper\n";
  write(root, { "out/by-hand.csv": entries });
  expect([(await grade(one)).exitCode, grades()]).toEqual([0, ["5", "4", "4"]]);

  write(root, { "in/Ada Adler/one.ts": earning(8) });
  for (const flags of [one, `${one} --resume`]) {
    expect(await grade(flags)).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('Ada Adler: your entry by hand (2, "Close")'),
    });
    expect(grades()).toEqual(["", "4", "4"]);
    expect(read("out/learners/Ada Adler/feedback.md")).not.toContain("Close");
  }
  for (const flags of [`${one} --confirm`, one])
    expect([(await grade(flags)).exitCode, grades()]).toEqual([0, ["10", "4", "4"]]);

  expect(await grade("--out out --exercise two")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining("such as out-2"),
  });
  expect([(await grade(`${one} two`)).exitCode, grades()]).toEqual([1, ["", "", ""]]);
  expect(read("out/by-hand.csv")).toBe(entries);
});

test("an entry that the teacher changes after a resubmission belongs to the new work", async () => {
  const { root, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(3),
    "in/Ben Brandt/one.ts": earning(5),
  });
  await grade(one);
  write(root, { "out/by-hand.csv": "learner,points\nAda Adler,2\n", "in/Ada Adler/one.ts": earning(8) });
  expect((await grade(one)).exitCode).toBe(1);
  write(root, { "out/by-hand.csv": "learner,points\nAda Adler,1\n" });
  expect([(await grade(one)).exitCode, grades()]).toEqual([0, ["9", "5", ""]]);
});

test("entries in a copy of last week's by-hand.csv are questioned, but not the same entry typed again", async () => {
  const { root, read, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(3),
    "in/Ada Adler/two.ts": earning(8),
    "in/Ben Brandt/two.ts": earning(5),
    "out/by-hand.csv": "learner,points,comment\nAda Adler,-1,Late\n",
  });
  await grade(one);
  const copy = `${read("out/by-hand.csv")}Finn Schulze,4,On paper\n`;
  write(root, { "out-2/by-hand.csv": copy });
  const second = "--out out-2 --exercise two";
  for (const flags of [second, `${second} --resume`])
    expect([(await grade(flags)).exitCode, grades("out-2")]).toEqual([1, ["", "5", "4"]]);
  expect([(await grade(`${second} --confirm`)).exitCode, grades("out-2")]).toEqual([0, ["7", "5", "4"]]);

  rmSync(join(root, "out-2"), { recursive: true });
  const third = "--out out-3 --exercise two";
  await grade(third);
  write(root, { "out-3/by-hand.csv": copy });
  expect([(await grade(third)).exitCode, grades("out-3")]).toEqual([1, ["", "5", "4"]]);

  write(root, { "out/by-hand.csv": "learner,points,comment\nAda Adler,-1,Late\nBen Brandt,1,Neat\n503,2,Good\n" });
  rmSync(join(root, "out-3"), { recursive: true });
  await grade(third);
  write(root, { "out-3/by-hand.csv": "learner,points,comment\nAda Adler,-1,Late\n" });
  expect([(await grade(third)).exitCode, grades("out-3")]).toEqual([0, ["7", "5", ""]]);
});

test("a report that the teacher has edited is kept before it is written again", async () => {
  const { root, read, grade } = teacherWith({ "in/Ada Adler/one.ts": earning(3), "in/Ben Brandt/one.ts": earning(5) });
  await grade(one);
  const edited = ["scores-spreadsheet.csv", "gradebook.csv", "summary.md", "learners/Ada Adler/feedback.md"];
  write(root, Object.fromEntries(edited.map((path) => [`out/${path}`, `My ${path}`])));
  const backups = [...(await grade(one)).out.matchAll(/is kept in (.+?)\. Write/g)];
  expect(backups.map(([, path]) => read(`out/${path}`))).toEqual(edited.map((path) => `My ${path}`));
  expect((await grade(one)).out).not.toContain("Your edit");
});

test("the text of the best score counts if the answer earns less now, but the record's points never do", async () => {
  const saved = (text: string, bestText: string): string => {
    const record = JSON.stringify({ "01-a/one": { best: 10, bestText } });
    const at = "2026-03-01T10:00:00Z";
    const files = { "exercises/01-a/one.ts": { text, at }, ".distlab/exercises.json": { text: record, at } };
    return JSON.stringify({ distlabWork: 1, files });
  };
  const { read, grade, grades } = teacherWith({
    "in/Ada Adler/distlab-work.json": saved(earning(0), earning(10)),
    "in/Ben Brandt/distlab-work.json": saved(earning(6), earning(4)),
    "in/Finn Schulze/distlab-work.json": saved(earning(6), "export const endless = true;"),
  });
  const { out } = await grade(one);
  expect(grades()).toEqual(["10", "6", ""]);
  expect(read("out/learners/Ada Adler/feedback.md")).toMatch(/the text of the best score counts.*10, not 0/);
  expect(read("out/learners/Ada Adler/feedback.md") + out).not.toMatch(/unchanged|copy of the course/);
});

test("a week gives the exercises, the deadline and the folder; flags win; corrections of names last", async () => {
  const weeks = [
    { title: "A", handIn: ["one"], due: "2026-03-01T18:00" },
    { title: "B", handIn: ["two"] },
  ];
  const { root, read, column, grade, grades } = teacherWith({
    "course.json": JSON.stringify({ title: "Ours", timeZone: "Asia/Tokyo", weeks }),
    "in/HW_501_attempt_2026-03-01-18-20-00_one.ts": earning(10),
    "in/Brandt-hw1/one.ts": earning(5),
    "in/homework/one.ts": earning(4),
    "reports/week-1/corrections.csv":
      "found,is\nBrandt-hw1,Ben Brandt\nhomework,Finn Schulze\nHW_501_attempt_2026-03-01-18-20-00,501\n",
  });
  const late = (): unknown[] => column("reports/week-1/scores.csv", "late").filter(Boolean);
  expect([(await grade("--week 1")).exitCode, grades("reports/week-1"), late()]).toEqual([
    0,
    ["10", "5", "4"],
    ["20 min"],
  ]);
  await grade("--week 1 --deadline 2026-03-01T18:15");
  expect(late()).toEqual(["5 min"]);
  const { command } = JSON.parse(read("reports/week-1/results.json")).gradedWith;
  expect(command.join(" ")).toBe("grade in --roster class.csv --week 1 --deadline 2026-03-01T18:15");
  expect(read("reports/week-1/summary.html")).toContain(`npx distlab ${command.join(" ")}`);

  rmSync(join(root, "in"), { recursive: true });
  write(root, { "in/Brandt-hw2/two.ts": earning(7), "in/homework/two.ts": earning(2) });
  await grade("--week 2");
  // `homework` may be anybody's this week.
  expect(grades("reports/week-2")).toEqual(["", "7", ""]);
  write(root, { "in/Brandt-hw2/one.ts": earning(1) });
  await grade("--week 2 --out other --exercise one");
  expect(read("other/scores.csv")).toMatch(/^learner,score,max_score,sandbox,01-a\/one,problems/);
});

test("the correction of a name that fits two learners is asked again next week, unless the name has an id", async () => {
  const { root, grade, grades } = teacherWith({
    "class.csv": canvasExport().replace("Ben Brandt", "Finn Schulze"),
    "in/Ada Adler/one.ts": earning(10),
    "in/Finn Schulze 502/one.ts": earning(5),
    "out-1/corrections.csv": "found,is\nFinn Schulze 502,502\nSchulze,503\n",
  });
  expect([(await grade("--out out-2 --exercise one")).exitCode, grades("out-2")]).toEqual([0, ["10", "5", ""]]);
  write(root, { "in/Schulze/one.ts": earning(7) });
  expect([(await grade("--out out-3 --exercise one")).exitCode, grades("out-3")]).toEqual([1, ["10", "", ""]]);
});

test("a folder in which each learner has another exercise is open, since it may be a team's", async () => {
  const { root, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/project/Ben Brandt/one.ts": earning(4),
    "in/project/Finn Schulze/two.ts": earning(8),
  });
  expect([(await grade(`${one} two`)).exitCode, grades()]).toEqual([1, ["5", "", ""]]);
  write(root, { "out/corrections.csv": "found,is\nproject,Ben Brandt + Finn Schulze\n" });
  expect([(await grade(`${one} two`)).exitCode, grades()]).toEqual([0, ["5", "6", "6"]]);
});

test("a folder that may be a team's also holds back a member's other submission", async () => {
  const { root, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/Ben Brandt/one.ts": earning(1),
    "in/project/Ben Brandt/one.ts": earning(4),
    "in/project/Finn Schulze/one.ts": earning(8),
  });
  expect([(await grade(one)).exitCode, grades()]).toEqual([1, ["10", "", ""]]);
  write(root, { "out/corrections.csv": "found,is\nBen Brandt,502\nFinn Schulze,503\n" });
  expect([(await grade(one)).exitCode, grades()]).toEqual([0, ["10", "4", "8"]]);
});

test("an id beside the name tells namesakes apart, in a folder's name and in the warnings", async () => {
  const { grade, grades } = teacherWith({
    "class.csv": canvasExport().replace("Ben Brandt", "Finn Schulze"),
    "in/Ada Adler/one.ts": earning(10),
    "in/Finn Schulze 503/one.ts": earning(5),
  });
  const { exitCode, out } = await grade(one);
  expect([exitCode, grades()]).toEqual([0, ["10", "", "5"]]);
  expect(out).toContain("Handed in nothing: Finn Schulze (502)");
});

test("another assignment's submissions do not replace the reports", async () => {
  const { root, grade, grades } = teacherWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/Ben Brandt/one.ts": earning(4),
  });
  await grade(one);
  rmSync(join(root, "in"), { recursive: true });
  write(root, { "in/Ada Adler/two.ts": earning(1), "in/Ben Brandt/two.ts": earning(2), "in/503/x.ts": "let x;" });
  expect(await grade(one)).toMatchObject({ exitCode: 2, error: expect.stringContaining("most answer 02-b/two") });
  expect(grades()).toEqual(["10", "4", ""]);
});

test("each of a learner's files has the total with the points by hand", async () => {
  const { root, read, grade } = teacherWith({
    "in/Ada Adler/one.ts": earning(3),
    "in/Ben Brandt/one.ts": earning(5),
    "out/by-hand.csv": "learner,points\nAda Adler,2\nBen Brandt,0.5\n",
  });
  await grade(one);
  const files = ["Ada Adler/gradescope.json", "Ada Adler/classroom50.json", "Ben Brandt/gradescope.json"];
  expect(files.map((file) => JSON.parse(read(`out/learners/${file}`)).score)).toEqual([5, 5, 5.5]);
  expect(existsSync(join(root, "out/learners/Ben Brandt/classroom50.json"))).toBe(false);
  expect(read("out/learners/Ada Adler/feedback.md")).toMatch(/^# Ada Adler: 5 of 10 points/);
});

test("known mistakes are judged after the feedback is written, together, and only once", async () => {
  const mutant = (name: string, points: number): string =>
    `## ${name}\n\nEarns ${name}.\nCaught by: works\n\n\`\`\`ts\n${earning(points)}\n\`\`\`\n\n`;
  const { root, read, grade } = teacherWith({
    "in/Ada Adler/one.ts": earning(4),
    "in/Ben Brandt/one.ts": earning(10),
    "test/mutants/01-a/one.md": mutant("ten", 10) + mutant("four", 4),
  });
  const groups: string[][] = [];
  vi.mocked(judgeAnswers).mockImplementation(async (jobs, { drawings }) => {
    if (drawings === "none") {
      expect(existsSync(join(root, "out/feedback.zip"))).toBe(true);
      groups.push(jobs.map(({ answer }) => answer.name));
    }
    return jobs.map(verdictOn);
  });
  onTestFinished(() => void vi.mocked(judgeAnswers).mockImplementation(async (jobs) => jobs.map(verdictOn)));
  for (let run = 0; run < 2; run++) {
    expect((await grade(`${one} --jobs 1`)).exitCode).toBe(0);
    expect(read("out/summary.md")).toContain("1 answer: Earns four.");
  }
  expect(groups).toEqual([["ten.ts", "four.ts"]]);
});
