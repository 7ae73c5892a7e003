/**
 * The chapters of earlier releases, for old links and bookmarks: the code that links refer to, and the anchors of cells
 * and sections. Loaded only when such a URL is opened.
 */
import { isObject } from "../../notebook/json";
import { readNotebook, type Notebook } from "../../notebook/notebook";
import { outline } from "../../notebook/outline";
import chaptersOfFormat3 from "./earlier-chapters-3.json";
import chaptersOfFormat2 from "./earlier-chapters.json";
import type { LegacyLinkVersion } from "./link";

interface LegacyChapter {
  /** The chapter's anchors in page order, separated by spaces: "cell-title section-two-generals …". */
  readonly places: string;
  /** The chapter's code cells. `distlab` is a cell's course-specific metadata. */
  readonly code: readonly { readonly id: string; readonly source: string; readonly distlab?: object }[];
}

/** The earlier chapters, by link format version. */
const legacyChapters = {
  2: new Map<string, LegacyChapter>(Object.entries(chaptersOfFormat2)),
  3: new Map<string, LegacyChapter>(Object.entries(chaptersOfFormat3)),
};

/** A chapter's code cells in the release that made links of this format version; null if there were none. */
export function legacyCodeOf(chapter: string, version: LegacyLinkVersion): Notebook | null {
  const cells = legacyChapters[version]
    .get(chapter)
    ?.code.map(({ id, source, distlab = {} }) => ({ cell_type: "code", id, source, metadata: { distlab } }));
  return cells === undefined ? null : readNotebook({ nbformat: 4, cells });
}

/**
 * Resolves an old anchor to a current cell: the same cell, the cell whose metadata `replaces` it, or else the nearest
 * surviving one above it.
 * @param anchor an anchor: "cell-two-bobs", "section-retries"
 * @returns null for an anchor that the chapter never had
 */
export function resolveLegacyAnchor(chapter: string, anchor: string, currentChapter: Notebook): string | null {
  const cellIdsByAnchor = new Map<string, string>([
    ...currentChapter.cells.flatMap(({ id, metadata: { distlab } }) =>
      (isObject(distlab) ? [distlab["replaces"] ?? []].flat() : []).map(
        (oldAnchor) => [String(oldAnchor), id] as const,
      ),
    ),
    ...currentChapter.cells.map(({ id }) => [`cell-${id}`, id] as const),
    ...outline(currentChapter).map(({ slug, cellId }) => [`section-${slug}`, cellId] as const),
  ]);
  const anchorsByRelease = [legacyChapters[3], legacyChapters[2]].map(
    (release) => release.get(chapter)?.places.split(" ") ?? [],
  );
  const anchors = anchorsByRelease.find((releaseAnchors) => releaseAnchors.includes(anchor)) ?? [];
  const index = anchors.indexOf(anchor);
  if (index < 0) return cellIdsByAnchor.get(anchor) ?? null;
  const survivingAnchor = anchors.slice(0, index + 1).findLast((candidate) => cellIdsByAnchor.has(candidate));
  return cellIdsByAnchor.get(survivingAnchor ?? "") ?? currentChapter.cells[0]?.id ?? null;
}
