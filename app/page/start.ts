/** Renders the page, or hydrates a prerendered chapter. */
import { h, hydrate, render } from "preact";
import type { KnownChapter } from "../course/contract";
import { openKernel } from "./client/open-kernel";
import { frameAddress, loadServer } from "./client/settings";
import { isSite } from "./client/site/site";
import { prepareAnnouncer } from "./announcer";
import { loadMath } from "./prose/math";
import { harmlessHtml, safeProse, safeSvg } from "./prose/safe";
import { loadCourse } from "./state/course";
import { OpenChapter, prepared } from "./state/chapter";
import { aloneWith } from "./state/address";
import { focusAgain, present } from "./state/anew";
import { catchUp, tellFocused } from "./state/early-events";
import { learn, readKnown } from "./state/known";
import { layOutAll } from "./state/far";
import { followLinks } from "./state/leave";
import { loadPredictions, outcomesShown, passOver } from "./state/predictions";
import { presenting } from "./state/presenting";
import { renderIn } from "./surroundings";
import { route } from "./state/route";
import { applyTheme } from "./theme";
import { followTranslators } from "./translated";
import { App } from "./views/app";
import { noteSections, sectionsOf } from "./views/sections";
import { stillCells } from "./views/still-cell";
import { base } from "./client/address";

const root = document.querySelector<HTMLElement>("#app")!;

/**
 * Cells after an unanswered prediction are prerendered in a closed `<details>`. Unwraps each one that the reader opened
 * before the script loaded, so that its cells stay visible.
 */
function unwrapOpenedCells(): void {
  for (const details of root.querySelectorAll<HTMLDetailsElement>("details.held-back[open]")) {
    passOver(details.dataset["question"] ?? "");
    details.replaceWith(...details.querySelector(".held-back-cells")!.childNodes);
  }
}

/** Hydrates a prerendered chapter, or renders it afresh if its notebook or its hidden cells differ. */
async function hydrateChapter(hydrationData: KnownChapter): Promise<void> {
  learn(isSite ? await withAnswers(hydrationData) : hydrationData);
  const path =
    hydrationData.map.chapters.find(({ id }) => id === hydrationData.chapter)?.path ??
    `notebooks/${hydrationData.chapter}.ipynb`;
  const chapter = new OpenChapter(hydrationData.chapter, path, true);
  await Promise.all([chapter.load(), root.querySelector("math") === null ? undefined : loadMath()]);
  const loading = chapter.loading.peek();
  // The prerendered text stays on screen.
  if (typeof loading === "object") throw new Error(loading.failed);
  prepared.chapter = chapter;
  // These modes hide other cells than the prerendered page does.
  const hidesOtherCells = presenting.peek() || outcomesShown.peek();
  if (hidesOtherCells || !chapter.saver.isAs(hydrationData.version)) {
    const focused = document.activeElement;
    root.replaceChildren();
    render(h(App, {}), root);
    const replacement = focused === null ? null : present(focused);
    return replacement === null || replacement === focused ? undefined : focusAgain(replacement);
  }
  unwrapOpenedCells();
  noteSections(sectionsOf(chapter.document.notebook.peek()));
  for (const cell of root.querySelectorAll<HTMLElement>("[data-cell]")) stillCells.add(cell.dataset["cell"]!);
  hydrate(h(App, {}), root);
}

/** Adds the reader's answers to the hydration data. The page still opens if storage fails. */
async function withAnswers(hydrationData: KnownChapter): Promise<KnownChapter> {
  const work = await import("./client/site/readers-work");
  return work.withAnswers(hydrationData).catch(() => hydrationData);
}

/** Loads the reader's progress and predictions. */
const loadProgressAndPredictions = (): Promise<unknown> => Promise.all([loadCourse(), loadPredictions()]);

export async function startPage(): Promise<void> {
  renderIn({ base, frameAddress, openKernel, safeProse, harmlessHtml, safeSvg });
  // The page restores each chapter's scroll position itself.
  history.scrollRestoration = "manual";
  prepareAnnouncer();
  followTranslators(root);
  followLinks();
  await loadServer();
  // A page restored from the back/forward cache may show outdated progress.
  addEventListener("pageshow", ({ persisted }) => persisted && void loadCourse());
  const hydrationData = readKnown();
  if (hydrationData === null || route.peek().view === "stage") {
    void loadProgressAndPredictions();
    render(h(App, {}), root);
  } else {
    await hydrateChapter(hydrationData);
    // A static site's pages are the same for all readers, so load this reader's work from the browser.
    if (isSite) void loadProgressAndPredictions();
  }
  applyTheme();
  await catchUp();
  document.documentElement.dataset["live"] = "";
  await tellFocused();
  await layOutAll();
}

/** Caching for offline use is delayed, so that it does not slow the reader's first actions. */
const offlineCacheDelayMs = 5000;
if (isSite && aloneWith === null) {
  const startOfflineCache = async (): Promise<void> => (await import("./client/site/offline")).workOffline();
  setTimeout(() => void startOfflineCache().catch(() => undefined), offlineCacheDelayMs);
}
