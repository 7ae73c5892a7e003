/**
 * A prediction question: the reader picks an answer and a confidence. Only the first answer is stored. The chapter can
 * be continued without one.
 */
import { signal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { announce } from "../announcer";
import * as course from "../client/course";
import { readPrediction, todaysWords } from "../../notebook/prediction";
import type { Question, Settlement } from "../../notebook/prediction";
import { notePrediction, predictionsMade } from "../state/predictions";
import { presenting } from "../state/presenting";
import { Confidence } from "./confidence";
import { Hands } from "./hands";
import { Words } from "./words";
import type { Json } from "../../notebook/json";

interface Given {
  readonly answer: string;
  /** 0 to 1; null when the cell itself gives the answer and does not say it. */
  readonly confidence: number | null;
}

/** The reader's answer, given in the page or in the cell's code. */
function givenTo(question: Question, made: course.Prediction | undefined): Given | null {
  if (made !== undefined) return { answer: String(made.answer), confidence: made.confidence };
  return question.mine === null ? null : { answer: question.mine, confidence: question.confidence };
}

/** Shows the reader's answer, whether it was right, and why. */
function Verdict({ given, settlement }: { given: Given; settlement: Settlement | null }): JSX.Element {
  const said = todaysWords(given.answer, settlement);
  const tone = settlement === null ? "" : said === settlement.right ? " is-right" : " is-wrong";
  return (
    <div class={`predict-answered${tone}`} role="group" aria-label="Your prediction">
      <p>
        You said{" "}
        <strong>
          <Words text={said} />
        </strong>
        {given.confidence === null ? "" : `, ${Math.round(given.confidence * 100)}% sure`}.{" "}
        {settlement === null ? (
          "The result is below."
        ) : said === settlement.right ? (
          <b>That is right.</b>
        ) : (
          <>
            <b>The answer is:</b>{" "}
            <strong>
              <Words text={settlement.right} />
            </strong>
            .
          </>
        )}
      </p>
      {settlement === null ? null : (
        <p>
          <Words text={settlement.why} />
        </p>
      )}
    </div>
  );
}

function spoken(answer: string, settlement: Settlement | null): string {
  if (settlement === null) return "Your prediction is saved. The result is below.";
  const isRight = todaysWords(answer, settlement) === settlement.right;
  return `${isRight ? "That is right." : `The answer is: ${settlement.right}.`} ${settlement.why}`;
}

/** Answers that still await a confidence, by question. Module state, since rerunning a cell recreates its output. */
const chosen = signal<ReadonlyMap<string, string>>(new Map());

function Ask({ question, settlement }: { question: Question; settlement: Settlement | null }): JSX.Element {
  const answer = question.choices.find((choice) => choice === chosen.value.get(question.id)) ?? null;
  const [failed, setFailed] = useState("");
  const made = predictionsMade.value.get(question.id);
  const send = async (confidence: number): Promise<void> => {
    if (answer === null) return;
    try {
      const kept = await course.predict(question.id, { answer, confidence });
      notePrediction(kept);
      announce(spoken(String(kept.answer), settlement));
    } catch (error) {
      setFailed(error instanceof Error ? error.message : String(error));
    }
  };
  const given = givenTo(question, made);
  return (
    <section class="predict" aria-label="Prediction">
      <p class="predict-question">
        <b>Predict.</b> <Words text={question.question} />
      </p>
      {given === null ? (
        <>
          <div class="choices" role="group" aria-label="Your answer">
            {question.choices.map((choice) => (
              <button
                type="button"
                key={choice}
                class={choice === answer ? "primary" : ""}
                aria-pressed={choice === answer}
                onClick={() => (chosen.value = new Map(chosen.peek()).set(question.id, choice))}
              >
                <Words text={choice} />
              </button>
            ))}
          </div>
          {answer === null ? null : (
            <Confidence
              label="To see the result, say how sure you are:"
              choices={question.choices.length}
              onChoose={(percent) => void send(percent / 100)}
            />
          )}
          {failed === "" ? null : <p class="bad">Your answer could not be kept: {failed}</p>}
        </>
      ) : (
        <Verdict given={given} settlement={settlement} />
      )}
    </section>
  );
}

interface Properties {
  readonly value: Json;
  readonly settlement: Settlement | null;
  readonly children: ComponentChildren;
}

export function PredictOutput({ value, settlement, children }: Properties): JSX.Element {
  const question = readPrediction(value);
  if (question === null) return <>{children}</>;
  const Form = presenting.value ? Hands : Ask;
  return <Form question={question} settlement={settlement} />;
}
