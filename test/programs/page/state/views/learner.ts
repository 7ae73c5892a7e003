/**
 * A learner in a made-up course of 23 chapters and five labs, without a browser. Each address is a new page, with the real
 * views, state and records. Only scrolling is played: `readTo` reports a position, as views/chapter/scroll-position.ts
 * does.
 */
import { all, attributes, mount, texts } from "./dom";
import { act } from "preact/test-utils";
import { onTestFinished, vi } from "vitest";
import { eveningTour } from "../../../../../app/course/evening-tour";
import { firstCellOfStop } from "../../../../../app/course/tour-passages";
import { readNotebook, type Notebook } from "../../../../../app/notebook/notebook";
import { ProgressRecords } from "../../../../../app/work/progress-records";
import { MemoryStore } from "../../../../../app/work/text-store";
import { emptyLocalStorage } from "../../../site/reader/browser";

const { stops } = eveningTour;

/** The id of the chapter with this number. */
export function idOf(number: number): string {
  const prefix = `${String(number).padStart(2, "0")}-`;
  return stops.find(({ chapter }) => chapter.startsWith(prefix))?.chapter ?? `${prefix}chapter`;
}

/** A chapter has the cells "title", "middle" and "last". Each of its steps has a first cell, "STEP-middle" and "STEP-after". */
function notebookOf(chapter: string): Notebook {
  const cell = (id: string, source = "Text.") => ({ id, cell_type: "markdown", source, metadata: {} });
  const steps = stops
    .filter((stop) => stop.chapter === chapter)
    .flatMap(({ id, target, endHeading }) => [
      "cell" in target ? cell(target.cell) : cell(id, `## ${target.section.replaceAll("-", " ")}`),
      cell(`${id}-middle`),
      cell(`${id}-after`, `## ${endHeading}`),
    ]);
  return readNotebook({ nbformat: 4, metadata: {}, cells: [cell("title"), ...steps, cell("middle"), cell("last")] });
}

/** Evaluates the page's modules anew, as the browser does for each address. */
async function loadModules(work: object) {
  vi.resetModules();
  vi.doMock("../../../../../app/page/client/backend", () => ({ readersWork: async () => work }));
  return {
    ...(await import("../../../../../app/page/state/course/course")),
    ...(await import("../../../../../app/page/state/course/chosen-route")),
    ...(await import("../../../../../app/page/state/course/progress")),
    ...(await import("../../../../../app/page/state/navigation/address")),
    ...(await import("../../../../../app/page/views/home/next-step")),
    ...(await import("../../../../../app/page/views/pages/evening-tour")),
    ...(await import("../../../../../app/page/views/chapter/footer")),
  };
}

export function newLearner() {
  vi.useFakeTimers({ toFake: ["Date"], now: new Date("2030-01-01") });
  onTestFinished(() => void vi.useRealTimers());
  const wait = (): void => void vi.setSystemTime(Date.now() + 1000);
  const records = new ProgressRecords(new MemoryStore());
  const checks = new Map<string, { readonly checkedAt: string; readonly passed: boolean }>();
  const browsers = [emptyLocalStorage(), emptyLocalStorage()];
  vi.stubGlobal("localStorage", browsers[0]);
  const requests: Promise<unknown>[] = [];
  const work = {
    changeProgress: records.changeProgress.bind(records),
    mergeProgress: (change: never) => requests[requests.push(records.mergeProgress(change)) - 1],
    async loadMap() {
      const progress = await records.progress();
      const ids = [...Array.from({ length: 28 }, (_, index) => idOf(index + 1)), "on-call"];
      const chapters = ids.map((id) => {
        const exercise = { id: `${id}/task`, points: 1, best: 0, passed: false, ...checks.get(id) };
        const facts = { id, title: id, question: null, own: false, predictions: [], exercises: [exercise] };
        return { ...facts, ...(Number.parseInt(id) >= 24 && { lab: {} }), progress: progress.chapters[id] ?? null };
      });
      return { ...progress, chapters };
    },
  };
  let page: Awaited<ReturnType<typeof loadModules>>;
  let reading: InstanceType<typeof page.Progress> | null = null;

  async function leave(): Promise<void> {
    await reading?.send();
    reading = null;
    await new Promise((resolve) => setTimeout(resolve));
    await Promise.all(requests.splice(0));
    wait();
  }

  async function loadPage(): Promise<void> {
    await leave();
    page = await loadModules(work);
    await page.loadCourse();
    page.storeRouteWithWork();
  }

  const learner = {
    /** Opens "CHAPTER.html" or "CHAPTER.html#ANCHOR". @returns the cell at the top of the window */
    async open(address: string): Promise<string> {
      await loadPage();
      const [chapter = "", hash = ""] = address.split(".html");
      const route = page.parseRoute(hash, chapter);
      const notebook = notebookOf(chapter);
      reading = new page.Progress(chapter, () => notebook);
      reading.markOpened();
      reading.arriveAt(route);
      const section = route.section && firstCellOfStop({ ...stops[0]!, target: { section: route.section } }, notebook);
      const top = section ?? route.cell ?? reading.readingPosition()?.cell;
      if (top !== undefined) learner.readTo(top);
      return top ?? "title";
    },
    readTo(cell: string): void {
      wait();
      reading!.recordPosition(cell, 0);
    },
    runCell: (): void => reading!.recordRun("middle"),
    /** Follows a search hit, and reads on from it. */
    async lookUp(chapter: string): Promise<void> {
      await learner.open(`${chapter}.html#cell-middle/words`);
      learner.readTo("last");
    },
    async check(chapter: string, passed: boolean): Promise<void> {
      await leave();
      checks.set(chapter, { checkedAt: new Date().toISOString(), passed: passed || !!checks.get(chapter)?.passed });
    },
    /** Clicks a link of the view that is shown. @returns its address */
    click(selector: string): string {
      wait();
      const link = all(selector)[0]!;
      void act(() => link.click());
      // As a browser does, read the address only after the click's handlers have run and rendered.
      return link.getAttribute("href") ?? "";
    },
    /** @returns where the first page's cards lead, with their captions, and the route that it shows */
    async home() {
      await loadPage();
      const course = page.routedCourse.value!;
      mount(page.NextStep, { course });
      const [[place, lastRead], [caption]] = [attributes("a", "href"), texts("small")];
      mount(page.RouteSelect, { course });
      return { place, caption, lastRead, route: texts("option[selected]")[0] };
    },
    async choose(route: string): Promise<void> {
      await learner.home();
      const [select] = all("select");
      Object.defineProperty(select, "value", { value: route });
      void act(() => void select!.dispatchEvent(new document.defaultView!.Event("change")));
    },
    /** Shows the links at the end of the open chapter. */
    showPager: (): void => mount(page.ChapterPager, { id: reading!.chapter }),
    showEndOfStep: (step: number): void => mount(page.EndOfStep, { step, isHeldBack: false }),
    async showTour(): Promise<void> {
      await loadPage();
      mount(page.Evening, { onMenu() {} });
    },
    /** Follows a step's link in the tour's list. */
    async beginStep(step: number): Promise<string> {
      await learner.showTour();
      return learner.open(learner.click(`ol:last-of-type > li:nth-child(${step + 1}) a`));
    },
    /** Follows the tour's card. */
    async continueTour(): Promise<string> {
      await learner.showTour();
      return learner.open(learner.click(".continue"));
    },
    async switchBrowser(): Promise<void> {
      await leave();
      browsers.reverse();
      vi.stubGlobal("localStorage", browsers[0]);
    },
  };
  return learner;
}
