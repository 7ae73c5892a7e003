/**
 * The reader's progress in a chapter: the cells that were run, the reading position, and the place in a step of the tour.
 * The course server stores it. The position is also stored in the browser, with its offset in pixels.
 *
 * A visit to an anchor, such as a search hit, is a lookup. It moves the reading position, but neither the reader's place
 * on their route nor their place in a step.
 */
import type { StepPlace } from "../../../course/records/progress";
import { cellAfterStop, firstCellOfStop, tourPassages } from "../../../course/tour-passages";
import type { RouteId } from "../../../course/route";
import type { Notebook } from "../../../notebook/notebook";
import * as course from "../../client/course";
import { chooseRoute, isOnTour } from "./chosen-route";
import { chapterOf, markChapterStarted } from "./course";
import { eveningProgress } from "./evening-tour-progress";
import type { Route } from "../navigation/address";
import { saveReadingPosition, loadReadingPosition, type ReadingPosition } from "../navigation/reading-position";
import { delay } from "../../pending-work";

const sendDelayMs = 1500;

const goingOnKey = "distlab:going-on";

/** Call this on a click that leads on along the route. Arriving in `chapter` then counts as reading on, even at an anchor. */
export const markGoingOn = (chapter: string): void => sessionStorage.setItem(goingOnKey, chapter);

/** For a click on a link that leads to `chapter` along the route `id`, which is null for the default. */
export function takeRoute(id: RouteId | null, chapter: string): void {
  chooseRoute(id);
  markGoingOn(chapter);
}

export class Progress {
  #unsentRunIds = new Set<string>();
  #position: Required<ReadingPosition> | null = null;
  /** The fields that have changed since the last request. A tab that merely stays open must not repeat older ones. */
  #unsent: Partial<course.ChapterProgress> | null = null;
  #cancelSend: (() => void) | null = null;
  #isLookup = false;
  /** The cell at which this visit began. */
  #firstCellId: string | undefined;
  #stepPlace: StepPlace | undefined;

  constructor(
    readonly chapter: string,
    private readonly notebook: () => Notebook,
  ) {}

  /** Marks the chapter as opened. */
  markOpened(): void {
    this.#change({});
  }

  /** Call this whenever the page's address changes, and once the notebook has loaded. */
  arriveAt({ section, cell }: Pick<Route, "section" | "cell">): void {
    const isGoingOn = sessionStorage.getItem(goingOnKey) === this.chapter;
    sessionStorage.removeItem(goingOnKey);
    this.#isLookup = (section ?? cell) !== null && !isGoingOn;
    this.#firstCellId = this.readingPosition()?.cell ?? this.notebook().cells[0]?.id;
    if (isGoingOn) this.#readOn();
  }

  /** The newer of the reading positions in this browser and on the server. */
  readingPosition(): ReadingPosition | null {
    const { cell, lastAt } = chapterOf(this.chapter)?.progress ?? {};
    return loadReadingPosition(this.chapter, cell, lastAt);
  }

  recordRun(cell: string): void {
    this.#unsentRunIds.add(cell);
    this.#change({});
    this.#readOn();
  }

  /** Records the reading position: the top cell, and its offset below the toolbar. */
  recordPosition(cell: string, below: number): void {
    const previous = this.#position;
    if (previous?.cell === cell && previous.below === below) return;
    this.#position = { cell, below };
    saveReadingPosition(this.chapter, this.#position);
    this.#recordStepPlace(cell, below);
    if (previous?.cell === cell) return;
    this.#change({ cell });
    if (cell !== this.#firstCellId) this.#readOn();
  }

  /** Moves the reader's place on their route to this chapter. On the tour, that place is a step instead. */
  #readOn(): void {
    if (!this.#isLookup && !isOnTour.peek()) this.#change({ readAt: new Date().toISOString() });
  }

  /** Moves the place in the tour's current step, if `cell` is one of that step's. */
  #recordStepPlace(cell: string, below: number): void {
    const stop = tourPassages[eveningProgress.peek().current ?? -1];
    if (stop?.chapter !== this.chapter) return;
    const notebook = this.notebook();
    const ids = notebook.cells.map(({ id }) => id);
    const [first, end] = [firstCellOfStop, cellAfterStop].map((cellOf) => ids.indexOf(cellOf(stop, notebook) ?? ""));
    const stepIds = ids.slice(first, end);
    const place = this.#stepPlace ?? chapterOf(this.chapter)?.progress?.step;
    // A lookup ends when the reader is back at their place.
    if (cell === (place?.id === stop.id ? place.cell : stepIds[0])) this.#isLookup = false;
    if (this.#isLookup || !stepIds.includes(cell)) return;
    this.#stepPlace = { id: stop.id, cell, below };
    this.#change({ step: this.#stepPlace });
  }

  #change(change: Partial<course.ChapterProgress>): void {
    this.#unsent = { ...this.#unsent, ...change };
    this.#cancelSend ??= delay("saving", sendDelayMs, () => this.send());
  }

  /** Sends pending progress at once. Resolves even if the request fails. */
  async send(): Promise<void> {
    this.#cancelSend?.();
    this.#cancelSend = null;
    const unsent = this.#unsent;
    if (unsent === null) return;
    const ran = [...this.#unsentRunIds];
    this.#unsentRunIds = new Set();
    this.#unsent = null;
    try {
      const change = { ...unsent, ...(ran.length > 0 && { ran }) };
      markChapterStarted(this.chapter, await course.changeProgress(this.chapter, change));
    } catch {
      // Retry with the next update: progress is not worth an error message.
      for (const cell of ran) this.#unsentRunIds.add(cell);
      this.#unsent = Object.assign(unsent, this.#unsent);
    }
  }
}
