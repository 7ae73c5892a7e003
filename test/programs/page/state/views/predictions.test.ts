/** A prediction as a reader answers it and as a room votes on it, and the page that lists the reader's answers. */
// @vitest-environment-options { "ownProcess": "predictions" }
import { all, attributes, click, mount, texts } from "./dom";
import { beforeEach, describe, expect, test, vi } from "vitest";
import type { SettledPrediction } from "../../../../../app/course/api-types";
import { readPrediction, type PredictionSolution } from "../../../../../app/notebook/prediction";
import { ConfidencePicker } from "../../../../../app/page/output/confidence";
import { PredictOutput } from "../../../../../app/page/output/predict";
import * as state from "../../../../../app/page/state/course/predictions";
import { presenting } from "../../../../../app/page/state/navigation/presenting";
import { Predictions } from "../../../../../app/page/views/pages/predictions";

const { announce, ...work } = vi.hoisted(() => ({
  announce: vi.fn<() => void>(),
  predict: vi.fn<(id: string, answer: object) => Promise<object>>(),
  settledPredictions: vi.fn<() => Promise<readonly object[]>>(),
}));
vi.mock("../../../../../app/page/announcer", () => ({ announce }));
vi.mock("../../../../../app/page/client/backend", () => ({ readersWork: async () => work }));
vi.mock("../../../../../app/page/state/saving/other-tabs", () => ({ tellOtherTabs() {} }));
vi.mock("../../../../../app/page/state/course/course", () => ({
  chapterOf: (id: string) => (id === "14-raft" ? { title: "Raft" } : undefined),
  currentCourse: { value: null },
}));

const solution = { right: "two", why: "It was sent again.", formerly: { both: "two" } };
let id: string;

beforeEach(({ task }) => {
  id = `05-generals/${task.id}`;
  presenting.value = false;
  state.setAllOutcomesShown(false);
  work.predict.mockReset().mockImplementation(async (asked: string, answer: object) => ({ id: asked, ...answer }));
});

/** @returns a function that tells whether the question holds back its result */
function ask(inCell: object = {}, settlement: PredictionSolution | null = solution): () => boolean {
  const value = { id, question: "How many rows?", choices: ["none", "one", "two"], ...inCell };
  mount(PredictOutput, { value, settlement, children: "plain text" });
  return () => state.awaitsPrediction(readPrediction(value)!);
}

describe("a reader", () => {
  test.each([
    ["two", solution, "is-right", ["That is right.", solution.why], "That is right. It was sent again."],
    ["one", solution, "is-wrong", ["The answer is: two.", solution.why], "The answer is: two. It was sent again."],
    ["one", null, "", ["The result is below."], "Your prediction is saved. The result is below."],
  ])(
    "chooses %s, says how sure, and gets the verdict (%#)",
    async (answer, settlement, mark, [verdict, ...why], spoken) => {
      const isHeldBack = ask({}, settlement);
      expect(texts("p, button")).toEqual(["Predict. How many rows?", "none", "one", "two"]);
      click("none");
      click(answer);
      expect([texts("[aria-pressed=true]"), texts(".primary"), isHeldBack()]).toEqual([[answer], [answer], true]);
      expect(texts("button").slice(3)).toEqual(["33% (a guess)", "70%", "90%"]);
      // The choice outlasts a run of its cell.
      ask({}, settlement);
      click("70%");
      await expect
        .poll(() => texts(".predict-answered p"))
        .toEqual([`You said ${answer}, 70% sure. ${verdict}`, ...why]);
      expect(attributes(".predict-answered", "class")).toEqual([`predict-answered ${mark}`.trim()]);
      expect([work.predict.mock.calls, isHeldBack()]).toEqual([[[id, { answer, confidence: 0.7 }]], false]);
      expect(announce).toHaveBeenLastCalledWith(spoken);
    },
  );

  test("is told if the answer was not kept, and sees the first answer if there was one", async () => {
    work.predict.mockRejectedValueOnce(new Error("the disk is full"));
    work.predict.mockResolvedValueOnce({ id, answer: "both", confidence: 0.57 });
    ask();
    click("one");
    click("90%");
    await expect.poll(() => texts(".bad")).toEqual(["Your answer could not be kept: the disk is full"]);
    click("90%");
    await expect.poll(() => texts(".is-right p")[0]).toBe("You said two, 57% sure. That is right.");
    expect(announce).toHaveBeenLastCalledWith(expect.stringMatching(/first answer counts\. That is right\. It was/));
    ask({ mine: "none" });
    expect(texts(".is-right strong")).toEqual(["two"]);
  });

  test("can answer in the cell's code, with or without a confidence", () => {
    expect(ask({ mine: "one" })()).toBe(false);
    expect(texts(".is-wrong p")[0]).toBe("You said one. The answer is: two.");
    ask({ mine: "two", confidence: 0.85 });
    expect(texts(".is-right p")[0]).toBe("You said two, 85% sure. That is right.");
  });

  test("sees the output's text if there is nothing to choose", () => {
    ask({ choices: ["one"] });
    expect(document.body.textContent).toBe("plain text");
  });

  test("can have all results shown, and hidden again", () => {
    const isHeldBack = ask();
    state.setAllOutcomesShown(true);
    expect([isHeldBack(), localStorage.getItem("distlab:outcomes")]).toEqual([false, "shown"]);
    state.setAllOutcomesShown(false);
    expect([isHeldBack(), localStorage.getItem("distlab:outcomes")]).toEqual([true, null]);
    expect(state.pausesPresentation({ id })).toBe(false);
  });

  test.each([
    [0, ["16% (a guess)", "70%", "90%"], []],
    [70, ["16% (a guess)", "70%", "90%"], ["70%"]],
    [8, ["8%", "16% (a guess)", "70%", "90%"], ["8%"]],
  ])("finds a confidence of %i from an exercise's file on the scale", (selectedPercent, scale, pressed) => {
    mount(ConfidencePicker, { label: "", choiceCount: 6, selectedPercent, onChoose() {} });
    expect([texts("button"), texts(".primary[aria-pressed=true]")]).toEqual([scale, pressed]);
  });
});

describe("a room", () => {
  beforeEach(() => void (presenting.value = true));
  const hands = (): string[] => all("input").map((input) => String((input as HTMLInputElement).value));

  test("sees nothing of the teacher's answer, and the result only when asked for", () => {
    state.recordPrediction({ id, answer: "one", confidence: 0.9 } as never);
    state.setAllOutcomesShown(true);
    const isHeldBack = ask({ mine: "one" });
    const question = ["How many rows?", "1. none", "2. one", "3. two"];
    expect(texts("p, button")).toEqual([...question, "Count again", "Show the result"]);
    expect([isHeldBack(), texts(".is-right")]).toEqual([true, []]);
    click("Show the result");
    expect(texts("p, button")).toEqual([...question, "two. It was sent again."]);
    expect([isHeldBack(), texts(".is-right"), work.predict.mock.calls]).toEqual([false, ["3. two"], []]);
  });

  test("has each click added to the latest count, and both counts kept for that question", () => {
    ask();
    for (const button of ["1.", "3.", "3.", "3.", "3.", "Count again", "2.", "2.", "3."]) click(button);
    ask();
    expect(hands()).toEqual(["1", "", "", "2", "4", "1"]);
    expect(all("i").map(({ style }) => style.width)).toEqual(["25%", "0%", "0%", "50%", "100%", "25%"]);
    expect(attributes("li:last-child input", "aria-label")).toEqual(["Hands for: two", "Second count for: two"]);
    expect(texts(".hands > :not(ul)")).toEqual(["First count (pale), then second"]);
    ask({ id: "05-generals/another" });
    expect(hands()).toEqual(["", "", ""]);
  });
});

describe("the list of predictions", () => {
  function settled(chapter: string, cell: string, confidence: number | null, isRight: boolean): SettledPrediction {
    const answer = isRight ? "two" : "one";
    return { ...solution, id: `${chapter}/${cell}`, chapter, cell, question: `${cell}?`, answer, confidence, isRight };
  }

  async function list(answers: readonly SettledPrediction[]): Promise<void> {
    work.settledPredictions.mockResolvedValue(answers);
    mount(Predictions, { onMenu() {} });
    await expect.poll(() => attributes("main", "aria-busy")).toEqual(["false"]);
  }

  test("has each answer under its chapter, with a link, and the right answer beside a wrong one", async () => {
    await list([
      settled("05-gone", "rows", 0.57, true),
      settled("14-raft", "votes", null, false),
      settled("14-raft", "terms", 0.9, true),
    ]);
    expect(texts(".answers :is(h2, .answer-mark, a, p)")).toEqual([
      "05 05-gone",
      "✓",
      "rows?",
      "You said two, 57% sure. It was sent again.",
      "14 Raft",
      "✗",
      "votes?",
      "You said one. The answer is two. It was sent again.",
      "✓",
      "terms?",
      "You said two, 90% sure. It was sent again.",
    ]);
    expect(attributes(".is-wrong a", "href")).toEqual(["14-raft.html#cell-votes"]);
    expect(attributes(".answer-mark", "aria-label")).toEqual(["right", "wrong", "right"]);
    expect([texts("tbody tr > *"), texts("figure")]).toEqual([["60%", "1 of 1", "90%", "1 of 1"], []]);
  });

  test("draws each level where the axes have its confidence and its share of right answers", async () => {
    const level = (confidence: number, right: number, count: number) =>
      Array.from({ length: count }, (_, at) => settled("14-raft", `${confidence}-${at}`, confidence, at < right));
    await list([...level(0.25, 2, 8), ...level(0.7, 9, 12), ...level(0.9, 3, 6)]);
    expect(texts("tbody tr > *")).toEqual(["25%", "2 of 8", "70%", "9 of 12", "90%", "3 of 6"]);
    const xOf = (label: string) =>
      all("svg > text")
        .find(({ textContent }) => textContent === label)!
        .getAttribute("x");
    const yOf = (label: string) => attributes(".grid", "y1")[texts("g > text").indexOf(label)];
    const [xs, ys] = [["25%", "70%", "90%"].map(xOf), ["25%", "75%", "50%"].map(yOf)];
    expect([attributes("circle.mine", "cx"), attributes("circle.mine", "cy")]).toEqual([xs, ys]);
    expect(attributes("polyline.mine", "points")).toEqual([xs.map((x, at) => `${x},${ys[at]}`).join(" ")]);
    expect([attributes(".ideal", "x1"), attributes(".ideal", "y1")]).toEqual([[xs[0]], [ys[0]]]);
    expect(Number(attributes(".spread", "y1")[0])).toBeGreaterThan(Number(ys[0]));
    expect(Number(attributes(".spread", "y2")[0])).toBeLessThan(Number(ys[0]));
  });

  test("says what it is for while it is empty", async () => {
    await list([]);
    expect(texts("section")).toEqual(["The predictions that you make in the chapters are listed here."]);
  });
});
