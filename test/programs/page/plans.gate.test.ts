/** The lesson plans: every link opens a step of a chapter, and the weeks are as long as they say. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  formatLessonAnchor,
  endMinuteOf,
  lessonFor,
  lessons,
  minutesLate,
  partAfter,
  partAt,
} from "../../../app/page/model/lesson-plans";
import { generatedSpansOf, twoDays, withSpans } from "../../../app/tools/author/update-lesson-plans";
import { resolvePlan } from "../../../app/course/plan/resolve-plan";
import twelveWeeks from "../../../app/course/plan/twelve-weeks.json";
import { CourseReader } from "../../../app/course/read-contents";
import { mainPathOf } from "../../../app/notebook/going-deeper-sections";
import { readNotebook } from "../../../app/notebook/notebook";
import { presentationStepsOf, type PresentationStep } from "../../../app/page/model/presentation-steps";
import { linksIn, planOf, rowsOf } from "./plans";

const root = join(import.meta.dirname, "../../..");
const notebookOf = (chapter: string) =>
  readNotebook(JSON.parse(readFileSync(join(root, `notebooks/${chapter}.ipynb`), "utf8")));
const stepsIn = (chapter: string): readonly PresentationStep[] => presentationStepsOf(notebookOf(chapter));

const weekRows = rowsOf(planOf("Twelve weeks"));

test("the plans' times follow from the chapters (npm run author writes them, and so does -u)", async () => {
  const chapters = await new CourseReader({ course: root, learner: root }, "overview").chapters();
  for (const [path, spans] of Object.entries(generatedSpansOf(chapters))) {
    const { text, missing } = withSpans(readFileSync(join(root, path), "utf8"), spans);
    expect(missing).toEqual([]);
    await expect(text).toMatchFileSnapshot(join(root, path));
  }
});

test("the hours of the two days are those of the chapters in their table", () => {
  expect(rowsOf(planOf("Two days")).map((row) => linksIn(row.join(" ")).map(({ words }) => words))).toEqual(twoDays);
});

test.each([
  { plan: "Two days", rows: rowsOf(planOf("Two days")), beforehand: ["02-eight-fallacies"] },
  { plan: "the weeks", rows: weekRows, beforehand: [] },
])("$plan: each chapter comes after its prerequisites", ({ rows, beforehand }) => {
  const chapters = linksIn(rows.flat().join(" ")).map(({ address }) => address.split(".")[0]!);
  const unmet = chapters.flatMap((chapter, index) => {
    const { prerequisites } = notebookOf(chapter).metadata["distlab"] as { prerequisites: string[] };
    const read = new Set([...beforehand, ...chapters.slice(0, index)]);
    return prerequisites.filter((needed) => !read.has(needed)).map((needed) => `${chapter} needs ${needed}`);
  });
  expect(unmet).toEqual([]);
});

test("the notes follow a plan from a section to an exercise", () => {
  const reached = ["section-the-leader-crashes", "section-one-vote-per-term"];
  expect(partAt("14-raft-election", reached)?.title).toBe("One vote per term");
  expect(partAt("14-raft-election", [...reached, "cell-task-two-leaders"])?.title).toBe("Exercise two-leaders");
});

test.each([...Object.keys(lessons), "Forty-five minutes on call", "Half a day", "Two days", "Twelve weeks"])(
  "%s: each link opens a step",
  (title) => {
    const links = linksIn(planOf(title));
    expect(links.length).toBeGreaterThan(5);
    for (const { words, address } of links) {
      const [, chapter = "", kind, place = ""] =
        /^([\w-]+)\.html\?present(?:#(section|cell)-(.+))?$/.exec(address) ?? [];
      const found = stepsIn(chapter).filter(({ slug, cells }) =>
        kind === "cell" ? cells.includes(place) : slug === place,
      );
      expect([words, address, found.length]).toEqual([words, address, 1]);
    }
  },
);

test.each(
  Object.values(lessons)
    .flat()
    .flatMap(({ title, target }) => (target ? [{ title, ...target }] : [])),
)("ninety minutes: $title is on the main path", ({ chapter, place }) => {
  const notebook = notebookOf(chapter);
  const steps = presentationStepsOf({ ...notebook, cells: mainPathOf(notebook.cells) });
  expect("cell" in place ? steps.flatMap(({ cells }) => cells) : steps.map(({ slug }) => slug)).toContain(
    Object.values(place)[0],
  );
});

const partsOf = (title: string) => rowsOf(planOf(title).split("\n\n[")[0]!);

test.each(Object.keys(lessons))("%s have no gap, and each part but the break is a link", (title) => {
  const rows = partsOf(title);
  const times = rows.map(([minutes = ""]) => minutes.split("–").map(Number));
  expect([times[0]?.[0], times.at(-1)?.[1]]).toEqual([0, 90]);
  expect(times.slice(1).map(([begin]) => begin)).toEqual(times.slice(0, -1).map(([, end]) => end));
  expect(rows.filter(([, what = ""]) => linksIn(what).length === 0).map(([, what]) => what)).toEqual(["Break"]);
});

test.each(Object.entries(lessons))(
  "%s: the presenter's notes have the same parts, in each of its chapters",
  (title, lesson) => {
    const inGuide = partsOf(title).map(([minutes, what = ""]) => [minutes, linksIn(what)[0]?.address]);
    const inNotes = lesson.map((part) => [
      `${part.startMinute}–${endMinuteOf(part)}`,
      part.target && `${part.target.chapter}.html?present#${formatLessonAnchor(part.target.place)}`,
    ]);
    expect(inNotes).toEqual(inGuide);
    for (const { target } of lesson) if (target) expect(lessonFor(target.chapter)).toBe(lesson);
  },
);

test("a lesson is late when a part goes on beyond its minutes; a break counts with the part before it", () => {
  const exercise = partAt("05-two-generals", ["section-one-row", "cell-task-idempotent-receiver"])!;
  expect([25, 28, 55, 56.5, 59].map((minutes) => minutesLate(exercise, minutes))).toEqual([-3, 0, 0, 0, 3]);
  expect(partAfter(exercise)?.title).toBe("Break");
  expect(partAt("14-raft-election", ["section-the-network-splits", "section-later"])).toBeUndefined();
  expect(partAt("07-clocks", ["section-one-row"])).toBeUndefined();
});

test("the twelve weeks are a valid course.json, in which each exercise has a time and is from its week's chapters", () => {
  const { weeks, warnings } = resolvePlan(twelveWeeks, root);
  expect(warnings).toEqual([]);
  expect(weeks.map(({ chapters }) => chapters.map((id) => id.slice(0, 2)))).toEqual(
    twelveWeeks.weeks.map(({ read }) => read),
  );
  expect(weekRows).toHaveLength(12);
  for (const [, , exercises = "", hours = ""] of weekRows) {
    expect(exercises.split(", ").filter((entry) => !/^`[\w-]+`†? \d+$/.test(entry))).toEqual([]);
    expect(Number(hours.replace("½", ".5"))).toBeLessThanOrEqual(8);
  }
});
