/**
 * A chapter as one HTML file that opens by double-click: the page, the kernel and the chapter are in it. The command
 * line and the site's page make it in the same way, from the files of a site.
 */
import { fingerprintOf } from "../notebook/needs/fingerprint";
import { courseId, exercisesFile, type SiteCourse, type SiteFindables, type SiteList } from "./contents";

/** The page without a chapter, as `distlab site` writes it. */
export const blankFile = "one-file.html";

/** The placeholders in the template. */
export const places = { files: "<!-- files -->", id: "{{chapter}}", opens: "{{opens}}", title: "{{title}}" };

/** The files of a site, by their names in `SiteList`. */
export interface SiteSource {
  text(name: string): Promise<string>;
  bytes(name: string): Promise<ArrayBuffer>;
}

export interface OneFile {
  readonly source: SiteSource;
  /** The chapter's id. */
  readonly chapter: string;
  /** The URL fragment to open with, such as a link to a cell's code. */
  readonly opens?: string;
  /** The notebook's text, if it is not the course's own. */
  readonly notebook?: string | undefined;
}

/** Files that only some chapters need, each with the pattern of code that needs them. */
const rarelyNeeded: readonly (readonly [word: RegExp, names: readonly string[]])[] = [
  [/\bopenPostgres\b|electric-sql\/pglite/, ["pglite.js", "pglite.wasm", "initdb.wasm", "pglite.data"]],
  [/\bcapstone\s*\(/, ["solutions.json"]],
];

const chunk = 0x80_00;
/** The offset of gzip's OS header byte, and the value for Unix. It is fixed so that builds are reproducible. */
const system = { at: 9, unix: 3 } as const;

async function packed(content: string | ArrayBuffer): Promise<string> {
  const zipped = new Blob([content]).stream().pipeThrough(new CompressionStream("gzip"));
  const bytes = new Uint8Array(await new Response(zipped).arrayBuffer());
  bytes[system.at] = system.unix;
  let letters = "";
  for (let at = 0; at < bytes.length; at += chunk) letters += String.fromCodePoint(...bytes.subarray(at, at + chunk));
  return btoa(letters);
}

/** Embeds a file in a script element, gzipped and base64-encoded. */
export const carrying = async (name: string, content: string | ArrayBuffer): Promise<string> =>
  `<script type="application/gzip" data-file="${name}">${await packed(content)}</script>\n`;

const escaped = (text: string): string => text.replaceAll(/[&<>"]/g, (letter) => `&#${letter.codePointAt(0)!};`);

/** The course data, reduced to this chapter. */
async function aloneIn(source: SiteSource, chapter: string): Promise<SiteCourse> {
  const { map, chapters } = JSON.parse(await source.text("course.json")) as SiteCourse;
  const isThis = ({ id }: { readonly id: string }): boolean => id === chapter;
  const alone = map.chapters.filter(isThis).map((one) => ({ ...one, prerequisites: [] }));
  return { map: { ...map, chapters: alone }, chapters: chapters.filter(isThis) };
}

/** @returns the file's text */
export async function oneFile({ source, chapter, opens = "", notebook }: OneFile): Promise<string> {
  const path = `notebooks/${chapter}.ipynb`;
  const course = await aloneIn(source, chapter);
  const text = notebook ?? (await source.text(path));
  const findables = JSON.parse(await source.text("findables.json")) as SiteFindables;
  const exercises = Object.entries(JSON.parse(await source.text("exercises.json")) as object);
  const own = exercises.filter(([id]) => id.startsWith(`${chapter}/`));
  // The file has the whole library, so it needs no smaller parts of it.
  const later = Object.values(JSON.parse(await source.text("library-parts.json")) as object).flat();
  const made = new Map([
    ["library-parts.json", JSON.stringify({ library: later })],
    ["exercises.json", JSON.stringify(Object.fromEntries(own))],
    ["course.json", JSON.stringify(course)],
    ["findables.json", JSON.stringify(findables.filter((one) => one.chapter === chapter))],
    [path, text],
  ]);
  const names = [
    "cells.js",
    "library.js",
    "compile.js",
    "types.json",
    "vega.js",
    exercisesFile(chapter),
    `notebooks/${chapter}.cells.json`,
    ...rarelyNeeded.flatMap(([word, wanted]) => (word.test(text) ? wanted : [])),
  ];
  // The page uses a notebook's URL as its version, so different exports of a chapter need different URLs.
  const addressOf = (name: string): string => (name === path ? `${fingerprintOf(text)}.ipynb` : name);
  const all = [...made.keys(), ...names].map((name) => [name, addressOf(name)]);
  const list: SiteList = { id: courseId, files: Object.fromEntries(all), page: [] };
  const files = await Promise.all([
    carrying("list.json", JSON.stringify(list)),
    ...[...made].map(([name, content]) => carrying(addressOf(name), content)),
    ...names.map(async (name) => carrying(name, await source.bytes(name))),
  ]);
  const title = course.map.chapters[0]?.title ?? chapter;
  return (await source.text(blankFile))
    .replace(places.id, () => escaped(chapter))
    .replace(places.opens, () => escaped(opens))
    .replace(places.title, () => escaped(title))
    .replace(places.files, () => files.join(""));
}
