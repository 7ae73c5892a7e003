/** The summaries of all chapters on one page, to print or to read before an interview. */
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { ChapterSummary } from "../../../course/contract";
import { showsOnlyFigures } from "../../../notebook/display";
import { readNotebook, type Cell } from "../../../notebook/notebook";
import { foldLabelOf } from "../../../notebook/prediction";
import { spoilerWarning } from "../../../notebook/summary";
import { chapterNumberOf, summaries } from "../../client/course";
import { reasonOf } from "../../model/errors";
import { OutputArea } from "../../output/output-area";
import { EagerRenderContext } from "../../output/use-near-viewport";
import { addressOf } from "../../state/navigation/address";
import { LoadErrorBanner } from "../chapter/banners";
import { PlainPage } from "./plain-page";
import { Prose } from "../common/prose";

/** The labels of the menu that chooses how much code the summaries show. */
const codeVisibilityLabels = {
  safe: "Without answers to exercises",
  all: "All, with answers to exercises",
  none: "None",
};
type CodeVisibility = keyof typeof codeVisibilityLabels;

function SummaryCell({
  cell,
  chapter,
  code,
}: {
  cell: Cell;
  /** The chapter's id. */
  chapter: string;
  code: CodeVisibility;
}): JSX.Element | null {
  const cellContext = { cellId: `${chapter}-${cell.id}`, folder: "notebooks" };
  if (cell.kind !== "code") return <Prose source={cell.source.replace(/^## Summary\s*/, "")} {...cellContext} />;
  // Null unless the cell gives away the answer to an exercise.
  const warning = spoilerWarning(cell);
  // Other code only supports the text: the chapter folds it, or it draws a figure. Only its outputs are shown.
  const isMainCode = warning !== null || (foldLabelOf(cell) === null && !showsOnlyFigures(cell));
  if (isMainCode && code === "none") return null;
  if (warning !== null && code === "safe")
    return (
      <p class="spoiler">
        {warning}. <a href={addressOf(chapter, { cell: cell.id })}>See it in the chapter</a>
      </p>
    );
  return (
    <>
      {isMainCode ? <Prose source={`~~~~~~ts\n${cell.source}\n~~~~~~`} {...cellContext} /> : null}
      <OutputArea
        outputs={cell.outputs}
        context={{ ...cellContext, executionCount: null, settlement: null, onGoToError: () => {} }}
      />
    </>
  );
}

function Summary({
  summary: { id, title, cells },
  code,
}: {
  summary: ChapterSummary;
  code: CodeVisibility;
}): JSX.Element {
  const notebook = useMemo(() => readNotebook({ nbformat: 4, cells }), [cells]);
  return (
    <section id={`summary-${id}`} tabIndex={-1}>
      <h2>
        <a href={addressOf(id, { section: "summary" })}>
          {chapterNumberOf(id)} · {title}
        </a>
      </h2>
      {notebook.cells.map((cell) => (
        <SummaryCell key={cell.id} cell={cell} chapter={id} code={code} />
      ))}
    </section>
  );
}

function jumpToSummary(event: Event, chapter: string): void {
  event.preventDefault();
  const section = document.getElementById(`summary-${chapter}`);
  section?.focus({ preventScroll: true });
  section?.scrollIntoView();
}

function AllSummaries({ chapters }: { chapters: readonly ChapterSummary[] }): JSX.Element {
  const [code, setCode] = useState<CodeVisibility>("safe");
  const hasAnswers = chapters.some(({ cells }) => cells.some((cell) => spoilerWarning(cell) !== null));
  const choices = Object.entries(codeVisibilityLabels).filter(([value]) => value !== "all" || hasAnswers);
  if (chapters.length === 0) return <p>No chapter of this course has a summary.</p>;
  return (
    // Turn off lazy rendering, since printing needs every drawing, not only those near the viewport.
    <EagerRenderContext.Provider value>
      <div class="summaries-tools">
        <label>
          Code:{" "}
          <select value={code} onChange={({ currentTarget }) => setCode(currentTarget.value as CodeVisibility)}>
            {choices.map(([value, label]) => (
              <option key={value} value={value}>
                {label}
              </option>
            ))}
          </select>
        </label>
        <button type="button" onClick={() => print()}>
          Print
        </button>
      </div>
      <nav aria-label="Summaries">
        {chapters.map(({ id, title }) => (
          <a key={id} href={addressOf(id, { section: "summary" })} onClick={(event) => jumpToSummary(event, id)}>
            {chapterNumberOf(id)} · {title}
          </a>
        ))}
      </nav>
      {chapters.map((summary) => (
        <Summary key={summary.id} summary={summary} code={code} />
      ))}
    </EagerRenderContext.Provider>
  );
}

/** `onMenu` opens the side bar on a narrow screen. */
export function Summaries({ onMenu }: { onMenu: () => void }): JSX.Element {
  const [result, setResult] = useState<readonly ChapterSummary[] | { readonly failed: string } | null>(null);
  const load = (): void => void summaries().then(setResult, (error: unknown) => setResult({ failed: reasonOf(error) }));
  useEffect(load, []);
  return (
    <PlainPage name="summaries" title="Summaries" isBusy={result === null} onMenu={onMenu}>
      <p class="soft">
        Each chapter's idea, its use and cost, and the correct mechanism. They reveal the answers to predictions.
      </p>
      {result === null ? null : "failed" in result ? (
        <LoadErrorBanner subject="The summaries" reason={result.failed} load={load} />
      ) : (
        <AllSummaries chapters={result} />
      )}
    </PlainPage>
  );
}
