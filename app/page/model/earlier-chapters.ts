/**
 * The chapters of earlier releases, for old links and bookmarks: the code that links refer to, and the anchors of cells
 * and sections. Loaded only when such a URL is opened.
 */
import { isObject } from "../../notebook/json";
import { readNotebook, type Notebook } from "../../notebook/notebook";
import { outline } from "../../notebook/outline";
import form3 from "./earlier-chapters-3.json";
import form2 from "./earlier-chapters.json";
import type { EarlierForm } from "./link";

interface EarlierChapter {
  /** The chapter's anchors in page order, separated by spaces: "cell-title section-two-generals …". */
  readonly places: string;
  readonly code: readonly { readonly id: string; readonly source: string; readonly distlab?: object }[];
}

/** The earlier chapters, by link format version. */
const earlier = {
  2: new Map<string, EarlierChapter>(Object.entries(form2)),
  3: new Map<string, EarlierChapter>(Object.entries(form3)),
};

/** A chapter's code cells as they were; null for a notebook that has no earlier code. */
export function earlierCode(chapter: string, form: EarlierForm): Notebook | null {
  const cells = earlier[form]
    .get(chapter)
    ?.code.map(({ id, source, distlab = {} }) => ({ cell_type: "code", id, source, metadata: { distlab } }));
  return cells === undefined ? null : readNotebook({ nbformat: 4, cells });
}

/**
 * Resolves an old anchor to a current cell: the same cell, the cell whose metadata `replaces` it, or else the nearest
 * surviving one above it.
 * @param place an anchor: "cell-two-bobs", "section-retries"
 * @returns null for an anchor that the chapter never had
 */
export function cellInPlaceOf(chapter: string, place: string, today: Notebook): string | null {
  const present = new Map<string, string>([
    ...today.cells.flatMap(({ id, metadata: { distlab } }) =>
      (isObject(distlab) ? [distlab["replaces"] ?? []].flat() : []).map((old) => [String(old), id] as const),
    ),
    ...today.cells.map(({ id }) => [`cell-${id}`, id] as const),
    ...outline(today).map(({ slug, cellId }) => [`section-${slug}`, cellId] as const),
  ]);
  const releases = [earlier[3], earlier[2]].map((release) => release.get(chapter)?.places.split(" ") ?? []);
  const places = releases.find((all) => all.includes(place)) ?? [];
  const at = places.indexOf(place);
  if (at < 0) return present.get(place) ?? null;
  const found = places.slice(0, at + 1).findLast((one) => present.has(one));
  return present.get(found ?? "") ?? today.cells[0]?.id ?? null;
}
