/**
 * Prerenders a chapter as HTML, so that its text, outputs and drawings can be read without scripts. It uses the page's
 * own components, so the page's script can hydrate it without a layout shift (../start.ts). Cells after an unanswered
 * prediction are in a closed `<details>`.
 * The server renders these pages on request (app/server/chapter-pages.ts). A static site writes one file per chapter,
 * with no progress or predictions, and with the stubs as answers.
 * Call this module through app/course/prerender.ts, which confines its fake browser globals to a worker thread.
 */
// oxlint-disable-next-line import/no-unassigned-import -- it makes the globals that the others need
import "./browser-stubs";
import { signal } from "@preact/signals";
import { render } from "preact";
import { escaped } from "../../../lib/draw/element";
import type { ChapterHydrationData } from "../../course/api-types";
import { readNotebook } from "../../notebook/notebook";
import type { ChapterKernel } from "../client/kernel";
import { loadMath } from "../prose/math";
import { OpenChapter, preloaded } from "../state/chapter/chapter";
import { applyHydrationData } from "../state/hydration/hydration-data";
import { route } from "../state/navigation/route";
import { deferLayout } from "../state/hydration/deferred-layout";
import { setPageEnvironment } from "../environment";
import { siteMarker } from "../../site/offline";
import { App } from "../views/shell/app";
import { setSidebarSections, sectionsOf } from "../views/chapter/section-links";
import { sanitizeHtmlOutput, sanitizeProse, sanitizeSvg } from "./sanitize";

/** A stub kernel with only the fields that the components read. */
const openKernel = (): ChapterKernel =>
  ({ id: null, state: signal({ kind: "starting" }), generation: signal(0) }) as Partial<ChapterKernel> as ChapterKernel;

const environment = { base: "", frameAddress: "", openKernel, sanitizeProse, sanitizeHtmlOutput, sanitizeSvg };

/** Serializes shadow roots as declarative shadow DOM. */
function serializeShadowRoots(root: HTMLElement): void {
  for (const host of root.querySelectorAll<HTMLElement>(".shadow-output")) {
    if (host.shadowRoot === null) continue;
    const template = document.createElement("template");
    template.setAttribute("shadowrootmode", "open");
    template.innerHTML = host.shadowRoot.innerHTML;
    host.append(template);
  }
}

/** Fields left out of the cache key: times (`at`, `openedAt` …) and reading positions, which do not affect the markup. */
const ignoredField = /At$|^(?:at|leftOff|ran|cells?|below)$/;
const maxCachedPages = 40;
/** An LRU cache of rendered markup, keyed by its input. */
const markupCache = new Map<string, string>();

function markupOf(hydrationData: ChapterHydrationData, notebook: unknown): string | null {
  const key = JSON.stringify(hydrationData, (name, value: unknown) => (ignoredField.test(name) ? undefined : value));
  const markup = markupCache.get(key) ?? (notebook === null ? null : renderMarkup(hydrationData, notebook));
  if (markup === null) return null;
  markupCache.delete(key);
  markupCache.set(key, markup);
  const [oldestKey = ""] = markupCache.keys();
  if (markupCache.size > maxCachedPages) markupCache.delete(oldestKey);
  return markup;
}

/** Renders the components to HTML, then unmounts them. */
function renderMarkup(hydrationData: ChapterHydrationData, notebook: unknown): string {
  applyHydrationData(hydrationData);
  const { chapter: id, map } = hydrationData;
  const chapter = new OpenChapter(id, map.chapters.find((entry) => entry.id === id)?.path ?? `notebooks/${id}.ipynb`);
  chapter.document.notebook.value = readNotebook(notebook);
  chapter.loading.value = "ready";
  preloaded.chapter = chapter;
  setSidebarSections(sectionsOf(chapter.document.notebook.value));
  route.value = { view: "chapter", chapter: id, section: null, cell: null, text: null };
  const root = document.createElement("div");
  render(<App />, root);
  serializeShadowRoots(root);
  deferLayout([...root.querySelectorAll(".cells [data-cell]")]);
  const markup = root.innerHTML;
  render(null, root);
  return markup;
}

/**
 * @param indexHtml the built index.html, into which the chapter is written
 * @param hydrationData the hydration data about the course and its reader
 * @param notebook the chapter's notebook as JSON; null to use only the cache
 * @returns null if `notebook` is null and the page is not cached
 */
export async function chapterPage(
  indexHtml: string,
  hydrationData: ChapterHydrationData,
  notebook: unknown,
): Promise<string | null> {
  await loadMath();
  // `isSite` reads the stub document here, so only `indexHtml` tells. A thread renders for one site or one server.
  setPageEnvironment({ ...environment, hasManual: !indexHtml.includes(siteMarker) });
  const markup = markupOf(hydrationData, notebook);
  if (markup === null) return null;
  const chapterEntry = hydrationData.map.chapters.find(({ id }) => id === hydrationData.chapter);
  const { title = hydrationData.chapter, question, description = question, progress } = chapterEntry ?? {};
  const positionAttribute = progress?.cell
    ? ` data-place="${escaped(progress.cell)}" data-place-at="${escaped(progress.lastAt)}"`
    : "";
  const data = JSON.stringify(hydrationData).replaceAll("<", "\\u003c");
  const replacements = {
    '<html lang="en">': `<html lang="en" data-chapter="${escaped(hydrationData.chapter)}"${positionAttribute}>`,
    "<title>distlab</title>": `<title>${escaped(title)} · distlab</title>`,
    '<div id="app"></div>': `<div id="app">${markup}</div><script type="application/json" id="known">${data}</script>`,
  };
  let page = indexHtml;
  for (const [placeholder, text] of Object.entries(replacements)) page = page.replace(placeholder, () => text);
  return description
    ? page.replace(/(name="description" content=")[^"]*/, (_, start) => `${start}${escaped(description)}`)
    : page;
}
