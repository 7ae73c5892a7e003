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

/** Unwraps the held-back cells that the reader opened before the script loaded, so that they stay visible. */
function takeOutOpened(): void {
  for (const fold of root.querySelectorAll<HTMLDetailsElement>("details.held-back[open]")) {
    passOver(fold.dataset["question"] ?? "");
    fold.replaceWith(...fold.querySelector(".held-back-cells")!.childNodes);
  }
}

/** Hydrates a prerendered chapter, or renders it afresh if its notebook or its hidden cells differ. */
async function takeOver(known: KnownChapter): Promise<void> {
  learn(isSite ? await withAnswers(known) : known);
  const path = known.map.chapters.find(({ id }) => id === known.chapter)?.path ?? `notebooks/${known.chapter}.ipynb`;
  const chapter = new OpenChapter(known.chapter, path, true);
  await Promise.all([chapter.load(), root.querySelector("math") === null ? undefined : loadMath()]);
  const loading = chapter.loading.peek();
  // The prerendered text stays on screen.
  if (typeof loading === "object") throw new Error(loading.failed);
  prepared.chapter = chapter;
  // These modes hide other cells than the prerendered page does.
  const holdsOther = presenting.peek() || outcomesShown.peek();
  if (holdsOther || !chapter.saver.isAs(known.version)) {
    const focused = document.activeElement;
    root.replaceChildren();
    render(h(App, {}), root);
    const now = focused === null ? null : present(focused);
    return now === null || now === focused ? undefined : focusAgain(now);
  }
  takeOutOpened();
  noteSections(sectionsOf(chapter.document.notebook.peek()));
  for (const cell of root.querySelectorAll<HTMLElement>("[data-cell]")) stillCells.add(cell.dataset["cell"]!);
  hydrate(h(App, {}), root);
}

/** Adds the reader's answers to the hydration data. The page still opens if storage fails. */
async function withAnswers(known: KnownChapter): Promise<KnownChapter> {
  const work = await import("./client/site/readers-work");
  return work.withAnswers(known).catch(() => known);
}

/** Loads the reader's progress and predictions. */
const loadWork = (): Promise<unknown> => Promise.all([loadCourse(), loadPredictions()]);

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
  const known = readKnown();
  if (known === null || route.peek().view === "stage") {
    void loadWork();
    render(h(App, {}), root);
  } else {
    await takeOver(known);
    // A static site's pages are the same for all readers, so load this reader's work from the browser.
    if (isSite) void loadWork();
  }
  applyTheme();
  await catchUp();
  document.documentElement.dataset["live"] = "";
  await tellFocused();
  await layOutAll();
}

/** Caching for offline use is delayed, so that it does not slow the reader's first actions. */
const offlineAfterMs = 5000;
if (isSite && aloneWith === null) {
  const offline = async (): Promise<void> => (await import("./client/site/offline")).workOffline();
  setTimeout(() => void offline().catch(() => undefined), offlineAfterMs);
}
