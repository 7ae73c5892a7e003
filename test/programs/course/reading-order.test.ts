/** The order in which chapters are read, and the parts that they belong to. */
import { expect, test } from "vitest";
import { inReadingOrder, partTitleOf } from "../../../app/course/reading-order";

test("chapters and their exercises stand in the order of their numbers, and then of their names", () => {
  const ids = ["17-two-and-three-phase-commit/participant", "21-isolation/b", "21-isolation/a", "05-two-generals/z"];
  expect(inReadingOrder(ids)).toEqual([ids[3], ids[0], ids[2], ids[1]]);
});

test("notebooks without a number come last, and the list that was given stays as it is", () => {
  const ids = ["notes", "1st-try", "42-new", "20-capstone"];
  expect(inReadingOrder(ids)).toEqual(["20-capstone", "42-new", "1st-try", "notes"]);
  expect(ids[0]).toBe("notes");
});

test("a chapter belongs to the last part that has begun", () => {
  expect(["04-a", "20-a", "21-a", "42-new", "notes"].map(partTitleOf)).toEqual([
    "Why distribute, and what goes wrong",
    "The finish",
    "Optional: further subjects",
    "More chapters",
    "More chapters",
  ]);
});
