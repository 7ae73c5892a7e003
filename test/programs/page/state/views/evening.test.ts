/** The route "One evening": its overview, the card at a step's end, its stored progress, and what it says at the end. */
// @vitest-environment-options { "ownProcess": "evening" }
import { attributes, click, mount, texts } from "./dom";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { eveningTour } from "../../../../../app/course/evening-tour";
import { shortCuts } from "../../../../../app/course/short-cuts";
import {
  adoptEveningProgress,
  eveningProgress,
  exportEveningProgress,
  goToStep,
  importEveningProgress,
  nextEveningStep,
  unsavedEveningProgress,
} from "../../../../../app/page/state/course/evening-tour-progress";
import { EndOfStep, Evening, StartOfStep } from "../../../../../app/page/views/pages/evening-tour";

const { chapterOf, loadDueQuestions, settledPredictions } = vi.hoisted(() => ({
  chapterOf: vi.fn<(id: string) => object>(),
  loadDueQuestions: vi.fn<() => Promise<readonly object[]>>(),
  settledPredictions: vi.fn<() => Promise<readonly object[]>>(),
}));
vi.mock("../../../../../app/page/client/backend", () => ({ readersWork: async () => ({ settledPredictions }) }));
vi.mock("../../../../../app/page/practice/attempts", () => ({ loadDueQuestions }));
vi.mock("../../../../../app/page/state/course/course", () => ({
  chapterOf,
  get currentCourse() {
    const minutes = [10, 25, 30, 10, 10, 20, 20];
    const tourMinutes = Object.fromEntries(eveningTour.stops.map(({ id }, step) => [id, minutes[step]]));
    const ids = [...eveningTour.stops, ...shortCuts.flatMap(({ links }) => links)].map(({ chapter }) => chapter);
    const chapters = [...ids, "02-a", "03-a", "04-a"].map((id) => ({ id, tourMinutes }));
    return { value: { chapters } };
  },
}));

const [generals, election] = ["05-two-generals", "14-raft-election"];
const showOverview = (): void => mount(Evening, { onMenu() {} });
const card = () => [
  ...attributes(".ring", "aria-label"),
  ...texts(".continue :is(small, strong)"),
  ...attributes(".continue", "href"),
];

beforeEach(() => {
  vi.resetAllMocks();
  goToStep(null);
});

test("the overview leads to the current step, or else the first unfinished one, and counts the minutes left", () => {
  showOverview();
  expect(card()).toEqual([
    "0 of 8 steps done",
    "Start with step 1 · 135 minutes to go",
    "A shop is overloaded",
    "01-why-distribute.html#section-one-machine",
  ]);
  goToStep(null, 0);
  goToStep(null, 2);
  showOverview();
  expect(card().slice(0, 2)).toEqual(["2 of 8 steps done", "Continue with step 2 · 95 minutes to go"]);
  expect(texts("ol small").slice(0, 3)).toEqual([
    "Chapter 01 · 10 min ✓ done",
    "Chapter 05 · 25 min",
    "Chapter 05 · 30 min ✓ done",
  ]);
  click("Exercise: break an election");
  expect(card()[1]).toBe("Continue with step 7 · 95 minutes to go");
  expect(attributes("[aria-current=step] a", "href")).toEqual([`${election}.html#cell-task-two-leaders`]);
  expect(texts("ol small").at(-1)).toBe("On call · 10 min");
  expect(texts("h2")).not.toContain(shortCuts[0]!.title);
});

test("a step's end counts that step once, and leaving the route keeps what is done", () => {
  mount(EndOfStep, { step: 4, isHeldBack: false });
  const expected = [
    "1 of 8 steps done",
    "One evening: step 5 of 8 ends here",
    "The servers vote",
    `${election}.html#section-the-leader-crashes`,
  ];
  expect(card()).toEqual(expected);
  const [drawn, whole] = attributes(".ring-done", "stroke-dasharray")[0]!.split(" ").map(Number);
  expect(drawn! / whole!).toBeCloseTo(1 / 8);
  click("One evening");
  expect([card(), exportEveningProgress()]).toEqual([expected, { current: "vote", done: ["backup"] }]);
  mount(EndOfStep, { step: 7, isHeldBack: false });
  expect(card().slice(2)).toEqual(["Finish the evening", "index.html#evening"]);
  click("Leave the tour");
  expect(eveningProgress.value).toEqual({ current: null, done: [4] });
});

test("a step opens with its number and its part of the story", () => {
  mount(StartOfStep, { step: 0 });
  expect(texts("small, p")).toEqual(["One evening: step 1 of 8", expect.stringContaining("Bob sells bicycles")]);
});

test("a route that ended with “The last seat” is still finished", () => {
  const done = ["shop", "lost-message", "safe-retry", "silent-server", "backup", "vote", "break-election", "last-seat"];
  importEveningProgress({ current: null, done });
  expect(nextEveningStep()).toBe(-1);
});

test("another browser's steps are added, and its current step is taken if it has finished this one's", () => {
  goToStep(2, 1);
  importEveningProgress({ current: "vote", done: ["backup", "no-such-step"] });
  expect(eveningProgress.value).toEqual({ current: 2, done: [1, 4] });
  importEveningProgress({ current: 5, done: [1, 6] });
  expect(eveningProgress.value).toEqual({ current: 6, done: [1, 2, 4, 7] });
});

test("the stored progress counts if it is newer, and is sent what it lacks", () => {
  goToStep(2);
  const older = { current: "shop", done: ["shop"], at: "2000-01-01T00:00:00.000Z" };
  adoptEveningProgress(older);
  const unsaved = unsavedEveningProgress(older)!;
  expect(unsaved).toMatchObject({ current: "safe-retry", done: expect.arrayContaining(["shop"]) });
  expect(unsavedEveningProgress(unsaved)).toBeNull();
  adoptEveningProgress({ current: "vote", done: [], at: "3000-01-01T00:00:00.000Z" });
  expect(eveningProgress.value.current).toBe(5);
});

/** The texts between "You have finished" and the route's ending. */
async function resultsOf(answers: readonly object[], due: readonly object[]): Promise<readonly string[]> {
  settledPredictions.mockResolvedValue(answers);
  loadDueQuestions.mockResolvedValue(due);
  for (const step of eveningTour.stops.keys()) goToStep(step + 1, step);
  showOverview();
  await expect.poll(() => texts("a")).toContain("problems");
  return texts("p, summary, .win > strong").slice(1, -1);
}

const answer = (chapter: string, question: string, isRight: boolean) => ({
  id: question,
  chapter,
  question,
  answer: "two",
  isRight,
});

test("the end lists points and right answers of the route's chapters, and what comes back tomorrow", async () => {
  vi.setSystemTime(new Date(2030, 0, 31, 21));
  onTestFinished(() => void vi.useRealTimers());
  const exercises = [
    { id: "once", title: "Pay once", best: 1, points: 12 },
    { id: "agree", title: "Agree", best: 0, points: 4 },
  ];
  chapterOf.mockImplementation((id) => (id === generals ? { title: "Generals", exercises } : { title: "Raft" }));
  const answers = [
    answer(generals, "Rows?", true),
    answer(election, "Votes?", false),
    answer("07-clocks", "Ticks?", true),
  ];
  const due = [
    { missed: { id: `${generals}/client` } },
    { prediction: answers[1] },
    { missed: { id: `${election}/server` } },
  ];
  expect(await resultsOf(answers, due)).toEqual([
    "What you got right",
    "Pay once: 1 of 12 points",
    "1 of 2 predictions",
    "Rows? two",
    "Tomorrow, the first page has 3 questions on what you missed in “Generals” and “Raft”. For more practice, try the problems.",
  ]);
  expect(loadDueQuestions.mock.calls).toEqual([[new Date(2030, 1, 1, 21)]]);
});

test("the end leads to chapter 01, and offers the short cuts below", async () => {
  await resultsOf([], []);
  expect(attributes(".continue", "href")).toEqual(["01-why-distribute.html"]);
  expect(texts("h2").filter((text) => text.includes("short cut"))).toEqual([
    "A short cut for your service",
    "A short cut to Raft",
  ]);
});

test("one right answer is enough for the list, and a wrong one is not", async () => {
  expect((await resultsOf([answer(election, "Votes?", true)], [])).slice(0, 2)).toEqual([
    "What you got right",
    "1 of 1 prediction",
  ]);
  const wrong = answer(election, "Votes?", false);
  expect(await resultsOf([wrong], [{ prediction: wrong }])).toEqual([expect.stringContaining("has one question on")]);
});
