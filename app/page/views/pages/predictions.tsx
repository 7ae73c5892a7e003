/** The page that lists the reader's predictions, each with the correct answer and its explanation. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { chapterNumberOf, settledPredictions, type SettledPrediction } from "../../client/course";
import { reasonOf } from "../../model/error-lines";
import { InlineMarkdown } from "../../output/inline-markdown";
import { predictionsMade } from "../../state/course/predictions";
import { chapterOf } from "../../state/course/course";
import { addressOf } from "../../state/navigation/route";
import { LoadErrorBanner } from "../chapter/banners";
import { FileWarnings } from "../common/file-warnings";
import { Icon } from "../common/icons";
import { CalibrationSection } from "./confidence-calibration";
import style from "./predictions.css" with { type: "text" };

/** The answered predictions with their correct answers, or an error message; null while loading. */
type LoadResult = readonly SettledPrediction[] | { readonly failed: string } | null;

function PredictionItem({ answer }: { answer: SettledPrediction }): JSX.Element {
  const { chapter, cell, question, confidence, right, why, isRight } = answer;
  return (
    <li class={isRight ? "answer is-right" : "answer is-wrong"}>
      <span class="answer-mark" role="img" aria-label={isRight ? "right" : "wrong"}>
        {isRight ? "✓" : "✗"}
      </span>
      <div>
        <a href={addressOf(chapter, { cell })}>
          <InlineMarkdown text={question} />
        </a>
        <p>
          You said{" "}
          <strong>
            <InlineMarkdown text={answer.answer} />
          </strong>
          {confidence === null ? "" : `, ${Math.round(confidence * 100)}% sure`}.{" "}
          {isRight ? null : (
            <>
              The answer is{" "}
              <strong>
                <InlineMarkdown text={right} />
              </strong>
              .{" "}
            </>
          )}
          <InlineMarkdown text={why} />
        </p>
      </div>
    </li>
  );
}

function PredictionsByChapter({ answers }: { answers: readonly SettledPrediction[] }): JSX.Element {
  const chapters = [...new Set(answers.map(({ chapter }) => chapter))];
  return (
    <>
      {chapters.map((id) => (
        <section key={id} class="answers">
          <h2>
            <span class="chapter-number">{chapterNumberOf(id)}</span> {chapterOf(id)?.title ?? id}
          </h2>
          <ol>
            {answers
              .filter(({ chapter }) => chapter === id)
              .map((answer) => (
                <PredictionItem key={answer.id} answer={answer} />
              ))}
          </ol>
        </section>
      ))}
    </>
  );
}

/** `onMenu` opens the side bar on a narrow screen. */
export function Predictions({ onMenu }: { onMenu: () => void }): JSX.Element {
  const [result, setResult] = useState<LoadResult>(null);
  const load = (): void => {
    settledPredictions().then(setResult, (error: unknown) => setResult({ failed: reasonOf(error) }));
  };
  useEffect(() => {
    document.title = "Your predictions · distlab";
    scrollTo(0, 0);
    document.querySelector<HTMLElement>("#main")?.focus({ preventScroll: true });
  }, []);
  useEffect(load, [predictionsMade.value]);
  return (
    <main class="home predictions" id="main" tabIndex={-1} aria-busy={result === null}>
      <button type="button" class="icon-button menu-button home-menu" aria-label="Chapters" onClick={onMenu}>
        <Icon name="menu" />
      </button>
      <style>{style}</style>
      <h1>Your predictions</h1>
      <FileWarnings />
      {result === null ? null : "failed" in result ? (
        <LoadErrorBanner subject="Your predictions" reason={result.failed} load={load} />
      ) : (
        <>
          <CalibrationSection answers={result} />
          <PredictionsByChapter answers={result} />
        </>
      )}
    </main>
  );
}
