/** The page as its script makes it, or takes it over. */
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

/** What the reader has unfolded before the script came stays open: it stands there like any other cell. */
function takeOutOpened(): void {
  for (const fold of root.querySelectorAll<HTMLDetailsElement>("details.held-back[open]")) {
    passOver(fold.dataset["question"] ?? "");
    fold.replaceWith(...fold.querySelector(".held-back-cells")!.childNodes);
  }
}

/** Takes over a chapter that came with the page, if its notebook is still the same and this browser has no other text. */
async function takeOver(known: KnownChapter): Promise<void> {
  learn(isSite ? await withAnswers(known) : known);
  const path = known.map.chapters.find(({ id }) => id === known.chapter)?.path ?? `notebooks/${known.chapter}.ipynb`;
  const chapter = new OpenChapter(known.chapter, path, true);
  await Promise.all([chapter.load(), root.querySelector("math") === null ? undefined : loadMath()]);
  const loading = chapter.loading.peek();
  // The text that came stays.
  if (typeof loading === "object") throw new Error(loading.failed);
  prepared.chapter = chapter;
  // Then the cells that are held back are not those of the page that came.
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

/** The page still opens where the browser does not give the reader's answers. */
async function withAnswers(known: KnownChapter): Promise<KnownChapter> {
  const work = await import("./client/site/readers-work");
  return work.withAnswers(known).catch(() => known);
}

/** What the reader has done in the course. */
const loadWork = (): Promise<unknown> => Promise.all([loadCourse(), loadPredictions()]);

export async function startPage(): Promise<void> {
  renderIn({ base, frameAddress, openKernel, safeProse, harmlessHtml, safeSvg });
  // Each chapter is opened where it was left, by the page itself.
  history.scrollRestoration = "manual";
  prepareAnnouncer();
  followTranslators(root);
  followLinks();
  await loadServer();
  // The reader comes back to a page that the browser has kept, and has done something elsewhere.
  addEventListener("pageshow", ({ persisted }) => persisted && void loadCourse());
  const known = readKnown();
  if (known === null || route.peek().view === "stage") {
    void loadWork();
    render(h(App, {}), root);
  } else {
    await takeOver(known);
    // A site's pages are the same for all its readers: what this one has done is in the browser.
    if (isSite) void loadWork();
  }
  applyTheme();
  await catchUp();
  document.documentElement.dataset["live"] = "";
  await tellFocused();
  await layOutAll();
}

/** The reader's first steps come before what is for the next visit. */
const offlineAfterMs = 5000;
if (isSite && aloneWith === null) {
  const offline = async (): Promise<void> => (await import("./client/site/offline")).workOffline();
  setTimeout(() => void offline().catch(() => undefined), offlineAfterMs);
}
