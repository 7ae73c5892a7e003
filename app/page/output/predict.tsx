/**
 * A prediction question: the reader picks an answer and a confidence. Only the first answer is stored. The chapter can
 * be continued without one.
 */
import { signal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { messageOf } from "../../../lib/base/text/error-message";
import { announce } from "../announcer";
import * as course from "../client/course";
import { readPrediction, currentChoiceText } from "../../notebook/prediction";
import type { Question, PredictionSolution } from "../../notebook/prediction";
import { recordPrediction, predictionsMade } from "../state/course/predictions";
import { presenting } from "../state/navigation/presenting";
import { ConfidencePicker } from "./confidence";
import { ShowOfHands } from "./show-of-hands";
import { InlineMarkdown } from "./inline-markdown";
import type { Json } from "../../notebook/json";

interface ReaderAnswer {
  readonly answer: string;
  /** Between 0 and 1. Null if the answer is written in the cell's code without a confidence. */
  readonly confidence: number | null;
}

/** The reader's answer, given in the page or in the cell's code (`question.mine`). */
function readerAnswerTo(question: Question, storedPrediction: course.Prediction | undefined): ReaderAnswer | null {
  if (storedPrediction !== undefined)
    return { answer: String(storedPrediction.answer), confidence: storedPrediction.confidence };
  return question.mine === null ? null : { answer: question.mine, confidence: question.confidence };
}

/** Shows the reader's answer, whether it was right, and why. */
function Verdict({
  readerAnswer,
  settlement,
}: {
  readerAnswer: ReaderAnswer;
  /** The correct answer (`right`) and its explanation (`why`); null if they are not known. */
  settlement: PredictionSolution | null;
}): JSX.Element {
  const answerText = currentChoiceText(readerAnswer.answer, settlement);
  const verdictClass = settlement === null ? "" : answerText === settlement.right ? " is-right" : " is-wrong";
  return (
    <div class={`predict-answered${verdictClass}`} role="group" aria-label="Your prediction">
      <p>
        You said{" "}
        <strong>
          <InlineMarkdown text={answerText} />
        </strong>
        {readerAnswer.confidence === null ? "" : `, ${Math.round(readerAnswer.confidence * 100)}% sure`}.{" "}
        {settlement === null ? (
          "The result is below."
        ) : answerText === settlement.right ? (
          <b>That is right.</b>
        ) : (
          <>
            <b>The answer is:</b>{" "}
            <strong>
              <InlineMarkdown text={settlement.right} />
            </strong>
            .
          </>
        )}
      </p>
      {settlement === null ? null : (
        <p>
          <InlineMarkdown text={settlement.why} />
        </p>
      )}
    </div>
  );
}

/** The verdict for screen readers. `settlement` holds the correct answer and its explanation, if they are known. */
function formatAnnouncement(answer: string, settlement: PredictionSolution | null): string {
  if (settlement === null) return "Your prediction is saved. The result is below.";
  const isRight = currentChoiceText(answer, settlement) === settlement.right;
  return `${isRight ? "That is right." : `The answer is: ${settlement.right}.`} ${settlement.why}`;
}

const secondAnswerText = "You had already answered this elsewhere, and your first answer counts.";

/** Answers that still await a confidence, by question. Module state, since rerunning a cell recreates its output. */
const pendingAnswers = signal<ReadonlyMap<string, string>>(new Map());

function QuestionForm({
  question,
  settlement,
}: {
  question: Question;
  settlement: PredictionSolution | null;
}): JSX.Element {
  const answer = question.choices.find((choice) => choice === pendingAnswers.value.get(question.id)) ?? null;
  const [errorMessage, setErrorMessage] = useState("");
  const [isSecondAnswer, setSecondAnswer] = useState(false);
  const storedPrediction = predictionsMade.value.get(question.id);
  const submit = async (confidence: number): Promise<void> => {
    if (answer === null) return;
    try {
      const savedPrediction = await course.predict(question.id, { answer, confidence });
      recordPrediction(savedPrediction);
      const isSecond = savedPrediction.answer !== answer || savedPrediction.confidence !== confidence;
      setSecondAnswer(isSecond);
      announce(
        `${isSecond ? `${secondAnswerText} ` : ""}${formatAnnouncement(String(savedPrediction.answer), settlement)}`,
      );
    } catch (error) {
      setErrorMessage(messageOf(error));
    }
  };
  const choose = (choice: string): void => {
    pendingAnswers.value = new Map(pendingAnswers.peek()).set(question.id, choice);
    announce("To see the result, say how sure you are, with the buttons after the answers.");
  };
  const readerAnswer = readerAnswerTo(question, storedPrediction);
  return (
    <section class="predict" aria-label="Prediction">
      <p class="predict-question">
        <b>Predict.</b> <InlineMarkdown text={question.question} />
      </p>
      {isSecondAnswer ? <p class="soft">{secondAnswerText}</p> : null}
      {readerAnswer === null ? (
        <>
          <div class="choices" role="group" aria-label="Your answer">
            {question.choices.map((choice) => (
              <button
                type="button"
                key={choice}
                class={choice === answer ? "primary" : ""}
                aria-pressed={choice === answer}
                onClick={() => choose(choice)}
              >
                <InlineMarkdown text={choice} />
              </button>
            ))}
          </div>
          {answer === null ? null : (
            <ConfidencePicker
              label="To see the result, say how sure you are:"
              choiceCount={question.choices.length}
              onChoose={(percent) => void submit(percent / 100)}
            />
          )}
          {errorMessage === "" ? null : <p class="bad">Your answer could not be kept: {errorMessage}</p>}
        </>
      ) : (
        <Verdict readerAnswer={readerAnswer} settlement={settlement} />
      )}
    </section>
  );
}

interface Properties {
  /** The output's JSON, which holds the question and its choices. */
  readonly value: Json;
  /** The correct answer and its explanation; null if they are not known. */
  readonly settlement: PredictionSolution | null;
  /** The fallback if `value` is not a valid question. */
  readonly children: ComponentChildren;
}

export function PredictOutput({ value, settlement, children }: Properties): JSX.Element {
  const question = readPrediction(value);
  if (question === null) return <>{children}</>;
  const Form = presenting.value ? ShowOfHands : QuestionForm;
  return <Form question={question} settlement={settlement} />;
}
