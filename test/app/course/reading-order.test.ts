/** The order in which chapters are read, and the parts that they belong to. */
import { expect, test } from "vitest";
import { inReadingOrder, partOf, parts } from "../../../app/course/reading-order";

const old = ["16-byzantine-generals", "17-two-and-three-phase-commit", "18-sagas", "19-real-systems", "20-capstone"];

test("newer chapters keep their numbers and stand where they are read", () => {
  const newer = ["21-isolation", "22-logs-and-streams", "23-testing"];
  expect(inReadingOrder([...newer, ...old]).map((id) => id.slice(0, 2))).toEqual(
    ["16", "21", "17", "18", "22", "19", "23", "20"], // prettier-ignore
  );
});

test.each([
  [["21-isolation"], ["16", "21", "17", "18", "19", "20"]],
  [["22-logs-and-streams"], ["16", "17", "18", "22", "19", "20"]],
  [["23-testing"], ["16", "17", "18", "19", "23", "20"]],
  [[], ["16", "17", "18", "19", "20"]],
])("with only %j of them, the others stay in order", (some, order) => {
  expect(inReadingOrder([...old, ...some]).map((id) => id.slice(0, 2))).toEqual(order);
});

test("exercises follow their chapters, and stay in order of their names within one", () => {
  const ids = ["17-two-and-three-phase-commit/participant", "21-isolation/b", "21-isolation/a", "05-two-generals/z"];
  expect(inReadingOrder(ids)).toEqual([ids[3], ids[2], ids[1], ids[0]]);
});

test("an unlisted chapter and notebooks without a number come last, and the list that was given stays as it is", () => {
  const ids = ["notes", "famous-failures", "42-new", "20-capstone"];
  expect(inReadingOrder(ids)).toEqual(["20-capstone", "42-new", "famous-failures", "notes"]);
  expect(ids[0]).toBe("notes");
});

test("each number belongs to one part, and a chapter without one to the last", () => {
  const numbers = parts.flatMap(({ chapters }) => chapters);
  expect(new Set(numbers).size).toBe(numbers.length);
  expect(partOf("21-isolation")).toBe(partOf("17-two-and-three-phase-commit"));
  expect(partOf("23-testing")).toBe("In practice");
  expect(partOf("42-new")).toBe("Build it yourself");
});
