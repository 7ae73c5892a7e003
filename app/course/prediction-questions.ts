// Extracts a chapter's prediction questions, which ask the reader to guess a cell's result, and matches the reader's
// answers with the correct ones.
import type { Cell, Notebook } from "../notebook/notebook";
import { questionOf, predictionSolutionOf, currentChoiceText } from "../notebook/prediction";
import type { PredictionSolution } from "../notebook/prediction";
import type { Prediction, SettledPrediction } from "./api-types";

export interface ChapterQuestion {
  /** The chapter's id and the question's name, such as "05-two-generals/one-more-messenger". */
  readonly id: string;
  readonly question: string;
  /** Missing if the cell's outputs were cleared. */
  readonly choices?: readonly string[] | undefined;
  /** The id of the cell that asks the question. */
  readonly cell: string;
  /** The correct answer and its explanation. */
  readonly settlement: PredictionSolution;
  /** The reader's answer if it is written in the cell's code, as is done in Jupyter; otherwise null. */
  readonly mine: { readonly answer: string; readonly confidence: number | null } | null;
}

export function questionsIn(notebook: Notebook): ChapterQuestion[] {
  return notebook.cells.flatMap((cell) => {
    const settlement = cell.kind === "code" ? predictionSolutionOf(cell) : null;
    const parsed = questionOf(cell) ?? questionInCode(cell);
    if (settlement === null || parsed === null) return [];
    const { id, question, mine: answerInCode = null, confidence = null } = parsed;
    return [
      {
        id,
        question,
        choices: parsed.choices,
        cell: cell.id,
        settlement,
        mine: answerInCode === null ? null : { answer: answerInCode, confidence },
      },
    ];
  });
}

interface ParsedQuestion {
  readonly id: string;
  readonly question: string;
  readonly choices?: readonly string[];
  /** The answer that the reader has written into the cell's code. */
  readonly mine?: string | null;
  readonly confidence?: number | null;
}

/** Reads the question from the call of `predict`, in case the outputs were cleared. */
function questionInCode({ source }: Cell): ParsedQuestion | null {
  const id = /\bid:\s*"([^"]+)"/.exec(source)?.[1];
  const expression = /\bquestion:((?:\s*\+?\s*"(?:[^"\\]|\\.)*")+)/s.exec(source)?.[1];
  if (id === undefined || expression === undefined) return null;
  const literals = expression.match(/"(?:[^"\\]|\\.)*"/gs) ?? [];
  const mine = /\bmine:\s*("(?:[^"\\]|\\.)*")/.exec(source.replaceAll(/^\s*\/\/.*$/gm, ""))?.[1];
  return {
    id,
    question: literals.map(parseStringLiteral).join(""),
    mine: mine === undefined ? null : parseStringLiteral(mine),
  };
}

const escapes: Readonly<Record<string, string>> = {
  0: "\0",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  "\n": "",
};

/** The value of a JavaScript string literal, which has more escapes than JSON. Never throws on an invalid one. */
const parseStringLiteral = (literal: string): string =>
  literal.slice(1, -1).replaceAll(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|u\{[\da-fA-F]+\}|.)/gs, (escape, body: string) => {
    if (body.length === 1) return escapes[body] ?? body;
    const codePoint = Number.parseInt(body.replace(/^.\{?/, ""), 16);
    return codePoint > 0x10ffff ? escape : String.fromCodePoint(codePoint);
  });

/** A chapter's questions, with the answers that the reader has written into the cells of a copy. */
export function withAnswersOf(
  copy: readonly ChapterQuestion[],
  questions: readonly ChapterQuestion[],
): readonly ChapterQuestion[] {
  const answersById = new Map(copy.map((question) => [question.id, question.mine]));
  return questions.map((question) => ({ ...question, mine: question.mine ?? answersById.get(question.id) ?? null }));
}

/** Which of a chapter's questions are answered. Does not reveal the correct answers. */
export function answerStatusOf(
  questions: readonly ChapterQuestion[],
  predictions: readonly Prediction[],
): { readonly id: string; readonly answered: boolean }[] {
  const answeredIds = new Set(predictions.map(({ id }) => id));
  return questions.map(({ id, mine: answerInCode }) => ({
    id,
    answered: answerInCode !== null || answeredIds.has(id),
  }));
}

/**
 * The reader's answers in the order of the course, each with the correct answer. Unanswered questions are left out, so
 * that their correct answers are not revealed.
 */
export function settledPredictions(
  chapters: readonly { readonly id: string; readonly own?: boolean; readonly questions: readonly ChapterQuestion[] }[],
  predictions: readonly Prediction[],
): SettledPrediction[] {
  const byId = new Map(predictions.map((prediction) => [prediction.id, prediction]));
  const courseIds = new Set(chapters.flatMap(({ own, questions }) => (own ? [] : questions.map(({ id }) => id))));
  return chapters.flatMap(({ id: chapter, own, questions }) =>
    questions.flatMap(({ id, question, choices, cell, settlement, mine: answerInCode }) => {
      // A reader's own notebook may be an earlier version of a chapter.
      if (own && courseIds.has(id)) return [];
      const stored = byId.get(id);
      const response =
        stored === undefined ? answerInCode : { answer: String(stored.answer), confidence: stored.confidence };
      if (response === null) return [];
      const answer = currentChoiceText(response.answer, settlement);
      const { right, why, setting } = settlement;
      return [
        {
          id,
          chapter,
          cell,
          question,
          setting,
          choices,
          answer,
          confidence: response.confidence,
          right,
          why,
          isRight: answer === right,
        },
      ];
    }),
  );
}
