/** Renders the page, or hydrates a prerendered chapter. */
import { h, hydrate, render } from "preact";
import type { ChapterHydrationData } from "../course/api-types";
import { frameAddress, loadServer, openServerKernel } from "./client/backend";
import { isSite } from "./client/site/site";
import { prepareAnnouncer } from "./announcer";
import { loadMath } from "./prose/math";
import { sanitizeHtmlOutput, sanitizeProse, sanitizeSvg } from "./prose/sanitize";
import { loadCourse, recordCompletedChapters } from "./state/course/course";
import { OpenChapter, preloaded } from "./state/chapter/chapter";
import { standaloneChapterId } from "./state/navigation/address";
import { restoreFocusTo, findLiveElement } from "./state/hydration/restore-focus";
import { replayEarlyEvents, replayFocusIn } from "./state/hydration/replay";
import { applyHydrationData, readHydrationData } from "./state/hydration/hydration-data";
import { layOutAll } from "./state/hydration/deferred-layout";
import { interceptLinks } from "./state/navigation/save-before-leaving";
import { storeRouteWithWork } from "./state/course/chosen-route";
import { saveRemovedText } from "./state/saving/removed-text";
import { followPredictions, loadPredictions, areAllOutcomesShown, skipQuestion } from "./state/course/predictions";
import { presenting } from "./state/navigation/presenting";
import { removeEndedKernelRecords } from "./state/running/kernel-records";
import { setPageEnvironment } from "./environment";
import { route } from "./state/navigation/route";
import { applyTheme } from "./theme";
import { watchBrowserTranslation } from "./browser-translation";
import { loadPresenter } from "./views/presentation/load-presenter";
import { App } from "./views/shell/app";
import { setSidebarSections, sectionsOf } from "./views/chapter/section-links";
import { staticCellIds } from "./views/cell/static-cell";
import { serverBaseUrl } from "./client/server-url";
import { beginWork, flushWork, pendingWork } from "./pending-work";
import { renderCellOf } from "./lazy-render";

const root = document.querySelector<HTMLElement>("#app")!;

/**
 * Cells after an unanswered prediction are prerendered in a closed `<details>`. Unwraps each one that the reader opened
 * before the script loaded, so that its cells stay visible.
 */
function unwrapOpenedCells(): void {
  for (const details of root.querySelectorAll<HTMLDetailsElement>("details.held-back[open]")) {
    skipQuestion(details.dataset["question"] ?? "");
    details.replaceWith(...details.querySelector(".held-back-cells")!.childNodes);
  }
}

/** Hydrates a prerendered chapter, or renders it afresh if its notebook or its hidden cells differ. */
async function hydrateChapter(hydrationData: ChapterHydrationData): Promise<void> {
  applyHydrationData(isSite ? await withAnswers(hydrationData) : hydrationData);
  const path =
    hydrationData.map.chapters.find(({ id }) => id === hydrationData.chapter)?.path ??
    `notebooks/${hydrationData.chapter}.ipynb`;
  const chapter = new OpenChapter(hydrationData.chapter, path);
  await Promise.all([chapter.load(), root.querySelector("math") === null ? undefined : loadMath()]);
  const loading = chapter.loading.peek();
  // The prerendered text stays on screen.
  if (typeof loading === "object") throw new Error(loading.failed);
  preloaded.chapter = chapter;
  // These modes hide other cells than the prerendered page does.
  const hidesOtherCells = presenting.peek() || areAllOutcomesShown.peek();
  if (hidesOtherCells || !chapter.saver.matchesVersion(hydrationData.version)) {
    const focused = document.activeElement;
    const openSections = [...root.querySelectorAll(".deeper[open]")];
    root.replaceChildren();
    render(h(App, {}), root);
    for (const { id } of openSections) root.querySelector(`#${CSS.escape(id)}`)?.setAttribute("open", "");
    const replacement = focused === null ? null : findLiveElement(focused);
    return replacement === null || replacement === focused ? undefined : restoreFocusTo(replacement);
  }
  unwrapOpenedCells();
  setSidebarSections(sectionsOf(chapter.document.notebook.peek()));
  for (const cell of root.querySelectorAll<HTMLElement>("[data-cell]")) staticCellIds.add(cell.dataset["cell"]!);
  hydrate(h(App, {}), root);
}

/** Adds the reader's answers to the hydration data. The page still opens if storage fails. */
async function withAnswers(hydrationData: ChapterHydrationData): Promise<ChapterHydrationData> {
  const work = await import("./client/site/readers-work");
  return work.withAnswers(hydrationData).catch(() => hydrationData);
}

/** Loads the reader's progress and predictions. */
const loadProgressAndPredictions = (): Promise<unknown> => Promise.all([loadCourse(), loadPredictions()]);

export async function startPage(openKernel = openServerKernel): Promise<void> {
  setPageEnvironment({
    base: serverBaseUrl,
    frameAddress,
    hasManual: !isSite,
    openKernel,
    sanitizeProse,
    sanitizeHtmlOutput,
    sanitizeSvg,
  });
  // The page restores each chapter's scroll position itself.
  history.scrollRestoration = "manual";
  prepareAnnouncer();
  watchBrowserTranslation(root);
  interceptLinks();
  // Imports the client for the server's API, except on a static site.
  await loadServer();
  // A presentation's keys must work as soon as the page does.
  if (presenting.peek()) await loadPresenter();
  // A page restored from the back/forward cache may show outdated progress.
  addEventListener("pageshow", ({ persisted }) => persisted && void loadCourse());
  const hydrationData = readHydrationData();
  // The "stage" view shows a single run instead of the chapter.
  if (hydrationData === null || route.peek().view === "stage") {
    void loadProgressAndPredictions();
    render(h(App, {}), root);
  } else {
    await hydrateChapter(hydrationData);
    // A static site's pages are the same for all readers, so load this reader's work from the browser.
    if (isSite) void loadProgressAndPredictions();
  }
  storeRouteWithWork();
  recordCompletedChapters();
  followPredictions();
  applyTheme();
  // Repeats the reader's input from before the script had loaded.
  await replayEarlyEvents();
  const endStart = beginWork({ kind: "rendering" });
  // Tells load-error-banner.ts, and the browser tests, that the page now handles input itself.
  document.documentElement.dataset["live"] = "";
  await replayFocusIn();
  await layOutAll();
  endStart();
  void saveRemovedText();
  // If the server does not answer, the next page tries again.
  void removeEndedKernelRecords().catch(() => undefined);
}

// For test/browser/support/idle.ts.
Object.assign(globalThis, { distlabPage: { pendingWork, flushWork, renderCellOf } });

/** Caching for offline use is delayed, so that it does not slow the reader's first actions. */
const offlineCacheDelayMs = 5000;
// A chapter exported as one file (`standaloneChapterId`) needs no cache.
if (isSite && standaloneChapterId === null) {
  const startOfflineCache = async (): Promise<void> => (await import("./client/site/offline")).enableOfflineUse();
  setTimeout(() => void startOfflineCache().catch(() => undefined), offlineCacheDelayMs);
}
