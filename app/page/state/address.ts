/**
 * Builds and parses the page's URLs. Each chapter has its own page, and the fragment names a position in it:
 * `14-raft-election.html#section-split-votes`, `#cell-first-vote`, or `#cell-first-vote/term` for the bold words "term"
 * in that cell. `#code-4-first-vote_…` carries code for that cell, and `#run-4-first-vote_…` a run (see
 * ../model/link.ts). Each famous failure has a page, too: `failure-github.html`. A lab's workbench is at
 * `24-build-a-store.html#workbench-store`.
 *
 * index.html shows everything else: `#/` the list of chapters, `#evening` the one-evening route, `#summaries` all
 * summaries, `#questions` all questions, `#predictions` the reader's predictions, `#notes` the presenter's notes, and
 * `#/my-notes` one of the reader's own notebooks. `#/14-raft-election`, `#/14-raft-election/split-votes` and
 * `#/14-raft-election/cell:first-vote/term` redirect to the chapter's page, or show the chapter in index.html if the
 * server has no chapter pages.
 */
import type { Findable } from "../../course/contract";
import { failureIn, failureName, galleryId, hasPage, isShortAnswer } from "../../course/numbered";
import { linkIn } from "../model/link-address";

export interface Route {
  /** The `stage` view shows a single run: a famous failure, or a run from a link. */
  readonly view: "home" | "evening" | "summaries" | "questions" | "predictions" | "notes" | "chapter" | "stage";
  /** The chapter's id; null where the view belongs to none. */
  readonly chapter: string | null;
  readonly section: string | null;
  readonly cell: string | null;
  readonly text: string | null;
  /** The exercise whose workbench covers the chapter: its id after the slash. */
  readonly workbench?: string;
}

export type PlaceIn = { readonly section: string } | { readonly cell: string; readonly text?: string | undefined };

const cellMark = "cell:";
const workbenchMark = "workbench:";

/** The id of this page's chapter; null on index.html. */
export const pageOf: string | null = document.documentElement.dataset["chapter"] ?? null;

/** Whether the page is being prerendered, outside a browser (see ../prerender/main.tsx). */
export const isPrerendering = document.documentElement.dataset["prerendering"] !== undefined;

/** The chapter's id in a single-file export; otherwise null. */
export const aloneWith: string | null = document.documentElement.dataset["alone"] ?? null;

/** A single-file export's default URL fragment. */
const opens = document.documentElement.dataset["opens"] ?? "";

/** The current URL fragment with its "#", or the export's default. */
export const hashOf = (): string => location.hash || (opens === "" ? "" : `#${opens}`);

/** Whether chapters have their own pages. They do not on a Jupyter server or in a single-file export. */
const hasPages = aloneWith === null && !new URLSearchParams(location.search).has("base");
const firstPage = pageOf === null ? "" : "index.html";

export const homeAddress = `${firstPage}#/`;
export const eveningAddress = `${firstPage}#evening`;
export const summariesAddress = `${firstPage}#summaries`;
export const questionsAddress = `${firstPage}#questions`;
export const predictionsAddress = `${firstPage}#predictions`;
export const notesAddress = `${firstPage}#notes`;

/** The ids of the reader's own notebooks, once they are known: they have no page, whatever they are called. */
export const ownIds = new Set<string>();

function anchorOf(place: PlaceIn): string {
  if ("section" in place) return `section-${encodeURIComponent(place.section)}`;
  const text = place.text === undefined ? "" : `/${encodeURIComponent(place.text)}`;
  return `cell-${encodeURIComponent(place.cell)}${text}`;
}

/** The URL of a chapter or notebook, or of a section or cell in it. */
export function addressOf(chapter: string, place: PlaceIn | null = null): string {
  if (hasPages && hasPage(chapter) && !ownIds.has(chapter))
    return `${chapter}.html${place === null ? "" : `#${anchorOf(place)}`}`;
  const start = `${firstPage}#/${encodeURIComponent(chapter)}`;
  if (place === null) return start;
  if ("section" in place) return `${start}/${encodeURIComponent(place.section)}`;
  const text = place.text === undefined ? "" : `/${encodeURIComponent(place.text)}`;
  return `${start}/${cellMark}${encodeURIComponent(place.cell)}${text}`;
}

/** @param exercise its id, or the part after the slash */
export function workbenchAddress(chapter: string, exercise: string): string {
  const [start, name] = [addressOf(chapter), encodeURIComponent(exercise.split("/").at(-1)!)];
  return start.includes("#") ? `${start}/${workbenchMark}${name}` : `${start}#workbench-${name}`;
}

/** The URL of a search result. */
export function addressOfEntry({ kind, detail, chapter, cell, section, text }: Findable): string {
  // A paragraph is identified by its first words.
  if (kind === "text" && cell !== null)
    return addressOf(chapter, { cell, text: (text ?? detail).split(" ", 6).join(" ") });
  if (section !== undefined) return addressOf(chapter, { section });
  return addressOf(chapter, cell === null ? null : { cell, text });
}

/** The address of a famous failure; that of its section where there are no pages. */
export const failureAddress = (id: string, section: string): string =>
  hasPages ? `${failureName(id)}.html` : addressOf(galleryId, { section });

/** Decodes a URL component; null if it is empty. One with invalid escapes is taken literally. */
function decode(part: string): string | null {
  try {
    return part === "" ? null : decodeURIComponent(part);
  } catch {
    return part;
  }
}

const nowhere = { chapter: null, section: null, cell: null, text: null };

const namedViews = ["evening", "summaries", "questions", "predictions", "notes"] as const;
const viewIn = (hash: string): Route["view"] | undefined => namedViews.find((view) => hash === `#${view}`);

/** Parses a fragment of index.html. */
function readFirst(hash: string): Route {
  const view = viewIn(hash);
  if (view !== undefined) return { view, ...nowhere };
  const code = linkIn(hash);
  if (code !== null && aloneWith !== null) return { ...nowhere, view: "chapter", chapter: aloneWith, cell: code.cell };
  const [first = "", second = "", third = ""] = (hash || `#/${aloneWith ?? ""}`).replace(/^#\/?/, "").split("/");
  const chapter = decode(first);
  if (chapter === null) return { view: "home", ...nowhere };
  const place = decode(second);
  if (place?.startsWith(workbenchMark) === true)
    return { ...nowhere, view: "chapter", chapter, workbench: place.slice(workbenchMark.length) };
  const isCell = place?.startsWith(cellMark) === true;
  return {
    view: "chapter",
    chapter,
    section: isCell ? null : place,
    cell: isCell ? place.slice(cellMark.length) : null,
    text: isCell ? decode(third) : null,
  };
}

/** Parses a URL fragment into a route. */
export function readRoute(hash: string, chapter: string | null = pageOf): Route {
  const [code, known] = [linkIn(hash), chapter ?? aloneWith];
  if (code?.kind === "run" || (known === galleryId && failureIn(hash) !== null))
    return { ...nowhere, view: "stage", chapter: known };
  if (chapter === null) return readFirst(hash);
  if (code !== null) return { ...nowhere, view: "chapter", chapter, cell: code.cell };
  const [, kind, name = "", text = ""] = /^#(section|cell|workbench)-([^/]*)\/?(.*)$/.exec(hash) ?? [];
  const place = decode(name);
  return {
    view: "chapter",
    chapter,
    section: kind === "section" ? place : null,
    cell: kind === "cell" ? place : null,
    text: kind === "cell" ? decode(text) : null,
    ...(kind === "workbench" && place !== null && { workbench: place }),
  };
}

/** The URL to redirect to if a fragment belongs to another page; otherwise null. */
export function otherPage(hash: string): string | null {
  // A chapter's page was given a fragment of index.html.
  if (pageOf !== null) return hash.startsWith("#/") || viewIn(hash) !== undefined ? `${firstPage}${hash}` : null;
  const { chapter, section, cell, text, workbench } = readRoute(hash);
  // The reader's notebook "Q and A" has an id like a short answer's. index.html can show either kind.
  if (chapter === null || !hasPages || !hasPage(chapter) || isShortAnswer(chapter)) return null;
  if (workbench !== undefined) return workbenchAddress(chapter, workbench);
  if (cell !== null) return addressOf(chapter, { cell, ...(text === null ? {} : { text }) });
  return addressOf(chapter, section === null ? null : { section });
}
