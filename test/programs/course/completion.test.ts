/** When a chapter is done, and in which words the page and the command line say it. */
import { expect, test } from "vitest";
import { formatCompletion, chapterCompletionOf, chapterPointsOf } from "../../../app/course/completion";

const exercise = (best: number, points: number | null = 10) => ({ id: "any", best, points, passed: best === points });
const answered = { id: "one", answered: true };
const open = { id: "other", answered: false };

test("a chapter is done when its exercises have passed and its predictions are answered", () => {
  const done = (exercises: ReturnType<typeof exercise>[], predictions: (typeof open)[]) =>
    chapterCompletionOf({ exercises, predictions }).done;
  expect(done([exercise(10)], [answered])).toBe(true);
  expect(done([exercise(9)], [answered])).toBe(false);
  expect(done([exercise(10)], [answered, open])).toBe(false);
  expect(done([], [answered])).toBe(true);
  // Nothing was earned where there is nothing to earn.
  expect(done([], [])).toBe(false);
});

test("an unfinished exercise counts by its best points", () => {
  const completion = chapterCompletionOf({ exercises: [exercise(7), exercise(10)], predictions: [answered, open] });
  expect(completion).toMatchObject({ fraction: 2.7 / 4, passed: 1, done: false });
});

test("a file that nothing checks does not keep a chapter from being done", () => {
  expect(chapterCompletionOf({ exercises: [exercise(10), exercise(0, null)], predictions: [] })).toMatchObject({
    passed: 1,
    exercises: 1,
    done: true,
  });
});

test("the points of deeper exercises are counted apart from the main path's", () => {
  const exercises = [exercise(4), { ...exercise(7, 20), id: "hard" }];
  const chapter = { exercises, predictions: [], deeper: { exercises: ["hard"], predictions: [] } };
  expect(chapterPointsOf(chapter)).toEqual({ earned: 4, total: 10, deeper: 7 });
});

test("the exercises and predictions of deeper sections do not count", () => {
  const chapter = { exercises: [exercise(10), { ...exercise(0), id: "hard" }], predictions: [answered, open] };
  const done = (exercises: string[], predictions: string[]) =>
    chapterCompletionOf({ ...chapter, deeper: { exercises, predictions } }).done;
  expect([done(["hard"], ["other"]), done(["hard"], []), done(["other"], ["hard"])]).toEqual([true, false, false]);
});

test("in words", () => {
  const words = (share: number, begun: boolean) => {
    const predictions = Array.from({ length: 300 }, (_, at) => ({ id: String(at), answered: at < share * 300 }));
    return formatCompletion(chapterCompletionOf({ exercises: [], predictions }), begun);
  };
  expect([words(0, false), words(0, true), words(0.4, true), words(1, true)]).toEqual([
    "not begun",
    "begun",
    "40% done",
    "done",
  ]);
  expect([words(1 / 300, true), words(299 / 300, true)]).toEqual(["1% done", "99% done"]);
});
