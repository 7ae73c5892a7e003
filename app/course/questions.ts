// A chapter's predictions, with their correct answers.
import type { Cell, Notebook } from "../notebook/notebook";
import { questionOf, settlementOf, todaysWords } from "../notebook/prediction";
import type { Settlement } from "../notebook/prediction";
import type { Prediction, SettledPrediction } from "./contract";

export interface ChapterQuestion {
  /** "05-two-generals/one-more-messenger". */
  readonly id: string;
  readonly question: string;
  /** The id of the cell that asks. */
  readonly cell: string;
  readonly settlement: Settlement;
  /** The answer written in the cell's code, as in Jupyter; null if there is none. */
  readonly mine: { readonly answer: string; readonly confidence: number | null } | null;
}

export function questionsIn(notebook: Notebook): ChapterQuestion[] {
  return notebook.cells.flatMap((cell) => {
    const settlement = cell.kind === "code" ? settlementOf(cell) : null;
    const asked = questionOf(cell) ?? questionInCode(cell);
    if (settlement === null || asked === null) return [];
    const { id, question, mine = null, confidence = null } = asked;
    return [{ id, question, cell: cell.id, settlement, mine: mine === null ? null : { answer: mine, confidence } }];
  });
}

interface Asked {
  readonly id: string;
  readonly question: string;
  readonly mine?: string | null;
  readonly confidence?: number | null;
}

/** Reads the question from the call of `predict`, in case the outputs were cleared. */
function questionInCode({ source }: Cell): Asked | null {
  const id = /\bid:\s*"([^"]+)"/.exec(source)?.[1];
  const words = /\bquestion:((?:\s*\+?\s*"(?:[^"\\]|\\.)*")+)/.exec(source)?.[1];
  if (id === undefined || words === undefined) return null;
  const texts = words.match(/"(?:[^"\\]|\\.)*"/g) ?? [];
  return { id, question: texts.map((text) => String(JSON.parse(text))).join("") };
}

/** A chapter's questions, with the answers that the reader has written into the cells of a copy. */
export function withAnswersOf(
  copy: readonly ChapterQuestion[],
  questions: readonly ChapterQuestion[],
): readonly ChapterQuestion[] {
  const mine = new Map(copy.map((question) => [question.id, question.mine]));
  return questions.map((question) => ({ ...question, mine: question.mine ?? mine.get(question.id) ?? null }));
}

/** Which of a chapter's questions are answered. Does not reveal the correct answers. */
export function answeredOf(
  questions: readonly ChapterQuestion[],
  made: readonly Prediction[],
): { readonly id: string; readonly answered: boolean }[] {
  const known = new Set(made.map(({ id }) => id));
  return questions.map(({ id, mine }) => ({ id, answered: mine !== null || known.has(id) }));
}

/**
 * The answers that were given, in the order of the course, each with what was right. A question that has no answer yet
 * is left out, since its right answer would spoil it.
 */
export function settledPredictions(
  chapters: readonly { readonly id: string; readonly questions: readonly ChapterQuestion[] }[],
  made: readonly Prediction[],
): SettledPrediction[] {
  const byId = new Map(made.map((one) => [one.id, one]));
  return chapters.flatMap(({ id: chapter, questions }) =>
    questions.flatMap(({ id, question, cell, settlement, mine }) => {
      const known = byId.get(id);
      const given = known === undefined ? mine : { answer: String(known.answer), confidence: known.confidence };
      if (given === null) return [];
      const answer = todaysWords(given.answer, settlement);
      const { right, why } = settlement;
      return [
        { id, chapter, cell, question, answer, confidence: given.confidence, right, why, isRight: answer === right },
      ];
    }),
  );
}
