/** What a chapter holds back until its reader has predicted it. */
import { describe, expect, test } from "vitest";
import { findHiddenCells } from "../../../app/page/model/hidden-until-predicted";
import type { Cell } from "../../../app/notebook/notebook";
import { predictionSolutionOf, currentChoiceText, isRetiredChoice } from "../../../app/notebook/prediction";

const text = (id: string, source = "Some words."): Cell => ({ ...code(id), kind: "markdown", source });

function code(id: string, asks?: string, mine?: string): Cell {
  const data = {
    "application/vnd.distlab.predict+json": {
      id: asks ?? "",
      question: "?",
      choices: ["a", "b"],
      ...(mine ? { mine } : {}),
    },
  };
  const outputs: Cell["outputs"] = asks === undefined ? [] : [{ kind: "display", data, metadata: {} }];
  return { id, kind: "code", source: "1", metadata: {}, outputs, executionCount: null };
}

const exercise = (id: string): Cell => ({ ...code(id), metadata: { distlab: { exercise: "05-two-generals/x" } } });

const held = (cells: readonly Cell[], answered: readonly string[] = []): Record<string, string> =>
  Object.fromEntries(findHiddenCells(cells, (question) => question.mine === null && !answered.includes(question.id)));

const chapter = [
  text("head", "## A section"),
  code("ask", "one"),
  code("run"),
  text("why"),
  code("ask-again", "two"),
  text("last"),
  text("next", "### What it means"),
  text("after"),
];

test("the rest of the section, also the questions in it", () => {
  expect(held(chapter)).toEqual({ run: "ask", why: "ask", "ask-again": "ask", last: "ask" });
});

test("an answer lets go of what comes before the next question", () => {
  expect(held(chapter, ["one"])).toEqual({ last: "ask-again" });
  expect(held(chapter, ["one", "two"])).toEqual({});
});

test("an exercise is never held back, nor what comes after it", () => {
  expect(held([code("ask", "one"), text("story"), exercise("exercise"), text("more")])).toEqual({ story: "ask" });
});

test("a question that the cell answers itself, or that was never run, holds nothing", () => {
  expect(held([code("ask", "one", "a"), text("story")])).toEqual({});
  expect(held([code("ask"), text("story")])).toEqual({});
});

describe("a prediction is settled", () => {
  const settlement = { right: "b", why: "So it is.", formerly: { bee: "b", gone: null } };
  const asks = (id: string): Cell => ({ ...code(id, id), metadata: { distlab: { prediction: settlement } } });
  test("in today's words, also where the answer was given in older ones", () => {
    const known = predictionSolutionOf(asks("ask"));
    expect(["a", "b", "bee", "gone"].map((answer) => currentChoiceText(answer, known))).toEqual([
      "a",
      "b",
      "b",
      "gone",
    ]);
  });

  test("through several rewordings, unless one of them has retired the choice", () => {
    const known = { ...settlement, formerly: { ...settlement.formerly, be: "bee", going: "gone", x: "y", y: "x" } };
    const answers = ["be", "going", "x"];
    expect(answers.map((answer) => currentChoiceText(answer, known))).toEqual(["b", "going", "x"]);
    expect(answers.map((answer) => isRetiredChoice(answer, known))).toEqual([false, true, false]);
  });

  test("whether the answer or the reader's copy of the chapter says 20% or 20 %", () => {
    const about = (right: string, old = "A fifth: 20 %") => ({ right, why: "", formerly: { [old]: right } });
    expect(currentChoiceText("20 %", about("20%"))).toBe("20%");
    expect(currentChoiceText("20%", about("20 %"))).toBe("20 %");
    expect(currentChoiceText("A fifth: 20 %", about("20%", "A fifth: 20%"))).toBe("20%");
    expect(currentChoiceText("30 %", about("20%"))).toBe("30%");
    expect(currentChoiceText("30 %", null)).toBe("30%");
  });
});

test("in front of a room, a text that ends with a question holds back the result that answers it", () => {
  const result: Cell = { ...code("result"), outputs: [{ kind: "stream", name: "stdout", text: "Bob, Bob" }] };
  const cells = [text("asks", "What is stored?"), result, text("why"), text("leads", "How often?"), code("ask", "one")];
  const heldOn = (isWall: boolean): readonly string[] => [
    ...findHiddenCells(
      cells,
      () => false,
      () => isWall,
    ).keys(),
  ];
  expect(heldOn(true)).toEqual(["result", "why", "leads", "ask"]);
  expect(heldOn(false)).toEqual([]);
});

test("a text holds nothing back if it goes on after its question, or if the next cell does not answer it", () => {
  const holds = (source: string, next: Cell): boolean =>
    findHiddenCells(
      [text("asks", source), next],
      () => false,
      () => true,
    ).size > 0;
  expect(["Why?\n", "Why? See below."].map((source) => holds(source, text("answer")))).toEqual([true, false]);
  expect([code("silent"), code("ask", "one")].map((next) => holds("Why?", next))).toEqual([false, false]);
});
