/** The view of a chapter: its toolbar, banners, cells and footer. */
import { Fragment, type JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { cellAfterStop, firstCellOfStop, tourPassages } from "../../../course/tour-passages";
import { galleryId, isNumberedChapter, isShortAnswer, onCallId } from "../../../course/notebook-ids";
import { isOptionalChapter } from "../../../course/reading-order";
import { chapterNumberOf, titleFromId, type Chapter } from "../../client/course";
import { firstExtraOf } from "../../model/end-of-main-path";
import { nearestPrerequisites } from "../../model/prerequisites";
import { OpenChapter, preloaded } from "../../state/chapter/chapter";
import { chapterOf, loadCourse, currentCourse, unpublishedWeekOf } from "../../state/course/course";
import { isPrerendering } from "../../state/navigation/address";
import { isOnTourIn } from "../../state/course/chosen-route";
import { presenting } from "../../state/navigation/presenting";
import { addressOf, homeAddress } from "../../state/navigation/route";
import { useScrollToRoute, useSaveScrollPosition } from "./scroll-position";
import { warningAbout } from "../common/file-warnings";
import { Banners } from "./banners";
import { InsertCellButtons } from "../cell/cell-frame";
import { Deeper } from "./deeper-section";
import { GalleryCellFooter } from "./famous-failure-list";
import { HiddenCellsPlaceholder } from "../cell/prediction-placeholder";
import { useCommandKeys } from "./command-keys";
import { lazyComponent } from "../common/lazy-component";
import { LabWorkbench } from "../exercise/lab";
import { exercisesHeadingOf, LabOffers } from "./suggested-lab-stages";
import { ChapterFooter } from "./footer";
import { LinkedCell, useLinkedCode } from "../cell/code-from-link";
import { CellView } from "../cell/cell-view";
import { Outline } from "./outline";
import { loadPresenter, presenterView } from "../presentation/load-presenter";
import { RelatedAnswers } from "./short-answer-links";
import { Toolbar } from "./toolbar";

const ReportDialog = lazyComponent(async () => (await import("./bug-report-dialog")).ReportDialog);
const HelpersDialog = lazyComponent(async () => (await import("../cell/helper-code")).HelpersDialog);
const ShortcutsDialog = lazyComponent(async () => (await import("./shortcuts-dialog")).ShortcutsDialog);
const StartOfStep = lazyComponent(async () => (await import("../pages/evening-tour")).StartOfStep);
const EndOfStep = lazyComponent(async () => (await import("../pages/evening-tour")).EndOfStep);

/** For each step of the guided route "One evening", the id that `cellOf` gives. Undefined for steps in other chapters. */
function eveningCells({ id, document }: OpenChapter, cellOf: typeof cellAfterStop): readonly (string | undefined)[] {
  if (!isOnTourIn(id) || presenting.value) return [];
  return tourPassages.map((stop) => (stop.chapter === id ? cellOf(stop, document.notebook.peek()) : undefined));
}

function Cells({ chapter }: { chapter: OpenChapter }): JSX.Element {
  const [linkedCode, closeLinkedCode] = useLinkedCode(chapter);
  // `structureKey` has one line, "id:kind", for each cell.
  const cellEntries = chapter.document.structureKey.value
    .split("\n")
    .map((entry, position) => ({ key: entry, id: entry.replace(/:\w+$/, ""), position }));
  // For each cell that is hidden until the reader answers a question, the id of that question's cell.
  const blockerByCell = chapter.hiddenCells.hiddenBy.value;
  const linkedCodeAnchor = (cellEntries.find(({ id }) => id === linkedCode?.anchorCellId) ?? cellEntries.at(-1))?.id;
  const exercisesHeading = exercisesHeadingOf(chapter);
  const stepStarts = eveningCells(chapter, firstCellOfStop);
  const stepEnds = eveningCells(chapter, cellAfterStop);
  const deeperSectionOf = chapter.hiddenCells.deeperSectionOf.value;
  const endOfStepAt = ({ id, position }: (typeof cellEntries)[number]): JSX.Element | null => {
    if (!stepEnds.includes(id)) return null;
    const lastOfStep = cellEntries.slice(0, position).findLast((entry) => !deeperSectionOf.has(entry.id));
    return <EndOfStep step={stepEnds.indexOf(id)} isHeldBack={blockerByCell.has(lastOfStep?.id ?? "")} />;
  };
  const renderCell = ({ key, id, position }: (typeof cellEntries)[number]): JSX.Element => (
    <Fragment key={key}>
      {deeperSectionOf.get(id)?.cells[0]?.id === id ? null : endOfStepAt({ key, id, position })}
      {stepStarts.includes(id) ? <StartOfStep step={stepStarts.indexOf(id)} /> : null}
      <CellView chapter={chapter} id={id} position={position} />
      {id === exercisesHeading ? <LabOffers chapter={chapter} isFirst /> : null}
      {chapter.id === galleryId ? <GalleryCellFooter chapter={chapter} id={id} /> : null}
      {linkedCode !== null && id === linkedCodeAnchor ? (
        <LinkedCell chapter={chapter} code={linkedCode} onClose={closeLinkedCode} />
      ) : null}
      <InsertCellButtons chapter={chapter} idAbove={id} />
    </Fragment>
  );
  // Renders a cell, or one placeholder for all cells that the same question hides.
  const renderOrHold = (entry: (typeof cellEntries)[number]): JSX.Element | null => {
    const blockerId = blockerByCell.get(entry.id);
    if (blockerId === undefined) return renderCell(entry);
    if (cellEntries.find(({ id }) => blockerByCell.get(id) === blockerId) !== entry) return null;
    return (
      <HiddenCellsPlaceholder key={entry.key} chapter={chapter} blockerId={blockerId}>
        {isPrerendering ? cellEntries.filter(({ id }) => blockerByCell.get(id) === blockerId).map(renderCell) : null}
      </HiddenCellsPlaceholder>
    );
  };
  // The first cell of a *Going deeper* section renders the whole section, and its other cells render nothing.
  const renderEntry = (entry: (typeof cellEntries)[number]): JSX.Element | null => {
    const section = deeperSectionOf.get(entry.id);
    if (section === undefined) return renderOrHold(entry);
    if (section.cells[0]!.id !== entry.id) return null;
    return (
      <Fragment key={`deeper ${entry.key}`}>
        {endOfStepAt(entry)}
        <Deeper chapter={chapter} section={section}>
          {cellEntries.slice(entry.position, entry.position + section.cells.length).map(renderOrHold)}
        </Deeper>
      </Fragment>
    );
  };
  // The footer stands where the chapter's main path ends, above the optional cells that begin at `firstExtra`.
  const firstExtra = firstExtraOf(chapter.document.notebook.peek().cells);
  const footer = <ChapterFooter key="footer" chapter={chapter} hasExtras={firstExtra !== undefined} />;
  return (
    <>
      <div class="cells" onKeyDown={useCommandKeys(chapter)}>
        {cellEntries.flatMap((entry) =>
          entry.id === firstExtra ? [footer, renderEntry(entry)] : [renderEntry(entry)],
        )}
      </div>
      {firstExtra === undefined ? footer : null}
    </>
  );
}

function kindLabelOf({ id, own: isOwnNotebook }: Chapter): string {
  if (isOwnNotebook) return "Your notebook";
  if (isShortAnswer(id)) return "Short answer";
  if (id === onCallId) return "Incidents";
  if (id === galleryId) return "Gallery";
  return isNumberedChapter(id) ? `Chapter ${Number(chapterNumberOf(id))}` : "Notebook";
}

/** The line above the title: the chapter's number, reading time and prerequisites. */
function ChapterFacts({ chapter }: { chapter: Chapter | undefined }): JSX.Element | null {
  if (chapter === undefined) return null;
  const parts = [kindLabelOf(chapter)];
  if (typeof chapter.week === "number") parts.unshift(`Week ${chapter.week}`);
  if (isNumberedChapter(chapter.id) && isOptionalChapter(chapter)) parts.push("optional");
  const prerequisites = nearestPrerequisites(chapter, currentCourse.value?.chapters ?? []);
  if (chapter.minutes !== null) parts.push(`${chapter.minutes} minutes`);
  return (
    <p class="kicker">
      {parts.join(" · ")}
      {prerequisites.length === 0 ? null : (
        <>
          {isShortAnswer(chapter.id) ? " · builds on " : " · needs "}
          {prerequisites.map((id, index) => (
            <Fragment key={id}>
              {index === 0 ? "" : ", "}
              <a href={addressOf(id)} title={chapterOf(id)?.title ?? titleFromId(id)}>
                {chapterNumberOf(id)}
              </a>
            </Fragment>
          ))}
        </>
      )}
    </p>
  );
}

function whyUnpublished(id: string): string | undefined {
  const week = unpublishedWeekOf(id);
  return week && `it belongs to week ${week.number}, “${week.title}”, which is not published yet.`;
}

/** The page of the chapter `id`. `onMenu` opens the side bar on a narrow screen. */
export function ChapterView({ id, onMenu }: { id: string; onMenu: () => void }): JSX.Element {
  const chapterInfo = chapterOf(id);
  const path = chapterInfo?.path ?? `notebooks/${id}.ipynb`;
  // Reuse the chapter that was loaded for hydration, if any.
  const chapter = useMemo(() => {
    const { chapter: ready } = preloaded;
    preloaded.chapter = null;
    return ready?.id === id ? ready : new OpenChapter(id, path);
  }, [id, path]);
  useEffect(() => {
    void chapter.open();
    return () => void chapter.close().then(() => loadCourse());
  }, [chapter]);
  const loading = chapter.loading.value;
  const ready = loading === "ready";
  // The cell or answer for which the "Something wrong here?" dialog is open, or null.
  const reportTarget = chapter.reportSubject.value;
  const helpersShownFor = chapter.helpersShownFor.value;
  const title = chapterInfo?.title ?? titleFromId(id);
  useEffect(() => {
    document.title = `${title} · distlab`;
  }, [title]);
  const Presenter = presenting.value ? presenterView.value : null;
  useEffect(() => void (presenting.value && loadPresenter()), [presenting.value]);
  useSaveScrollPosition(chapter, ready);
  useScrollToRoute(chapter, ready);
  return (
    <div class="page">
      <Toolbar chapter={chapter} onMenu={onMenu} />
      <main class="chapter" id="main" tabIndex={-1} aria-busy={loading === "loading"}>
        <Banners chapter={chapter} />
        {typeof loading === "object" ? (
          <div class="banner banner-bad" role="alert">
            <p>
              <strong>This chapter cannot be opened:</strong> {whyUnpublished(id) ?? warningAbout(id) ?? loading.failed}
            </p>
            <a href={homeAddress}>Back to all chapters</a>
          </div>
        ) : null}
        <ChapterFacts chapter={chapterInfo} />
        {ready ? <Cells chapter={chapter} /> : null}
        {ready && chapterInfo?.own === false ? <RelatedAnswers chapter={chapterInfo} /> : null}
        {chapter.isShortcutHelpOpen.value ? (
          <ShortcutsDialog chapter={chapter} onClose={() => (chapter.isShortcutHelpOpen.value = false)} />
        ) : null}
        {helpersShownFor === null ? null : <HelpersDialog chapter={chapter} id={helpersShownFor} />}
        {reportTarget === null ? null : <ReportDialog chapter={chapter} target={reportTarget} />}
      </main>
      {ready ? <LabWorkbench chapter={chapter} /> : null}
      <Outline chapter={chapter} />
      {ready && Presenter !== null ? <Presenter chapter={chapter} /> : null}
    </div>
  );
}
