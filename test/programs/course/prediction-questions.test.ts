/** The predictions of chapters: what was answered, beside what was right; nothing of what was not. */
import { expect, test } from "vitest";
import { answerStatusOf, questionsIn, settledPredictions } from "../../../app/course/prediction-questions";
import type { Cell, Notebook } from "../../../app/notebook/notebook";

const about = { right: "yes", why: "It is.", formerly: { sure: "yes", gone: null } };
const source = 'predict({\n  id: "05-two-generals/one",\n  question: "Is \\"one\\" " +\n    "enough?",\n});';

function cell(mine?: string, confidence?: number): Cell {
  const data = {
    "application/vnd.distlab.predict+json": {
      id: "05-two-generals/one",
      question: 'Is "one" enough?',
      choices: ["no", "yes"],
      ...(mine === undefined ? {} : { mine }),
      ...(confidence === undefined ? {} : { confidence }),
    },
  };
  return {
    id: "ask",
    kind: "code",
    source,
    metadata: { distlab: { prediction: about } },
    outputs: [{ kind: "display", data, metadata: {} }],
    executionCount: 1,
  };
}

const notebook = (...cells: Cell[]): Notebook => ({ cells, metadata: {}, formatMinor: 5 });
const chapter = (one: Cell) => [{ id: "05-two-generals", questions: questionsIn(notebook(one)) }];
const made = (answer: string) => [{ id: "05-two-generals/one", answer, confidence: 0.8, at: "2026-01-01" }];

test("an answer is settled in today's words, also one to an earlier text", () => {
  const [settled] = settledPredictions(chapter(cell()), made("sure"));
  expect(settled).toEqual({
    id: "05-two-generals/one",
    chapter: "05-two-generals",
    cell: "ask",
    question: 'Is "one" enough?',
    choices: ["no", "yes"],
    answer: "yes",
    confidence: 0.8,
    right: "yes",
    why: "It is.",
    isRight: true,
  });
  expect(settledPredictions(chapter(cell()), made("gone"))[0]).toMatchObject({ answer: "gone", isRight: false });
});

test("a site, which has the questions as JSON, settles them as the course's server does", () => {
  const [here, site] = [chapter(cell()), JSON.parse(JSON.stringify(chapter(cell()))) as ReturnType<typeof chapter>];
  for (const answer of ["sure", "gone", "no"]) {
    expect(settledPredictions(site, made(answer))).toEqual(settledPredictions(here, made(answer)));
  }
});

test("a question without an answer is not settled", () => {
  expect(settledPredictions(chapter(cell()), [])).toEqual([]);
  expect(answerStatusOf(questionsIn(notebook(cell())), [])).toEqual([{ id: "05-two-generals/one", answered: false }]);
});

test("an answer in the cell's code counts as one in the page does", () => {
  expect(settledPredictions(chapter(cell("no", 0.6)), [])[0]).toMatchObject({ confidence: 0.6, isRight: false });
  expect(answerStatusOf(questionsIn(notebook(cell("no"))), [])[0]).toMatchObject({ answered: true });
});

test("a question is also known when its cell has no output", () => {
  const [question] = questionsIn(notebook({ ...cell(), outputs: [] }));
  expect(question).toMatchObject({ id: "05-two-generals/one", question: 'Is "one" enough?', mine: null });
});

test.each([
  [String.raw`Isn\'t it?`, "Isn't it?"],
  [String.raw`\x41\u0042\u{1F600}\n\v\0\\n\"`, 'AB😀\n\v\0\\n"'],
  ["a\tb\\\nc", "a\tbc"],
  [String.raw`\u{110000}`, String.raw`\u{110000}`],
])("a question in code is read with JavaScript's escapes: %j", (literal, question) => {
  const cleared = { ...cell(), outputs: [], source: `predict({ id: "05-x/one", question: "${literal}" })` };
  expect(questionsIn(notebook(cleared))).toMatchObject([{ question }]);
});
