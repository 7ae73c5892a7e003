/** A chapter's earlier releases, for old links, addresses and reading positions. Loaded only when one is opened. */
import { followAnchor, releasedCode } from "../../course/earlier-chapter-versions";
import type { Notebook } from "../../notebook/notebook";
import { loadRecords } from "./released-records";

/** A chapter's code cells in each release that had the chapter, by format version, oldest first. */
export async function releasedVersionsOf(chapter: string): Promise<ReadonlyMap<number, Notebook>> {
  const records = await loadRecords(chapter);
  return new Map(
    records.releases.flatMap((release) => {
      const code = releasedCode(records, release, chapter);
      return code === null ? [] : [[release.format, code] as const];
    }),
  );
}

/**
 * The id of the cell to which an anchor of any release leads today; null if the chapter never had the anchor.
 * @param anchor "cell-two-bobs" or "section-retries"
 */
export const cellAtAnchor = async (chapter: string, anchor: string, today: Notebook): Promise<string | null> =>
  followAnchor(await loadRecords(chapter), chapter, anchor, today)?.cell ?? null;
