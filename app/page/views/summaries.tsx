/** The summaries of all chapters on one page, to print or to read before an interview. */
import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import type { ChapterSummary } from "../../course/contract";
import { showsOnlyFigures } from "../../notebook/display";
import { readNotebook, type Cell } from "../../notebook/notebook";
import { foldedLine } from "../../notebook/prediction";
import { spoilerWarning } from "../../notebook/summary";
import { numberOf, summaries } from "../client/course";
import { reasonOf } from "../model/errors";
import { OutputArea } from "../output/area";
import { MadeAtOnce } from "../output/use-near";
import { addressOf } from "../state/address";
import { NotLoaded } from "./banners";
import { PlainPage } from "./plain-page";
import { Prose } from "./prose";

const codeChoices = { safe: "Without answers to exercises", all: "All, with answers to exercises", none: "None" };
type CodeShown = keyof typeof codeChoices;

function SummaryCell({ cell, chapter, code }: { cell: Cell; chapter: string; code: CodeShown }): JSX.Element | null {
  const place = { cellId: `${chapter}-${cell.id}`, folder: "notebooks" };
  if (cell.kind !== "code") return <Prose source={cell.source.replace(/^## Summary\s*/, "")} {...place} />;
  const warning = spoilerWarning(cell);
  const isMechanism = warning !== null || (foldedLine(cell) === null && !showsOnlyFigures(cell));
  if (isMechanism && code === "none") return null;
  if (warning !== null && code === "safe")
    return (
      <p class="spoiler">
        {warning}. <a href={addressOf(chapter, { cell: cell.id })}>See it in the chapter</a>
      </p>
    );
  return (
    <>
      {isMechanism ? <Prose source={`~~~~~~ts\n${cell.source}\n~~~~~~`} {...place} /> : null}
      <OutputArea
        outputs={cell.outputs}
        context={{ ...place, executionCount: null, settlement: null, onGo: () => {} }}
      />
    </>
  );
}

function Summary({ summary: { id, title, cells }, code }: { summary: ChapterSummary; code: CodeShown }): JSX.Element {
  const notebook = useMemo(() => readNotebook({ nbformat: 4, cells }), [cells]);
  return (
    <section id={`summary-${id}`} tabIndex={-1}>
      <h2>
        <a href={addressOf(id, { section: "summary" })}>
          {numberOf(id)} · {title}
        </a>
      </h2>
      {notebook.cells.map((cell) => (
        <SummaryCell key={cell.id} cell={cell} chapter={id} code={code} />
      ))}
    </section>
  );
}

function jumpTo(event: Event, chapter: string): void {
  event.preventDefault();
  const section = document.getElementById(`summary-${chapter}`);
  section?.focus({ preventScroll: true });
  section?.scrollIntoView();
}

function AllSummaries({ all }: { all: readonly ChapterSummary[] }): JSX.Element {
  const [code, setCode] = useState<CodeShown>("safe");
  const hasAnswers = all.some(({ cells }) => cells.some((cell) => spoilerWarning(cell) !== null));
  const choices = Object.entries(codeChoices).filter(([value]) => value !== "all" || hasAnswers);
  if (all.length === 0) return <p>No chapter of this course has a summary.</p>;
  return (
    // A printer needs every drawing, not only those near the window.
    <MadeAtOnce.Provider value>
      <div class="summaries-tools">
        <label>
          Code:{" "}
          <select value={code} onChange={({ currentTarget }) => setCode(currentTarget.value as CodeShown)}>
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
        {all.map(({ id, title }) => (
          <a key={id} href={addressOf(id, { section: "summary" })} onClick={(event) => jumpTo(event, id)}>
            {numberOf(id)} · {title}
          </a>
        ))}
      </nav>
      {all.map((summary) => (
        <Summary key={summary.id} summary={summary} code={code} />
      ))}
    </MadeAtOnce.Provider>
  );
}

export function Summaries({ onMenu }: { onMenu: () => void }): JSX.Element {
  const [loaded, setLoaded] = useState<readonly ChapterSummary[] | { readonly failed: string } | null>(null);
  const load = (): void => void summaries().then(setLoaded, (error: unknown) => setLoaded({ failed: reasonOf(error) }));
  useEffect(load, []);
  return (
    <PlainPage name="summaries" title="Summaries" isBusy={loaded === null} onMenu={onMenu}>
      <p class="soft">
        Each chapter's idea, its use and cost, and the correct mechanism. They reveal the answers to predictions.
      </p>
      {loaded === null ? null : "failed" in loaded ? (
        <NotLoaded what="The summaries" reason={loaded.failed} load={load} />
      ) : (
        <AllSummaries all={loaded} />
      )}
    </PlainPage>
  );
}
