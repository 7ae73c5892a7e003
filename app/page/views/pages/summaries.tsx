/** The summaries of all chapters on one page, to print or to read before an interview. */
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { ChapterSummary } from "../../../course/api-types";
import { showsOnlyFigures } from "../../../notebook/display";
import { readNotebook, type Cell } from "../../../notebook/notebook";
import { chapterNumberOf, summaries } from "../../client/course";
import { reasonOf } from "../../model/error-lines";
import { OutputArea } from "../../output/output-area";
import { EagerRenderContext } from "../../output/use-near-viewport";
import { addressOf } from "../../state/navigation/address";
import { LoadErrorBanner } from "../chapter/banners";
import { PlainPage } from "./plain-page";
import { Prose } from "../common/prose";

/** Shows a cell's text or figure. The running code and its verdicts stay in the chapter. */
function SummaryCell({ cell, chapter }: { cell: Cell; chapter: string }): JSX.Element | null {
  const cellContext = { cellId: `${chapter}-${cell.id}`, folder: "notebooks" };
  if (cell.kind !== "code") return <Prose source={cell.source.replace(/^## Summary\s*/, "")} {...cellContext} />;
  if (!showsOnlyFigures(cell)) return null;
  return (
    <OutputArea
      outputs={cell.outputs}
      context={{ ...cellContext, executionCount: null, settlement: null, onGoToError: () => {} }}
    />
  );
}

function Summary({ summary: { id, title, cells } }: { summary: ChapterSummary }): JSX.Element {
  const notebook = useMemo(() => readNotebook({ nbformat: 4, cells }), [cells]);
  const code = notebook.cells.find((cell) => cell.id.startsWith("summary-code"));
  return (
    <section id={`summary-${id}`} tabIndex={-1}>
      <h2>
        <a href={addressOf(id, { section: "summary" })}>
          {chapterNumberOf(id)} · {title}
        </a>
      </h2>
      {notebook.cells.map((cell) => (
        <SummaryCell key={cell.id} cell={cell} chapter={id} />
      ))}
      {code === undefined ? null : (
        <p class="to-code">
          <a href={addressOf(id, { cell: code.id })}>The running code and its checks</a>
        </p>
      )}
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
  if (chapters.length === 0) return <p>No chapter of this course has a summary.</p>;
  return (
    // Turn off lazy rendering, since printing needs every drawing, not only those near the viewport.
    <EagerRenderContext.Provider value>
      <div class="summaries-tools">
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
        <Summary key={summary.id} summary={summary} />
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
        What each mechanism assumes, does and guarantees, and why. The summaries reveal the answers to predictions.
      </p>
      {result === null ? null : "failed" in result ? (
        <LoadErrorBanner subject="The summaries" reason={result.failed} load={load} />
      ) : (
        <AllSummaries chapters={result} />
      )}
    </PlainPage>
  );
}
