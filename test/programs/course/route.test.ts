/** The route's next step and its length. */
import { expect, test } from "vitest";
import { nextOnRoute, totalMinutesOf } from "../../../app/course/route";

test.each([
  { done: [], after: "on-call", next: "01-a" },
  { done: ["02-a"], after: "02-a", next: "20-a" },
  { done: ["01-a", "20-a"], after: "20-a", next: "02-a" },
  { done: ["01-a", "21-a"], after: "21-a", next: "02-a" },
  { done: ["01-a", "02-a", "20-a"], after: "20-a", next: undefined },
])("with $done done, $next follows $after", ({ done, after, next }) => {
  const chapters = ["01-a", "02-a", "20-a", "21-a", "28-a"].map((id) => ({
    id,
    exercises: [],
    predictions: [{ id, answered: done.some((one) => one === id) }],
  }));
  expect(nextOnRoute(chapters, after)?.id).toBe(next);
});

test("the length counts only the exercises of the main path", () => {
  const exercises = ["main", "deep"].map((id) => ({ id, minutes: 20 }));
  const chapter = { minutes: 30, exercises, deeper: { exercises: ["deep"], predictions: [] } };
  expect(totalMinutesOf([chapter, chapter])).toEqual({ reading: 60, withExercises: 100 });
});
