/** The records of the releases, for old links, addresses and reading positions. Loaded only when one is opened. */
import { followAnchor, releasedCode, type ReleaseRecords } from "../../course/earlier-chapter-versions";
import recordsJson from "../../course/released-chapters.json";
import type { Notebook } from "../../notebook/notebook";

const records = recordsJson as ReleaseRecords;

/** A chapter's code cells in each release that had the chapter, by format version, oldest first. */
export const releasedVersionsOf = (chapter: string): ReadonlyMap<number, Notebook> =>
  new Map(
    records.releases.flatMap((release) => {
      const code = releasedCode(records, release, chapter);
      return code === null ? [] : [[release.format, code] as const];
    }),
  );

/**
 * The id of the cell to which an anchor of any release leads today; null if the chapter never had the anchor.
 * @param anchor "cell-two-bobs" or "section-retries"
 */
export const cellAtAnchor = (chapter: string, anchor: string, today: Notebook): string | null =>
  followAnchor(records, chapter, anchor, today)?.cell ?? null;
