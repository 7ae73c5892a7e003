/** What holds for a term or an assignment is written down once, and a slip between weeks is no mark. */
import { earning } from "./scripted-class";
import { existsSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, onTestFinished, test, vi } from "vitest";
import { formatDue, openWeeksOf } from "../../../app/course/plan/follow-plan";
import { readCoursePlan } from "../../../app/course/plan/read-plan";
import { write } from "../class/submissions/class";
import { planOf, termWith, weeks } from "./two-weeks";

test("extensions add up and stay, and a deadline that course.json moves wins over a remembered one", async () => {
  const { root, grade, cells, read } = termWith();
  await grade("--week 1 --roster times.csv --deadline 2027-03-05T17:00 --extension 501=2027-03-06");
  expect(cells("late")).toEqual(["", "2 days", ""]);
  await grade("--week 1 --extension 502=2027-03-07T17:00");
  expect(cells("late")).toEqual(["", "1 h", ""]);
  for (const flags of ["--week 1 --extension 502=7.3.2027", "--week 1 --extension 502=2027-03-07", "--week 1"])
    expect([(await grade(flags)).exitCode, cells("late")]).toEqual([0, ["", "", ""]]);
  expect(read("reports/week-1/extensions.csv").trim().split("\n")).toHaveLength(4);
  write(root, {
    "reports/week-1/extensions.csv": "learner;until\nBen Brandt;06.03.2027\n",
    "course.json": planOf({ weeks: [{ ...weeks[0], due: "2027-03-07T17:00" }] }),
  });
  await grade("--week 1");
  expect(cells("late")).toEqual(["", "1 h", ""]);
});

test("times that cannot be read stop only an assignment that has a deadline", async () => {
  const { grade } = termWith({ "times.csv": "name,submitted at\nAda Adler,05/03/2027 17:00\n" });
  const refusal = { exitCode: 2, error: expect.stringContaining("times.csv, line 2: ") };
  expect(await grade("--week 1 --roster times.csv")).toMatchObject(refusal);
  const warning = { exitCode: 0, out: expect.stringContaining("Not used from times.csv: the times") };
  expect(await grade("--out out --exercise one --roster times.csv")).toMatchObject(warning);
});

test("a chapter keeps the exercises with which it was graded, whatever an update adds", async () => {
  const { root, grade, cells } = termWith({ "course.json": planOf({ weeks: [{ title: "A", handIn: ["01"] }] }) });
  const commands = { "reports/week-1": "--week 1", out: "--out out --exercise 01" };
  for (const flags of Object.values(commands)) await grade(flags);
  write(root, { "test/exercises/01-a/new.checks.ts": "" });
  for (const [out, flags] of Object.entries(commands))
    expect([(await grade(flags)).exitCode, cells("max_score", out)[0]]).toEqual([0, "10"]);
  await grade("--out later --exercise 01");
  expect(cells("max_score", "later")[0]).toBe("20");
});

test("reports of 0.13.0 keep their chapter's exercises, their options and their extensions", async () => {
  const header = { id: "01-a", exerciseFacts: { repair: { optional: true } } };
  const { root, grade, cells, read } = termWith({
    "notebooks/01-a.ipynb": JSON.stringify({ nbformat: 4, cells: [], metadata: { distlab: header } }),
    "test/exercises/01-a/repair.checks.ts": "",
  });
  await grade("--out out --exercise one");
  const command =
    "grade in --out out --exercise 01 --roster=times.csv --deadline 2027-03-05 --extension 501=2027-03-06";
  const results = {
    ...JSON.parse(read("out/results.json")),
    gradedWith: { version: "0.13.0", command: command.split(" ") },
  };
  rmSync(join(root, "out/assignment.json"));
  write(root, { "out/results.json": JSON.stringify(results) });
  for (const flags of ["--out out --exercise 01 --resume", "--out out"]) {
    expect((await grade(flags)).exitCode).toBe(0);
    expect([cells("max_score", "out")[0], cells("late", "out")]).toEqual(["10", ["", "42 h 1 min", ""]]);
  }
});

test("after a week is inserted, neither week is graded until the folder has its new number", async () => {
  const { root, grade, cells } = termWith({ "reports/week-1/by-hand.csv": "learner,points\nBen Brandt,2\n" });
  await grade("--week 1");
  write(root, { "course.json": planOf({ weeks: weeks.toReversed() }) });
  const refusal = { exitCode: 2, error: expect.stringMatching(/rename reports.week-1 to reports.week-2/) };
  for (const flags of ["--week 1", "--week 2"]) expect(await grade(flags)).toMatchObject(refusal);
  renameSync(join(root, "reports/week-1"), join(root, "reports/week-2"));
  expect([(await grade("--week 2")).exitCode, cells("total", "reports/week-2")]).toEqual([0, ["10", "6", "0"]]);
});

test("after a week is removed, the next one is not graded without its folder", async () => {
  const { root, grade } = termWith({ "in/Ada Adler/two.ts": earning(1), "in/Ben Brandt/two.ts": earning(2) });
  for (const week of [1, 2]) await grade(`--week ${week}`);
  write(root, { "course.json": planOf({ weeks: weeks.slice(1) }) });
  expect(await grade("--week 1")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining("week 2 is now week 1"),
  });
});

test("if only a flag has named the groups, the next assignment must say whether it has them", async () => {
  const { grade } = termWith({ "in/Ada Adler/two.ts": earning(1), "in/Ben Brandt/two.ts": earning(2) });
  await grade("--week 1 --groups groups.csv");
  expect(await grade("--week 2")).toMatchObject({
    exitCode: 2,
    error: expect.stringContaining("--groups groups.csv or"),
  });
  expect((await grade("--week 2 --no-groups")).exitCode).toBe(0);
});

test.each([
  ["notes.txt", "I ran out of time; let me know if the function of the timer matters.", "4"],
  ["notes.md", "# Notes", "4"],
  ["scratch.ts", "// nothing yet", "4"],
  ["scratch.ts", "const retry = () => 1;", ""],
  ["notes.md", "```ts\nfunction retry() {}\n```", ""],
  ["report.pdf", "%PDF", ""],
])("beside a missing answer, %s with %j gives the total %j", async (name, text, total) => {
  const { grade, cells } = termWith({ [`in/Ben Brandt/${name}`]: text });
  await grade("--out out --exercise one two");
  expect(cells("total", "out")[1]).toBe(total);
});

/** What the clocks of a zone show at an instant. It uses `Intl`, and so shares no code with the product's Temporal. */
const clockAt = (instant: number, timeZone: string): string => new Date(instant).toLocaleString("sv-SE", { timeZone });

const spellings: readonly ((instant: number, timeZone: string) => string)[] = [
  clockAt,
  (instant, timeZone) => clockAt(instant, timeZone).replace(" ", "T"),
  (instant) => new Date(instant).toISOString(),
  (instant) => new Date(instant).toUTCString(),
  (instant, timeZone) => new Date(instant).toLocaleString("de", { timeZone }),
  (instant, timeZone) =>
    new Date(instant).toLocaleString("en-US", { timeZone, dateStyle: "full", timeStyle: "medium" }),
];

test("the page, course, grade and the feedback agree on the instant and on who is late, on any machine", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  const zone = fc.constantFrom(...Intl.supportedValuesOf("timeZone"));
  const spelling = fc.constantFrom(...spellings);
  const seconds = fc.oneof(fc.constantFrom(0, 59, 60), fc.integer({ min: -40_000, max: 40_000 }));
  const cases = fc.record({
    timeZone: zone,
    machineZone: zone,
    isLowerCase: fc.boolean(),
    minute: fc.integer({ min: Date.UTC(2027, 0) / 60_000, max: Date.UTC(2028, 0) / 60_000 }),
    extensionMinutes: fc.integer({ min: -600, max: 600 }),
    secondsAfter: fc.tuple(seconds, seconds),
    spell: fc.tuple(spelling, spelling, spelling),
  });
  const property = fc.asyncProperty(cases, async (given) => {
    const { timeZone, secondsAfter, spell } = given;
    const due = given.minute * 60_000;
    const until = due + given.extensionMinutes * 60_000;
    // Ada has no extension, and her time is in the class list. Ben has one, and his time is in Blackboard's file name.
    const deadlines = [due, Math.max(due, until)];
    const times = deadlines.map((deadline, index) => deadline + secondsAfter[index]! * 1000);
    // A time that the clocks show twice has its own tests.
    fc.pre(
      [due, until, ...times].every((at) =>
        [-1, 1].every((hours) => clockAt(at + hours * 3_600_000, timeZone) !== clockAt(at, timeZone)),
      ),
    );
    vi.stubEnv("TZ", given.machineZone);
    const attempt = `HW_502_attempt_${clockAt(times[1]!, timeZone).replaceAll(/\D/g, "-")}`;
    const week = { ...weeks[0], due: spell[0](due, timeZone), publish: "chapters" };
    const { root, type, read, grade, cells } = termWith({
      "course.json": planOf({ timeZone: given.isLowerCase ? timeZone.toLowerCase() : timeZone, weeks: [week] }),
      "times.csv": `name;submitted at\nAda Adler;${spell[1](times[0]!, timeZone)}\n`,
      "reports/week-1/extensions.csv": `learner;until\n502;${spell[2](until, timeZone)}\n`,
      [`in/${attempt}_one.ts`]: earning(4),
      "reports/week-1/corrections.csv": `found,is\n${attempt},502\n`,
    });
    rmSync(join(root, "in/Ben Brandt"), { recursive: true });
    const minuteText = (at: number, zoneName = timeZone): string => clockAt(at, zoneName).slice(0, 16);
    const isLate = secondsAfter.map((after) => after >= 60);

    const [shown] = (await readCoursePlan({ course: root, learner: root }))!.weeks;
    expect(shown!.due).toBe(due);
    expect(formatDue(due)).toContain(minuteText(due, given.machineZone).slice(11));
    const chapters = [{ exercises: [{ id: "01-a/one", title: "", points: 10, best: 0, passed: false }] }];
    const [next] = openWeeksOf([shown!, { ...shown!, number: 2, due: undefined }], chapters, times[0]!);
    expect(next!.number).toBe(isLate[0] ? 2 : 1);

    const { out: listed } = await type("course");
    expect(listed).toContain(`(times in ${timeZone})`);
    expect(listed).toContain(`due ${minuteText(due).replace(" ", "T")}`);
    const { out, error } = await grade("--week 1 --roster times.csv");
    expect(out, error).toContain(`Deadline: ${minuteText(due)} (${timeZone}`);
    expect(cells("handed_in_at").slice(0, 2)).toEqual(times.map((at) => minuteText(at)));
    expect(cells("late").slice(0, 2).map(Boolean)).toEqual(isLate);
    const feedback = cells("learner")
      .slice(0, 2)
      .map((name) => read(`reports/week-1/learners/${name}/feedback.md`).replaceAll("\\", ""));
    expect(feedback.map((text) => text.includes("after the deadline"))).toEqual(isLate);
    expect(feedback[1]!.includes(`extended to ${minuteText(until)}`)).toBe(until > due);
  });
  await fc.assert(property, { seed: 1, numRuns: Number(process.env["DISTLAB_RUNS"] ?? 10) });
});

test.each(["Ada Brandt", "Brandt, Ada"])("an entry for %j, which mixes two names, leaves both open", async (name) => {
  const entries = {
    "by-hand.csv": `learner;points\n${name};2\n`,
    "extensions.csv": `learner;until\n${name};2027-03-09\n`,
  };
  for (const [file, text] of Object.entries(entries)) {
    const { grade, cells } = termWith({ [`reports/week-1/${file}`]: text });
    expect((await grade("--week 1 --roster times.csv")).exitCode).toBe(1);
    expect(cells("total").slice(0, 2)).toEqual(["", ""]);
    expect(cells("late")).toEqual(["24 h", "2 days", ""]);
  }
});

test("an entry with a part of one learner's name counts for that learner, and not for the team", async () => {
  const { grade, cells } = termWith({
    "course.json": planOf({ groups: "groups.csv" }),
    "reports/week-1/by-hand.csv": "learner,points\nSchulze,2\n",
  });
  expect([(await grade("--week 1")).exitCode, cells("total")]).toEqual([0, ["10", "4", "6"]]);
});

const bothWeeks = { "in/Ada Adler/two.ts": earning(1), "in/Ben Brandt/two.ts": earning(2) };

test("another week's hand-in times are refused, until the teacher confirms them", async () => {
  const { root, grade, read } = termWith(bothWeeks);
  await grade("--week 1 --roster times.csv");
  write(root, { "copy.csv": read("times.csv") });
  const refusal = { exitCode: 2, error: expect.stringContaining("copy.csv has the hand-in times of week-1") };
  expect(await grade("--week 2 --roster copy.csv")).toMatchObject(refusal);
  expect(existsSync(join(root, "reports/week-2"))).toBe(false);
  for (const flags of ["--week 2 --roster copy.csv --confirm", "--week 2 --roster copy.csv", "--week 1"])
    expect((await grade(flags)).exitCode).toBe(0);
});

test("a week is not graded again with a list that next week's download has replaced", async () => {
  const { root, grade, cells } = termWith(bothWeeks);
  await grade("--week 1 --roster times.csv");
  write(root, { "times.csv": "name;submitted at\nAda Adler;12.03.2027 17:00\nBen Brandt;12.03.2027 17:30\n" });
  expect((await grade("--week 2 --roster times.csv")).exitCode).toBe(0);
  expect([(await grade("--week 1")).exitCode, cells("late")]).toEqual([2, ["24 h", "2 days", ""]]);
});

test.each(["Abgabedatum;Uhrzeit", "Submission date;Submission time", "submitted at;time"])(
  "the day and the time of day may stand in two columns, %s",
  async (headings) => {
    const { grade, cells } = termWith({
      "times.csv": `name;${headings}\nAda Adler;05.03.2027;19:15\nBen Brandt;05.03.2027;17:59\nFinn Schulze;;\n`,
    });
    const { out } = await grade("--week 1 --roster times.csv");
    expect(cells("late")).toEqual(["1 h 15 min", "", ""]);
    expect(out).not.toContain("Not used");
  },
);

test("a team of the class list gives no warning, and by-hand.csv names its members", async () => {
  const { root, grade, cells, read } = termWith({
    "term.csv": "name;id;Gruppe\nAda Adler;501;\nBen Brandt;502;Team 1\nFinn Schulze;503;Team 1\n",
  });
  renameSync(join(root, "in/Ben Brandt"), join(root, "in/Team 1"));
  expect((await grade("--week 1")).out).not.toContain("Warnings");
  const path = "reports/week-1/by-hand.csv";
  write(root, { [path]: `${read(path).replace("Finn Schulze (503);", "$&7")}Team 1;1;\n` });
  expect((await grade("--week 1")).out).toContain("added: Finn Schulze (11 of 10)");
  expect(cells("total")).toEqual(["10", "5", "11"]);
  expect((await grade("--week 1")).out).not.toContain("Warnings");
});

test("a learner whose row in by-hand.csv has only the id gets no second row", async () => {
  const rows = "learner,points\nAda Adler,\nBen Brandt,\n503,\n";
  const { grade, read } = termWith({ "reports/week-1/by-hand.csv": rows });
  await grade("--week 1");
  expect(read("reports/week-1/by-hand.csv")).toBe(rows);
});

test("a misspelt folder is open without a warning, and gives none once it is assigned, also next week", async () => {
  const { root, grade, cells } = termWith({
    "times.csv":
      "name;submitted at\nAda Adler;05.03.2027 10:00\nBen Brandt;05.03.2027 11:00\nFinn Schulze;05.03.2027 12:00\n",
    "in/Fin Schultze/one.ts": earning(7),
  });
  const warningsOf = async (flags: string): Promise<string | undefined> =>
    /Warnings:\n(.*?)(?:\n\n|$)/s.exec((await grade(flags)).out)?.[1];
  expect([await warningsOf("--week 1 --roster times.csv"), cells("total")[2]]).toEqual([undefined, ""]);
  write(root, { "reports/week-1/corrections.csv": "found,is\nFin Schultze,Finn Schulze\n" });
  expect([await warningsOf("--week 1"), cells("total")[2]]).toEqual([undefined, "7"]);
  rmSync(join(root, "in"), { recursive: true });
  write(root, { ...bothWeeks, "in/Fin Schultze/two.ts": earning(3) });
  expect([await warningsOf("--week 2"), cells("total", "reports/week-2")[2]]).toEqual([undefined, "3"]);
});

test("an extension that is given again after a correction counts again", async () => {
  const { grade } = termWith();
  for (const day of ["09", "07"]) await grade(`--week 1 --extension 501=2027-03-${day}`);
  expect((await grade("--week 1 --extension 501=2027-03-09")).out).toContain(
    "501 until 2027-03-09 23:59 (the last of 3",
  );
});
