/** Which of a reader's activities decides the chapter from which the first page, `next` and `hint` go on. */
import { expect, test } from "vitest";
import { currentChapterOf, type WorkedChapter } from "../../../app/course/current-chapter";

const day = (number: number): string => new Date(Date.UTC(2020, 0, number)).toISOString();
const chapterWith = (id: string, exercise: object, fields: object = {}): WorkedChapter => ({
  id,
  exercises: [{ id: `${id}/task`, points: 10, best: 0, passed: false, ...exercise }],
  predictions: [],
  progress: null,
  ...fields,
});

const solved = chapterWith("01-solved", { best: 10, passed: true, checkedAt: day(1) });
const begun = chapterWith("02-begun", { best: 2, checkedAt: day(2) });
const offers = [{ exercise: "24-lab/task", title: "A store", lastStage: 1 }];
const unread = chapterWith("03-unread", {}, { offers });
const lab = (exercise: object = {}) => chapterWith("24-lab", exercise, { lab: {} });

test.each([
  ["01-solved", "02-begun"],
  ["24-lab", "02-begun"],
  ["03-unread", "03-unread"],
])("after a mere visit to %s, a reader of chapter 02 goes on in %s", (chapter, current) => {
  const leftOff = { chapter, cell: null, at: day(3) };
  expect(currentChapterOf([solved, begun, unread, lab()], leftOff)?.id).toBe(current);
});

test.each([
  [1, "24-lab"],
  [2, "02-begun"],
])("a check at stage %i of a lab whose stage 1 is offered leaves the reader in %s", (stage, current) => {
  expect(currentChapterOf([solved, begun, unread, lab({ stage, checkedAt: day(3) })], null)?.id).toBe(current);
});
