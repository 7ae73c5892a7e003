/**
 * Addresses. Each chapter has a page of its own, with a place in it behind "#": `14-raft-election.html`,
 * `14-raft-election.html#section-split-votes`, `14-raft-election.html#cell-first-vote`, and
 * `14-raft-election.html#cell-first-vote/term` for the words "term" that stand out in that cell. Behind
 * `#code-4-first-vote_` stands code for that cell, and behind `#run-4-first-vote_` a run (see ../model/link.ts). Each
 * famous failure has a page, too: `failure-github.html`. A lab's workbench is at `24-build-a-store.html#workbench-store`.
 *
 * The first page shows everything else: `#/` the list of chapters, `#evening` the route of one evening,
 * `#summaries` all summaries, `#questions` all questions, `#predictions` the
 * reader's predictions, `#notes` what a presenter sees and the room does not, `#/my-notes` a notebook of the reader's own.
 * It knows chapters, too: `#/14-raft-election`, `#/14-raft-election/split-votes` and
 * `#/14-raft-election/cell:first-vote/term` lead to their pages, or show them where another server lends only this page.
 */
import type { Findable } from "../../course/contract";
import { failureIn, failureName, galleryId, hasPage, isShortAnswer } from "../../course/numbered";
import { linkIn } from "../model/link-address";

export interface Route {
  /** On the `stage` there is one run: a famous failure, or what a link brings. */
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

/** The chapter whose page this is; null on the first page. */
export const pageOf: string | null = document.documentElement.dataset["chapter"] ?? null;

/** Whether a program renders the page, for a reader who is not there yet (see ../prerender/main.tsx). */
export const isPrerendering = document.documentElement.dataset["prerendering"] !== undefined;

/** The chapter of a page that was saved as one file; null where the whole course is. */
export const aloneWith: string | null = document.documentElement.dataset["alone"] ?? null;

/** What such a file opens with, as an address says it after "#". */
const opens = document.documentElement.dataset["opens"] ?? "";

/** What the address says after "#". */
export const hashOf = (): string => location.hash || (opens === "" ? "" : `#${opens}`);

/** Another server has the notebooks, not the chapters' pages, and so has a file. */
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

/** The address of a chapter or notebook, or of a place in it. */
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

/** Where something is that the search has found. */
export function addressOfEntry({ kind, detail, chapter, cell, section, text }: Findable): string {
  // A paragraph is known by its first words.
  if (kind === "text" && cell !== null)
    return addressOf(chapter, { cell, text: (text ?? detail).split(" ", 6).join(" ") });
  if (section !== undefined) return addressOf(chapter, { section });
  return addressOf(chapter, cell === null ? null : { cell, text });
}

/** The address of a famous failure; that of its section where there are no pages. */
export const failureAddress = (id: string, section: string): string =>
  hasPages ? `${failureName(id)}.html` : addressOf(galleryId, { section });

/** Null for what is left out. What is no escaped text was typed by hand: then it is meant as it stands. */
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

/** What `#…` names on the first page. */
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

/** What `#…` names: on a chapter's page, a place in it. */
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

/** The page that an address belongs to, if it is another one than this. */
export function otherPage(hash: string): string | null {
  // A chapter's page was given an address of the first page.
  if (pageOf !== null) return hash.startsWith("#/") || viewIn(hash) !== undefined ? `${firstPage}${hash}` : null;
  const { chapter, section, cell, text, workbench } = readRoute(hash);
  // "Q and A" may be the reader's own, and that is not known yet. The first page shows either kind.
  if (chapter === null || !hasPages || !hasPage(chapter) || isShortAnswer(chapter)) return null;
  if (workbench !== undefined) return workbenchAddress(chapter, workbench);
  if (cell !== null) return addressOf(chapter, { cell, ...(text === null ? {} : { text }) });
  return addressOf(chapter, section === null ? null : { section });
}
