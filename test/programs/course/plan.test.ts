/** Reading a teacher's course.json: what its names and times mean, and how each mistake is refused. */
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, test } from "vitest";
import { courseRoot } from "../../../app/course/paths";
import { parsePlanFile } from "../../../app/course/plan/parse-plan-file";
import { assignmentOf, type CoursePlan } from "../../../app/course/plan/plan";
import { learnersPlanFile } from "../../../app/course/plan/format-plan-file";
import { openWeeksOf } from "../../../app/course/plan/follow-plan";
import { publicationOf } from "../../../app/course/plan/publication";
import { earlyReleaseWarnings, releasesOf, withheldNotices } from "../../../app/course/plan/releases";
import { resolvePlan, withChaptersWrittenOut } from "../../../app/course/plan/resolve-plan";
import { commandLine } from "../cli/fakes";

const read = (text: string | Buffer): CoursePlan => resolvePlan(parsePlanFile(Buffer.from(text)), courseRoot());
const textOf = (weeks: readonly object[], rest: object = {}): string =>
  JSON.stringify(
    { title: "Zürich", timeZone: "Europe/Zurich", weeks: weeks.map((week) => ({ title: "W", ...week })), ...rest },
    null,
    1,
  );

test("a week gives its exercises, its last stage and its deadline", () => {
  const plan = read(
    textOf([{ read: [5] }, { read: ["14"], handIn: ["request-vote", "store:3"], due: "2027-07-01T18:00" }]),
  );
  expect(plan.weeks.map(({ chapters }) => chapters)).toEqual([
    ["05-two-generals"],
    ["14-raft-election", "24-build-a-store"],
  ]);
  expect(assignmentOf(plan, "2")).toMatchObject({
    exercises: ["14-raft-election/request-vote", "24-build-a-store/store"],
    stage: 3,
    deadline: Date.parse("2027-07-01T16:00Z"),
  });
  expect(() => assignmentOf(plan, "1")).toThrow("course.json, week 1: nothing is handed in");
  expect(() => assignmentOf(plan, "3")).toThrow("there is no week 3; the weeks are 1 to 2");
  expect(() => assignmentOf(undefined, "1")).toThrow("npx distlab course");
});

test("a chapter stands for its main exercises, and in a file of 0.13.0 for all but the optional ones", () => {
  const namesIn = (rest: object): readonly (readonly string[])[] => {
    const plan = read(textOf([{ handIn: ["05"] }], { release: ["05"], ...rest }));
    return [assignmentOf(plan, 1).exercises, [...releasesOf(plan).keys()]].map((ids) => ids.map((id) => basename(id)));
  };
  const main = ["double-top-up", "find-disagreement", "idempotent-receiver"];
  expect(namesIn({ version: 2 })).toEqual([main, main]);
  const former = ["exactly-once-effect", "find-disagreement", "idempotent-receiver", "one-more-messenger"];
  expect(namesIn({})).toEqual([former, former]);
});

test("the file reads the same as editors on Windows save it", () => {
  const text = `\uFEFF${textOf([{ read: ["05"] }]).replaceAll("\n", "\r\n")}`;
  for (const encoding of ["utf8", "utf16le"] as const) expect(read(Buffer.from(text, encoding)).title).toBe("Zürich");
  expect(() => read(Buffer.from(text.slice(1), "latin1"))).toThrow("save it as UTF-8");
});

describe("a mistake is refused with its place and its correction", () => {
  test.each([
    [textOf([{}, { handin: [] }]), 'week 2: there is no field "handin"; did you mean "handIn"?'],
    [textOf([{ publish: true }]), 'week 1, "publish": found true; write "nothing", "chapters", or "solutions"'],
    [textOf([{ read: "05" }]), 'week 1, "read": found "05"; write a list of chapters'],
    [textOf([{ read: ["05-two-general"] }]), 'did you mean "05-two-generals"?'],
    [
      textOf([{ handIn: ["request-vot"] }]),
      'week 1, "handIn": there is no exercise or chapter "request-vot"; did you mean "request-vote"?',
    ],
    [textOf([{ handIn: ["store:9"] }]), "has no stage 9; write 1 to 6"],
    [textOf([{ handIn: ["store:2", "checkout:3"] }]), "A week has one last stage"],
    [textOf([{ due: "1/3/2027" }]), 'week 1, "due": "1/3/2027" may have the day or the month first'],
    ...["TBA", "", null].map((due) => [textOf([{ due }]), "without a deadline, leave the field out"]),
    [textOf([{}], { timeZone: "BST" }), '"timeZone": "BST" may mean Europe/London or Asia/Dhaka'],
    [textOf([{ due: "2027-13-01" }]), "day 1 of month 13, which 2027 does not have"],
    [textOf([{ due: "2027-03-01" }], { timeZone: undefined }), "a due time needs a time zone"],
    [textOf([{}], { timeZone: "Zurich" }), 'there is no time zone "Zurich"'],
    [textOf([{}], { title: undefined }), '"title" is missing'],
    [textOf([{ read: ["05"] }], { leaveOut: ["05"] }), "week 1 names 05-two-generals too"],
    ['{\n"title": "A",\n"weeks": [\n{ "title": "W" },\n]\n}', "line 5: this is not JSON"],
    ['{\n"title": "A"\n"weeks": []\n}', "line 3: this is not JSON"],
    ['{\n// ours\n"title": "A"\n}', "line 2: this is not JSON"],
  ])("%#", (text, message) => {
    expect(() => read(text)).toThrow(message);
  });
});

test("a chapter before one that it needs, and a deadline before that of the week above, get warnings", () => {
  expect(read(textOf([{ read: ["15"] }, { read: ["14"] }])).warnings).toEqual([
    "15-raft-log (week 1) builds on 14-raft-election, which comes later (week 2).",
  ]);
  expect(read(textOf([{ read: ["15", "14"] }])).warnings).toEqual([
    "15-raft-log (week 1) builds on 14-raft-election, which stands after it in that week.",
  ]);
  const weeks = [{ due: "2027-01-11" }, {}, { due: "2026-01-18" }, { due: "2027-01-25" }, { due: "2027-01-25" }];
  expect(read(textOf(weeks)).warnings).toEqual(["Week 3 is due before week 1."]);
});

test("a solution that is released while its week is open gets a warning, whatever releases it", () => {
  const warningsOf = (weeks: readonly object[], rest: object = {}): readonly string[] => {
    const plan = read(textOf(weeks, rest));
    const now = Date.parse("2027-03-01");
    return earlyReleaseWarnings(plan, releasesOf(plan, now), now);
  };
  const handIn = ["request-vote"];
  const ending = "but these of its solutions are released: 14-raft-election/request-vote.";
  const early = [`Week 1 is open until 2027-03-05, ${ending}`];
  expect(warningsOf([{ handIn, due: "2027-03-05", publish: "solutions" }])).toEqual([]);
  expect(warningsOf([{ handIn, due: "2027-02-26", extendedUntil: "2027-03-05" }], { release: ["14"] })).toEqual(early);
  expect(warningsOf([{ handIn, due: "2027-03-05" }], { release: ["14"] })).toEqual(early);
  expect(warningsOf([{ handIn: ["14"], publish: "solutions" }, { handIn }])).toEqual([`Week 2 is open, ${ending}`]);
  expect(warningsOf([{ handIn, due: "2027-02-26" }], { release: ["14"] })).toEqual([]);
  expect(warningsOf([{ handIn: ["store:2"], publish: "solutions" }, { handIn: ["store:3"] }])).toEqual([]);
});

const [past, soon, later] = ["2027-02-26", "2027-03-05", "2027-03-08"];
const solved = { handIn: ["store:3"], publish: "solutions" };

test.each([
  ["the deadline is ahead", [{ ...solved, due: soon }], `${soon} ("due" of week 1)`],
  ["an extension runs", [{ ...solved, due: past, extendedUntil: soon }], `${soon} ("extendedUntil" of week 1)`],
  [
    "the deadline has moved past the extension",
    [{ ...solved, due: later, extendedUntil: soon }],
    `${later} ("due" of week 1)`,
  ],
  [
    "an earlier stage is extended",
    [
      { ...solved, due: past },
      { handIn: ["store:2"], due: past, extendedUntil: soon },
    ],
    `${soon} ("extendedUntil" of week 2)`,
  ],
  [
    "only a later stage is due",
    [
      { ...solved, due: past },
      { handIn: ["store:4"], due: soon },
    ],
    undefined,
  ],
  ["the extension is over", [{ ...solved, due: "2027-02-20", extendedUntil: past }], undefined],
  ["there is no deadline", [solved], undefined],
])("a week's solutions are withheld while work is due: %s", (_case, weeks, until) => {
  const [plan, now] = [read(textOf(weeks)), Date.parse("2027-03-01")];
  const releases = releasesOf(plan, now);
  expect([...releases.values()]).toEqual(until ? [] : [3]);
  expect(withheldNotices(plan, releases, now)).toEqual(
    until ? [expect.stringContaining(`withheld until ${until}`)] : [],
  );
});

test("what is published: a chapter with its first week, and the solutions of what is handed in", () => {
  const plan = read(
    textOf(
      [
        { read: ["15"], handIn: ["advance-commit", "store:2"], publish: "solutions" },
        { handIn: ["store:3"], publish: "chapters" },
        { read: ["15", "17"] },
      ],
      { leaveOut: ["16"], release: ["two-servers"] },
    ),
  );
  const held = ["16-byzantine-generals", "17-two-and-three-phase-commit"];
  expect(publicationOf(["15-raft-log", ...held, "18-sagas"], { plan }).heldBack).toEqual(held);
  expect(Object.fromEntries(releasesOf(plan))).toEqual({
    "15-raft-log/advance-commit": Infinity,
    "24-build-a-store/store": 2,
    "01-why-distribute/two-servers": Infinity,
  });
});

test("a lab is done for its week at the week's stage, and a week that is past comes after those that are due", () => {
  const { weeks } = read(
    textOf(
      ["2027-01-01", "2027-02-01", "2027-03-01"].map((due, index) => ({
        due,
        handIn: [`store:${index + 1}`],
        publish: "chapters",
      })),
    ),
  );
  const openAt = (best: number): number[] => {
    const chapters = [{ exercises: [{ id: "24-build-a-store/store", title: "", points: 100, best, passed: false }] }];
    return openWeeksOf(weeks, chapters, Date.parse("2027-01-15")).map(({ number }) => number);
  };
  expect([openAt(0), openAt(weeks[1]!.handIn[0]!.upTo!.points)]).toEqual([[2, 3, 1], [3]]);
});

function wholeCourse(): ReturnType<typeof commandLine> {
  const line = commandLine();
  for (const folder of ["notebooks", "test"]) {
    rmSync(join(line.root, folder), { recursive: true, force: true });
    symlinkSync(join(courseRoot(), folder), join(line.root, folder), "junction");
  }
  return line;
}

test("distlab course says what becomes of the other notebooks, and how to finish a draft", async () => {
  const { root, type } = wholeCourse();
  const check = async (week: object, rest: object = {}): Promise<string> => {
    writeFileSync(join(root, "course.json"), textOf([week], rest));
    const { out, error } = await type("course");
    return out + error;
  };
  expect(await check({ read: ["15"] })).toMatch(/below the weeks: \d\d notebooks .*\n.*"leaveOut": "others"\.\n$/);
  expect(await check({ read: ["15"] }, { leaveOut: "others" })).toMatch(
    /not published\nLeft out: \d\d notebooks\.\n(?:.*\n)* {2}14-raft-election is left out, but these build on it: 15\n/,
  );
  expect(await check({ handIn: ["05"], due: "2100-01-01", publish: "solutions" })).toMatch(
    /2100-01-01 +published\n[^]*The solutions of week 1 are withheld until 2100-01-01/,
  );
  mkdirSync(join(root, ".distlab/author"), { recursive: true });
  writeFileSync(join(root, ".distlab/author/50-gossip.txt"), "");
  for (const field of ["read", "handIn"])
    expect(await check({ [field]: ["50"] })).toContain("run: npm run author -- 50-gossip");
});

test.each([{}, { version: 2 }])("distlab course writes the chapters of %j out, and the plan stays", async (rest) => {
  const { root, type } = wholeCourse();
  const path = join(root, "course.json");
  const before = textOf([{ read: ["05"], handIn: [5, "acceptor"] }], { release: ["07"], ...rest });
  writeFileSync(path, before);
  expect(await type("course")).toMatchObject({ error: "", out: expect.stringContaining("Wrote 05-two-generals out") });
  const after = readFileSync(path, "utf8");
  expect(read(after)).toEqual({ ...read(before), chapterExercises: {} });
  expect(JSON.parse(after)).toMatchObject({
    version: 2,
    weeks: [{ read: ["05"] }],
  });
  expect((await type("course")).out).not.toContain("Wrote");
});

test("a lab's number is written out with its stage", () => {
  const file = parsePlanFile(Buffer.from(textOf([{ handIn: ["24:2"] }])));
  expect(withChaptersWrittenOut(file, courseRoot()).weeks[0]!.handIn).toEqual(["24-build-a-store/store:2"]);
});

test("distlab course reads the class's lists, and no include publishes them", async () => {
  const { root, type } = wholeCourse();
  writeFileSync(join(root, "class.csv"), "name,group\nAda,Red\nBen,Red\n");
  const check = (rest: object) => {
    writeFileSync(join(root, "course.json"), textOf([{}], rest));
    return type("course");
  };
  expect((await check({ roster: "class.csv" })).out).toContain("The class: 2 learners, 1 group.");
  expect((await check({ groups: "teams.csv" })).error).toContain('course.json, "groups" teams.csv: ');
  expect((await check({ roster: "./class.csv", include: ["class.csv"] })).error).toContain("is never published");
  expect(JSON.stringify(learnersPlanFile(read(textOf([{}], { roster: "a.csv", groups: "b.csv" }))))).not.toContain(
    "csv",
  );
});

test("distlab course writes our plan with weekly deadlines, and never over a teacher's file", async () => {
  const { root, type } = wholeCourse();
  expect(await type("course", "--title", "CS 417", "--first-due", "2027-03-05T18:00")).toMatchObject({
    exitCode: 0,
    error: "",
  });
  const text = readFileSync(join(root, "course.json"), "utf8");
  expect(
    parsePlanFile(Buffer.from(text))
      .weeks.map(({ due, publish }) => [due, publish])
      .slice(0, 5),
  ).toEqual([
    ["2027-03-05T18:00", "chapters"],
    ...["03-12", "03-19", "03-26", "04-02"].map((day) => [`2027-${day}T18:00`, "nothing"]),
  ]);
  expect((await type("course", "--title", "Another")).error).toContain("exists, and stays as it is");
  expect((await type("course")).out).toMatch(/^CS 417 /);
  expect(readFileSync(join(root, "course.json"), "utf8")).toBe(text);
});
