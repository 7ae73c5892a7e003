/** Which routes a course has, the learner's place on one, and the whole course's length. */
import { expect, test } from "vitest";
import { placeOf, type WorkedChapter } from "../../../app/course/place-on-route";
import { followedRouteOf, routesOf, totalMinutesOf } from "../../../app/course/route";

const day = (number: number): string => new Date(Date.UTC(2020, 0, number)).toISOString();

/** @param fields of its one exercise, of its progress, and its week */
const chapter = (id: string, { week, passed = false, checkedAt, ...progress }: Record<string, unknown> = {}) =>
  ({
    id,
    own: false,
    week,
    exercises: [{ id: `${id}/task`, points: 1, best: 0, passed, checkedAt }],
    predictions: [],
    progress,
  }) as unknown as WorkedChapter;

const idsOf = (listed: readonly { readonly id: string }[]): string => listed.map(({ id }) => id).join(" ");

test("a teacher's weeks are the default, and take the place of a route whose chapters are missing", () => {
  const chapters = [chapter("20-capstone", { week: 1 }), chapter("21-a", { week: 2 }), chapter("02-a", { week: null })];
  expect(routesOf(chapters).map((route) => `${route.id}: ${idsOf(route.chapters)}`)).toEqual([
    "weeks: 20-capstone 21-a",
    "course: 02-a 20-capstone",
  ]);
  const followed = ["course", "service", "tour", "of a later release", null].map((id) =>
    followedRouteOf({ chapters, route: { id, at: day(1) } }),
  );
  expect(idsOf(followed)).toBe("course weeks weeks weeks weeks");
});

test.each([
  ["opening a chapter", { "03-a": { lastAt: day(3) } }, "02-a 03-a 01-a", undefined],
  ["reading on in a chapter", { "03-a": { readAt: day(3) } }, "03-a 01-a 02-a", undefined],
  ["rereading a finished chapter", { "01-a": { passed: true, readAt: day(3) } }, "02-a 03-a 01-a", undefined],
  ["reading off the route", { "24-a": { readAt: day(3) } }, "02-a 03-a 01-a", undefined],
  ["naming a chapter", { "03-a": { chosenAt: day(3) } }, "03-a 01-a 02-a", undefined],
  ["a check off the route", { "24-a": { checkedAt: day(3) } }, "02-a 03-a 01-a", "24-a"],
  ["an earlier check off the route", { "24-a": { checkedAt: day(1) } }, "02-a 03-a 01-a", undefined],
])("the place after a check in chapter 02, and %s", (_what, acts, ahead, detour) => {
  const fields: Record<string, Record<string, unknown>> = { "02-a": { checkedAt: day(2) }, ...acts };
  const place = placeOf({ chapters: ["01-a", "02-a", "03-a", "24-a"].map((id) => chapter(id, fields[id])) });
  expect([idsOf(place.ahead), place.detour?.id]).toEqual([ahead, detour]);
});

test("the length counts only the exercises of the main path", () => {
  const exercises = ["main", "deep"].map((id) => ({ id, minutes: 20 }));
  const halfHour = { minutes: 30, exercises, deeper: { exercises: ["deep"], predictions: [] } };
  expect(totalMinutesOf([halfHour, halfHour])).toEqual({ reading: 60, withExercises: 100 });
});
