/** What is out, as `publicationOf` decides it. test/grading/commands/withheld.audit.test.ts searches what the commands write. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { codeVersionsOf, releasedCode, type ReleaseRecords } from "../../../app/course/earlier-chapter-versions";
import { findableAnswerWarnings, readFindableAnswers } from "../../../app/course/plan/findable-answers";
import { learnersPlanFile } from "../../../app/course/plan/format-plan-file";
import type { CoursePlan, Week } from "../../../app/course/plan/plan";
import { publicationOf } from "../../../app/course/plan/publication";
import { earlyReleaseWarnings, releasesOf } from "../../../app/course/plan/releases";
import twelveWeeks from "../../../app/course/plan/twelve-weeks.json";
import { chapterIncludedBy } from "../../../app/course/published-files";
import { publishedRecordsOf } from "../../../app/course/published-records";
import { solutionInFile } from "../../../app/course/released-solutions";
import { readNotebook } from "../../../app/notebook/notebook";

const root = join(import.meta.dirname, "../../..");
const course = [
  "01-done",
  "02-open",
  "03-later",
  "04-free",
  "05-never",
  "49-last",
  "50-own",
  "51-exam",
  "q-short",
  "draft",
];
const week = (number: number, publish: Week["publish"], chapters: string[], handIn: Week["handIn"]): Week => ({
  number,
  title: `Week ${number}`,
  note: `note ${number}`,
  chapters,
  handIn,
  due: 1000 * number,
  publish,
});
const plan: CoursePlan = {
  title: "CS 417",
  timeZone: "UTC",
  weeks: [
    week(1, "solutions", ["01-done"], [{ id: "01-done/a" }, { id: "01-done/lab", upTo: { stage: 2, points: 5 } }]),
    week(2, "chapters", ["02-open", "50-own"], [{ id: "02-open/a" }]),
    week(3, "nothing", ["02-open", "03-later"], [{ id: "03-later/a" }]),
  ],
  leftOut: ["05-never"],
  release: [{ id: "04-free/a" }, { id: "03-later/b" }],
  include: ["slides"],
  chapterExercises: {},
  warnings: ["a warning"],
};

describe("chapters", () => {
  test("a plan publishes its published weeks, and those of our chapters that it does not name", () => {
    const { chapters, heldBack, unnamed } = publicationOf(course, { plan });
    expect([...chapters]).toEqual(["01-done", "02-open", "04-free", "49-last", "50-own", "q-short"]);
    expect(heldBack).toEqual(["03-later", "05-never", "51-exam", "draft"]);
    expect(unnamed).toEqual(["51-exam", "draft"]);
  });

  test("without a plan, a teacher's own chapter is out only if it is added", () => {
    expect(publicationOf(course).heldBack).toEqual(["50-own", "51-exam", "draft"]);
    expect(publicationOf(course, { added: ["51-exam"] }).heldBack).toEqual(["50-own", "draft"]);
  });

  test("a chapter that the folder already has is withdrawn when the plan holds it back", () => {
    expect(publicationOf(course, { plan, added: course }).heldBack).toEqual(["03-later", "05-never"]);
  });

  test("chapters that the command names are the only ones, whatever the plan says", () => {
    const { chapters, unnamed } = publicationOf(course, { plan, only: ["03-later", "51-exam"], added: course });
    expect([[...chapters], unnamed]).toEqual([["03-later", "51-exam"], []]);
  });

  test("only a teacher's own chapter can be included by its path", () => {
    const paths = ["./notebooks/51-exam.ipynb", "notebooks/03-later.ipynb", "slides/51-exam.ipynb"];
    expect(paths.map(chapterIncludedBy)).toEqual(["51-exam", undefined, undefined]);
  });
});

describe("exercises and solutions", () => {
  const ids = ["01-done/a", "01-done/b", "01-done/lab", "02-open/a", "03-later/a", "03-later/b", "04-free/a"];
  const ofOpenChapters = ids.filter((id) => !id.startsWith("03-"));

  test("an exercise is out with its chapter", () => {
    expect(ids.filter(publicationOf(course, { plan }).hasExercise)).toEqual(ofOpenChapters);
  });

  test.each([
    ["a plan releases what its finished weeks hand in, and what it lists", { plan }, ["01-done/a", "04-free/a"]],
    ["by default none is out", {}, []],
    ["a flag replaces the plan's", { plan, solutions: new Map([["02-open/a", Infinity]]) }, ["02-open/a"]],
    ["even all are only those of the chapters that are out", { plan, solutions: "all" as const }, ofOpenChapters],
  ])("%s", (_claim, choices, expected) => {
    const { hasSolution } = publicationOf(course, choices);
    expect(ids.filter((id) => hasSolution(id))).toEqual(expected);
  });

  test("a lab's files are out up to the week's stage, and the source of its steps is not", () => {
    const { hasSolution } = publicationOf(course, { plan });
    const isOut = (end: string): boolean => {
      const { id, stage } = solutionInFile(`solutions/01-done/lab${end}`)!;
      return hasSolution(id, stage);
    };
    const ends = [".stage-1.ts", ".stage-2.ts", ".stage-3.ts", ".ts", ".steps.txt"];
    expect(ends.filter(isOut)).toEqual([".stage-1.ts", ".stage-2.ts"]);
  });

  test("a cell that answers an exercise is out only with all solutions", () => {
    const cells = [{ metadata: {} }, { metadata: { distlab: { answers: ["01-done/a"] } } }];
    expect(cells.map(publicationOf(course, { plan }).hasCell)).toEqual([true, false]);
    expect(cells.map(publicationOf(course, { solutions: "all" }).hasCell)).toEqual([true, true]);
  });

  test("a solution that is released before its deadline gets a warning", () => {
    const warningsAt = (now: number): readonly string[] => earlyReleaseWarnings(plan, releasesOf(plan), now);
    expect(warningsAt(999)).toEqual([expect.stringMatching(/^Week 1 is open .*: 01-done\/a, 01-done\/lab\.$/)]);
    expect(warningsAt(1000 + 60_000)).toEqual([]);
  });
});

test("learners get no note and no exercises of a later week, and no field that is not named", () => {
  const extra = { secret: "the exam" };
  const weeks = plan.weeks.map((one) => ({
    ...one,
    ...extra,
    handIn: one.handIn.map((item) => ({ ...item, ...extra })),
  }));
  const published = publicationOf(course, { plan: { ...plan, ...extra, weeks } }).plan!;
  expect(published).toEqual({
    title: "CS 417",
    timeZone: "UTC",
    weeks: [plan.weeks[0], plan.weeks[1], { ...plan.weeks[2], note: undefined, handIn: [] }],
  });
  expect(learnersPlanFile(published).weeks.map(({ handIn }) => handIn)).toEqual([
    ["01-done/a", "01-done/lab:2"],
    ["02-open/a"],
    [],
  ]);
});

test("our plan grades something in every week, and nothing whose answer can be copied", () => {
  const findable = Object.values(readFindableAnswers(root)).flatMap((ids) => ids.map((id) => id.split("/")[1]));
  expect(findable).toContain("two-leaders");
  expect(twelveWeeks.weeks.filter(({ handIn }) => handIn.length === 0)).toEqual([]);
  expect(twelveWeeks.weeks.flatMap(({ handIn }) => handIn).filter((name) => findable.includes(name))).toEqual([]);
});

// An answer can paste the `expected` of `grading.generated`, keep its own inputs, and ask it what to reply.
// No search for a solution's words finds that, since the reference has another shape.
test("an exercise whose checks compute the right result is listed as findable", () => {
  const folder = join(root, "test/exercises");
  const withReference = globSync("*/*.checks.ts", { cwd: folder })
    .filter((path) => /\bgrading\.generated\b/.test(readFileSync(join(folder, path), "utf8")))
    .map((path) => path.replaceAll("\\", "/").replace(".checks.ts", ""));
  expect(withReference).toContain("05-two-generals/idempotent-receiver");
  const findable = Object.values(readFindableAnswers(root)).flat();
  expect(withReference.filter((id) => !findable.includes(id))).toEqual([]);
});

test("a teacher who grades such an exercise is told where its answer is", () => {
  const findable = { "the library": ["01-done/a", "01-done/b", "03-later/a"], "the checks": ["04-free/a"] };
  expect(findableAnswerWarnings(plan, findable)).toEqual([
    "Learners can copy from the library to earn points for: a (week 1), a (week 3).",
  ]);
});

describe("the records", () => {
  const answers = { answers: ["01-done/a"] };
  const release = (format: number, code: string) => ({
    format,
    version: `0.${format}.0`,
    commit: "c",
    chapters: { "01-done": { anchors: "cell-run", code }, "03-later": { anchors: "cell-later", code: "later:l" } },
  });
  const records: ReleaseRecords = {
    releases: [release(1, "run:r1 gone:g1 summary:s1 removed:x"), release(2, "run:r2 gone:g2 summary:s1")],
    cells: {
      r1: { source: "run(1)" },
      r2: { source: "run(2)" },
      x: { source: "removed()" },
      g1: { source: "an answer before its mark" },
      g2: { source: "an answer that is gone today", distlab: answers },
      s1: { source: "an answer that only today's chapter marks" },
      l: { source: "a later week" },
    },
  };
  const today = readNotebook({
    nbformat: 4,
    cells: [{ id: "run" }, { id: "summary", metadata: { distlab: answers } }],
  });
  const publish = (from: ReleaseRecords, solutions?: "all"): ReleaseRecords =>
    publishedRecordsOf(from, new Map([["01-done", today]]), publicationOf(course, { solutions }));
  const sourcesIn = (some: ReleaseRecords) =>
    some.releases.map((one) => releasedCode(some, one, "01-done")!.cells.map(({ source }) => source));
  const versionsIn = (some: ReleaseRecords) => some.releases.map((one) => codeVersionsOf(some, one, "01-done"));

  test("have no version of a withheld cell, and nothing of a chapter that is not out", () => {
    expect(sourcesIn(publish(records))).toEqual([["run(1)", "removed()"], ["run(2)"]]);
    expect(JSON.stringify(publish(records))).not.toMatch(/answer|later/);
  });

  test("have a chapter's every cell if all solutions are out", () => {
    expect(sourcesIn(publish(records, "all"))).toEqual(sourcesIn(records));
    expect(JSON.stringify(publish(records, "all"))).not.toContain("later");
  });

  test("keep the code versions by which links name a release, also when a handout publishes them again", () => {
    expect(versionsIn(records).map(({ length }) => length)).toEqual([1, 2]);
    expect(versionsIn(publish(records))).toEqual(versionsIn(records));
    expect(versionsIn(publish(publish(records)))).toEqual(versionsIn(records));
  });
});
