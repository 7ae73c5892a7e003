/** What a later visit or answer leaves of the earlier ones. */
import { describe, expect, test } from "vitest";
import { progress } from "../../../app/course/records/progress";
import { attemptsIn, withAttempt } from "../../../app/work/practice";
import { applyProgressChange } from "../../../app/work/progress";

const monday = "2020-01-06T10:00:00.000Z";
const tuesday = "2020-01-07T10:00:00.000Z";

describe("a chapter's progress", () => {
  const read = applyProgressChange({ chapters: {}, leftOff: null }, "01-a", { cell: "end", ran: ["one"] }, monday);

  test("changes only its time when the chapter is opened again", () => {
    const { chapters } = applyProgressChange(read, "01-a", {}, tuesday);
    const ran = { ran: ["one"], readAt: null };
    expect(chapters["01-a"]).toEqual({ openedAt: monday, lastAt: tuesday, cell: "end", ...ran });
  });

  test("collects the cells that were run", () => {
    expect(applyProgressChange(read, "01-a", { ran: ["two", "one"] }, tuesday).chapters["01-a"]!.ran).toEqual([
      "one",
      "two",
    ]);
  });

  test("stays when another chapter is opened", () => {
    expect(applyProgressChange(read, "02-b", {}, tuesday).chapters["01-a"]).toEqual(read.chapters["01-a"]);
  });

  test("is read back as it was stored", () => {
    expect(progress.read(JSON.parse(JSON.stringify(read)), () => {})).toEqual(read);
  });
});

test("each answer to a practice question is kept once, the oldest first", () => {
  const wrong = { id: "question", answer: ["a"], isRight: false, isInRound: false, at: monday };
  const right = { ...wrong, answer: ["b"], isRight: true, at: tuesday };
  expect(attemptsIn([wrong, right, wrong].reduce(withAttempt, {}))).toEqual([wrong, right]);
});
