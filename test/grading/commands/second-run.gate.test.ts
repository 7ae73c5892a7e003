/** A run of `distlab grade` never silently undoes an earlier one. */
import { earning, teacherWith } from "./scripted-class";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { write, type Files } from "../class/submissions/class";

const out = "reports/week-1";
const timeAt = (hours: number): string => `${new Date(Date.UTC(2027, 2, 5, hours)).toISOString().slice(0, 16)}`;
const due = 18;

function weekWith(files: Files, plan: object = { roster: "term.csv" }) {
  const weeks = [{ title: "A", handIn: ["one", "two"], due: timeAt(due) }];
  const teacher = teacherWith({
    "course.json": JSON.stringify({ version: 2, title: "Ours", timeZone: "UTC", weeks, ...plan }),
    "term.csv": "name,id\nAda Adler,501\nBen Brandt,502\nFinn Schulze,503\nDora Vogt,504\n",
    ...files,
  });
  const cellOf = (name: string, heading: string): unknown => {
    const at = (column: string): number => teacher.column(`${out}/scores.csv`, column).indexOf(name);
    return teacher.column(`${out}/scores.csv`, heading)[at("name") === -1 ? at("learner") : at("name")];
  };
  return {
    ...teacher,
    cellOf,
    grade: (words: string) => teacher.type("grade", ...words.split(" "), "--week", "1"),
    totals: () => ["Ada Adler", "Ben Brandt", "Finn Schulze"].map((name) => cellOf(name, "total")),
    feedbackOf: (name: string) => teacher.read(`${out}/learners/${cellOf(name, "learner")}/feedback.md`),
    zipped: () => unzipSync(readFileSync(join(teacher.root, out, "feedback.zip"))),
    remove: (path: string) => rmSync(join(teacher.root, path), { recursive: true, force: true }),
  };
}

const moves = [
  "a partial folder",
  "a replaced answer",
  "a replaced answer with its new time",
  "a corrected extension",
  "a look at one exercise",
  "a renamed folder",
  "a withdrawn answer",
] as const;

/** Plays the moves, and compares the reports after each command with what the learners really did. */
async function play(steps: readonly (readonly [(typeof moves)[number], number])[]): Promise<void> {
  const learners = ["Ada Adler", "Ben Brandt", "Finn Schulze", "Dora Vogt"].map((name, index) => ({
    name,
    folder: `${index < 2 ? "in" : "late"}/${name}`,
    points: index + 1,
    byHand: index === 0 ? -1 : 0,
    handedIn: 17 + 2 * index,
    until: due,
    isWithdrawn: false,
  }));
  const week = weekWith({ [`${out}/by-hand.csv`]: "learner,points\nAda Adler,-1\n" });
  const handIn = ({ folder, points, handedIn }: (typeof learners)[number]): void =>
    write(week.root, { [`${folder}/one.ts`]: `${earning(points)} // ${handedIn}`, [`${folder}/two.ts`]: earning(5) });
  let areTimesCurrent = false;
  const downloadTimes = (): void => {
    const rows = learners.map(({ name, handedIn }) => `${name},${timeAt(handedIn)}`);
    write(week.root, { "times.csv": ["name,submitted at", ...rows].join("\n") });
    areTimesCurrent = true;
  };
  const grade = async (words: string, isSlip = false): Promise<void> => {
    const { exitCode, out: printed, error } = await week.grade(`${words} --roster times.csv --resume`);
    const isClean = !isSlip && areTimesCurrent;
    if (isClean) expect(exitCode, printed + error).toBe(0);
    if (exitCode === 2) return;
    for (const { name, points, byHand, handedIn, until, isWithdrawn } of learners) {
      const mark = [week.cellOf(name, "total"), week.cellOf(name, "late")];
      const late = handedIn > until ? `${handedIn - until} h` : "";
      if (mark[0] === "") expect([isClean, exitCode], name).toEqual([false, 1]);
      else if (isWithdrawn) expect(mark[0], name).toBe("0");
      else expect(mark, name).toEqual([String(points + 5 + byHand), late]);
      if (isWithdrawn) continue;
      expect(week.feedbackOf(name)).toMatch(/one\): [1-9] of 10[^]*two\): 5 of 10/);
      expect(Object.keys(week.zipped())).toContain(`${name}.html`);
    }
  };
  learners.forEach(handIn);
  downloadTimes();
  await grade("in late");
  for (const [move, which] of steps) {
    // Ada's entry by hand would rightly be questioned for another answer.
    const learner = learners[1 + (which % 3)]!;
    if (move === "a partial folder") await grade(which % 2 === 0 ? "late" : "in", true);
    if (move.startsWith("a replaced answer") && !learner.isWithdrawn) {
      handIn(Object.assign(learner, { points: (learner.points % 9) + 1, handedIn: learner.handedIn + 1 }));
      areTimesCurrent = false;
      if (move !== "a replaced answer") downloadTimes();
      await grade("in late");
    }
    if (move === "a corrected extension")
      for (const until of [900, 20]) {
        learner.until = until;
        await grade(`in late --extension ${502 + (which % 3)}=${timeAt(until)}`);
      }
    if (move === "a look at one exercise") await grade("in late --exercise one", true);
    if (move === "a renamed folder") {
      renameSync(join(week.root, out), join(week.root, "reports/first"));
      await grade("in late", true);
      renameSync(join(week.root, "reports/first"), join(week.root, out));
    }
    if (move === "a withdrawn answer" && !learners[3]!.isWithdrawn) {
      week.remove(learners[3]!.folder);
      learners[3]!.isWithdrawn = true;
      downloadTimes();
      await grade("in late", true);
      await grade("in late --confirm");
    }
  }
  downloadTimes();
  await grade("in late");
}

test.each(moves)("after %s, each mark is right or open, and no feedback is gone", (move) => play([[move, 1]]));

test("so it is after any sequence of these, and a run without slips leaves nothing open", async () => {
  const steps = fc.array(fc.tuple(fc.constantFrom(...moves), fc.nat(5)), { minLength: 3, maxLength: 6 });
  await fc.assert(fc.asyncProperty(steps, play), { seed: 1, numRuns: Number(process.env["DISTLAB_RUNS"] ?? 3) });
});

const withLatecomer = {
  "in/Ada Adler/one.ts": earning(10),
  "in/Ben Brandt/one.ts": earning(4),
  "late/Finn Schulze/one.ts": earning(7),
};

test.each([
  ["with", { roster: "term.csv" }],
  ["without", {}],
])("%s a class list, the command in the message grades both folders, and keeps new entries", async (_, plan) => {
  const { root, type, grade, totals, read } = weekWith(withLatecomer, plan);
  await grade("in");
  const entries = read(`${out}/by-hand.csv`).replace("Ben Brandt,", "$&2");
  write(root, { [`${out}/by-hand.csv`]: entries });
  // No run has asked yet, so there is nothing to confirm.
  const { exitCode, out: printed } = await grade("late --confirm");
  expect([exitCode, totals()]).toEqual([1, ["", "", "7"]]);
  expect(printed).not.toMatch(/Handed in nothing: .*Ada|Ada.*has changed/);
  const [, command = ""] = /run: npx distlab (.*)/.exec(printed) ?? [];
  expect(command).toBe("grade in late --week 1");
  expect([(await type(...command.split(" "))).exitCode, totals()]).toEqual([0, ["10", "6", "7"]]);
  expect(read(`${out}/by-hand.csv`).match(/Ada|Ben|Finn/g)).toHaveLength(3);
});

test("a withdrawal is named, and lasts", async () => {
  const { grade, totals, remove } = weekWith(withLatecomer);
  await grade("in");
  remove("in/Ben Brandt");
  expect((await grade("in")).out).toContain("Otherwise, put it back");
  expect((await grade("in --confirm")).out).toContain("Ben Brandt: the score of 01-a/one has changed from 4");
  expect([(await grade("in")).exitCode, totals()]).toEqual([0, ["10", "0", "0"]]);
});

test("a first attempt does not come back in place of the second", async () => {
  const { grade, totals } = weekWith({ ...withLatecomer, "again/Ben Brandt/one.ts": earning(9) });
  await grade("in");
  await grade("again");
  expect([(await grade("in")).exitCode, totals()]).toEqual([1, ["10", "", "0"]]);
});

test("work that could not be read or assigned does not become 0 with another folder", async () => {
  const { grade, totals } = weekWith({
    "in/Ada Adler/one.7z": "",
    "in/Brandt/one.ts": earning(4),
    "late/Finn Schulze/one.ts": earning(7),
  });
  await grade("in");
  expect([(await grade("late")).exitCode, totals()]).toEqual([1, ["", "", "7"]]);
});

test("a corrected owner or group, and a renamed submission, move mark and feedback at once", async () => {
  const { root, grade, totals, feedbackOf, zipped } = weekWith({
    "in/Ada Adler/one.ts": earning(10),
    "in/owl/one.ts": earning(4),
    "times.csv": `name,submitted at\n${["Ada Adler", "Ben Brandt", "Finn Schulze"].map((name) => `${name},${timeAt(9)}\n`).join("")}`,
    "groups.csv": "name,group\nAda Adler,Red\nFinn Schulze,Red\n",
    [`${out}/corrections.csv`]: "found,is\nowl,Ben Brandt\n",
  });
  await grade("in --roster times.csv --groups groups.csv");
  write(root, { "groups.csv": "name,group\nBen Brandt,Red\nFinn Schulze,Red\n" });
  expect([(await grade("in")).exitCode, totals()]).toEqual([0, ["10", "4", "4"]]);
  write(root, { [`${out}/corrections.csv`]: "found,is\nowl,Dora Vogt\n" });
  renameSync(join(root, "in/Ada Adler"), join(root, "in/501"));
  expect([(await grade("in")).exitCode, totals()]).toEqual([0, ["10", "0", "0"]]);
  expect([feedbackOf("Ben Brandt"), feedbackOf("Dora Vogt")].map((text) => text.includes("4 of 10"))).toEqual([
    false,
    true,
  ]);
  expect(Object.keys(zipped())).toEqual(["501.html", "owl.html"]);
});

test("kept feedback has the name by which the platform assigns it", async () => {
  const { grade, zipped } = weekWith({
    "in/adlerada_501_71_one.ts": earning(10),
    "in/brandtben_502_72_one.ts": earning(4),
    "late/schulzefinn_503_73_one.ts": earning(7),
  });
  await grade("in");
  const first = zipped();
  await grade("late");
  expect(zipped()).toEqual({ ...first, "schulzefinn_503_73_feedback.html": expect.anything() });
  expect((await grade("in late")).exitCode).toBe(0);
});

test("an answer that has changed under its old time is open until it is confirmed, also under a new name", async () => {
  const { root, grade, totals, remove } = weekWith({
    ...withLatecomer,
    "times.csv": `name,submitted at\nBen Brandt,${timeAt(9)}\n`,
  });
  await grade("in --roster times.csv");
  remove("in/Ben Brandt");
  write(root, { "in/502/one.ts": earning(9), "in/Ada Adler/one.ts": earning(8) });
  for (let run = 0; run < 2; run++) expect([(await grade("in")).exitCode, totals()]).toEqual([1, ["8", "", "0"]]);
  for (const words of ["in --confirm", "in"])
    expect([(await grade(words)).exitCode, totals()]).toEqual([0, ["8", "9", "0"]]);
});

test("reports without the record, as those of 0.14.0, are kept too", async () => {
  const { root, grade, totals, remove } = weekWith({
    ...withLatecomer,
    "times.csv": `name,submitted at\nAda Adler,${timeAt(9)}\nBen Brandt,${timeAt(9)}\n`,
  });
  await grade("in --roster times.csv");
  remove(`${out}/.counted-work.json`);
  expect([(await grade("late")).out, totals()]).toEqual([expect.stringContaining("grade in late"), ["", "", "7"]]);
  write(root, { "in/Ben Brandt/one.ts": earning(9) });
  expect([(await grade("in late")).exitCode, totals()]).toEqual([1, ["10", "", "7"]]);
});

test("a week whose folder remembers a part of it is refused, and both ways on work", async () => {
  const { grade, cellOf } = weekWith(withLatecomer);
  await grade("in --exercise one");
  const { exitCode, error } = await grade("in");
  const ways = [...error.matchAll(/add (--exercise [^.]+)\./g)].map(([, flags]) => flags!);
  expect([exitCode, ways]).toEqual([2, ["--exercise 01-a/one 02-b/two", "--exercise 01-a/one"]]);
  expect([(await grade(`in ${ways[1]}`)).exitCode, cellOf("Ada Adler", "max_score")]).toEqual([0, "10"]);
  for (const words of [`in ${ways[0]}`, "in"])
    expect([(await grade(words)).exitCode, cellOf("Ada Adler", "max_score")]).toEqual([0, "20"]);
  expect((await grade("in --stage 1")).exitCode).toBe(2);
  expect((await grade("in --stage 1 --confirm")).exitCode).toBe(0);
  expect((await grade("in")).error).toContain("was graded with --stage 1");
});

test("a learner's last extension counts under any spelling, but never shortens the group's", async () => {
  const { grade, cellOf } = weekWith({
    ...withLatecomer,
    "times.csv": `name,submitted at\nAda Adler,${timeAt(23)}\nBen Brandt,${timeAt(23)}\n`,
    "groups.csv": "name,group\nBen Brandt,Red\nFinn Schulze,Red\n",
    [`${out}/extensions.csv`]: `learner,until\n501,${timeAt(40)}\nAdler,${timeAt(20)}\nRed,${timeAt(22)}\n503,${timeAt(19)}\n`,
  });
  const { out: printed } = await grade("in --roster times.csv --groups groups.csv");
  expect(printed).toContain("Adler until 2027-03-05 20:00 (the last of 2 rows counts), Red until");
  expect(["Ada Adler", "Finn Schulze"].map((name) => cellOf(name, "late"))).toEqual(["3 h", "1 h"]);
});

test("a run that fails among the reports leaves nothing that is taken for the teacher's edit", async () => {
  const { root, grade, remove } = weekWith(withLatecomer);
  await grade("in");
  remove(`${out}/junit.xml`);
  mkdirSync(join(root, out, "junit.xml"));
  expect((await grade("in late")).error).toContain("junit.xml");
  remove(`${out}/junit.xml`);
  write(root, { [`${out}/summary.md`]: "Mine" });
  expect((await grade("in late")).out.match(/Your edit of \S+/g)).toEqual(["Your edit of summary.md"]);
});

test.each([
  ["Timestamp,name", "3/5/2027 19:00:00,Ada Adler", "Timestamp"],
  ["name,Date,Time", "Ada Adler,05.03.2027,19:00", "Date"],
])("with a deadline, times under the headings %s are refused", async (headings, row, heading) => {
  const { root, grade, type } = weekWith({ ...withLatecomer, "times.csv": `${headings}\n${row}\n` });
  const { exitCode, error } = await grade("in --roster times.csv");
  expect([exitCode, error]).toEqual([2, expect.stringMatching(`"${heading}"[^]*"submitted at"`)]);
  expect(existsSync(join(root, out))).toBe(false);
  expect((await type(..."grade in --roster times.csv --out out --exercise one".split(" "))).exitCode).toBe(0);
});

const moodleRow = (time: string): string =>
  `识别号,姓名,状态,成绩,最高分,成绩可以更改,最后修改（作业）,最后修改（成绩）\n参与者7,Ada Adler,,,20,是,${time},-\n`;

test.each([
  [
    "GitHub Classroom's export",
    "assignment_name,github_username,roster_identifier,student_repository_url,submission_timestamp,points_awarded\n" +
      "hw,ada-a,Ada Adler,https://example.org/hw-ada-a,2027-03-05 19:00:00 UTC,0\n",
  ],
  ["Moodle's Chinese worksheet", moodleRow("2027年03月5日 星期五 19:00")],
  ["Moodle's Japanese worksheet", moodleRow("2027年 03月 5日(金曜日) 19:00")],
  ["a list with a learner twice", `name,id,submitted at\nAda Adler,501,\nAda Adler,501,${timeAt(19)}\n`],
])("the times in %s are read", async (_, text) => {
  const { grade, cellOf } = weekWith({ ...withLatecomer, "times.csv": text });
  const { exitCode, out: printed } = await grade("in --roster times.csv");
  expect([exitCode, cellOf("Ada Adler", "late"), printed.includes("Not used")]).toEqual([0, "1 h", false]);
});

test.each([
  ["submitted at", timeAt(9), timeAt(19), "times"],
  ["group", "Red", "Blue", "groups"],
])("a learner's two rows are refused if they differ under %s", async (heading, first, second, what) => {
  const rows = `name,id,${heading}\nAda Adler,501,${first}\nAda Adler,501,${second}\n`;
  const { grade } = weekWith({ ...withLatecomer, "times.csv": rows });
  expect((await grade("in --roster times.csv")).error).toContain(`lines 2 and 3 give Ada Adler different ${what}`);
});
