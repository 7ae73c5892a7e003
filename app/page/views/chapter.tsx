/** A chapter: bar, banners, cells, and where to go next. */
import { Fragment, type JSX } from "preact";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { cellAfter, evening } from "../../course/evening";
import { galleryId, isNumbered, isShortAnswer } from "../../course/numbered";
import { numberOf, titleFromId, type Chapter } from "../client/course";
import { nameOf, press } from "../keys";
import { letterOf } from "../letter";
import { nearestNeeds } from "../model/needs";
import { OpenChapter, prepared } from "../state/chapter";
import { chapterOf, chaptersOf, loadCourse, theCourse } from "../state/course";
import { isPrerendering } from "../state/address";
import { isOnEveningRoute } from "../state/evening";
import { presenting } from "../state/presenting";
import { addressOf, homeAddress } from "../state/route";
import { useArrival, usePlace } from "./arrival";
import { Banners } from "./banners";
import { InsertHere } from "./cell-frame";
import { BelowInGallery } from "./gallery";
import { HeldBack } from "./held-back";
import { KeySheet } from "./key-sheet";
import { later } from "./later";
import { LabWorkbench } from "./lab";
import { LeftToDo } from "./left-to-do";
import { LinkedCell, useLinkedCode } from "./linked";
import { OneCell } from "./one-cell";
import { Outline } from "./outline";
import { Presenter } from "./presenter";
import { RelatedAnswers } from "./related-answers";
import { Toolbar } from "./toolbar";

const ReportDialog = later(async () => (await import("./report")).ReportDialog);
const EndOfStep = later(async () => (await import("./evening")).EndOfStep);

/** For each step of "One evening", the cell of this chapter before which it ends. */
function eveningEnds({ id, document }: OpenChapter): readonly (string | undefined)[] {
  if (!isOnEveningRoute(id) || presenting.value) return [];
  return evening.stops.map((stop) => (stop.chapter === id ? cellAfter(stop, document.notebook.peek()) : undefined));
}

function Cells({ chapter }: { chapter: OpenChapter }): JSX.Element {
  const [code, closeCode] = useLinkedCode(chapter);
  const keyed = chapter.document.shape.value
    .split("\n")
    .map((entry, position) => ({ key: entry, id: entry.replace(/:\w+$/, ""), position }));
  const held = chapter.heldBack.holders.value;
  const codeBelow = (keyed.find(({ id }) => id === code?.below) ?? keyed.at(-1))?.id;
  const ends = eveningEnds(chapter);
  const show = ({ key, id, position }: (typeof keyed)[number]): JSX.Element => (
    <Fragment key={key}>
      {ends.includes(id) ? <EndOfStep step={ends.indexOf(id)} /> : null}
      <OneCell chapter={chapter} id={id} position={position} />
      {chapter.id === galleryId ? <BelowInGallery chapter={chapter} id={id} /> : null}
      {code !== null && id === codeBelow ? <LinkedCell chapter={chapter} code={code} onClose={closeCode} /> : null}
      <InsertHere chapter={chapter} above={id} />
    </Fragment>
  );
  return (
    <div class="cells" onKeyDown={useCommandKeys(chapter)}>
      {keyed.map((entry) => {
        const holder = held.get(entry.id);
        if (holder === undefined) return show(entry);
        if (held.get(keyed[entry.position - 1]?.id ?? "") === holder) return null;
        return (
          <HeldBack key={entry.key} chapter={chapter} holder={holder}>
            {isPrerendering ? keyed.filter(({ id }) => held.get(id) === holder).map(show) : null}
          </HeldBack>
        );
      })}
    </div>
  );
}

/**
 * ↓ goes from a cell to each run that it shows, and from the last on to the next cell; ↑ and Esc go back to the cell.
 */
function walksThroughRun(event: KeyboardEvent, target: HTMLElement, chapter: OpenChapter): boolean {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  const cell = target.closest<HTMLElement>(".cell");
  if (cell === null || altKey || ctrlKey || metaKey || shiftKey) return false;
  if (key !== "ArrowDown" && key !== "ArrowUp" && key !== "Escape") return false;
  const runs = [...cell.querySelectorAll<HTMLElement>(".player-host, .still-run > button")]
    .flatMap((run) => (run.matches("button") ? run : (run.shadowRoot?.querySelector<HTMLElement>(".dlp") ?? [])))
    .filter((run) => run.offsetParent !== null);
  const at = runs.indexOf(event.composedPath()[0] as HTMLElement);
  if (at < 0 && (target !== cell || key !== "ArrowDown" || runs.length === 0)) return false;
  event.preventDefault();
  const next = key === "ArrowDown" ? runs[at + 1] : (key === "ArrowUp" && runs[at - 1]) || cell;
  (next ?? cell).focus({ preventScroll: next === undefined });
  if (next === undefined) chapter.perform("next");
  return true;
}

/** Command mode: keys that were pressed while a cell itself has the focus. */
function useCommandKeys(chapter: OpenChapter): (event: KeyboardEvent) => void {
  const pending = useRef<string | null>(null);
  return (event) => {
    const target = event.target;
    if (!(target instanceof HTMLElement) || walksThroughRun(event, target, chapter)) return;
    if (!target.classList.contains("cell")) return;
    if (["Shift", "Control", "Alt", "Meta"].includes(event.key)) return;
    const { shiftKey: shift, altKey: alt } = event;
    const mod = event.ctrlKey || event.metaKey;
    const pressed = press(pending.current, nameOf({ key: letterOf(event), shift, alt, mod }));
    pending.current = pressed.pending;
    if (pressed.command !== null && chapter.perform(pressed.command)) event.preventDefault();
  };
}

function kindOf({ id, own }: Chapter): string {
  if (own) return "Your notebook";
  if (isShortAnswer(id)) return "Short answer";
  return isNumbered(id) ? `Chapter ${Number(numberOf(id))}` : "Gallery";
}

function Kicker({ chapter }: { chapter: Chapter | undefined }): JSX.Element | null {
  if (chapter === undefined) return null;
  const parts = [kindOf(chapter)];
  const needs = nearestNeeds(chapter, theCourse.value?.map.chapters ?? []);
  if (chapter.minutes !== null) parts.push(`${chapter.minutes} minutes`);
  return (
    <p class="kicker">
      {parts.join(" · ")}
      {needs.length === 0 || isShortAnswer(chapter.id) ? null : (
        <>
          {" · needs "}
          {needs.map((id, at) => (
            <Fragment key={id}>
              {at === 0 ? "" : ", "}
              <a href={addressOf(id)} title={chapterOf(id)?.title ?? titleFromId(id)}>
                {numberOf(id)}
              </a>
            </Fragment>
          ))}
        </>
      )}
    </p>
  );
}

function NextChapter({ id }: { id: string }): JSX.Element | null {
  const chapters = chaptersOf(theCourse.value);
  const at = chapters.findIndex((chapter) => chapter.id === id);
  const [before, after] = [chapters[at - 1], chapters[at + 1]];
  if (at < 0) return null;
  return (
    <nav class="next-chapter" aria-label="Next and previous chapter">
      {before === undefined ? (
        <span />
      ) : (
        <a href={addressOf(before.id)}>
          <small>Previous</small>
          {before.title}
        </a>
      )}
      {after === undefined ? null : (
        <a class="to-next" href={addressOf(after.id)}>
          <small>Next</small>
          {after.title}
        </a>
      )}
    </nav>
  );
}

export function ChapterView({ id, onMenu }: { id: string; onMenu: () => void }): JSX.Element {
  const known = chapterOf(id);
  const course = theCourse.value;
  const path = known?.path ?? `notebooks/${id}.ipynb`;
  const chapter = useMemo(() => {
    const { chapter: ready } = prepared;
    prepared.chapter = null;
    return ready?.id === id ? ready : new OpenChapter(id, path, course?.isCourse ?? false);
  }, [id, path, course?.isCourse]);
  useEffect(() => {
    void chapter.open();
    return () => void chapter.close().then(() => loadCourse());
  }, [chapter]);
  const loading = chapter.loading.value;
  const ready = loading === "ready";
  const reported = chapter.reported.value;
  const title = known?.title ?? titleFromId(id);
  useEffect(() => {
    document.title = `${title} · distlab`;
  }, [title]);
  usePlace(chapter, ready);
  useArrival(chapter, ready);
  return (
    <div class="page">
      <Toolbar chapter={chapter} title={title} onMenu={onMenu} />
      <main class="chapter" id="main" tabIndex={-1} aria-busy={loading === "loading"}>
        <Banners chapter={chapter} />
        {typeof loading === "object" ? (
          <div class="banner banner-bad" role="alert">
            <p>
              <strong>This chapter cannot be opened:</strong> {loading.failed}
            </p>
            <a href={homeAddress}>Back to all chapters</a>
          </div>
        ) : null}
        <Kicker chapter={known} />
        {ready ? <Cells chapter={chapter} /> : null}
        {ready && known !== undefined && !known.own ? <LeftToDo chapter={chapter} known={known} /> : null}
        {ready && known?.own === false ? <RelatedAnswers chapter={known} /> : null}
        {ready ? <NextChapter id={id} /> : null}
        {chapter.keySheetShown.value ? <KeySheet onClose={() => (chapter.keySheetShown.value = false)} /> : null}
        {reported === null ? null : <ReportDialog chapter={chapter} about={reported} />}
      </main>
      {ready ? <LabWorkbench chapter={chapter} /> : null}
      <Outline chapter={chapter} />
      {ready && presenting.value ? <Presenter chapter={chapter} /> : null}
    </div>
  );
}
