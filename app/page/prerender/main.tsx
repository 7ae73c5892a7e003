/**
 * A chapter as HTML that can be read at once: text, outputs and drawings, before any script has run and without one. It
 * is made of the page's own components, so that the page's script can take it over without anything moving
 * (../start.ts). What follows a prediction that was not made is in a closed `<details>`. The server sends it
 * (app/server/chapter-pages.ts). A static site writes one file for each chapter, beside the other files of
 * app/dist/page: `15-raft-log.html` holds `await chapterPage(index, known, notebook)`, where `index` is the text of
 * that folder's index.html, `known.map` the course without anybody's progress, `known.predictions` empty, and
 * `known.exercises` the stubs. Use app/course/prerender.ts, which keeps this file's globals in a thread.
 */
// oxlint-disable-next-line import/no-unassigned-import -- it makes the globals that the others need
import "./browser";
import { signal } from "@preact/signals";
import { render } from "preact";
import type { KnownChapter } from "../../course/contract";
import { readNotebook } from "../../notebook/notebook";
import type { ChapterKernel } from "../client/kernel";
import { loadMath } from "../prose/math";
import { OpenChapter, prepared } from "../state/chapter";
import { learn } from "../state/known";
import { route } from "../state/route";
import { markFar } from "../state/far";
import { renderIn } from "../surroundings";
import { App } from "../views/app";
import { noteSections, sectionsOf } from "../views/sections";
import { harmlessHtml, safeProse, safeSvg } from "./safe";

/** A stub kernel with only the fields that the components read. */
const openKernel = (): ChapterKernel =>
  ({ id: null, state: signal({ kind: "starting" }), generation: signal(0) }) as Partial<ChapterKernel> as ChapterKernel;

renderIn({ base: "", frameAddress: "", openKernel, safeProse, harmlessHtml, safeSvg });

const escape = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/** Serializes shadow roots as declarative shadow DOM. */
function writeShadows(root: HTMLElement): void {
  for (const host of root.querySelectorAll<HTMLElement>(".shadow-output")) {
    if (host.shadowRoot === null) continue;
    const template = document.createElement("template");
    template.setAttribute("shadowrootmode", "open");
    template.innerHTML = host.shadowRoot.innerHTML;
    host.append(template);
  }
}

/** Fields left out of the cache key: reading times and positions, which do not affect the markup. */
const unseen = new Set(["leftOff", "openedAt", "lastAt", "ran", "cell", "cells", "at"]);
const pagesKept = 40;
/** An LRU cache of rendered markup, keyed by its input. */
const made = new Map<string, string>();

function markupOf(known: KnownChapter, notebook: unknown): string | null {
  const key = JSON.stringify(known, (name, value: unknown) => (unseen.has(name) ? undefined : value));
  const markup = made.get(key) ?? (notebook === null ? null : write(known, notebook));
  if (markup === null) return null;
  made.delete(key);
  made.set(key, markup);
  const [oldest = ""] = made.keys();
  if (made.size > pagesKept) made.delete(oldest);
  return markup;
}

/** Renders the components to HTML, then unmounts them. */
function write(known: KnownChapter, notebook: unknown): string {
  learn(known);
  const { chapter: id, map } = known;
  const chapter = new OpenChapter(id, map.chapters.find((one) => one.id === id)?.path ?? `notebooks/${id}.ipynb`, true);
  chapter.document.notebook.value = readNotebook(notebook);
  chapter.loading.value = "ready";
  prepared.chapter = chapter;
  noteSections(sectionsOf(chapter.document.notebook.value));
  route.value = { view: "chapter", chapter: id, section: null, cell: null, text: null };
  const root = document.createElement("div");
  render(<App />, root);
  writeShadows(root);
  markFar([...root.querySelectorAll(".cells [data-cell]")]);
  const markup = root.innerHTML;
  render(null, root);
  return markup;
}

/**
 * @param index the built index.html, into which the chapter is written
 * @param known the hydration data about the course and its reader
 * @param notebook the chapter's notebook as JSON; null to use only the cache
 * @returns null if `notebook` is null and the page is not cached
 */
export async function chapterPage(index: string, known: KnownChapter, notebook: unknown): Promise<string | null> {
  await loadMath();
  const markup = markupOf(known, notebook);
  if (markup === null) return null;
  const about = known.map.chapters.find(({ id }) => id === known.chapter);
  const { title = known.chapter, question, description = question, progress } = about ?? {};
  const place = progress?.cell ? ` data-place="${escape(progress.cell)}"` : "";
  const data = JSON.stringify(known).replaceAll("<", "\\u003c");
  const parts = {
    '<html lang="en">': `<html lang="en" data-chapter="${escape(known.chapter)}"${place}>`,
    "<title>distlab</title>": `<title>${escape(title)} · distlab</title>`,
    '<div id="app"></div>': `<div id="app">${markup}</div><script type="application/json" id="known">${data}</script>`,
  };
  let page = index;
  for (const [mark, text] of Object.entries(parts)) page = page.replace(mark, () => text);
  return description
    ? page.replace(/(name="description" content=")[^"]*/, (_, start) => `${start}${escape(description)}`)
    : page;
}
