/** The presenter's notes: the clock, the pace, the plan, and the answers to what is on the wall. */
// @vitest-environment-options { "ownProcess": "notes" }
import { all, click, mount, texts } from "./dom";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { PresentationMessage, PresentationState } from "../../../../../app/page/state/navigation/presenting";
import { Notes } from "../../../../../app/page/views/presentation/notes";

const channel = vi.hoisted(() => ({
  send: vi.fn<() => void>(),
  close: vi.fn<() => void>(),
  receive(_message: PresentationMessage) {},
}));
vi.mock("../../../../../app/page/state/navigation/presenting", () => ({
  openPresentationChannel: (receive: typeof channel.receive) => Object.assign(channel, { receive }),
}));

const chapter = "05-two-generals";

function showOnWall(state: Partial<PresentationState>): void {
  const shown = { wall: "left", chapter, step: 0, steps: [], reached: [], problems: [], answers: [], ...state };
  void act(() => channel.receive({ kind: "shown", shown }));
}

const pass = (seconds: number): void => void act(() => void vi.advanceTimersByTime(1000 * seconds));
const clock = (): string => texts("[role=timer]").join();

beforeEach(() => {
  vi.useFakeTimers();
  channel.send.mockClear();
  mount(Notes, {});
});
afterEach(() => void vi.useRealTimers());

test("a new window asks what is presented, and closes when a newer one asks", () => {
  const close = vi.fn<() => void>();
  vi.stubGlobal("close", close);
  expect([document.title, channel.send.mock.calls]).toEqual(["Notes · distlab", [[{ kind: "notes" }]]]);
  expect(texts("main > p")[1]).toMatch(/^Nothing is being presented/);
  showOnWall({});
  expect(close).not.toHaveBeenCalled();
  channel.receive({ kind: "notes" });
  expect(close).toHaveBeenCalledOnce();
});

test("the notes empty when their presentation ends, and not when that of another tab does", () => {
  showOnWall({ steps: ["Generals"] });
  void act(() => channel.receive({ kind: "ended", wall: "right" }));
  expect(texts("ol li")).toEqual(["Generals"]);
  void act(() => channel.receive({ kind: "ended", wall: "left" }));
  expect(texts("main > p")[1]).toMatch(/^Nothing is being presented/);
});

test("the clock shows whole minutes and seconds, and Reset starts it again", () => {
  expect([0, 1, 58, 1, 695].map((seconds) => (pass(seconds), clock()))).toEqual([
    "0:00",
    "0:01",
    "0:59",
    "1:00",
    "12:35",
  ]);
  pass(0.25);
  click("Reset");
  expect(clock()).toBe("0:00");
  pass(3.75);
  expect(clock()).toBe("0:03");
  mount(Notes, {});
  expect(clock()).toBe("0:03");
});

test.each([
  [299, "299:00"],
  [300, "0:00"],
])("a window that is opened again after %i minutes shows %s", (minutes, time) => {
  vi.setSystemTime(Date.now() + 60_000 * minutes);
  mount(Notes, {});
  expect(clock()).toBe(time);
});

test.each([
  [0.25, "14 minutes early"],
  [14, "1 minute early"],
  [14.25, "On time"],
  [28.75, "On time"],
  [29, "1 minute late"],
  [40.75, "12 minutes late"],
])("at minute %d, the part of minutes 15 to 28 is: %s", (minute, pace) => {
  showOnWall({ reached: ["section-one-row", "section-a-number-for-every-request"] });
  pass(60 * minute);
  expect(texts(".notes-now > *")).toEqual([pace, "Next, at minute 28: Exercise idempotent-receiver"]);
  expect(texts(".bad")).toEqual(pace.endsWith("late") ? [pace] : []);
});

test("the plan instructs for the part on the wall, and a break leaves the wall as it is", () => {
  showOnWall({ reached: ["cell-task-idempotent-receiver"] });
  expect(texts(".is-now > :not(p)")).toEqual(["28–51", "Exercise idempotent-receiver"]);
  expect(texts("li p")).toEqual([expect.stringMatching(/start the “Countdown”/), "Show the solution"]);
  channel.send.mockClear();
  click("Next, at minute 51: Break");
  expect(texts(".is-now > :not(p), .notes-now strong")).toEqual(["51 minutes early", "51–56", "Break"]);
  click("Next, at minute 56: An election");
  click("Two Bobs");
  expect(channel.send.mock.calls.flat()).toEqual([
    { kind: "go", wall: "left", chapter: "14-raft-election", place: { section: "the-leader-crashes" } },
    { kind: "go", wall: "left", chapter, place: { section: "one-row" } },
  ]);
  expect(texts(".is-now > span")).toEqual(["2–15"]);
});

test("a break ends when the wall moves on, and the last part has no next", () => {
  showOnWall({ reached: ["section-one-row"] });
  click("Break");
  showOnWall({ chapter: "14-raft-election", reached: ["section-summary"] });
  expect(texts(".notes-now > *, .is-now > span")).toEqual(["87 minutes early", "87–90"]);
});

test("one press too many leaves the last part and its Next in the notes", () => {
  showOnWall({ reached: ["section-one-row"] });
  showOnWall({ reached: ["section-one-row", "section-that-the-plan-skips"] });
  expect(texts(".notes-now button, .is-now > span")).toEqual(["Next, at minute 15: An id for each request", "2–15"]);
  showOnWall({ chapter: "07-clocks" });
  expect(texts(".notes-now, .is-now")).toEqual([]);
});

test("a break can begin while the wall shows a chapter outside the plan", () => {
  showOnWall({ chapter: "07-clocks" });
  click("Break");
  expect(texts(".notes-now button, .is-now > span")).toEqual(["Next, at minute 56: An election", "51–56"]);
});

test("the plan is open only in its own chapters, and has no pace before its first part is shown", () => {
  showOnWall({ reached: ["section-summary"] });
  expect([all("details[open]").length, texts(".notes-now, .is-now")]).toEqual([1, []]);
  showOnWall({ chapter: "07-clocks" });
  expect(all("details[open]").length).toBe(0);
});

test("each question has its answer and reason, and the step on the wall is marked", () => {
  const answers = [
    { question: "How many rows?", right: "two", why: "It was sent again." },
    { question: "And with an `id`?", right: "one", why: "It is *known*." },
  ];
  showOnWall({ answers, steps: ["Generals", "Rows", "Ids", "Summary"], step: 2 });
  expect(texts("section p")).toEqual([
    "How many rows?",
    "two. It was sent again.",
    "And with an id?",
    "one. It is known.",
  ]);
  expect([texts("ol li"), texts("[aria-current=step]")]).toEqual([["Generals", "Rows", "Ids", "Summary"], ["Ids"]]);
});
